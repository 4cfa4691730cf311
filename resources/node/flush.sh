#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# flush PATH writes one file or folder to its disk.
#
# Before coreutils 8.24, sync flushes every device, and hangs on a suspended one, so it is the last
# resort. Before 5.18, Perl syncs only a handle that is open for writing, which the system refuses for
# a folder. Perl does not check the mode of a second handle on the same descriptor.
# shellcheck disable=SC2016
flush() {
  perl -MIO::Handle -e 'open(R, "<", shift) && open(W, ">&=", fileno R) && W->sync or exit 1' "$1" 2>/dev/null || sync "$1"
}
