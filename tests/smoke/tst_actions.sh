#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_actions.sh SOURCE_FOLDER BIN_FOLDER: the live part of the short tier. binomectl acts on the training cluster over
# real SSH and IPMI, and the cluster's own state is the judge.
# shellcheck source-path=SCRIPTDIR source=../ci/fixture.sh disable=SC2317 # functions are called through expect
source "$1/tests/ci/fixture.sh"
bin=$2
export BINOME_DATA=$work/data LC_ALL=C.UTF-8 DBUS_SYSTEM_BUS_ADDRESS=disabled:
profile=$work/lab/profile.json

lab() { "$bin/binome-lab" "$@" --dir "$work/lab"; }
ctl() { "$bin/binomectl" "$@" --lang "${language:-en}"; }
act() { ctl "$@" --yes --reason "a test"; }
fits_terminal() { [ "$(wc -l <"$work/output")" -le 24 ] && [ "$(wc -L <"$work/output")" -le 100 ]; }
trap 'lab down >/dev/null; rm -rf "$work"' EXIT
lab up --speed 5 || exit

behaviour "status fits a terminal in both languages, and lists the guests"
for language in fr en; do
    expect passes ctl status "$profile"
    expect fits_terminal
    expect printed '^103 testing .* node2'
done

behaviour "a guest migrates live, and the suggested command can be pasted"
expect passes act migrate "$profile" 103 --verbose
expect printed "binomectl guest '?$profile'? start 103"
expect passes lab facts
expect printed '^103 running node1'

behaviour "the edited output of conf show reaches both nodes, with their passwords"
raise='s/config_version="[0-9]+"/config_version="99"/'
sed -E "$raise" "$work/lab/nodes/node1/etc/pve/cluster.conf" >"$work/wanted.conf"
"$bin/binomectl" conf "$profile" show | sed -E "$raise" >"$work/new.conf"
expect grep -qF 'passwd="***"' "$work/new.conf"
expect passes act conf activate "$profile" "$work/new.conf"
for node in node1 node2; do expect cmp "$work/wanted.conf" "$work/lab/nodes/$node/etc/cluster/cluster.conf"; done

behaviour "a fenced node restarts, and its guest fails over"
expect passes act fence "$profile" node2
expect grep -q 'State change: node2 DOWN' -r "$work/lab/nodes/node1/var/log"
expect passes lab facts
expect printed '^102 (booting|running) node1'

finish
