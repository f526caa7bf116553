# Builds every push, and runs the unit tests and the static checks. A pull request also runs .ci/changed: see CONTRIBUTING.md.
name: CI

on:
  push:
    branches: ['**']
  pull_request:

permissions: {}

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v2
    - name: Test
      run: mvn -B -ntp verify && .ci/report cli/target ./*/*/target
    - name: Check
      run: .ci/check

  # HEAD is the merge of the pull request, so its first parent is the base branch.
  changed:
    if: github.event_name == 'pull_request'
    permissions:
      contents: read
    uses: ./.github/workflows/full.yaml
    with:
      commands: '[".ci/changed HEAD~1"]'
