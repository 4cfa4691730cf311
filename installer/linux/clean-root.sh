#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# clean-root.sh SUITE [COMMAND...]: tests the README's instructions on a Debian release (bookworm is 12, trixie is 13).
# Run it as root. It creates a minimal root file system with the committed sources, runs `quickstart.sh run` and
# `quickstart.sh test`, or the given COMMANDs, and prints how long each took. Packages come from this machine's mirror.
# These releases have no GCC 16 or CMake 4.4, so the root gets this machine's, which must not be installed in /usr.
# After a failure, the root is kept for its logs.
# shellcheck disable=SC2016 # apt and the inner shell expand these
set -Eeuo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

suite=${1:?usage: clean-root.sh SUITE [COMMAND...]}
shift
[ $# -gt 0 ] || set -- run test
command -v mmdebstrap >/dev/null || apt-get install -y -qq --no-install-recommends mmdebstrap >/dev/null
work=$(mktemp -d)
root=$work/root
trap 'printf "==> failed; the root is kept in %s\n" "$root" >&2' EXIT

mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sed -n 1p)
printf '==> a clean root of %s\n' "$suite"
mmdebstrap --quiet --variant=minbase --aptopt='Acquire::Languages "none"' "$suite" "$root" "deb $mirror $suite main"
# Debian's installer writes this file, but mmdebstrap does not. Some tests resolve "localhost".
printf '127.0.0.1 localhost\n::1 localhost\n' >"$root/etc/hosts"

gcc_prefix=$(realpath "$(dirname "$(g++ -print-libgcc-file-name)")/../../../..")
cmake_prefix=$(realpath "$(dirname "$(realpath "$(command -v cmake)")")/..")
for prefix in "$gcc_prefix" "$cmake_prefix"; do
    [ "$prefix" != /usr ] || { printf 'clean-root.sh: cannot copy a GCC or a CMake that is installed in /usr\n' >&2 && exit 1; }
    cp --archive --parents "$prefix" "$root"
done
for program in g++ c++ gcc cc cmake ctest; do
    [[ $(command -v "$program") != /usr/local/* ]] || cp --archive --parents "$(command -v "$program")" "$root"
done
path=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$gcc_prefix/bin:$cmake_prefix/bin

# The real-cluster tests make namespaces of their own, which a chroot does not allow.
quickstart()
{
    unshare --mount --pid --fork --kill-child bash -ec '
        mount --bind "$1" "$1"
        cd "$1"
        mount -t proc proc proc
        mount --rbind /dev dev
        mount --rbind /sys sys
        pivot_root . mnt
        hash -r
        umount --lazy /mnt
        cd /binome
        env -i PATH="$3" HOME=/root TERM=dumb bash -c "installer/quickstart.sh $2"' \
        inside "$root" "$1" "$path"
}

mkdir "$root/binome"
git archive HEAD | tar -C "$root/binome" -xf -
for command; do
    began=$SECONDS
    quickstart "$command"
    printf '==> quickstart.sh %s passed in %d s\n' "$command" $((SECONDS - began))
done
trap - EXIT
rm -rf --one-file-system "$work"
