# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2016 # apt and the inner shell expand these
#
# Debian systems in a folder, in which to build and to install. Source this file as root.

# make_root SUITE ROOT: a minimal system, from this machine's mirror. bookworm is Debian 12, and trixie is 13.
make_root()
{
    local mirror
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sed -n 1p)
    rm -rf --one-file-system "$2"
    mmdebstrap --quiet --variant=minbase --aptopt='Acquire::Languages "none"' --aptopt='Acquire::Retries "3"' \
        --dpkgopt=force-unsafe-io "$1" "$2" "deb $mirror $1 main"
    # Debian's installer writes this file, but mmdebstrap does not. Some tests resolve "localhost".
    printf '127.0.0.1 localhost\n::1 localhost\n' >"$2/etc/hosts"
}

gcc_prefix() { realpath "$(dirname "$(g++ -print-libgcc-file-name)")/../../../.."; }
cmake_prefix() { realpath "$(dirname "$(realpath "$(command -v cmake)")")/.."; }

# add_toolchain ROOT: Debian has no GCC 16 or CMake 4.4, so the root gets this machine's.
add_toolchain()
{
    local prefix program
    for prefix in "$(gcc_prefix)" "$(cmake_prefix)"; do
        [ "$prefix" != /usr ] || { echo 'cannot copy a GCC or a CMake that is installed in /usr; see .ci/toolchain' >&2 && return 1; }
        cp --archive --parents "$prefix" "$1"
    done
    for program in g++ c++ gcc cc cmake ctest; do
        [[ $(command -v "$program") != /usr/local/* ]] || cp --archive --parents "$(command -v "$program")" "$1"
    done
}

# in_root ROOT [NAME=VALUE...] COMMAND...: runs it in ROOT/binome, with an empty environment. No mount or process
# outlives it. The real-cluster tests make namespaces of their own, which a chroot would not allow.
in_root()
{
    local path
    path=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$(gcc_prefix)/bin:$(cmake_prefix)/bin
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
        env -i HOME=/root TERM=dumb "${@:2}"
        exit' in_root "$1" PATH="$path" "${@:2}"
}
