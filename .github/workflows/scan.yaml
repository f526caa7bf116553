# Fails if a library that Setkeeper ships has a known vulnerability: see CONTRIBUTING.md.
name: Vulnerability scan

on:
  schedule:
  - cron: '41 3 * * *'
  pull_request:
    paths: ['**/pom.xml', osv-scanner.toml, .github/workflows/scan.yaml]
  workflow_dispatch:

permissions: {}

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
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
    # The scanner can't resolve POMs that depend on each other, so Maven lists the libraries. The CLI depends on all of product/.
    - name: Write the SBOM
      run: mvn -B -ntp -T1 -pl cli -am cyclonedx:makeAggregateBom -DoutputFormat=json -DoutputDirectory=.
    - uses: google/osv-scanner-action/osv-scanner-action@v2.3.8
      with:
        scan-args: --lockfile=bom.json
