#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The part that all stand-in resource agents share. A resource runs while /run/NAME exists.
#
# /srv/truth is the same folder on both nodes. It has the events for judge.py, and a folder per node with the copies of
# the disks. A copy is the number of its last write. A power loss empties the node's subfolder "live".
truth=/srv/truth
operation=$1
name=${OCF_RESOURCE_INSTANCE%:*}
read -r node </etc/hostname
peer=n$((3 - ${node#n}))

record() { echo "$(date +%s.%N) $node $*" >>$truth/events; }

# describe 'PARAMETER...' 'OPERATION...'
describe()
{
    echo "<resource-agent name='${0##*/}'><version>1.0</version><parameters>"
    for word in $1; do echo "<parameter name='$word'><content type='string'/></parameter>"; done
    echo '</parameters><actions>'
    for word in start stop monitor meta-data $2; do echo "<action name='$word' timeout='60s'/>"; done
    echo '</actions></resource-agent>'
}

# is_primary NODE DISK
is_primary() { [ -e "$truth/$1/live/$2.primary" ]; }
is_connected() { [ -e "$truth/$node/live/$1.up" ] && [ -e "$truth/$peer/live/$1.up" ]; }

# write_to DISK
write_to()
(
    flock 9
    is_primary "$node" "$1" || exit 1
    read -r count <"$truth/$node/$1"
    count=$((count + 1))
    # Overwrites in place, so that a power loss cannot leave an empty file.
    ! is_connected "$1" || echo $count 1<>"$truth/$peer/$1"
    echo $count 1<>"$truth/$node/$1"
    record wrote "$1" $count
) 9>"$truth/$1.lock"

# A test injects a fault with one of these files. Those in /run end with the next boot.
if [ -e "/fault-$name-$operation" ] || [ -e "/run/fault-$name-$operation" ]; then exit 1; fi
while [ "$operation" = stop ] && [ -e "/fault-$name-hang" ]; do sleep 1; done
