name: Action

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  examples:
    name: Example ${{ matrix.example }}
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        include:
          - {example: ec2, status: 0}
          - {example: first-attempt, status: 1}
          - {example: msk, status: 0}
          - {example: strimzi, status: 0}
          - {example: vms, status: 0}
          - {example: webshop, status: 1}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - id: kafkalint
        uses: ./ # zizmor: ignore[self-repository] actionlint rejects the newer syntax
        continue-on-error: true
        with:
          working-directory: examples/${{ matrix.example }}
          env: production
          new-only: "false"
          upload: "false"
          token: ""
      - name: Compare the exit status
        env:
          ACTUAL: ${{ steps.kafkalint.outputs.exit-status }}
          EXPECTED: ${{ matrix.status }}
        run: test "$ACTUAL" = "$EXPECTED"
