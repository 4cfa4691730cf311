#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# clean-root.sh SUITE [COMMAND...]: tests the README's instructions on a Debian release (bookworm is 12, trixie is 13).
# Run it as root. It creates a minimal root file system with the committed sources, runs `quickstart.sh run` and
# `quickstart.sh test`, or the given COMMANDs, and prints how long each took. Packages come from this machine's mirror.
# These releases have no GCC 16 or CMake 4.4, so the root gets this machine's, which must not be installed in /usr.
# After a failure, the root is kept for its logs.
set -Eeuo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=roots.sh
source installer/linux/roots.sh

suite=${1:?usage: clean-root.sh SUITE [COMMAND...]}
shift
[ $# -gt 0 ] || set -- run test
command -v mmdebstrap >/dev/null || apt-get install -y -qq --no-install-recommends mmdebstrap >/dev/null
work=$(mktemp -d)
root=$work/root
trap 'printf "==> failed; the root is kept in %s\n" "$root" >&2' EXIT

printf '==> a clean root of %s\n' "$suite"
make_root "$suite" "$root"
add_toolchain "$root"
mkdir "$root/binome"
git archive HEAD | tar -C "$root/binome" -xf -
for command; do
    began=$SECONDS
    in_root "$root" bash -c "installer/quickstart.sh $command"
    printf '==> quickstart.sh %s passed in %d s\n' "$command" $((SECONDS - began))
done
trap - EXIT
rm -rf --one-file-system "$work"
