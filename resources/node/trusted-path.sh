#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: trusted-path.sh /PATH
# Exits with 0 if no other account can change PATH or make it lead elsewhere. Otherwise prints the
# first part that is unsafe or missing. Parts are checked from the top down, so a part that has
# passed cannot change afterwards.
set -f
user=$(id -u) group=$(id -g) system=$(stat -c %u /)
rest=$1 current='' links=0

refuse()
{
    printf '%s\n' "${current:-/}"
    exit 1
}

# $1 is "parent" or "last". In a sticky folder such as /tmp, other accounts can add entries, but
# cannot replace those of root. ls marks an access control list with "+".
check_part()
{
    listing=$(ls -ldn -- "${current:-/}") || refuse
    # shellcheck disable=SC2086 # mode, link count, owner, group
    set -- "$1" $listing
    case $4 in 0 | "$user" | "$system") ;; *) refuse ;; esac
    case $1:$2 in
    parent:l* | parent:d????????[tT]*) ;;
    *:????????w* | *:?????w????+) refuse ;;
    *:?????w*) [ "$5" = "$group" ] || refuse ;;
    esac
}

case $rest in /*) check_part parent ;; *) refuse ;; esac
while [ -n "$rest" ]; do
    part=${rest%%/*}
    rest=${rest#"$part"}
    rest=${rest#/}
    case $part in
    '' | .) continue ;;
    ..) current=${current%/*} && continue ;;
    esac
    current=$current/$part
    check_part parent
    [ -L "$current" ] || continue
    links=$((links + 1))
    [ "$links" -le 40 ] || refuse
    rest=$(readlink -- "$current")/$rest
    case $rest in /*) current='' ;; *) current=${current%/*} ;; esac
done
check_part last
