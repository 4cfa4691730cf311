// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/pacemakerpair.h"

// The dual-primary cluster that setup builds, with vm1 on n2 and vm2 on n1.
namespace CablePair
{
using PacemakerPair::n1;
using PacemakerPair::n2;

enum class Cable : quint8 { Connected, Pulled }; // if pulled, each guest's node has won its race

inline QByteArray forEachGuest(const QByteArray &text)
{
    return QByteArray(text).replace("GUEST", "vm1").replace("HOST", "n2").replace("PEER", "n1")
        + QByteArray(text).replace("GUEST", "vm2").replace("HOST", "n1").replace("PEER", "n2");
}

inline QByteArray activeResource(const QByteArray &id, const QByteArray &agent,
                                 const QByteArray &role, const QByteArray &node)
{
    return "<resource id='" + id + "' resource_agent='" + agent + "' role='" + role
        + "' active='true' managed='true' failed='false'><node name='" + node + "'/></resource>\n";
}

inline QByteArray crmMon(Cable cable)
{
    const QByteArray healthy = PacemakerPair::captured(QStringLiteral("healthy.crm-mon"));
    const QByteArray peerRole = cable == Cable::Pulled ? "Unpromoted" : "Promoted";
    const QByteArray ban
        = "<ban id='drbd-fence-by-handler-GUEST-rule-drbd-GUEST-clone' "
          "resource='drbd-GUEST-clone' node='PEER' weight='-1000000' promoted-only='true'/>\n";
    return healthy.first(healthy.indexOf("<resource id=\"db-ip\""))
        + forEachGuest("<clone id='drbd-GUEST-clone' multi_state='true' managed='true'>\n"
                       + activeResource("drbd-GUEST", "ocf:linbit:drbd", "Promoted", "HOST")
                       + activeResource("drbd-GUEST", "ocf:linbit:drbd", peerRole, "PEER")
                       + "</clone>\n"
                       + activeResource("GUEST", "ocf:heartbeat:VirtualDomain", "Started", "HOST"))
        + "</resources><bans>" + (cable == Cable::Pulled ? forEachGuest(ban) : QByteArray())
        + "</bans><status code='0' message='OK'/></pacemaker-result>\n";
}

inline QByteArray cibConfiguration()
{
    const QByteArray resources = R"(<clone id="drbd-GUEST-clone">
  <meta_attributes>
    <nvpair name="promotable" value="true"/><nvpair name="promoted-max" value="2"/>
  </meta_attributes>
  <primitive id="drbd-GUEST" class="ocf" provider="linbit" type="drbd">
    <instance_attributes><nvpair name="drbd_resource" value="GUEST"/></instance_attributes>
  </primitive>
</clone>
<primitive id="GUEST" class="ocf" provider="heartbeat" type="VirtualDomain">
  <meta_attributes><nvpair name="allow-migrate" value="true"/></meta_attributes>
</primitive>)";
    const QByteArray constraints = R"(<rsc_colocation id="GUEST-with-disk" rsc="GUEST"
  with-rsc="drbd-GUEST-clone" with-rsc-role="Promoted" score="INFINITY"/>)";
    return "<configuration><resources>" + forEachGuest(resources) + "</resources><constraints>"
        + forEachGuest(constraints) + "</constraints></configuration>\n";
}

inline QByteArray procDrbd(const Core::NodeName &node, Cable cable)
{
    QByteArray text = "version: 8.4.11 (api:1/proto:86-101)\n";
    for (const int minor : {0, 1}) {
        const bool runsGuest = (minor == 0) == (node == n2);
        QByteArray state = "Connected ro:Primary/Primary ds:UpToDate/UpToDate C r";
        if (cable == Cable::Pulled)
            state = runsGuest ? "WFConnection ro:Primary/Unknown ds:UpToDate/Outdated C r"
                              : "WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown C s";
        text += ' ' + QByteArray::number(minor) + ": cs:" + state
            + "-----\n    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:"
            + (cable == Cable::Pulled && runsGuest ? "4\n" : "0\n");
    }
    return text;
}

inline PacemakerPair::Outputs outputsWith(Cable cable)
{
    using namespace Qt::StringLiterals;
    PacemakerPair::Outputs outputs;
    for (const Core::NodeName &node : {n1, n2}) {
        QMap<QString, QByteArray> &probes = outputs.byNode[node];
        probes.remove(u"pacemaker-simulation"_s);
        probes[u"crm-mon"_s] = crmMon(cable);
        probes[u"pacemaker-fencer"_s] += "== configuration\n" + cibConfiguration();
        probes[u"drbd"_s] = procDrbd(node, cable);
        probes[u"drbd-names"_s] = "vm1 0\nvm2 1\n";
        probes[u"drbd-config"_s] = forEachGuest(
            "resource GUEST { disk { fencing resource-and-stonith; } net { allow-two-primaries; } "
            "handlers { fence-peer \"/usr/lib/drbd/crm-fence-peer.sh\"; } }\n");
        if (cable == Cable::Pulled)
            probes[u"drbd-log"_s] = "now 1772400000 +0000 5000.00\n"
                + forEachGuest("[ 100.0] drbd GUEST: peer( Primary -> Unknown ) conn( Connected -> "
                               "NetworkFailure ) pdsk( UpToDate -> DUnknown ) susp( 0 -> 1 )\n");
    }
    return outputs;
}
} // namespace CablePair
