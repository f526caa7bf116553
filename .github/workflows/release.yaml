# Publishes a release for a tag such as v1.2.0: see docs/contributing/releasing.md.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']

permissions: {}

concurrency: release-${{ github.ref }}

jobs:
  test:
    permissions:
      contents: read
    uses: ./.github/workflows/full.yaml

  # The JDKs from which the archives for other platforms get their runtimes. Zulu includes jmods, and Temurin does not.
  jdk:
    strategy:
      matrix:
        include:
        - {platform: linux-arm64, runner: ubuntu-24.04-arm, architecture: aarch64}
        - {platform: darwin-arm64, runner: macos-latest, architecture: aarch64}
        - {platform: darwin-amd64, runner: macos-latest, architecture: x64}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
    - uses: actions/setup-java@v5
      id: java
      with:
        distribution: zulu
        java-version: 25
        architecture: ${{ matrix.architecture }}
    - uses: actions/upload-artifact@v6
      with:
        name: jdk-${{ matrix.platform }}
        path: |
          ${{ steps.java.outputs.path }}/release
          ${{ steps.java.outputs.path }}/jmods
        if-no-files-found: error
        retention-days: 7

  publish:
    needs: [test, jdk]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/download-artifact@v7
      with:
        pattern: jdk-*
        path: ${{ runner.temp }}/jdks
    - name: Install Debian's signing keys
      run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring
    - name: Log in to the registry
      env:
        TOKEN: ${{ github.token }}
      run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
    - name: Publish the images and the chart
      run: |
        jdks=("$RUNNER_TEMP"/jdks/*)
        deploy/release/publish "$GITHUB_REF_NAME" "ghcr.io/${GITHUB_REPOSITORY,,}" "${jdks[@]/#/--jdk=}" \
          --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME"
        mv target/release-*/files target/files
    - uses: actions/upload-artifact@v6
      with:
        name: files
        path: target/files
        if-no-files-found: error

  # A separate job can be repeated alone. A version can't be published twice.
  upload:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
    - uses: actions/download-artifact@v7
      with:
        name: files
    - name: Create the GitHub release
      env:
        GH_TOKEN: ${{ github.token }}
        GH_REPO: ${{ github.repository }}
        PRERELEASE: ${{ contains(github.ref_name, '-') }}
      run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$PRERELEASE" ./*
