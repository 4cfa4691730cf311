// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/commandtarget.h"

#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QProcess>

#include <csignal>
#include <unistd.h>

namespace Watch
{
namespace
{
using namespace Core;

constexpr int cancelCheckMs = 100;

QProcessEnvironment makeAlertEnvironment(const QJsonObject &fields)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (auto field = fields.begin(); field != fields.end(); ++field)
        environment.insert(QStringLiteral("BINOME_ALERT_") + field.key().toUpper(),
                           field->toString());
    return environment;
}
} // namespace

CommandTarget::CommandTarget(QStringList command) : m_command(std::move(command))
{
}

SendResult CommandTarget::send(const Alert &alert, const SendLimits &limits) const
{
    const QJsonObject fields = toJson(alert);
    QProcess process;
    process.setProcessEnvironment(makeAlertEnvironment(fields));
    process.setStandardOutputFile(QProcess::nullDevice());
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    // A process group of its own, so that a script's children end with it.
    process.setChildProcessModifier([] { ::setpgid(0, 0); });
    process.start(m_command.first(), m_command.mid(1));
    if (!process.waitForStarted())
        return failure(ErrorKind::CommandFailed,
                       Message::tr("the command cannot be started (%1)", {process.errorString()}));
    process.write(QJsonDocument(fields).toJson(QJsonDocument::Compact) + '\n');
    process.closeWriteChannel();
    const QDeadlineTimer deadline(limits.timeout);
    while (process.state() != QProcess::NotRunning && !deadline.hasExpired() && !limits.cancelled)
        process.waitForFinished(cancelCheckMs);
    if (process.state() != QProcess::NotRunning) {
        ::kill(-pid_t(process.processId()), SIGKILL);
        process.waitForFinished();
        return failure(ErrorKind::Timeout,
                       Message::tr("the command did not finish within %1",
                                   {std::chrono::milliseconds(limits.timeout)}));
    }
    if (process.exitStatus() == QProcess::CrashExit)
        return failure(ErrorKind::CommandFailed, Message::tr("the command was ended by a signal"));
    if (process.exitCode() != 0)
        return failure(
            ErrorKind::CommandFailed,
            Message::tr("the command exited with status %1", {qint64(process.exitCode())}));
    return {};
}
} // namespace Watch
