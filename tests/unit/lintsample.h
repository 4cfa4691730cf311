// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lint.h"

#include <algorithm>

// Sample cluster.conf texts, and helpers that read their lint results.
namespace LintTests
{
using namespace Core;

// Produces no finding, not even a note.
inline const QByteArray good = R"(<?xml version="1.0"?>
<cluster name="pair" config_version="14">
  <cman expected_votes="3" keyfile="/var/lib/pve-cluster/corosync.authkey" quorum_dev_poll="30000"/>
  <totem token="54000"/>
  <quorumd label="ballot" interval="1" tko="10" votes="1" master_wins="1"/>
  <fence_daemon post_join_delay="60"/>
  <fencedevices>
    <fencedevice name="bmc1" agent="fence_ipmilan" cipher="3" ipaddr="10.9.8.1" login="f" passwd_script="/s" lanplus="1" delay="15"/>
    <fencedevice name="bmc2" agent="fence_ipmilan" cipher="3" ipaddr="10.9.8.2" login="f" passwd_script="/s" lanplus="1"/>
    <fencedevice name="pdu" agent="fence_apc_snmp" ipaddr="10.9.8.3"/>
  </fencedevices>
  <clusternodes>
    <clusternode name="alpha" nodeid="1" votes="1">
      <fence>
        <method name="bmc"><device name="bmc1"/></method>
        <method name="pdu"><device name="pdu" port="1" action="off"/><device name="pdu" port="1" action="on"/></method>
      </fence>
    </clusternode>
    <clusternode name="beta" nodeid="2" votes="1">
      <fence>
        <method name="bmc"><device name="bmc2"/></method>
        <method name="pdu"><device name="pdu" port="2"/></method>
      </fence>
    </clusternode>
  </clusternodes>
  <rm>
    <failoverdomains>
      <failoverdomain name="left" ordered="1"><failoverdomainnode name="alpha" priority="1"/></failoverdomain>
    </failoverdomains>
    <pvevm vmid="100" domain="left"/>
  </rm>
</cluster>
)";

// The final configuration of a well-known how-to, with the names changed.
inline const QByteArray howTo = R"(<?xml version="1.0"?>
<cluster config_version="5" name="pve-pair">
 <cman expected_votes="3" keyfile="/var/lib/pve-cluster/corosync.authkey"/>
 <quorumd votes="1" allow_kill="0" interval="1" label="pair_quorum" tko="10"/>
 <totem token="54000"/>
 <clusternodes>
  <clusternode name="alpha" votes="1" nodeid="1">
   <fence><method name="1"><device name="bmc1"/></method></fence>
  </clusternode>
  <clusternode name="beta" votes="1" nodeid="2">
   <fence><method name="1"><device name="bmc2"/></method></fence>
  </clusternode>
 </clusternodes>
 <fencedevices>
  <fencedevice agent="fence_ipmilan" ipaddr="10.0.0.1" login="root" name="bmc1" passwd="hunter2" />
  <fencedevice agent="fence_ipmilan" ipaddr="10.0.0.2" login="root" name="bmc2" passwd="hunter2" />
 </fencedevices>
 <rm><pvevm autostart="1" vmid="100"/></rm>
</cluster>
)";

inline QByteArray with(const QByteArray &from, const QByteArray &to)
{
    if (!good.contains(from))
        qFatal("not there: %s", from.constData());
    return QByteArray(good).replace(from, to);
}

inline QString idsOf(const LintResult &result)
{
    QStringList ids;
    for (const Finding &one : result.findings)
        ids << one.id;
    ids.sort();
    return ids.join(u' ');
}

inline QString allFindingTexts(const LintResult &result)
{
    QString words;
    for (const Finding &one : result.findings)
        words += rendered(one.text) + rendered(one.reason) + one.source
            + (one.fix ? rendered(one.fix->title) : QString()) + u'\n';
    return words;
}

inline Severity worst(const LintResult &result)
{
    Severity found = Severity::Note;
    for (const Finding &one : result.findings)
        found = std::max(found, one.severity);
    return found;
}
} // namespace LintTests
