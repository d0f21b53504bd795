- id: kafkalint
  name: kafkalint
  description: Find what is wrong with Apache Kafka deployments
  entry: kafkalint check --allow-incomplete
  language: python
  files: (?i)(\.(ya?ml|json|tf|tfvars|hcl|properties|cfg|conf|env|j2|template)|/?dockerfile[^/]*)$
  pass_filenames: false  # a cluster spans files, so the whole repository is checked
