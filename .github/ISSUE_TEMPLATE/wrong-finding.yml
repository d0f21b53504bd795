name: Wrong finding
description: kafkalint reports a problem that does not exist, or its fix does not work.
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
    id: report
    attributes:
      label: Command and finding
      description: The command, and the finding with its rule ID. `--full` adds the source lines.
      render: console
    validations:
      required: true
  - type: textarea
    id: input
    attributes:
      label: Input
      description: >-
        The smallest files that reproduce the finding, with their paths, or a link to a public repository.
        For a running cluster, give its Kafka version and the settings involved.
    validations:
      required: true
  - type: textarea
    id: evidence
    attributes:
      label: Why it is wrong
      description: What Kafka or the platform really does, for example a log line or a link to its documentation.
    validations:
      required: true
  - type: checkboxes
    id: secrets
    attributes:
      label: Secrets
      options:
        - label: This issue contains no real secrets.
          required: true
