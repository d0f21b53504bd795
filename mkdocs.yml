site_name: kafkalint
site_description: Checks whether a Kafka cluster is ready for production
theme:
  name: material
  features: [navigation.sections, content.code.copy]
  font: false
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
hooks: [maintenance/rule_pages.py]
markdown_extensions: [admonition, md_in_html, toc, pymdownx.superfences, pymdownx.highlight]
nav:
  - Overview: index.md
  - Tutorial: tutorial.md
  - Guides:
      - guides/compose.md
      - guides/server-properties.md
      - guides/terraform.md
      - guides/pulumi.md
      - guides/kubernetes.md
      - guides/show.md
      - guides/existing-repository.md
      - guides/github-action.md
      - guides/policy.md
      - guides/live.md
      - guides/ci.md
      - guides/nightly.md
      - guides/can-stop.md
      - guides/plan.md
      - guides/access.md
      - guides/kafka-4.md
      - guides/editors.md
      - Custom rules: writing-a-rule.md
  - Troubleshooting: troubleshooting.md
  - Reference:
      - reference/report.md
      - reference/requirements.md
      - Rules: rules/index.md
      - reference/clusters.md
      - reference/fix.md
      - reference/accepting.md
      - Command line: reference/commands.md
      - reference/configuration.md
      - reference/rule-files.md
      - reference/python.md
      - reference/versions.md
      - reference/tested.md
      - speed.md
  - Inputs:
      - reference/inputs.md
      - reference/self-managed.md
      - reference/machines.md
      - reference/managed.md
      - reference/kubernetes.md
      - reference/rendered.md
      - Terraform and Pulumi outputs: reference/outputs.md
  - Changes:
      - reference/action.md
      - reference/pull-requests.md
      - reference/changes.md
      - reference/upgrades.md
  - Running clusters:
      - reference/live.md
      - reference/connections.md
  - Development:
      - Contributing: CONTRIBUTING.md
      - dev/architecture.md
      - dev/recipes.md
      - dev/built-in-rules.md
      - dev/releases.md
      - Kafka's settings: dev/kafka-settings.md
validation:
  omitted_files: ignore  # the pages of rules are linked from rules/index.md
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
