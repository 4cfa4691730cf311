// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/incidentsources.h"

#include "core/base/terminal.h"
#include "core/ctl/console.h"
#include "core/ctl/inputfile.h"
#include "core/ctl/onecluster.h"
#include "core/model/facts/freshfacts.h"
#include "core/session/watcherlink.h"

#include <QEventLoop>
#include <QFileInfo>
#include <QTimer>

#include <algorithm>

namespace Ctl
{
using namespace Core;

namespace
{
constexpr int logReadAttempts = 4;
constexpr std::chrono::seconds logReadPause{5};

// An overloaded node may be temporarily unresponsive. A node that is down is not waited for.
bool shouldRetryLogRead(const QList<Error> &unreadLogs, const ClusterSnapshot &snapshot)
{
    const auto isTransient = [](const Error &error) {
        return error.kind == ErrorKind::Unreachable || error.kind == ErrorKind::Timeout;
    };
    const auto isLoggedIn = [&snapshot](const NodeName &node) {
        const ContactState state = machineOf(snapshot, node).contact.state;
        return state == ContactState::Connected || state == ContactState::Silent;
    };
    return std::ranges::any_of(unreadLogs, isTransient)
        && std::ranges::all_of(nodesOf(snapshot), isLoggedIn);
}
} // namespace

int readIncidentsFromCluster(const ClusterProfile &profile)
{
    OneCluster cluster(profile);
    cluster.session().startIncidentStorage();
    QEventLoop loop;
    QTimer retry;
    retry.setSingleShot(true);
    int attempts = 0;
    const auto finish = [&](const QList<Error> &unreadLogs) {
        if (++attempts < logReadAttempts
            && shouldRetryLogRead(unreadLogs, *cluster.session().store().current()))
            return retry.start(logReadPause);
        for (const Error &error : unreadLogs)
            printErrorLine(error.what);
        loop.quit();
    };
    const auto readLogs = [&cluster, finish] { cluster.session().readLogs(finish); };
    QObject::connect(&cluster, &OneCluster::ready, &loop, readLogs);
    QObject::connect(&retry, &QTimer::timeout, &loop, readLogs);
    loop.exec();
    if (std::ranges::any_of(cluster.session().store().current()->machines, isMachineReachable))
        return Done;
    return ended(CannotReach,
                 Message::tr("The cluster is unreachable, so recent incidents may be missing."));
}

int exchangeWithWatcher(const ClusterProfile &profile, const QStringList &hostKeys)
{
    Session session(profile);
    declineSessionPrompts(session, hostKeys);
    const WatcherLink *link = session.shareIncidents();
    if (!link)
        return Done;
    QEventLoop loop;
    QObject::connect(link, &WatcherLink::synchronized, &loop, &QEventLoop::quit);
    QObject::connect(link, &WatcherLink::failed, &loop, [&loop](const Error &error) {
        const bool isRefused = error.kind == ErrorKind::AuthRefused
            || error.kind == ErrorKind::HostKeyChanged || error.kind == ErrorKind::Cancelled;
        loop.exit(ended(isRefused ? NotAllowed : CannotReach, error.what));
    });
    return loop.exec();
}

int serveExchangeRequest(const QString &cluster)
{
    const Expected<ExchangeRequest> request
        = readInput(QStringLiteral("-")).and_then(parseExchangeRequest);
    if (!request)
        return ended(BadInput, request.error().what);
    const QString path = incidentsPath(cluster);
    if (!QFileInfo::exists(path))
        return ended(NotWell, Message::tr("no cluster named %1", {cluster}));
    IncidentFile file(path, {}, IncidentFile::Access::ExistingOnly);
    const Expected<ExchangeReply> reply = answerExchange(file, *request);
    if (!reply)
        return ended(NotWell, reply.error().what);
    writeToTerminal(stdout, toJson(*reply));
    return Done;
}
} // namespace Ctl
