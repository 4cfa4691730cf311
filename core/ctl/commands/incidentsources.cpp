// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/incidentsources.h"

#include "core/base/terminal.h"
#include "core/ctl/console.h"
#include "core/ctl/inputfile.h"
#include "core/ctl/onecluster.h"
#include "core/session/watcherlink.h"

#include <QEventLoop>
#include <QFileInfo>

namespace Ctl
{
using namespace Core;

int readIncidentsFromCluster(const ClusterProfile &profile)
{
    OneCluster cluster(profile);
    cluster.session().keepIncidents();
    QEventLoop loop;
    const auto finish = [&loop](const QList<Error> &unreadLogs) {
        for (const Error &error : unreadLogs)
            complain(error.what);
        loop.quit();
    };
    QObject::connect(&cluster, &OneCluster::ready, &loop,
                     [&cluster, finish] { cluster.session().readLogs(finish); });
    loop.exec();
    if (std::ranges::any_of(cluster.session().store().current()->machines, answers))
        return Done;
    return ended(CannotReach,
                 Message::tr("The cluster is unreachable, so recent incidents may be missing."));
}

int exchangeWithWatcher(const ClusterProfile &profile, const QStringList &hostKeys)
{
    Session session(profile);
    declineQuestions(session, hostKeys);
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

int answerConsole(const QString &cluster)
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
    writeTo(stdout, toJson(*reply));
    return Done;
}
} // namespace Ctl
