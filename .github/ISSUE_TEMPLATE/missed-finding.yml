name: Missed finding
description: A deployment has a problem that kafkalint does not report.
body:
  - type: markdown
    attributes:
      value: |
        **Issues are public. Replace passwords, tokens, keys and internal host names in everything that you paste.**
        Check the report too: kafkalint does not recognise every secret. Do not attach Terraform plans, states or
        snapshots. If kafkalint printed a secret, report that privately on the Security tab.

        **이슈는 공개됩니다. 붙여 넣는 파일과 보고서에서 비밀번호, 토큰, 키, 내부 호스트 이름을 다른 값으로 바꾸세요.**
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `kafkalint --version`, and your operating system.
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: The problem
      description: >-
        What goes wrong in the cluster, with a log line or a link to an incident or to documentation.
        Applications and the host's operating system are out of scope.
    validations:
      required: true
  - type: textarea
    id: input
    attributes:
      label: Input
      description: >-
        The smallest files that have the problem, with their paths, or a link to a public repository.
        For a running cluster, give its Kafka version and the settings involved.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Command and report
      description: >-
        The command and its whole output. Add `--env production --pedantic --full`, because the
        default report omits some findings.
      render: console
    validations:
      required: true
  - type: checkboxes
    id: secrets
    attributes:
      label: Secrets
      options:
        - label: This issue contains no real secrets.
          required: true
