"""Merging the reports of separately audited clusters."""

from dataclasses import fields
from unittest.mock import patch

from kafkalint.audit import Options, merge_reports, merging
from kafkalint.core.values import MASK
from kafkalint.engine.report import Report


def test_no_field_of_a_report_is_forgotten() -> None:
    with patch.object(merging, "Report", wraps=Report) as constructor:
        merge_reports({"orders": Report("production", "default")}, Options())
    assert set(constructor.call_args.kwargs) == {field.name for field in fields(Report)}


def test_file_is_not_quoted_if_only_one_report_knows_its_secret() -> None:
    orders = Report("production", "default", texts={".env": f"PIN={MASK}", "a.env": "ID=1"})
    billing = Report("production", "default", texts={".env": "PIN=7"})
    merged = merge_reports({"orders": orders, "billing": billing}, Options())
    assert merged.texts == {"a.env": "ID=1"}
