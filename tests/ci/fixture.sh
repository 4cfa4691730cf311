#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Shared by the tests of the CI scripts and by tests/smoke. $1 is the source folder.
# shellcheck disable=SC2034 # the tests use these variables
set -uo pipefail
source_folder=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export XDG_CACHE_HOME=$work/cache GIT_CONFIG_GLOBAL=/dev/null
unset CI BINOME_GREEN BINOME_CI_WINDOWS BINOME_CI_DEBIAN13 BINOME_TIDY_MINUTES "${!GIT_DIR@}" "${!GIT_INDEX@}"
failures=0

require()
{
    local program
    for program; do
        command -v "$program" >/dev/null || { echo "not run: $program is not installed"; exit 77; }
    done
}
behaviour() { printf '%s\n' "$*"; }
commit() { git add -A && git -c user.name=t -c user.email=t@t commit -qm t --allow-empty; }

# expect COMMAND...: counts a failure and shows the last output unless COMMAND succeeds.
expect()
{
    if "$@"; then return; fi
    printf 'FAIL! line %s: %s\n' "${BASH_LINENO[0]}" "$*"
    sed 's/^/    /' "$work/output"
    failures=$((failures + 1))
}
passes() { "$@" >"$work/output" 2>&1; }
fails() { ! passes "$@"; }
printed() { grep -qE -- "$1" "$work/output"; }
not() { ! "$@"; }
finish() { exit "$((failures > 0))"; }
