#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# deb-check.sh ROOT PICTURES DEB...: installs the packages in ROOT, a clean system of their distribution (debootstrap
# --variant=minbase SUITE ROOT). Run it as root. It runs the programs as an unprivileged user on a training cluster,
# purges the packages, and checks that the files of ROOT are unchanged. Screenshots go to PICTURES. The programs run in
# private network and PID namespaces. The libraries stay installed in ROOT.
# binome-cli may be for arm64, and then comes without binome. ROOT gets that architecture's libraries, and an emulator.
set -Eeuo pipefail

root=$(realpath "${1:?usage: deb-check.sh ROOT PICTURES DEB...}") pictures=$(realpath -m "$2")
shift 2
debs=()
for deb; do [[ $deb == *-dbgsym_* ]] || debs+=("$deb"); done # deb.sh puts the debug symbols in the same folder
emulator=
for deb in "${debs[@]}"; do [ "$(dpkg-deb -f "$deb" Architecture)" != arm64 ] || emulator=qemu-aarch64; done
installer=$(dirname "${BASH_SOURCE[0]}")/..
work=$(mktemp -d)
test_user=binome-check
trap 'rm -rf "$work" "$root/var/tmp/binome-check" "$root/usr/sbin/policy-rc.d"' EXIT

say() { printf '    %s\n' "$*"; }
fail()
{
    printf 'deb-check.sh: %s\n' "$*" >&2
    exit 1
}
inside() { env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive chroot "$root" "$@"; }

# Uses private namespaces, so that no process survives and no port conflicts with those of this computer.
as_user()
{
    # shellcheck disable=SC2016 # the inner shell expands these
    unshare --mount --pid --fork --net bash -c '
        ip link set lo up && mount -t proc proc "$1/proc" && mkdir -p "$1/dev/pts" &&
        mount -t devpts -o newinstance,ptmxmode=0666 devpts "$1/dev/pts" || exit 70
        root=$1 test_user=$2
        shift 2
        exec env -i PATH=/usr/bin:/bin HOME="/home/$test_user" LC_ALL=C.UTF-8 QT_QPA_PLATFORM=offscreen \
            /usr/sbin/chroot --userspec="$test_user:$test_user" "$root" "$@"' as_user "$root" "$test_user" "$@"
}

# Ignores the files that apt, dpkg and the caches of other packages write.
files()
{
    (cd "$root" && find . -xdev \( -path ./proc -o -path ./sys -o -path ./dev -o -path ./tmp -o -path ./var/tmp -o -path ./run \
        -o -path ./var/cache -o -path ./var/log -o -path ./var/lib/apt -o -path "./home/$test_user" \) -prune -o -print | sort)
}

satisfy()
{
    inside apt-get -qq -y --no-install-recommends satisfy "$@" >>"$work/apt.log" 2>&1 \
        || { tail "$work/apt.log" && fail "cannot install $1"; }
}

satisfy_packages_of()
{
    local deb
    for deb in "${debs[@]}"; do
        [ "$(dpkg-deb -f "$deb" Architecture)" = "$1" ] || continue
        # binome-cli is in no repository; install_packages installs it.
        satisfy "$(dpkg-deb -f "$deb" Depends | sed -E 's/binome-cli \([^)]*\), //')" --host-architecture "$1"
    done
}

install_arm64_dependencies()
{
    local library
    # The emulator is called by name. This package, unlike qemu-user-binfmt, registers nothing in the kernel.
    satisfy qemu-user
    # libopenipmi0 cannot be installed for two architectures, so apt removes the simulator of the training cluster's
    # BMCs. Its files are put back.
    library=$(inside dpkg -S '*/libOpenIPMI.so.0') # its package has another name in Debian 13
    inside dpkg -L openipmi "${library%%: *}" | grep ^/ \
        | inside tar -c --no-recursion --absolute-names --files-from - >"$work/simulator.tar"
    satisfy_packages_of arm64
    inside tar -x --skip-old-files --absolute-names <"$work/simulator.tar"
}

install_dependencies()
{
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" # no service is started
    chmod +x "$root/usr/sbin/policy-rc.d"
    [ -z "$emulator" ] || inside dpkg --add-architecture arm64
    inside apt-get -qq update
    satisfy_packages_of "$(inside dpkg --print-architecture)"
    [ -z "$emulator" ] || install_arm64_dependencies
    inside id "$test_user" >/dev/null 2>&1 || inside useradd --create-home --shell /bin/bash "$test_user"
}

install_packages()
{
    mkdir -p "$root/var/tmp/binome-check"
    cp "${debs[@]}" "$root/var/tmp/binome-check/"
    inside sh -c "dpkg ${emulator:+--ignore-depends=openipmi} -i /var/tmp/binome-check/*.deb" >"$work/dpkg.log" 2>&1 \
        || { cat "$work/dpkg.log" && fail "dpkg -i failed"; }
    rm -rf "$root/var/tmp/binome-check"
    inside dpkg --audit >"$work/audit"
    [ ! -s "$work/audit" ] || { cat "$work/audit" && fail "dpkg reports problems with the installed packages"; }
}

try_binomectl()
{
    local script binomectl=(${emulator:+"$emulator"} /usr/bin/binomectl)
    as_user "${binomectl[@]}" --version || fail "binomectl does not start"
    as_user "${binomectl[@]}" --lang fr --version || fail "binomectl does not start in French"
    printf '13: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n' >"$work/drbd"
    printf 'version: 8.3.13 (api:88/proto:86-96)\n%s\n    ns:1 nr:2 dw:3 dr:4 al:5 bm:6 lo:0 pe:0 ua:0 ap:0 ep:1 wo:b oos:0\n' \
        "$(cat "$work/drbd")" | as_user "${binomectl[@]}" parse proc-drbd >"$work/parsed"
    grep -q '"Primary"\|"primary"' "$work/parsed" || { cat "$work/parsed" && fail "binomectl cannot parse /proc/drbd"; }
    for script in try-actions.sh try-watcher.sh; do
        as_user bash -c "$(<"$installer/$script")" "$script" binome-lab "${binomectl[@]}" || fail "$script failed"
    done
}

try_window()
{
    local count
    as_user binome --version || fail "binome does not start"
    as_user sh -c 'cd && mkdir -p pictures && exec binome --demo --tour pictures' \
        || fail "the GUI tour failed on the training cluster"
    mkdir -p "$pictures"
    cp "$root/home/$test_user"/pictures/*.png "$pictures/"
    count=$(find "$pictures" -name '*.png' | wc -l)
    [ "$count" -gt 50 ] || fail "only $count screenshots were saved"
    say "$count screenshots of the training cluster in $pictures"
}

purge()
{
    local names deb
    names=$(for deb in "${debs[@]}"; do dpkg-deb -f "$deb" Package; done)
    # shellcheck disable=SC2086 # word splitting is intended
    inside dpkg --purge $names >"$work/dpkg.log" 2>&1 || { cat "$work/dpkg.log" && fail "dpkg --purge failed"; }
}

install_dependencies
purge # cleans up after a failed run
files >"$work/before"
install_packages
files >"$work/installed"
say "$(comm -13 "$work/before" "$work/installed" | wc -l) files and folders were installed"
try_binomectl
[ -n "$emulator" ] || try_window
purge
files >"$work/after"
diff "$work/before" "$work/after" || fail "the root file system differs after the purge"
say "purged, and nothing is left behind"
