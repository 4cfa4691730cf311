// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/coldcopiesstep.h"

#include "core/action/drbd/drbdpair.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/health/drbdcopies.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// DRBD tries to connect every ten seconds.
constexpr auto timeToConnect = 15s;

// The local side of each is older than its peer, and a guest could start on it.
QList<DrbdPair> usableOlderCopies(const ClusterSnapshot &now)
{
    QList<DrbdPair> older;
    for (const VolumeCopies &volume : drbdCopiesOf(now)) {
        for (const NodeCopy &copy : volume.copies) {
            if (volume.statusOn(copy.node) != CopyStatus::Older || copy.servedBy != copy.node
                || copy.ownWrites != OwnWrites::None || !volume.otherThan(copy.node).isReadable)
                continue;
            const DrbdPair pair = pairOf(now, copy.node, ResourceName(volume.volume));
            if (pair.local.syntax && !isConnected(pair.local.connection()))
                older << pair;
        }
    }
    return older;
}

bool isBootOver(const ClusterSnapshot &now)
{
    return std::ranges::any_of(nodesOf(now), [&now](const NodeName &node) {
        return hasHaManager(node, now) == true || isQuorateMemberNode(node, now);
    });
}

bool haveBothReported(const ClusterSnapshot &now)
{
    return std::ranges::all_of(nodesOf(now), [&now](const NodeName &node) {
        const DrbdStatus *drbd = freshFact(now, node, &Machine::drbd);
        return drbd && !drbd->resources.isEmpty();
    });
}

// DRBD refuses if the copies have just connected, or if the init script promotes this one between
// the two commands. The next reading tells which.
void tryToOutdate(Shell &shell, const DrbdPair &pair)
{
    const DrbdSide &older = pair.local;
    if (older.role() == Role::Primary)
        (void)shell.run(older.node, drbdadm(*older.syntax, u"secondary"_s, pair.name));
    if (runExpectingSuccess(shell, older.node, drbdadm(*older.syntax, u"outdate"_s, pair.name)))
        shell.reportFinding(
            {.id = u"start.outdated"_s,
             .severity = Severity::Warning,
             .text = Message::tr("%1 does not connect, and has its latest writes on %2. The copy "
                                 "on %3 was marked Outdated, so that no guest starts on it",
                                 {pair.name.text(), pair.peer.node.text(), older.node.text()})});
}

Expected<void> outdateOlderCopies(Shell &shell)
{
    std::optional<std::chrono::milliseconds> apartSince;
    for (;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        const QList<DrbdPair> older = usableOlderCopies(*now);
        if (older.isEmpty() && (haveBothReported(*now) || isBootOver(*now)))
            return {};
        if (!older.isEmpty() && !apartSince)
            apartSince = shell.clock().elapsed();
        for (const DrbdPair &pair : older) {
            if (pair.local.role() == Role::Primary
                || shell.clock().elapsed() - *apartSince >= timeToConnect)
                tryToOutdate(shell, pair);
        }
        if (!older.isEmpty() && isBootOver(*now))
            return {};
        if (!shell.sleepFor(2s))
            return conditionNotMetError(Message::tr("the nodes have not both reported DRBD"));
    }
}

Expected<void> checkNoOlderCopyIsUsable(Shell &shell)
{
    const QList<DrbdPair> older = usableOlderCopies(*shell.freshSnapshot());
    if (older.isEmpty())
        return {};
    return conditionNotMetError(
        Message::tr("guests can start on the older copy of %1 on %2",
                    {older.first().name.text(), older.first().local.node.text()}));
}
} // namespace

Step outdateOlderCopiesStep(std::chrono::seconds bootTime)
{
    return {{.title = Message::tr("Compare the copies while the nodes boot"),
             .copies = CopyEffects::none(),
             .preview = u"drbdadm outdate RESOURCE # on an older copy that does not connect"_s,
             .timeout = bootTime,
             .runsUnattended = true},
            outdateOlderCopies,
            checkNoOlderCopyIsUsable};
}
} // namespace Core
