name: kafkalint
description: Find what is wrong with an Apache Kafka deployment
branding:
  icon: check-circle
  color: gray-dark

inputs:
  path:
    description: Files and directories to check, one per line.
    default: .
  cluster:
    description: >-
      Check only these clusters, one per line - a name in .kafkalint.yaml, or env:production for
      all clusters of that environment.
    default: ""
  env:
    description: Environment that the deployment is for - auto (the default), production, test (or staging), development or large-scale.
    default: ""
  fail-on:
    description: Lowest severity that fails the job - critical, high (the default), medium, low or never.
    default: ""
  require-ready:
    description: >-
      Fail unless every cluster is ready, even for old findings and unknown requirements - true or
      false (the default).
    default: ""
  select:
    description: Run only these rules, groups and requirements, comma-separated.
    default: ""
  ignore:
    description: Skip these rules, groups and requirements, comma-separated.
    default: ""
  pedantic:
    description: Also report hardening, conventions and tuning - true or false (the default).
    default: ""
  kafka-version:
    description: Apache Kafka version, for example 4.1 or 4.1.2; overrides the version in the files.
    default: ""
  rules:
    description: Directory with your own rules.
    default: ""
  policy:
    description: File with your organisation's policy, which the repository cannot relax.
    default: ""
  var-file:
    description: >-
      File of NAME=value lines with values of variables, which override those in the files. If Git does
      not track it, a pull request gets only its short words, numbers, versions and addresses.
    default: ""
  allow-incomplete:
    description: Pass even if a Kafka file could not be read or there was nothing to check.
    default: "false"
  working-directory:
    description: Working directory; paths are relative to it.
    default: .
  new-only:
    description: Report only findings that a pull request, a merge queue or a push adds.
    default: "true"
  suppressions-from:
    description: >-
      The Git revision that supplies the configuration, the policy, the baseline, custom rules and the
      suppressions of effects. The default is the base of a pull request or merge queue, and
      elsewhere what is checked. Suppressions of findings always come from what is checked.
    default: ""
  upload:
    description: >-
      Upload the findings to code scanning, if it is enabled. Needs `security-events: write`
      and, in a private repository, `actions: read`. A failed upload does not fail the job.
    default: "true"
  cache:
    description: >-
      Keep the downloaded wheels in the repository's Actions cache - true or false (the default).
      Their hashes are verified, but a restored cache can overwrite other files. So leave it off if
      a job of the same pull request runs code of an author who must not influence the check.
    default: "false"
  token:
    description: "Token for the comment, which needs `pull-requests: write`; empty for no comment."
    default: ${{ github.token }}

outputs:
  exit-status:
    description: 0 nothing at or above fail-on, 1 findings, 2 wrong usage, 3 incomplete, 70 a bug in kafkalint.
    value: ${{ steps.summary.outputs.exit-status }}
  sarif-file:
    description: Path of the SARIF report, without suppressed findings; empty if none was written.
    value: ${{ steps.check.outputs.sarif-file }}
  json-file:
    description: Path of the JSON report; empty if none was written.
    value: ${{ steps.check.outputs.json-file }}
  findings:
    description: Number of findings, without suppressed ones.
    value: ${{ steps.summary.outputs.findings }}
  critical:
    description: Number of findings that are critical.
    value: ${{ steps.summary.outputs.critical }}
  high:
    description: Number of findings that are high.
    value: ${{ steps.summary.outputs.high }}
  medium:
    description: Number of findings that are medium.
    value: ${{ steps.summary.outputs.medium }}
  low:
    description: Number of findings that are low.
    value: ${{ steps.summary.outputs.low }}
  undecided:
    description: Number of undecided checks.
    value: ${{ steps.summary.outputs.undecided }}

