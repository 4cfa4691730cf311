#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# clean-root.sh SUITE [COMMAND...]: tests the README's instructions on another Debian release (trixie is 13). Run it as
# root. It creates a minimal root file system with the committed sources, and runs `quickstart.sh run` and
# `quickstart.sh test`, or the given COMMANDs. Packages come from this machine's mirror. After that, the commands run in
# a private network with only a loopback interface.
# shellcheck disable=SC2016 # apt and the inner shell expand these
set -Eeuo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

suite=${1:?usage: clean-root.sh SUITE [COMMAND...]}
shift
[ $# -gt 0 ] || set -- run test
command -v mmdebstrap >/dev/null || apt-get install -y -qq --no-install-recommends mmdebstrap >/dev/null
work=$(mktemp -d)
root=$work/root
trap 'rm -rf --one-file-system "$work"' EXIT

mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sed -n 1p)
printf '==> a clean root of %s\n' "$suite"
mmdebstrap --quiet --variant=apt --aptopt='Acquire::Languages "none"' "$suite" "$root" "deb $mirror $suite main"
# Debian's installer writes this file, but mmdebstrap does not. Some tests resolve "localhost".
printf '127.0.0.1 localhost\n::1 localhost\n' >"$root/etc/hosts"

inside()
{
    unshare --mount --pid --fork "$@" bash -c '
        mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && ip link set lo up 2>/dev/null
        exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root TERM=dumb chroot "$1" bash -c "$2"' inside "$root" "$line"
}

mkdir "$root/binome"
git archive HEAD | tar -C "$root/binome" -xf -
line="cd /binome && installer/quickstart.sh install"
inside
for command; do
    line="cd /binome && installer/quickstart.sh $command"
    inside --net
done
