"""Run `kafkalint ARGUMENT...`, and record what `fix` counts as fixed, which it prints only in part.

Usage: fix_recorder.py RECORD.json ARGUMENT...
"""

import json
import runpy
import sys
from collections.abc import Callable
from pathlib import Path
from unittest.mock import patch

from kafkalint.cli import proposed_edits
from kafkalint.fixes.rounds import Outcome


def recording[**P](fix_paths: Callable[P, Outcome], record: Path) -> Callable[P, Outcome]:
    def fix_and_record(*args: P.args, **kwargs: P.kwargs) -> Outcome:
        outcome = fix_paths(*args, **kwargs)
        fixed = [(edit.finding.cluster.id, edit.finding.fingerprint) for edit in outcome.edited]
        record.write_text(json.dumps({"files": sorted(outcome.contents), "fixed": fixed}))
        return outcome

    return fix_and_record


if __name__ == "__main__":
    recorder = recording(proposed_edits.fix_paths, Path(sys.argv.pop(1)))
    with patch.object(proposed_edits, "fix_paths", recorder):
        runpy.run_module("kafkalint", run_name="__main__")
