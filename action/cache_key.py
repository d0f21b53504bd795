"""Print a name that changes whenever this interpreter would download other wheels."""

import hashlib
import platform
import sys
from pathlib import Path


def main() -> None:
    """Print the key."""
    machine = (sys.version, sys.platform, platform.machine(), platform.libc_ver())
    requirements = Path(__file__).with_name("requirements.txt").read_bytes()
    digest = hashlib.sha256(repr(machine).encode() + requirements)
    print(f"kafkalint-wheels-{digest.hexdigest()[:20]}", end="")


if __name__ == "__main__":
    main()
