"""One harmful command for each tool is found however it is written, unless it is only displayed.

In a form, @P is the program, @A its first arguments and @B the harmful ones; @L lists them all.
@Q, @S and @E are options with a semicolon in quotes, a pipe in a substitution, and an `echo`.
"""

import json

import pytest
from deployed_examples import BUS, CHART, STACK
from directories import Tree
from ready_clusters import unmet_requirements

TOOLS = {
    "kafka-topics.sh": (
        STACK,
        "--bootstrap-server b:9092 --create --topic orders",
        "--replication-factor 1",
        "--command-config ",
    ),
    "helm": (CHART, f"upgrade --install bus {BUS}", "--set copies=1", "--set note="),
    "terraform": (STACK, "-chdir=infra/bus apply", "-var copies=1", "-var note="),
}
SH = "#!/bin/bash\nset -eu\n"
WORKFLOW = "on: push\njobs:\n  ship:\n    runs-on: ubuntu-latest\n"
RUN = {
    "plain": ("up.sh", SH + "@P @A @B\n"),
    "program-in-variable": ("up.sh", SH + 'BIN=/usr/local/bin/@P\n"$BIN" @A @B\n'),
    "program-with-default": ("up.sh", SH + '"${TOOL:-@P}" @A @B\n'),
    "options-in-variable": ("up.sh", SH + 'EXTRA="@B"\n@P @A $EXTRA\n'),
    "options-appended": ("up.sh", SH + 'ARGS=()\nARGS+=(@B)\n@P @A "${ARGS[@]}"\n'),
    "command-in-variable": ("up.sh", SH + 'CMD="@P @A"\n$CMD @B\n'),
    "function-with-arguments": ("up.sh", SH + 'deploy() {\n  @P @A "$@"\n}\ndeploy @B\n'),
    "semicolon-in-quotes": ("up.sh", SH + "@P @A @Q @B\n"),
    "pipe-in-substitution": ("up.sh", SH + "@P @A @S @B\n"),
    "echo-in-substitution": ("up.sh", SH + "@P @A @E @B\n"),
    "zsh": ("up.zsh", "#!/bin/zsh\n@P @A @B\n"),
    "template": ("up.sh.j2", SH + "@P @A @B\n"),
    "make": ("Makefile", "up:\n\t@P @A @B\n"),
    "make-program-variable": ("Makefile", "TOOL ?= @P\nup:\n\t$(TOOL) @A @B\n"),
    "make-append": ("Makefile", "FLAGS :=\nFLAGS += @B\nup:\n\t@P @A $(FLAGS)\n"),
    "make-suffix": ("Makefile.deploy", "up:\n\t@P @A @B\n"),
    "justfile": ("justfile", "up:\n    @P @A @B\n"),
    "github": (".github/workflows/cd.yml", WORKFLOW + "    steps:\n      - run: @P @A @B\n"),
    "github-folded": (
        ".github/workflows/cd.yml",
        WORKFLOW + "    steps:\n      - run: >\n          @P\n          @A\n          @B\n",
    ),
    "github-env": (
        ".github/workflows/cd.yml",
        WORKFLOW + "    env:\n      EXTRA: @B\n    steps:\n      - run: @P @A $EXTRA\n",
    ),
    "jenkins": (
        "Jenkinsfile",
        "pipeline {\n  stages {\n    stage('Ship') {\n      steps {\n"
        "        sh '@P @A @B'\n      }\n    }\n  }\n}\n",
    ),
    "argument-list": (
        "cloudbuild.yaml",
        "steps:\n  - name: tools\n    entrypoint: /bin/env\n    args: [@L]\n",
    ),
    "package-json": ("package.json", '{\n  "scripts": {\n    "deploy": "@P @A @B"\n  }\n}\n'),
    "retry-wrapper": (
        "up.sh",
        '#!/bin/bash\nset -eu\nretry() {\n  local n=0\n  until "$@"; do\n'
        '    n=$((n+1)); [ "$n" -ge 3 ] && return 1\n    sleep 5\n  done\n}\nretry @P @A @B\n',
    ),
    "case-with-timeout": (
        "bin/ctl",
        '#!/usr/bin/env bash\ncase "${1:-}" in\n  up|deploy)\n    if ! timeout 600 @P @A \\\n'
        "        @B 2>&1 | tee deploy.log; then\n      echo failed >&2; exit 1\n    fi\n"
        '    ;;\n  *) echo "usage: $0 up" ;;\nesac\n',
    ),
    "ssh-heredoc": ("up.sh", "#!/bin/bash\nssh deploy@bastion <<EOF\nset -e\n@P @A @B\nEOF\n"),
    "gitlab-anchor": (
        ".gitlab-ci.yml",
        ".ship: &ship\n  - @P @A $EXTRA\nship:\n  stage: deploy\n  variables:\n"
        '    EXTRA: "@B"\n  script:\n    - *ship\n',
    ),
    "circleci": (
        ".circleci/config.yml",
        "version: 2.1\njobs:\n  ship:\n    docker:\n      - image: cimg/base:stable\n"
        "    steps:\n      - checkout\n      - run:\n          name: Ship it\n"
        "          command: |\n            @P @A \\\n              @B\nworkflows:\n  main:\n"
        "    jobs: [ship]\n",
    ),
    "powershell-backtick": (
        "deploy.ps1",
        '$ErrorActionPreference = "Stop"\n& @P @A `\n    @B\n'
        'if ($LASTEXITCODE -ne 0) { throw "failed" }\n',
    ),
    "dry-run-prefix": ("up.sh", SH + 'RUN=\n[ -n "$DRY" ] && RUN=echo\n$RUN @P @A @B\n'),
    "test-and-deploy": ("Makefile", "test-and-deploy:\n\t@P @A @B\n"),
}
DISPLAYED = {
    "make-help": (
        "Makefile",
        'help: ## on a laptop: @P @A @B\n\t@printf "%s\\n" "On a laptop:" "  @P @A @B"\n',
    ),
    "github-pr-comment": (
        ".github/workflows/hint.yml",
        "on: pull_request\njobs:\n  hint:\n    runs-on: ubuntu-latest\n    steps:\n"
        "      - uses: peter-evans/create-or-update-comment@v4\n        with:\n"
        "          issue-number: ${{ github.event.number }}\n          body: |\n"
        "            To try this on a laptop, run:\n            @P @A @B\n",
    ),
    "echo": ("up.sh", SH + 'echo "run @P @A @B"\n'),
    "log-function": ("up.sh", SH + 'log() { echo "$*" >&2; }\nlog "For a laptop, try: @P @A @B"\n'),
    "usage-heredoc": ("up.sh", SH + "cat <<EOF\nOn a laptop:\n  @P @A @B\nEOF\n"),
    "description": (
        "Taskfile.yml",
        "version: '3'\ntasks:\n  up:\n    summary: |\n      On a laptop run\n"
        "      @P @A @B\n    cmds: [date]\n",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("program", TOOLS)
@pytest.mark.parametrize("form", [*RUN, *DISPLAYED])
def test_command_counts_only_if_it_runs(tree: Tree, form: str, program: str) -> None:
    files, first, harmful, option = TOOLS[program]
    path, text = (RUN | DISPLAYED)[form]
    parts = {
        "@P": program,
        "@A": first,
        "@B": harmful,
        "@L": json.dumps(f"{program} {first} {harmful}".split())[1:-1],
        "@Q": f"{option}'a;b'",
        "@S": f"{option}$(git rev-parse HEAD | cut -c1-7)",
        "@E": f"{option}$(echo $SHA)",
    }
    for mark, part in parts.items():
        text = text.replace(mark, part)
    tree({**files, path: text})

    assert ("replication" in unmet_requirements()) is (form in RUN)
