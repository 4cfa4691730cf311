#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# detached.sh COMMAND...: runs the command to its end, and returns its output and exit status.
#
# A cancel signals this script's process group, so the command has a session of its own. It writes
# to files, because a pipe to a closed connection would end it with SIGPIPE.
out=$(mktemp) || exit
err=$(mktemp) || exit
# shellcheck disable=SC2094 # one end for the command, and one for this script
exec 3<"$out" 4<"$err" 5<&0 6>"$out" 7>"$err"
rm -f "$out" "$err"
setsid "$@" <&5 >&6 2>&7 3<&- 4<&- 5<&- 6>&- 7>&- &
# The tail of uutils does not follow its standard input.
while kill -0 $! 2>/dev/null && cat <&3; do sleep 0.2; done
wait $!
status=$?
cat <&3
cat <&4 >&2
exit $status
