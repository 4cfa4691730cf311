#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The manual from bare machines on, with real DRBD, LVM, Pacemaker, libvirt and QEMU. Needs root and two idle cores.
#   run.sh BIN_FOLDER            runs the scenes that have not passed yet, then removes the machines
#   run.sh BIN_FOLDER SCENE...   runs these scenes of scenes.sh, and leaves the machines running
#   run.sh BIN_FOLDER pairs [PAIR...]   runs these pairs of pairs.sh, or all, each from the saved state
#   run.sh save                  saves the disks, after the scene "stop"; "run.sh restore" returns to them
#   run.sh enter COMMAND...      runs a program, or a function such as "on n1 crm_mon -1", beside the machines
#   run.sh down                  ends the machines and keeps their disks
#   run.sh remove                also deletes the disks
# The machines keep running after a failure. BINOME_STACK names the folder of their disks, which must be on ext4.
# shellcheck source-path=SCRIPTDIR source=servers.sh
source "$(dirname "${BASH_SOURCE[0]}")/servers.sh"

script=$(readlink -f "$0")
root=${script%/*/*/*}

# The world holds this lock for as long as it runs, so its recorded process id is never stale.
is_up() { [ -e "$state/lock" ] && ! flock -n "$state/lock" true; }
is_down() { ! is_up; }
world_process() { pgrep --oldest -P "$(<"$state/pid")"; }
enter() { nsenter --target "$(world_process)" --mount --net --pid --wd="$PWD" "$script" inside "$@"; }

up()
{
    is_down || return 0
    require_uml
    build_images || skip "the images of the machines cannot be built"
    if [ ! -e "$state/lock" ]; then
        mkdir "$state"
        touch "$state"/{lock,passed,events}
        install_servers
    fi
    setsid unshare --mount --net --pid --fork --kill-child --mount-proc "$script" world >"$state/log" 2>&1 </dev/null &
    say $! >"$state/pid"
    poll_interval=2 wait_for 300 enter on qs true || { cat "$state/log" && exit 1; }
}
down()
{
    is_down || kill -KILL "$(world_process)"
    wait_for 30 is_down
}
remove()
{
    [ -e "$state/lock" ] || return 0
    down
    chattr -f -i "$state"/n?/data || true # an interrupted installation has no disks
    rm -rf --one-file-system "$state"
}

save()
{
    down
    rm -rf --one-file-system "$state.saved"
    cp -a --sparse=always "$state" "$state.saved"
}
restore()
{
    [ -e "$state.saved/lock" ] || { say "$state.saved does not exist" && exit 1; }
    remove
    cp -a --sparse=always "$state.saved" "$state"
}
run_scenes()
{
    up
    enter bash "${self%/*}/scenes.sh" "$(readlink -f "$1")" "${@:2}"
}
run_pairs()
{
    local pair pairs=("${@:2}")
    # shellcheck disable=SC2016 # expanded by that shell
    [ $# -gt 1 ] || read -ra pairs < <(bash -c 'source "$1"; echo "${all_pairs[*]}"' - "${self%/*}/pairs.sh")
    if [ ! -e "$state.saved" ]; then
        remove
        run_scenes "$1" setup second_guest stop
        save
    fi
    for pair in "${pairs[@]}"; do
        restore
        run_scenes "$1" cold_start "$pair"
        install -D -m 644 -t "$root/build/pairs" "$state/observed/$pair/$pair".{binrec,counters}
    done
    remove
}

case ${1:-} in
'' | -*) sed -n 's/^#   //p' "$script" && exit 64 ;;
down | remove | enter | save | restore) "$@" ;;
inside) "${@:2}" ;;
world)
    exec 8<"$state/lock"
    flock 8
    start_rack
    python3 "${self%/*}/counters.py" "$state" follow >>"$state/events" &
    wait $!
    ;;
*)
    [ -x "$1/binomectl" ] || { say "$1/binomectl does not exist" && exit 64; }
    if [ "${2:-}" = pairs ]; then run_pairs "$1" "${@:3}"; else run_scenes "$@"; fi
    if [ $# = 1 ]; then
        install -m 644 "$state/passed" "$root/tests/wholestack/passed.txt"
        say "Commit tests/wholestack/passed.txt, which installer/release-check reads."
        remove
    fi
    ;;
esac
