"""Bitnami's chart generates all client passwords anew when the number of users changes."""

import pytest
from checked_changes import CheckChange

ONE = "sasl: {client: {users: [shop]}}"
TWO = "sasl: {client: {users: [shop, billing]}}"
LEGACY = "auth: {clientProtocol: sasl, sasl: {jaas: {clientUsers: [%s]}}}"


def release(values: str, version: str = "32.4.3", files: str = "values.yaml") -> dict[str, str]:
    return {
        "helmfile.yaml": "releases:\n"
        "  - name: events\n    chart: oci://registry-1.docker.io/bitnamicharts/kafka\n"
        f"    version: {version}\n    values: [{files}]\n",
        "values.yaml": f"image: {{repository: bitnamilegacy/kafka}}\n{values}\n",
    }


def with_sasl(options: str, values: str) -> str:
    return values.replace("sasl: {", f"sasl: {{{options}, ")


SCRAM = "enabledMechanisms: SCRAM-SHA-512, interBrokerMechanism: SCRAM-SHA-512"
SECRET = "existingSecret: users"
PLAINTEXT = "\nlisteners: {client: {protocol: PLAINTEXT}}"
HIDDEN = "values.yaml, missing.yaml"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head", "outcome"),
    [
        (release(ONE), release(TWO), "certain"),
        (release(TWO), release(ONE), "certain"),
        (release(""), release(TWO.replace("shop", "user1")), "certain"),
        (release(with_sasl(SCRAM, ONE)), release(with_sasl(SCRAM, TWO)), "possible"),
        (release(ONE, files=HIDDEN), release(TWO, files=HIDDEN), "possible"),
        (release(LEGACY % "shop", "22.1.5"), release(LEGACY % "shop, pay", "22.1.5"), "possible"),
        (release(with_sasl(SECRET, ONE)), release(with_sasl(SECRET, TWO)), "none"),
        (release(ONE + PLAINTEXT), release(TWO + PLAINTEXT), "none"),
        (release(ONE), release(ONE + "\ncommonLabels: {team: data}"), "none"),
        (
            release(ONE.replace("]", "], passwords: [Xq81vTz0]")),
            release(TWO.replace("]", "], passwords: [Xq81vTz0, Lp47wRk2]")),
            "none",
        ),
    ],
)
def test_generated_passwords_are_replaced_with_the_number_of_users(
    check_change: CheckChange, base: dict[str, str], head: dict[str, str], outcome: str
) -> None:
    changes = check_change(base, head).changes
    found = [item for item in changes if "new password" in str(item["message"])]
    outcomes = ["possible" if item.get("possible") else "certain" for item in found]
    assert (outcomes or ["none"]) == [outcome]
