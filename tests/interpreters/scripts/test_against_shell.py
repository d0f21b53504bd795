"""kafkalint derives the same settings from a boot script as real bash and GNU sed write.

Each script runs below a temporary root directory, with stubs for all other programs.
"""

import io
import os
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path
from textwrap import dedent

import javaproperties
import pytest

from kafkalint.core.values import Origin
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.knowledge.images.distribution import sample_files
from kafkalint.readers.machines.servers import read_setup
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.skipif(sys.platform != "linux", reason="needs bash and GNU sed"),
]

RELEASE = "kafka_2.13-3.9.1"
STUBS = {
    "sudo": 'exec "$@"',
    "chown": ":",
    "curl": 'cat "$ARCHIVE"',
    "wget": 'cp "$ARCHIVE" .',
    "hostname": "echo node-7",
    "kafka-server-start.sh": 'cp "$1" "$STARTED"',
}
BASE = """\
mkdir -p ROOT/etc ROOT/opt
F=ROOT/etc/server.properties
printf 'node.id=1\\nlog.dirs=/data\\n#listeners=PLAINTEXT://:9092\\nnum.partitions=1\\n' > $F
"""
START = "kafka-server-start.sh $F\n"

# Each script, with the keys that kafkalint may call unknown.
SCRIPTS = {
    "append": ("echo a=1 >> $F; echo 'b = 2' >>$F", ""),
    "nested calls": ("f() { echo a=1 >> $F; }; main() { f; }; main", ""),
    "conditional call": ("f() { echo a=1 >> $F; }; if [ -e /none ]; then f; fi", "a"),
    "parameters": ('put() { echo "$1=$2" >> $F; }; put a 1; put b 2; put c "$(hostname)"', "c"),
    "split assignment": ("A=1; export B=$A:1,x://$A.y-$A:2; echo b=$B >> $F", ""),
    "shift": ("f() { shift; echo a=$1 >> $F; }; f 1 2", "a"),
    "local": ("A=1; f() { local A=2; B=$A; }; f; echo a=$A$B >> $F", ""),
    "return": ("f() { echo a=1 >> $F; [ -e /etc ] && return; echo b=1 >> $F; }; f", "b"),
    "redefinition": ("f() { echo a=1 >> $F; }; f() { echo b=1 >> $F; }; f", "a b"),
    "function in a pipe": ("A=1; f() { A=2; }; f | cat; echo a=$A >> $F", ""),
    "subshell as a body": ("A=1; f() ( A=2; echo b=$A >> $F ); f; echo a=$A >> $F", ""),
    "overwrite": ("echo a=1 > $F", ""),
    "another file": ("echo num.partitions=9 >> ROOT/etc/other.properties", ""),
    "no line break": ("echo -n a=1 >> $F; echo b=2 >> $F", ""),
    "echo -e": (r'echo -e "a=1\nb=2\tx" >> $F', ""),
    "printf": (r"printf '%s=%s\n' a 1 b 2 >> $F; printf 'c=100%%\n' >> $F", ""),
    "here-document": ("X=3\ncat >> $F <<EOF\na=$X\n  b=${X}0\nc=\\$X\nd=\"$X\" '$X'\nEOF", ""),
    "quoted here-document": ("X=3\ncat <<'EOF' >> $F\na=$x\nb=1,\\\n  2\nEOF", ""),
    "continued line": ("cat >> $F <<EOF\na=1,\\\n  2\nb=1,\\\\\n  2\nEOF", ""),
    "tabs": ("cat >> $F <<-EOF\n\ta=1\n\t\tb=2\n\tEOF", ""),
    "tee": ("echo a=1 | sudo tee -a $F >/dev/null\nsudo tee -a $F <<EOF\nb=2\nEOF", ""),
    "piped here-document": ("cat <<EOF | sudo tee $F > /dev/null\na=1\nEOF", ""),
    "here-string": ('tee -a $F <<< "a=1"', ""),
    "group": ("{ echo a=1; echo b=2; } > $F; { echo c=3; echo d=4; } | tee -a $F", ""),
    "list": ("cd ROOT/etc && echo a=1 && echo b=2 >> server.properties", ""),
    "standard error": ("echo a=1 2>/dev/null >> $F; echo b=2 >&2", ""),
    "truncation": ("> $F\necho a=1 >> $F", ""),
    "nested shell": ("""X=1; sudo bash -c "echo 'a=$X' >> $F; echo \\"b=2\\" >> $F\"""", ""),
    "nested variables": ("export G=$F X=1; sh -c 'echo a=$X >> $G'", ""),
    "subshell": ("X=1; cd ROOT/etc; (cd ../opt; X=2); echo a=$X >> server.properties", ""),
    "variables": ('A=x; A+=y; B="$A  z"; echo a=$B >> $F; echo "b=$B" >> $F', ""),
    "defaults and sums": ("N=2; echo a=${N:-5} >> $F; echo b=$((N + 1)) >> $F", ""),
    "unset variable": ("echo a=${UNSET:-4} >> $F", "a"),
    "prefix assignment": ("X=1; X=2 true; echo a=$X >> $F", ""),
    "copy": ("cp $F $F.bak; echo a=1 >> $F.bak; cp $F.bak $F; echo b=2 >> $F.bak", ""),
    "copy into a directory": ("cp $F ROOT/opt; echo a=1 >> $F; F=ROOT/opt/server.properties", ""),
    "move": ("echo a=1 > ROOT/new; mv ROOT/new $F", ""),
    "concatenation": ("echo a=1 > ROOT/x; cat $F ROOT/x > ROOT/y; F=ROOT/y", ""),
    "link": ("ln -s etc ROOT/config; echo a=1 >> ROOT/config/server.properties", ""),
    "removal": ("rm -f $F; echo a=1 >> $F", ""),
    "sed": ("sed -i 's|^log.dirs=.*|log.dirs=/srv|;s/id=1/id=2/' $F", ""),
    "sed without a match": ("sed -i 's/^min.insync.replicas=.*/min.insync.replicas=2/' $F", ""),
    "sed uncomments": (r"sed -i.bak -e 's/^#\(listeners=\)PLAINTEXT/\1SSL/' $F", ""),
    "sed -E": (r"sed -Ei 's/^#?(listeners)[[:space:]]*=.+/\1=SSL:\/\/:1/' $F", ""),
    "sed -iE is a suffix": ("sed -iE 's/partitions=[0-9]+/partitions=5/' $F", ""),
    "sed flags": ("echo a=xx >> $F; echo b=yy >> $F; sed -i 's/x/1/; s/y/2/g' $F", ""),
    "sed with empty matches": ("sed -i '/^num/s/.*/a=1/g' $F", ""),
    "sed adds a line": (r"sed -i 's/^node.id=1$/&\nbroker.rack=a\&b/' $F", ""),
    "sed as a filter": ("cat $F | sed s/=1/=7/ > ROOT/y; mv ROOT/y $F", ""),
    "sed fills placeholders": (
        r"""printf '%s\n' 'a=${A}' 'b=$B' 'c=${C}' 'd={{D}}' >> $F; A=1; C=$(hostname)
        sed -i -e "s|\${A}|${A}|g;s|\$B|2|" -e 's/${C}/'"$C"/ -e 's/{{D}}/4/' $F""",
        "c",
    ),
    "command output": ('H=$(hostname); sed -i "s/^log.dirs=.*/log.dirs=$H/" $F', "log.dirs"),
    "branch": (
        "if [ -e /nowhere ]; then echo a=1 >> $F; else sed -i s/id=1/id=2/ $F; fi",
        "a node.id",
    ),
    "after ||": ("true || echo num.partitions=2 >> $F", "num.partitions"),
    "conditional variable": ("X=1; [ -e /nowhere ] && X=2; echo a=$X >> $F", "a"),
    "loop": ("for i in 1 2; do echo a=$i >> $F; done; echo b=1 >> $F", "a"),
    "function": ("f() { echo a=1 >> $F; }\necho a=2 > $F; f; echo b=1 >> $F", ""),
    "unused function": ("f() { echo num.partitions=2 >> $F; }", ""),
    "written script": ('echo "echo a=1 >> $F" > ROOT/x.sh; bash ROOT/x.sh', ""),
    "sourced file": ("echo X=5 > ROOT/env; . ROOT/env; echo a=$X >> $F", ""),
    "release": (
        f"""\
        cd ROOT/opt; wget https://example.org/{RELEASE}.tgz; tar xzf {RELEASE}.tgz
        mv {RELEASE} kafka; F=ROOT/opt/kafka/config/server.properties
        sed -i 's/#advertised.listeners=.*/advertised.listeners=SSL:\\/\\/a:1/' $F
        sed -i 's/replication.factor=1/replication.factor=3/' $F
        """,
        "",
    ),
    "piped release": (
        f"""\
        curl -s https://example.org/{RELEASE}.tgz | tar -xz --strip-components=1 -C ROOT/opt
        F=ROOT/opt/config/kraft/server.properties; echo num.partitions=6 >> $F
        """,
        "",
    ),
}


