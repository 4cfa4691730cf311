#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Link to this file under the name of a tool. It runs the real one, unless newer-options.txt lists the
# call. It then fails, and adds the call to the file "refused" beside the link.
tool=${0##*/}
while read -r name pattern; do
    if [[ $name == "$tool" && ${*:+ $*} =~ $pattern ]]; then
        echo "$tool $1" >>"${0%/*}/refused"
        echo "$tool: invalid option" >&2
        exit 1
    fi
done <"${0%/*}/newer-options.txt"
[ "$tool" != awk ] || tool=mawk
exec "$(PATH=/usr/bin:/bin:/usr/sbin:/sbin type -P "$tool")" "$@"
