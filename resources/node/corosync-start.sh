#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions that start corosync together with its QDevice daemon. That unit is often disabled,
# because pcs starts it according to corosync.conf.

# A device section without a model has no effect.
has_qdevice() {
  sed -n '/^[[:space:]]*device[[:space:]]*{/,$p' "$BINOME_ROOT/etc/corosync/corosync.conf" |
    grep -q '^[[:space:]]*model[[:space:]]*:'
}

# start_corosync UNIT...: the units start last. Two nodes have quorum without the QDevice, so its
# failure does not keep the guests down. The console verifies the votes afterwards.
start_corosync() {
  if [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]; then
    echo "the system is shutting down" >&2
    return 75
  fi
  systemctl start corosync || return
  if has_qdevice; then systemctl start corosync-qdevice; fi
  [ $# = 0 ] || systemctl start "$@"
}
