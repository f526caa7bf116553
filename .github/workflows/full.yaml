# Runs .ci/run and every part of .ci/full, each on a machine of its own: see CONTRIBUTING.md.
name: Full test suite

on:
  schedule:
  - cron: '23 2 * * *'
  workflow_dispatch:
  workflow_call:
    inputs:
      commands:
        description: The commands to run instead, as a JSON array
        type: string

permissions: {}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - id: list
      run: echo "commands=$(.ci/full --list | jq -Rnc '[".ci/run", ".ci/full " + inputs]')" >>"$GITHUB_OUTPUT"

  test:
    needs: list
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(inputs.commands || needs.list.outputs.commands) }}
    runs-on: ubuntu-24.04
    # .ci/run is the longest by default. .ci/changed may add long tests to it.
    timeout-minutes: ${{ inputs.commands && 240 || 150 }}
    permissions:
      contents: read
    # The scripts need Debian 12 and root. The test cluster also needs cgroups, loop devices, and a file system that is no overlay.
    container:
      image: debian:12
      options: --privileged --init --cgroupns=host
      volumes:
      - /dev:/dev
      - /lib/modules:/lib/modules:ro
      - /mnt:/tmp
    steps:
    - name: Install what the scripts need
      run: |
        chmod 1777 /tmp
        apt-get -qq update
        apt-get -qq -y --no-install-recommends install bzip2 ca-certificates curl git libatomic1 procps python3
        git config --system --add safe.directory "$GITHUB_WORKSPACE"
        git config --system --add safe.directory "$GITHUB_WORKSPACE/.git"
    - uses: actions/checkout@v5
      with:
        # The part `update` builds an older commit.
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v2
    - name: Test
      env:
        COMMAND: ${{ matrix.command }}
        SETKEEPER_CLUSTER: /tmp/cluster
        SETKEEPER_FULL: /tmp/full
      run: sh -c "$COMMAND"
    - if: ${{ !cancelled() }}
      uses: actions/upload-artifact@v6
      with:
        name: reports-${{ strategy.job-index }}
        path: |
          target/times.tsv
          target/reports
          /tmp/full/target/times.tsv
          /tmp/full/target/reports
        retention-days: 14
