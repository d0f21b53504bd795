"""`check --since` compares what the clone has, and says what it lacks."""

import re
import shlex

import pytest
from directories import commit, git, write
from invocation import run_cli
from ready_clusters import example

CLUSTER = example("strimzi")
LOW_MIN_ISR = CLUSTER["kafka.yaml"].replace("insync.replicas: 2", "insync.replicas: 1")
FILE_PROTOCOL = ("-c", "protocol.file.allow=always")


def comment(base="HEAD~1", *options):
    result = run_cli("check", "--since", base, "--format=markdown", *options)
    return result.status, result.stdout


def run_advice(text):
    (command,) = re.findall(r"run `git ([^`]+)`", text)
    git(*FILE_PROTOCOL, *shlex.split(command))


@pytest.fixture
def enter(tmp_path, monkeypatch):
    def enter_directory(name, files=None):
        (tmp_path / name).mkdir(exist_ok=True)
        monkeypatch.chdir(tmp_path / name)
        if files:
            write(tmp_path / name, files)
            commit()
        return (tmp_path / name).as_uri()

    return enter_directory


class TestSubmodule:
    @pytest.fixture
    def bump(self, enter):
        """Return a function that commits files in the submodule, and records that commit."""

        def edit_and_record(files, before=CLUSTER):
            inner = enter("inner", before)
            enter("outer", {"README.md": "A shop.\n"})
            git(*FILE_PROTOCOL, "submodule", "add", inner, "prod")
            commit()
            enter("inner", files)
            outer = enter("outer")
            git(*FILE_PROTOCOL, "-C", "prod", "pull")
            commit()
            return outer

        return edit_and_record

    @pytest.mark.slow
    @pytest.mark.parametrize("options", [(), ("--suppressions-from=HEAD~1",)])
    def test_harm_is_found(self, bump, options):
        bump({"kafka.yaml": CLUSTER["kafka.yaml"].replace("events", "sales")})
        status, text = comment("HEAD~1", *options)
        assert (status, "Kafkalint-Accept: deletes-data" in text) == (1, True)

    @pytest.mark.slow
    def test_old_findings_stay_old(self, bump):
        bump({"README.md": "The cluster.\n"}, CLUSTER | {"kafka.yaml": LOW_MIN_ISR})
        assert "✅" in comment()[1]

    @pytest.mark.slow
    def test_script_in_it_needs_a_review(self, bump):
        bump({"apply.sh": "kubectl delete -f .\n"})
        assert "changing `prod/apply.sh` does" in comment()[1]

    @pytest.mark.slow
    @pytest.mark.parametrize("options", [(), ("--recurse-submodules", "--shallow-submodules")])
    def test_missing_commit_is_not_compared(self, bump, enter, options):
        outer = bump({"README.md": "The cluster.\n"})
        enter("clone")
        git(*FILE_PROTOCOL, "clone", *options, outer, ".")
        status, text = comment()
        assert (status, "not fully checked" in text, "new cluster" in text) == (0, True, False)
        run_advice(text)
        assert "✅" in comment()[1]

    @pytest.mark.slow
    def test_outdated_checkout_is_not_compared(self, bump):
        bump({"kafka.yaml": LOW_MIN_ISR})
        git("-C", "prod", "checkout", "HEAD~1")
        text = comment()[1]
        assert "not fully checked" in text
        run_advice(text)
        assert comment()[0] == 1


class TestShallowClone:
    @pytest.fixture
    def origin(self, enter):
        """Return a repository whose branch `docs` left `main` before a repair."""
        address = enter("origin", CLUSTER | {"kafka.yaml": LOW_MIN_ISR})
        git("branch", "-M", "main")
        git("checkout", "-b", "docs")
        enter("origin", {"README.md": "A shop.\n"})
        git("checkout", "main")
        enter("origin", CLUSTER)
        return address

    @pytest.mark.slow
    def test_without_a_merge_base_is_incomplete(self, origin, enter):
        enter("clone")
        git("clone", "--depth=1", "--no-single-branch", "--branch=docs", origin, ".")
        status, text = comment("origin/main")
        assert status == 3
        assert comment("origin/main", "--allow-incomplete")[0] == 1
        run_advice(text)
        assert "✅" in comment("origin/main")[1]

    def test_of_a_merge_into_the_base_is_complete(self, origin, enter):
        git("checkout", "-b", "merged")
        git("merge", "--no-edit", "docs")
        enter("clone")
        git("clone", "--depth=1", "--no-single-branch", "--branch=merged", origin, ".")
        assert "✅" in comment("origin/main")[1]
