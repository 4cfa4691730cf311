// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/pollonce.h"

#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/pve/clustertasks.h"

#include <QEventLoop>

namespace Ctl
{
using namespace Core;

namespace
{
int pollProfile(const ClusterProfile &profile, const std::function<int(Session &session)> &report)
{
    OneCluster polled(profile);
    polled.omitConnectionErrors();
    QEventLoop loop;
    QObject::connect(&polled, &OneCluster::ready, &loop, &QEventLoop::quit);
    if (const int interrupted = loop.exec())
        return interrupted;
    return report(polled.session());
}
} // namespace

std::optional<int> refuseUnreachable(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    for (const NodeName &node : nodes) {
        if (isMachineReachable(machineOf(snapshot, node)))
            return std::nullopt;
    }
    int code = CannotReach;
    for (const NodeName &node : nodes) {
        const Contact &contact = machineOf(snapshot, node).contact;
        printErrorLine(contact.error
                           ? node.text() + QStringLiteral(": ") + rendered(contact.error->what)
                           : rendered(Message::tr("%1 is unreachable", {node.text()})));
        if (contact.state == ContactState::Refused || contact.state == ContactState::NeedsAnswer)
            code = NotAllowed;
    }
    return code;
}

int pollOnce(const QString &cluster, const char *commandName,
             const std::function<int(Session &session)> &report)
{
    const std::variant<ClusterProfile, int> profile = loadProfileOrExitCode(cluster, commandName);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    return pollProfile(withoutBmcs(std::get<ClusterProfile>(profile)), [&report](Session &session) {
        const std::optional<int> code = refuseUnreachable(*session.store().current());
        return code ? *code : report(session);
    });
}

int pollWithBmcs(const QString &cluster, const char *commandName,
                 const std::function<int(Session &session)> &report)
{
    const std::variant<ClusterProfile, int> profile = loadProfileOrExitCode(cluster, commandName);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    return pollProfile(std::get<ClusterProfile>(profile), report);
}

std::optional<int> refuseOtherStacks(const ClusterSnapshot &snapshot)
{
    if (isProxmoxVe4OrLater(snapshot))
        return std::nullopt;
    return ended(WrongUsage, Message::tr("this command requires Proxmox VE 4 to 9"));
}
} // namespace Ctl
