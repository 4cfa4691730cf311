// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvequorumstage.h"

#include "core/parse/corosyncconf.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/quorumstage.h"

namespace Core
{
namespace
{
constexpr int firstReleaseWithCorosync3 = 6;

// The ID of the guest that has the quorum server's network card; empty if there is none.
QString findQuorumServerGuest(const SetupState &state)
{
    const QStringList lines
        = QString::fromUtf8(pveGuestFiles(state.of(state.spec.nodes[0].name))).split(u'\n');
    for (const QString &address : state.of(state.spec.quorumServer).values("mac")) {
        const QStringList cards = lines.filter(u'=' + address, Qt::CaseInsensitive);
        if (!cards.isEmpty()) // nodes/NODE/TYPE/ID.conf:net0: ...
            return cards.first().section(u'/', 3).section(u'.', 0, 0);
    }
    return {};
}

StageReport checkPveQuorum(const SetupState &state)
{
    const Expected<ClusterConfig> config
        = parseCorosyncConf(state.of(state.spec.nodes[0].name).corosyncConf);
    if (config && config->nodes.size() == 3 && !config->quorumServer)
        return {.state = StageState::Skipped,
                .summary = Message::tr("A third node provides the vote")};
    StageReport report = quorumStage().check(state);
    if (const QString guest = findQuorumServerGuest(state); !guest.isEmpty())
        report.block("setup.quorum.inside",
                     Message::tr("The quorum server is guest %1 of this cluster, so it would fail "
                                 "together with a node. Use a third machine.",
                                 {guest}));
    return withPveReadinessChecks(state, report, firstReleaseWithCorosync3);
}
} // namespace

Stage pveQuorumStage()
{
    Stage stage = quorumStage();
    stage.purpose = Message::tr(
        "A quorum server provides a third vote, so that the cluster keeps quorum when a node "
        "fails. HA requires this vote. Guests keep running while the server is added.");
    stage.check = checkPveQuorum;
    stage.allSteps
        = [](const SetupSpec &spec) { return allQuorumSteps(spec, CorosyncHome::Pmxcfs); };
    return stage;
}
} // namespace Core
