# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
name: Short checks

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:12
      # Orphans must be reaped, and a test makes its own namespaces. A skipped test would fail the run.
      options: --init --privileged
    steps:
      - name: Install what the actions need
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # clang-tidy checks the changes since .ci/baseline
          persist-credentials: false
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/binome-ci
          key: quick-${{ github.sha }}
          restore-keys: quick-
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/toolchain
      - run: .ci/run quick
