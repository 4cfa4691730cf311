#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: lease.sh FILE take|renew|restore KEY OWNER SECONDS JOB
#        lease.sh FILE release|undo KEY JOB
#
# Manages the action lease; see "Locking" in docs/actions.md. The lease has two copies. Only root
# can create the private folder. Older releases know only the shared one, which holds FILE and
# which any account can create, so it is used only while it belongs to root.
shared=${1%/*} request=$2 my_key=$3 my_owner=$4 seconds=$5
run=$BINOME_ROOT/var/run
private=$run/binome-lease
# A watcher with a read-only login must be able to read the lease.
umask 022

# Root is the owner of /run, which on the training cluster is an ordinary user. stat does not
# follow a link. $2 is "parent" for a folder that may be sticky instead of read-only.
is_trusted()
{
    case $(stat -c "%u:%g %A $2" "$1" 2>/dev/null) in
    "${root%:*}":*' d'????-??-?' '* | "$root d"???????-?' '*) ;;
    "${root%:*}":*' d'????????[tT]' parent') ;;
    *) return 1 ;;
    esac
}

is_shared_trusted()
{
    is_trusted "${shared%/*}/." parent && is_trusted "$shared"
}

# Any account that can open a mutex can hold it.
create_mutex()
{
    (umask 077 && : >>"$1/action.mutex") && chmod 600 "$1/action.mutex"
}

# Whatever another account put there is renamed, and never entered.
secure_shared()
{
    is_shared_trusted && return
    mkdir -p "${shared%/*}" && is_trusted "${shared%/*}/." parent || return
    if ! mkdir "$shared" 2>/dev/null && ! is_trusted "$shared"; then
        mv -T "$shared" "$(mktemp -u "$shared.untrusted.XXXXXXXX")" && mkdir "$shared"
        remark=replaced
    fi
    is_trusted "$shared"
}

# An older release creates a world-readable mutex, but holds it only for milliseconds.
lock_shared()
{
    create_mutex "$shared" && exec 8>>"$shared/action.mutex" || return
    flock -w 2 8 && return
    rm -f "$shared/action.mutex"
    create_mutex "$shared" && exec 8>>"$shared/action.mutex" && flock -n 8
}

load()
{
    key='' end='' start='' owner=''
    [ ! -e "$1" ] || { IFS= read -r key; IFS= read -r end; IFS= read -r start; IFS= read -r owner; } <"$1"
    case $end in '' | *[!0-9]*) end=0 ;; esac
}

# action.last outlives the lease. It distinguishes a console that has finished from a reboot.
has_record()
{
    [ -e "$1/action" ] || [ -e "$1/action.last" ]
}

# Every release writes the shared copy, so that one counts if it is usable.
load_lease()
{
    folder=$private
    if is_shared_trusted && has_record "$shared"; then folder=$shared; fi
    load "$folder/action"
    read -r now _ </proc/uptime
    now=${now%.*}
}

# An end further away than any lease lasts dates from before a reboot.
is_unexpired()
{
    [ "$end" -gt "$now" ] && [ $((end - now)) -le 600 ]
}

reply()
{
    printf '%s\n' "$@"
    exit 0
}

store()
{
    load "$1/action"
    printf '%s\n' "$lease" >"$1/action.new" && mv -f "$1/action.new" "$1/action" || return
    [ "$key" != "$my_key" ] || return 0
    [ ! -e "$1/action.last" ] || mv -f "$1/action.last" "$1/action.previous"
    printf '%s\n' "$lease" >"$1/action.last"
}

# The job outlives the lease, so that other consoles learn how it ended.
publish()
{
    [ -z "$1" ] || { printf '%s\n' "$1" >"$private/job.new" && mv -f "$private/job.new" "$private/job"; }
}

remove()
{
    load "$1/action"
    [ "$key" = "$my_key" ] || return 0
    if [ "$request" = undo ]; then
        mv -f "$1/action.previous" "$1/action.last" 2>/dev/null || rm -f "$1/action.last"
    fi
    rm -f "$1/action"
}

[ -d "$private" ] || mkdir -p "$private"
root=$(stat -c %u:%g "$run/.") || exit 3
is_trusted "$private" && create_mutex "$private" && exec 9>>"$private/action.mutex" && flock 9 || exit 3
remark=''
secure_shared && lock_shared || remark=unshared

case $request in
release | undo)
    load "$private/action"
    [ "$key" != "$my_key" ] || publish "$4"
    remove "$private"
    [ "$remark" = unshared ] || remove "$shared"
    exit 0
    ;;
esac

load_lease
if [ "$request" = take ]; then
    if [ "${key%-*}" != "${my_key%-*}" ] && is_unexpired; then reply held "$start" "$owner"; fi
elif [ "$key" != "$my_key" ]; then
    if has_record "$folder"; then
        [ -e "$folder/action" ] || load "$folder/action.last"
        [ "$key" != "$my_key" ] || reply lost
        reply lost "$start" "$owner"
    fi
    [ "$request" = restore ] || reply erased
fi

[ "$key" = "$my_key" ] || start=$(date +%s)
lease=$(printf '%s\n' "$my_key" $((now + seconds)) "$start" "$my_owner")
publish "$6"
store "$private" || exit 3
# Any account can fill /var/lock. An outdated copy there must not hide the private one.
if [ "$remark" = unshared ] || ! store "$shared"; then
    remark=unshared
    if is_shared_trusted; then rm -f "$shared/action" "$shared/action.last"; fi
fi
reply taken "$remark"
