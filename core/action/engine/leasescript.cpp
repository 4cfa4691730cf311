// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/leasescript.h"

#include "core/base/nodescript.h"

#include <QList>
#include <QStringList>

namespace Core
{
namespace
{
Command leaseScriptCommand(const QStringList &arguments)
{
    static const QString script = nodeScript(QStringLiteral("lease.sh"));
    Command command = scriptCommand(script, arguments);
    command.timeout = leaseCommandTimeout;
    command.claim = Claim::Acting;
    return command;
}

QString scriptArgument(LeaseRequest request)
{
    switch (request) {
    case LeaseRequest::Take:
        return QStringLiteral("take");
    case LeaseRequest::Renew:
        return QStringLiteral("renew");
    case LeaseRequest::RenewOrRestore:
        return QStringLiteral("restore");
    }
    return {};
}
} // namespace

Command leaseCommand(const QString &path, const LeaseHolder &holder, LeaseRequest request)
{
    return leaseScriptCommand({path, scriptArgument(request), holder.key, holder.owner,
                               QString::number(leaseDuration.count()),
                               QString::fromUtf8(holder.job)});
}

Command releaseCommand(const QString &path, const LeaseHolder &holder, LeaseRelease release)
{
    const bool used = release == LeaseRelease::Used;
    return leaseScriptCommand({path, used ? QStringLiteral("release") : QStringLiteral("undo"),
                               holder.key, QString::fromUtf8(holder.job)});
}

LeaseReply parseLeaseReply(const QByteArray &output)
{
    const QList<QByteArray> lines = output.split('\n');
    const QByteArray word = lines.value(0);
    if (word == "taken")
        return {.kind = LeaseReply::Kind::Granted,
                .replacedFolder = lines.value(1) == "replaced",
                .unshared = lines.value(1) == "unshared"};
    if (word == "erased")
        return {.kind = LeaseReply::Kind::Erased};
    if (word != "held" && word != "lost")
        return {};
    return {.kind = word == "held" ? LeaseReply::Kind::Held : LeaseReply::Kind::Lost,
            .owner = QString::fromUtf8(lines.value(2)),
            .since = QDateTime::fromSecsSinceEpoch(lines.value(1).toLongLong(), Qt::UTC)};
}
} // namespace Core
