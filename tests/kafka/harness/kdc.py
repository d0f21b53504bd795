"""An MIT Kerberos KDC on loopback."""

import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import pytest

from harness.cluster import wait_until
from harness.ports import LOOPBACK, free_port

REALM = "KAFKALINT.TEST"
PROGRAMS = ("krb5kdc", "kdb5_util", "kadmin.local", "kinit")
_CONFIGURATION = """\
[libdefaults]
default_realm = {realm}
dns_lookup_kdc = false
dns_lookup_realm = false
dns_canonicalize_hostname = false
qualify_shortname = ""
udp_preference_limit = 1
[realms]
{realm} = {{
  kdc = {address}
  kdc_listen = {address}
  kdc_tcp_listen = {address}
  database_name = {directory}/principals
  key_stash_file = {directory}/stash
}}
[logging]
default = FILE:{directory}/kdc.log
"""


@contextmanager
def running(directory: Path, principals: Mapping[str, str]) -> Iterator[None]:
    """Run a KDC for this process; write krb5.conf, NAME.keytab and NAME.cache to `directory`."""
    path = directory / "krb5.conf"
    address = f"{LOOPBACK}:{free_port()}"
    path.write_text(_CONFIGURATION.format(realm=REALM, address=address, directory=directory))

    def run(*command: str, check: bool = True) -> bool:
        return subprocess.run(command, cwd=directory, check=check, timeout=60).returncode == 0

    def have_tickets() -> bool:
        return all(
            run("kinit", "-kt", f"{name}.keytab", "-c", f"{name}.cache", principal, check=False)
            for name, principal in principals.items()
        )

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("KRB5_CONFIG", str(path))
        patch.setenv("KRB5_KDC_PROFILE", str(path))
        patch.setenv("KRB5CCNAME", str(directory / "default.cache"))
        run("kdb5_util", "create", "-s", "-P", "master-password")
        for name, principal in principals.items():
            run("kadmin.local", "addprinc", "-randkey", principal)
            run("kadmin.local", "ktadd", "-k", f"{name}.keytab", principal)
        with subprocess.Popen(["krb5kdc", "-n"]) as process:
            try:
                wait_until(have_tickets, "the KDC issues tickets", seconds=30)
                yield
            finally:
                process.kill()
