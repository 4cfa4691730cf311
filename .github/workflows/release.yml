# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: write # to create the release

concurrency: release-${{ github.ref }}

jobs:
  downloads:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: debian:12
      # Orphans must be reaped, and the packages are built and tried in namespaces of their own.
      options: --init --privileged
    steps:
      - name: Install what the actions need
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates gh git gpg gpg-agent
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/toolchain
      - name: Import the signing key, if the repository has one
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: if [ -n "$RELEASE_KEY" ]; then printenv RELEASE_KEY | gpg --batch --import; fi
      - name: Make and try the downloads
        run: |
          key=$(gpg --with-colons --list-secret-keys | awk -F : '$1 == "fpr" { print $10; exit }')
          installer/release ${key:+--key "$key"}
      - name: Attach them to an unpublished release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## [0-9]/ && ++releases == 2 { exit } releases' CHANGELOG.md >build/notes.md
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --title "Binôme ${GITHUB_REF_NAME#v}" \
            --notes-file build/notes.md build/downloads/* build/downloads-symbols/*
