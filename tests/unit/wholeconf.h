// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/reader.h"

// A cluster.conf that uses most features, and some small ones.
namespace WholeConf
{
inline const QByteArray whole = R"(<?xml version="1.0"?>
<!-- two nodes <and> a disk -->
<cluster name="alpine" config_version="7">
  <cman expected_votes="3" keyfile="/var/lib/pve-cluster/corosync.authkey"/>
  <quorumd allow_kill="0" interval="1" label="ballot" tko="10" votes="1" master_wins="1">
    <heuristic program="ping -c1 10.8.0.1" score="1"/>
  </quorumd>
  <totem token="54000"/>
  <fencedevices>
    <fencedevice agent="fence_ipmilan" ipaddr="10.7.0.11" ipport="6230" name="bmc1" lanplus="1"
                 login="console" passwd="oboe&amp;reed" privlvl="OPERATOR" delay="15" method="onoff"/>
    <fencedevice agent="fence_ipmilan" ipaddr="10.7.0.12" name="bmc2" login="console" passwd="s2"/>
  </fencedevices>
  <clusternodes>
    <clusternode name="hautbois" nodeid="1" votes="1">
      <fence>
        <method name="1"><device name="bmc1" action="off"/></method>
        <method name="2"><device name="pdu" option="reboot"/><device name="pdu"/></method>
      </fence>
    </clusternode>
    <clusternode name="basson" nodeid="2">
      <fence><method name="1"><device name="bmc2"/></method></fence>
    </clusternode>
  </clusternodes>
  <rm>
    <pvevm autostart="1" vmid="100"/>
    <pvevm vmid="101"/>
    <pvevm autostart="0" vmid="102"/>
    <service name="mail"/>
  </rm>
</cluster>
)";

inline QByteArray cluster(const QByteArray &inside, const QByteArray &version = "1")
{
    return "<cluster name=\"a\" config_version=\"" + version + "\">" + inside + "</cluster>";
}

inline QString placeText(const Core::Error &error)
{
    const std::optional<Core::TextSpan> place = Core::placeOf(error);
    return place ? QStringLiteral("%1, %2").arg(place->line).arg(place->column) : QString();
}
} // namespace WholeConf