# The workflow and the runner are trusted; the checkout is not. Python runs in isolated mode (-I),
# so it imports nothing from the checkout, and only the check itself runs in that directory.
runs:
  using: composite
  steps:
    - name: Find Python
      id: find
      shell: bash
      working-directory: ${{ runner.temp }}
      run: |
        for name in python3 python python3.15 python3.14; do
          if python=$("$name" -I -c '
        import sys, venv, ensurepip
        sys.exit(sys.version_info < (3, 14) or print(sys.executable, end=""))' 2>/dev/null); then
            echo "python=$python" >> "$GITHUB_OUTPUT"
            break
          fi
        done

    - name: Set up Python
      id: setup
      if: ${{ steps.find.outputs.python == '' }}
      uses: actions/setup-python@e797f83bcb11b83ae66e0230d6156d7c80228e7c # v6.0.0
      with:
        python-version: "3.15"
        update-environment: false

    - name: Compute the cache key
      id: key
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        ACTION_PATH: ${{ github.action_path }}
        INTERPRETER: ${{ steps.find.outputs.python || steps.setup.outputs.python-path }}
        SET_UP_PYTHON: ${{ steps.setup.outputs.python-path }}
      run: |
        # On a self-hosted runner, that Python does not find its library (actions/setup-python#871).
        # The path is an output, so that the other steps of the job keep their environment.
        if [[ $SET_UP_PYTHON && $OSTYPE == linux* ]]; then
          export LD_LIBRARY_PATH=${SET_UP_PYTHON%/bin/*}/lib${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
        fi
        echo "library-path=$LD_LIBRARY_PATH" >> "$GITHUB_OUTPUT"
        key=$("$INTERPRETER" -I "$ACTION_PATH/action/cache_key.py")
        echo "key=$key" >> "$GITHUB_OUTPUT"

    - name: Restore the wheels
      id: restore
      if: ${{ inputs.cache == 'true' }}
      continue-on-error: true
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ runner.temp }}/${{ steps.key.outputs.key }}
        key: ${{ steps.key.outputs.key }}

    - name: Install kafkalint
      id: install
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        ACTION_PATH: ${{ github.action_path }}
        INTERPRETER: ${{ steps.find.outputs.python || steps.setup.outputs.python-path }}
        KEY: ${{ steps.key.outputs.key }}
        LD_LIBRARY_PATH: ${{ steps.key.outputs.library-path }}
        RESTORED: ${{ steps.restore.outputs.cache-hit }}
      run: |
        unset "${!PYTHON@}" # the build processes of pip do not inherit isolated mode
        wheels=$PWD/${KEY:?}
        directory=$(mktemp -d "$PWD/kafkalint-installation-XXXXXXXXXX")
        "$INTERPRETER" -I -m venv "$directory"
        programs=$(echo "$directory"/[bS]*) # bin, or Scripts on Windows
        pip=("$programs/python" -I -m pip --quiet --disable-pip-version-check)
        # pip checks no hashes of what a build downloads. So only wheels are installed, and the
        # build backend of kafkalint is among them.
        pinned=(--require-hashes --only-binary :all: --requirement "$ACTION_PATH/action/requirements.txt")
        install_wheels() { "${pip[@]}" install --no-index --find-links "$wheels" "${pinned[@]}"; }
        if [[ $RESTORED != true ]] || ! install_wheels; then
          rm -rf -- "$wheels"
          "${pip[@]}" download --dest "$wheels" "${pinned[@]}"
          install_wheels
        fi
        "${pip[@]}" install --no-index --no-deps --no-build-isolation "$ACTION_PATH"
        echo "python=$programs/python" >> "$GITHUB_OUTPUT"
        echo "kafkalint=$(echo "$programs"/kafkalint*)" >> "$GITHUB_OUTPUT"

    # Saved now, because actions/cache saves nothing at the end of a job that fails.
    - name: Save the wheels
      if: ${{ inputs.cache == 'true' && steps.restore.outputs.cache-hit != 'true' }}
      continue-on-error: true
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ runner.temp }}/${{ steps.key.outputs.key }}
        key: ${{ steps.key.outputs.key }}

    - name: Fetch the base
      id: base
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        ACTION_PATH: ${{ github.action_path }}
        INPUT_WORKING_DIRECTORY: ${{ inputs.working-directory }}
        INTERPRETER: ${{ steps.install.outputs.python }}
        LD_LIBRARY_PATH: ${{ steps.key.outputs.library-path }}
        TOKEN: ${{ github.token }}
      run: |
        cd -- "$GITHUB_WORKSPACE"
        checkout=$PWD real=$(pwd -P)
        cd -- "$INPUT_WORKING_DIRECTORY"
        if [[ $PWD/ == "$checkout"/* && $(pwd -P) != "$real${PWD#"$checkout"}" ]]; then
          echo "kafkalint: the working directory is a link of the checkout: name its target"
          exit 2
        fi
        directory=$PWD
        while [[ $directory == "$checkout"/* && -e $checkout/.git ]]; do
          if [[ -f $directory/.git ]]; then # its branches and its configuration are untrusted
            echo "kafkalint: the working directory is in a submodule: name it as the path instead"
            exit 2
          fi
          directory=${directory%/*}
        done
        export DIRECTORY=$PWD
        cd -- "$RUNNER_TEMP"
        "$INTERPRETER" -I "$ACTION_PATH/action/fetch_base.py"

    # What is printed here quotes the checkout, so the runner must not read commands in it. Both
    # streams are one, as the runner does not keep the order of two.
    - name: Check
      id: check
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        INPUT_PATH: ${{ inputs.path }}
        INPUT_WORKING_DIRECTORY: ${{ inputs.working-directory }}
        KAFKALINT_CLUSTER: ${{ inputs.cluster }}
        KAFKALINT_ENV: ${{ inputs.env }}
        KAFKALINT_FAIL_ON: ${{ inputs.fail-on }}
        KAFKALINT_REQUIRE_READY: ${{ inputs.require-ready }}
        KAFKALINT_SELECT: ${{ inputs.select }}
        KAFKALINT_IGNORE: ${{ inputs.ignore }}
        KAFKALINT_PEDANTIC: ${{ inputs.pedantic }}
        KAFKALINT_KAFKA_VERSION: ${{ inputs.kafka-version }}
        KAFKALINT_RULES: ${{ inputs.rules }}
        KAFKALINT_POLICY: ${{ inputs.policy }}
        KAFKALINT_VAR_FILE: ${{ inputs.var-file }}
        KAFKALINT_ALLOW_INCOMPLETE: ${{ inputs.allow-incomplete }}
        KAFKALINT_SHOW: "" # a value of the workflow would add suppressed results to the upload
        KAFKALINT_SINCE: ${{ inputs.new-only == 'true' && steps.base.outputs.since || '' }}
        KAFKALINT_SUPPRESSIONS_FROM: ${{ inputs.suppressions-from || steps.base.outputs.trusted }}
        INTERPRETER: ${{ steps.install.outputs.python }}
        LD_LIBRARY_PATH: ${{ steps.key.outputs.library-path }}
        PROGRAM: ${{ steps.install.outputs.kafkalint }}
      run: |
        cd -- "$GITHUB_WORKSPACE"
        cd -- "$INPUT_WORKING_DIRECTORY"
        paths=()
        while IFS= read -r path; do
          if [ -n "$path" ]; then paths+=("$path"); fi
        done <<< "$INPUT_PATH"
        reports=$(mktemp -d "$RUNNER_TEMP/kafkalint-XXXXXXXXXX")
        unset token # one that the workflow exports would stay exported
        token=$("$INTERPRETER" -I -c 'import secrets; print(secrets.token_hex(), end="")')
        echo "::stop-commands::$token"
        trap 'printf "\n::%s::\n" "$token"' EXIT
        status=0
        "$INTERPRETER" -I "$PROGRAM" check --no-gitignore --color always --format text \
          --format "json=$reports/kafkalint.json" --format "sarif=$reports/kafkalint.sarif" \
          --format "markdown=$reports/kafkalint.markdown" --format "github=$reports/kafkalint.github" \
          -- "${paths[@]}" 2>&1 | tee "$reports/kafkalint.log" || status=$?
        echo "exit-status=$status" >> "$GITHUB_OUTPUT"
        for format in json sarif markdown github log; do
          if [ -e "$reports/kafkalint.$format" ]; then
            echo "$format-file=$reports/kafkalint.$format" >> "$GITHUB_OUTPUT"
          fi
        done

    # This step and the comment also run after a failed one, or an earlier "passed" would remain.
    - name: Summarize
      id: summary
      if: ${{ !cancelled() }}
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        ACTION_PATH: ${{ github.action_path }}
        EXIT_STATUS: ${{ steps.check.outputs.exit-status }}
        JSON_FILE: ${{ steps.check.outputs.json-file }}
        LOG_FILE: ${{ steps.check.outputs.log-file }}
        MARKDOWN_FILE: ${{ steps.check.outputs.markdown-file }}
        SARIF_FILE: ${{ steps.check.outputs.sarif-file }}
        # A further line would give every existing workflow a new category, and new alerts.
        SCOPE_INPUTS: |
          ${{ inputs.working-directory }}
          ${{ inputs.path }}
          ${{ inputs.cluster }}
          ${{ inputs.env }}
          ${{ inputs.var-file }}
          ${{ inputs.kafka-version }}
          ${{ inputs.select }}
          ${{ inputs.ignore }}
          ${{ inputs.pedantic }}
          ${{ inputs.rules }}${{ inputs.policy }}
        INTERPRETER: ${{ steps.find.outputs.python || steps.setup.outputs.python-path }}
        LD_LIBRARY_PATH: ${{ steps.key.outputs.library-path }}
      run: |
        "$INTERPRETER" -I "$ACTION_PATH/action/summarize.py"

    # These are workflow commands that kafkalint wrote: text of the checkout is escaped in them.
    - name: Annotate
      if: ${{ steps.check.outputs.github-file != '' }}
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        GITHUB_FILE: ${{ steps.check.outputs.github-file }}
      run: |
        cat -- "$GITHUB_FILE"

    - name: Comment
      if: ${{ !cancelled() && github.event.pull_request.number && inputs.token != '' }}
      continue-on-error: true
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        ACTION_PATH: ${{ github.action_path }}
        AFFECTS_KAFKA: ${{ steps.summary.outputs.affects-kafka }}
        EXIT_STATUS: ${{ steps.summary.outputs.exit-status }}
        INTERPRETER: ${{ steps.find.outputs.python || steps.setup.outputs.python-path }}
        LD_LIBRARY_PATH: ${{ steps.key.outputs.library-path }}
        MARKDOWN_FILE: ${{ steps.check.outputs.markdown-file }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        SCOPE: ${{ steps.summary.outputs.scope }}
        TOKEN: ${{ inputs.token }}
      run: |
        "$INTERPRETER" -I "$ACTION_PATH/action/comment.py"

    # The branch of a merge queue can be gone before the upload ends. Under pull_request_target,
    # the results would be filed under the default branch.
    - name: Check for code scanning
      id: scanning
      if: >-
        inputs.upload == 'true' && steps.summary.outputs.alerts-file != ''
        && !github.event.merge_group && github.event_name != 'pull_request_target'
        && (!github.event.pull_request || github.event.pull_request.head.repo.full_name == github.repository)
      continue-on-error: true
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        ACTION_PATH: ${{ github.action_path }}
        INTERPRETER: ${{ steps.install.outputs.python }}
        LD_LIBRARY_PATH: ${{ steps.key.outputs.library-path }}
        TOKEN: ${{ github.token }}
      run: |
        "$INTERPRETER" -I "$ACTION_PATH/action/code_scanning.py"

    - name: Upload to code scanning
      if: ${{ steps.scanning.outputs.available == 'true' }}
      continue-on-error: true
      uses: github/codeql-action/upload-sarif@cdf488f595d80d6e07e03d4674febd5ab45fa938 # v4.37.9
      with:
        sarif_file: ${{ steps.summary.outputs.alerts-file }}
        category: kafkalint-${{ steps.summary.outputs.scope }}
        wait-for-processing: false

    - name: Set the exit status
      shell: bash
      working-directory: ${{ runner.temp }}
      env:
        EXIT_STATUS: ${{ steps.summary.outputs.exit-status }}
      run: |
        exit "$EXIT_STATUS"
