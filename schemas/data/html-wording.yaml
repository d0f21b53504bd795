# The HTML report is read by people who do not run kafkalint, so it refers to none of its options.
#
# Each key is a part of a text of the rules or of this directory, and its value replaces it there.
# The longest key that matches counts. The commands of a fix keep their options, to be pasted.
# tests/reporters/html/test_wording.py finds the texts that need an entry.

# English
"; see --env": ""
"use --env, or ": ""
"allowed by --fail-on": below the severity that fails the check
"See `--full` for the others.": The details have the others.
"`--full` lists": the details list
"the path of --var-file": the path of a variable file
"file of --var-file": variable file
" with --var-file": " as input"
" with `--var-file`": " as input"
"; use --values": ; pass the values files as input
"chart with --values": chart with its values files
" with --values": " as input"
" with --exclude": ""
"set by --kafka-version": set for this audit
"pass `--kafka-version X.Y.Z`": state the Kafka version
"add --against PATH": compare the cluster with its files
"pass --against only": compare only
"add --bootstrap-controller": connect to the controllers too
"check --bootstrap-controller and --controller-command-config": check the controllers' address and credentials
" (--bootstrap-controller)": ""
" (--timeout)": ""
": --msk NAME": ""
", or pass --no-config": ""
" with --write-baseline": " in the baseline"
"with --prune-baseline": from the baseline
"a check without `--since`": a full check
"it has `--allow-incomplete`": that is allowed
"--since does not apply": a comparison does not apply
"--snapshot does not apply": saving a snapshot does not apply
"`kafkalint fix --new PATH`": kafkalint
"`kafkalint fix --new --select tls,authentication,acls PATH`": kafkalint
"`kafkalint fix --select monitoring`": "`kafkalint fix`"
"`kafkalint plan --out DIR`": "`kafkalint plan`"
"`kafkalint live --msk`": "`kafkalint live`"
"`kafkalint live --msk NAME`": "`kafkalint live`"
" (`kafkalint live --msk-policy` prints its policy)": ""
" or `live --msk ARN`": ""

# Korean
", --env로 변경": ""
"--env를 쓰거나 ": ""
"--fail-on으로 허용됨": 실패 기준보다 심각도가 낮음
"`--full`에": 세부 내용에
"--var-file 경로": 변수 파일 경로
"--var-file의 파일": 변수 파일
"--var-file로": 입력으로
"`--var-file`로": 입력으로
"--values를": values 파일을
"--values로 차트": values 파일로 차트
"--values로": 입력으로
"--exclude로 ": ""
"--kafka-version으로": 이 감사에서
"`--kafka-version X.Y.Z`": Kafka 버전
"--against PATH 추가": 클러스터의 파일과 비교
"--against에 ": "비교 대상으로 "
"--bootstrap-controller 추가": 컨트롤러에도 연결 필요
"--bootstrap-controller와 --controller-command-config를": 컨트롤러의 주소와 자격 증명을
"추가하거나 --no-config를 지정하세요": 추가하세요
"--write-baseline ": "베이스라인 "
" 옵션으로 현재 발견 사항": "에서 현재 발견 사항"
"--prune-baseline 옵션으로": 베이스라인에서
"`--since` 없는 검사": 전체 검사
"`--allow-incomplete`가 없으면": 따로 허용하지 않으면
"--since는": 비교는
"--snapshot은": 스냅샷 저장은
"(정책은 `kafkalint live --msk-policy`로 출력)": ""
" 또는 `live --msk ARN`을": " 명령을"
