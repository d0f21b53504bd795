"""Settings that are uploaded to Amazon MSK configure no self-managed broker."""

import pytest

PATH = "config/msk/orders.properties"
SETTINGS = "auto.create.topics.enable=false\ndefault.replication.factor=3\nnum.io.threads=8\n"
UPLOAD = "aws kafka update-configuration --arn $ARN --server-properties fileb://"


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("scripts/aws/upload.sh", UPLOAD + PATH),
        ("config/msk/upload.sh", UPLOAD + '"$(dirname "$0")/orders.properties"'),
        ("upload.sh", f"FILE=./{PATH}\n{UPLOAD}$FILE"),
        ("upload.sh", UPLOAD + "config/msk/${CLUSTER}.properties"),
        ("Makefile", f"upload:\n\t{UPLOAD}{PATH}"),
        (".github/workflows/msk.yml", f"jobs:\n  up:\n    steps:\n      - run: {UPLOAD}{PATH}"),
        ("up.py", f"msk.create_configuration(ServerProperties=open('{PATH}', 'rb').read())"),
        ("app.ts", f"new msk.CfnConfiguration(s, 'c', {{serverProperties: read('{PATH}')}})"),
        ("a.tf", f'resource "aws_msk_configuration" "c" {{ server_properties = file("{PATH}") }}'),
    ],
)
def test_uploaded_file_is_no_broker(audit, path, content):
    report = audit({PATH: SETTINGS, path: content + "\n"})
    assert not [cluster for cluster in report.clusters if cluster.platform == "vm"]


@pytest.mark.parametrize(
    ("settings", "script"),
    [
        (SETTINGS + "log.dirs=/data\n", UPLOAD + PATH),
        (SETTINGS, UPLOAD + "other/orders.properties"),
        (SETTINGS, UPLOAD + "$1"),
        (SETTINGS, UPLOAD + "$ENV.properties"),
        (SETTINGS, f"# {UPLOAD}{PATH}"),
        (SETTINGS, f"scp {PATH} broker:server.properties"),
    ],
)
def test_other_files_stay_brokers(audit, settings, script):
    assert audit({PATH: settings, "upload.sh": script + "\n"}).clusters
