# Runs .ci/run once for each shard. This workflow passes actionlint, but has not run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    container:
      # The script installs Debian's packages. `npm ci` adds Node.js 26, and some tests need an old version beside it.
      image: node:20-bookworm
      # Tests create namespaces and mounts, and wait until killed processes are reaped.
      options: --privileged --init --shm-size 2g
    steps:
      - uses: actions/checkout@v5
        with:
          # Tests compare with earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: clients/go/go.mod
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Install Python and Java
        run: |
          micromamba create -y -q -p /opt/languages -c conda-forge python=3.15 openjdk=25
          echo /opt/languages/bin >> "$GITHUB_PATH"
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: Let root use the checkout, and other users create sandboxes
        run: |
          chown -R root: .
          echo 0 > /proc/sys/kernel/apparmor_restrict_unprivileged_userns
      - run: .ci/run ${{ matrix.shard }}
        env:
          # A pull request is checked out as a merge, whose first parent is its base. A first or forced push has no usable `before`.
          BASE: ${{ github.event_name == 'push' && !github.event.created && !github.event.forced && github.event.before || 'HEAD^' }}
