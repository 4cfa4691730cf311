#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Seconds since boot, which neither a change of the clock nor a busy machine affects.
now() { cut -d . -f 1 /proc/uptime; }