@pytest.fixture(scope="module")
def stubs(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("stubs")
    for name, body in STUBS.items():
        (directory / name).write_text(f"#!/bin/sh\n{body}\n")
        (directory / name).chmod(0o755)
    with tarfile.open(directory / f"{RELEASE}.tgz", "w:gz") as archive:
        for path, lines in sample_files(RELEASE.partition("-")[2]).items():
            content = "".join(f"{line}\n" for line in lines).encode()
            member = tarfile.TarInfo(f"{RELEASE}/{path}")
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return directory


@pytest.mark.parametrize("name", SCRIPTS)
def test_known_settings_equal_those_of_the_real_file(
    name: str, stubs: Path, tmp_path: Path
) -> None:
    steps, unknown_keys = SCRIPTS[name]
    script = f"{BASE}{dedent(steps)}\n{START}".replace("ROOT", str(tmp_path))
    started = tmp_path / "started"
    environment = {
        "PATH": f"{stubs}{os.pathsep}{os.environ['PATH']}",
        "ARCHIVE": str(stubs / f"{RELEASE}.tgz"),
        "STARTED": str(started),
    }
    bash = shutil.which("bash") or "bash"
    subprocess.run([bash, "-ec", script], env=environment, cwd=tmp_path, check=True)
    real = javaproperties.loads(started.read_text())

    setup = read_setup(ScriptSource.of_text(Text("boot.sh", script)), "node", Origin("main.tf"))

    assert setup.obstacle is None
    (node,) = setup.nodes
    known = {
        key: value.data
        for key, value in node.settings.items()
        if value.is_known and not placeholder(value.data)
    }
    assert node.settings.keys() - known.keys() == set(unknown_keys.split())
    assert known == {key: text for key, text in real.items() if key not in unknown_keys.split()}
