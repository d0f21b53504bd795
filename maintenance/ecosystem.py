"""Compare the reports of two builds of kafkalint on public repositories.

A build is a directory with kafkalint's source, or a Git revision of this repository. Both run with
this Python and its packages. The reports of a baseline revision are cached. The candidate must
also have the properties of `coherence.py`. With --fix, one build must have those of
`fix_properties.py` instead.

Exit status: 0 no difference; 1 differences or contradictions; 2 an unusable build or repository.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import coherence
import fix_properties

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kafkalint-ecosystem"
TIMEOUT_SECONDS = 600
# -P: import nothing from the checked repository.
PYTHON = (sys.executable, "-P")


class ComparisonError(Exception):
    """A build or a repository cannot be used."""


@dataclass(frozen=True)
class Build:
    source: Path
    commit: str = ""  # empty for a directory, whose content can change

    @classmethod
    def resolve(cls, name: str) -> Build:
        if Path(name, "kafkalint/__main__.py").is_file():
            return cls(Path(name).resolve())
        commit = run("git", "rev-parse", "--verify", f"{name}^{{commit}}", cwd=HERE)
        source = CACHE / "builds" / commit
        if not source.is_dir():
            export(Path(run("git", "rev-parse", "--absolute-git-dir", cwd=HERE)), commit, source)
        return cls(source, commit)

    def report(self, tree: Path) -> Any:
        cached = CACHE / "reports" / self.commit / f"{tree.name}@{tree.parent.name}.json"
        if self.commit and cached.is_file():
            return json.loads(cached.read_bytes())
        text = coherence.audit(partial(self.check, tree), formats=["json"]).outputs["json"]
        if self.commit:
            cached.parent.mkdir(parents=True, exist_ok=True)
            cached.write_text(text, encoding="utf-8")
        return json.loads(text)

    def check(self, tree: Path, options: Sequence[str]) -> int:
        """Return the exit status of an audit. Raises ComparisonError."""
        return self._python(tree, ["-m", "kafkalint", "check", ".", *options]).returncode

    def output(self, tree: Path, arguments: Sequence[str]) -> bytes:
        """Return the output of Python with this build on its path. Raises ComparisonError."""
        return self._python(tree, arguments).stdout

    def _python(self, tree: Path, arguments: Sequence[str]) -> subprocess.CompletedProcess[bytes]:
        variables = {"PYTHONPATH": str(self.source), "KAFKALINT_LANG": "en"}
        return execute([*PYTHON, *arguments], tree, variables, statuses=(0, 1, 3))


def run(*command: str, cwd: Path | None = None, **variables: str) -> str:
    """Return the output of a command. Raises ComparisonError."""
    return execute(command, cwd, variables, statuses=(0,)).stdout.decode().strip()


def execute(
    command: Sequence[str], cwd: Path | None, variables: dict[str, str], statuses: Sequence[int]
) -> subprocess.CompletedProcess[bytes]:
    """Run a command. Raises ComparisonError unless it ends with one of `statuses`."""
    inherited = {k: v for k, v in os.environ.items() if not k.startswith("KAFKALINT_")}
    environment = inherited | {"GIT_TERMINAL_PROMPT": "0"} | variables
    try:
        done = subprocess.run(
            command, cwd=cwd, env=environment, capture_output=True, timeout=TIMEOUT_SECONDS
        )
    except subprocess.TimeoutExpired as error:
        raise ComparisonError(error) from None
    if done.returncode not in statuses:
        raise ComparisonError(f"{' '.join(command)}: {done.stderr.decode(errors='replace')}")
    return done


def export(git_dir: Path, commit: str, target: Path) -> None:
    """Write the files of a commit to `target`, without changing the clone."""
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=target.parent) as scratch:
        tree, index = Path(scratch, "tree"), str(Path(scratch, "index"))
        tree.mkdir()
        git = ("git", f"--git-dir={git_dir}", f"--work-tree={tree}")
        run(*git, "read-tree", commit, GIT_INDEX_FILE=index)
        try:
            run(*git, "checkout-index", "--all", GIT_INDEX_FILE=index, GIT_LFS_SKIP_SMUDGE="1")
        except ComparisonError:  # A partial clone lacks large files, for both builds alike.
            print(f"{target.name}: some files are missing from the clone", file=sys.stderr)
        tree.rename(target)


def checkout(repository: str, commit: str, clones: Path) -> Path:
    """Return a directory with the files of a commit, which is fetched if `clones` lacks it."""
    name = repository.replace("/", "+")
    tree, clone = CACHE / "trees" / commit / name, clones.resolve() / name
    if not tree.is_dir():
        patterns = ("HEAD", "*/HEAD", "*/.git/HEAD")
        git_dir = next((head.parent for glob in patterns for head in clone.glob(glob)), clone)
        if not git_dir.exists():
            run("git", "init", "--bare", str(clone))
        git = ("git", f"--git-dir={git_dir}")
        try:
            run(*git, "cat-file", "-e", commit)
        except ComparisonError:
            run(*git, "fetch", "--depth=1", f"https://github.com/{repository}", commit)
        export(git_dir, commit, tree)
    return tree


def statements(report: Any) -> Iterator[tuple[str, str, str]]:
    """Yield the heading, subject and value of each statement in a JSON report."""
    for cluster in report["clusters"]:
        yield "clusters", cluster["id"], f"{cluster['environment']}, {cluster['verdict']}"
        for requirement in cluster["requirements"]:
            yield f"requirement {requirement['id']}", cluster["id"], requirement["status"]
    for finding in report["findings"]:
        first = finding["locations"][0]
        subject = f"{first.get('path')}:{first.get('line')} {finding['message']}"
        yield f"rule {finding['rule']}", f"{subject} [{finding['cluster']}]", finding["severity"]
    for notice in report["notices"]:
        yield "notices", f"{notice.get('path')} {notice['message']}", notice["kind"]


def differences(baseline: Any, candidate: Any) -> Iterator[tuple[str, str, str]]:
    """Yield the heading, sign (+ appeared, - disappeared, ~ changed) and text of each one."""
    before, after = Counter(statements(baseline)), Counter(statements(candidate))
    old = {(heading, subject): value for heading, subject, value in before - after}
    new = {(heading, subject): value for heading, subject, value in after - before}
    for key in sorted(old | new):
        sign = "~"
        if key not in old:
            sign = "+"
        elif key not in new:
            sign = "-"
        values = " -> ".join(side[key] for side in (old, new) if key in side)
        yield key[0], sign, f"({values}) {key[1]}"


def review(baseline: Build, candidate: Build, tree: Path) -> Iterator[tuple[str, str, str]]:
    """Yield the differences between the builds, then the contradictions of the candidate."""
    command = partial(candidate.check, tree)
    audit = coherence.audit(command)
    yield from differences(baseline.report(tree), json.loads(audit.outputs["json"]))
    for contradiction in coherence.contradictions(command, audit):
        yield "contradictions", "!", str(contradiction)


def check_fixes(build: Build, pinned: dict[str, str], clones: Path, jobs: int) -> int:
    """Print the violations of each repository when it is done, and return the exit status."""

    def try_modes(repository: str) -> list[fix_properties.Trial]:
        tree = checkout(repository, pinned[repository], clones)
        return [fix_properties.try_fix(build.output, tree, mode) for mode in fix_properties.MODES]

    trials: list[fix_properties.Trial] = []
    failed = 0
    with ThreadPoolExecutor(jobs) as pool:
        futures = {repository: pool.submit(try_modes, repository) for repository in pinned}
        for repository, future in futures.items():
            try:
                results = future.result()
            except (ComparisonError, OSError, json.JSONDecodeError) as error:
                failed += 1
                print(f"! {repository} failure: {error}", flush=True)
                continue
            trials += results
            for trial in results:
                print(f"{repository} {trial.mode}: {len(trial.edits.files)} files", flush=True)
                for kind, text in trial.violations:
                    print(f"! {kind}: {text}", flush=True)
    print(*fix_properties.summary(trials), sep="\n")
    print(f"{len(pinned) - failed} of {len(pinned)} repositories checked")
    return 2 if failed else int(any(trial.violations for trial in trials))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("baseline", nargs="?")
    parser.add_argument("candidate")
    parser.add_argument("--fix", action="store_true", help="check the candidate's `fix --write`")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="repositories at a time")
    parser.add_argument(
        "--clones", type=Path, default=CACHE / "clones", help="directory of OWNER+NAME clones"
    )
    parser.add_argument(
        "--list", type=Path, default=HERE / "ecosystem.txt", help="lines of OWNER/NAME COMMIT"
    )
    args = parser.parse_args()
    if args.fix == bool(args.baseline):
        parser.error("give two builds, or one with --fix")
    try:
        baseline = Build.resolve(args.baseline or args.candidate)
        candidate = Build.resolve(args.candidate)
    except ComparisonError as error:
        parser.error(str(error))
    pinned = dict(line.split() for line in args.list.read_text().splitlines() if line)
    if args.fix:
        return check_fixes(candidate, pinned, args.clones, args.jobs)

    def compare(repository: str) -> list[tuple[str, str, str]]:
        try:
            tree = checkout(repository, pinned[repository], args.clones)
            return [*review(baseline, candidate, tree)]
        except (ComparisonError, coherence.AuditError) as error:
            return [("failures", "!", str(error))]

    sections: defaultdict[str, list[str]] = defaultdict(list)
    with ThreadPoolExecutor(args.jobs) as pool:
        for repository, rows in zip(pinned, pool.map(compare, pinned), strict=True):
            for heading, sign, text in rows:
                sections[heading].append(f"{sign} {repository} {text}")
    for heading, lines in sorted(sections.items()):
        counts = sorted(Counter(line[0] for line in lines).items())
        print(f"## {heading} ({' '.join(f'{sign}{count}' for sign, count in counts)})")
        print(*lines, "", sep="\n")
    failed = len(sections.pop("failures", ()))
    contradictions = len(sections.pop("contradictions", ()))
    total = sum(map(len, sections.values()))
    compared = f"{len(pinned) - failed} of {len(pinned)} repositories compared"
    print(f"{total} differences; {contradictions} contradictions; {compared}")
    return 2 if failed else int(total + contradictions > 0)


if __name__ == "__main__":
    sys.exit(main())
