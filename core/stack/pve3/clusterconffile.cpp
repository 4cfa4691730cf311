// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/clusterconffile.h"

#include "core/action/steps/steps.h"
#include "core/clusterconf/reader.h"
#include "core/parse/cmantool.h"
#include "core/parse/cursor.h"
#include "core/stack/pve3/pve3stack.h"

namespace Core
{
ConfPaths::ConfPaths(const QString &rootPrefix)
{
    const ConfigurationFiles files = pve3Stack().files();
    committed = rootPrefix + files.committed;
    pending = rootPrefix + files.pending;
    written = pending + QStringLiteral(".binome");
    local = rootPrefix + files.local;
}

Command confValidationCommand(const QString &path)
{
    return {QStringLiteral("ccs_config_validate"), {QStringLiteral("-l"), path}};
}

Expected<void> validateConfOn(Shell &on, const NodeName &node, const QString &path)
{
    const Expected<CommandOutput> output = on.run(node, confValidationCommand(path));
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode == 0)
        return {};
    const QByteArray errorText = output->out.trimmed().isEmpty() ? output->err : output->out;
    return failure(
        ErrorKind::CommandFailed,
        Message::tr("%1 rejected the file: %2",
                    {node.text(), excerpt(errorText.trimmed().split('\n').constFirst())}),
        QString::fromUtf8(output->out + output->err));
}

Expected<void> checkRunningConfVersion(Shell &on, const NodeName &node, int version)
{
    const Command command{QStringLiteral("cman_tool"), {QStringLiteral("version")}};
    const Expected<CommandOutput> output = runChecked(on, node, command);
    if (!output)
        return tl::unexpected(output.error());
    const Expected<int> running = parseCmanVersion(output->out);
    if (!running)
        return tl::unexpected(running.error());
    if (*running == version)
        return {};
    return conditionNotMetError(
        Message::tr("%1 is still using configuration version %2. Check its syslog for "
                    "the cause, then run “cman_tool version -r” on that node",
                    {node.text(), qint64(*running)}));
}

ClusterDaemons cmanDaemons()
{
    return {{DaemonRole::Membership, QStringLiteral("cman"), QStringLiteral("/var/run/cman.pid"),
             Effect::Cluster, readClusterConfig},
            {DaemonRole::ThirdVote, QStringLiteral("qdiskd"), QStringLiteral("/var/run/qdiskd.pid"),
             Effect::QuorumDaemon, readClusterConfig}};
}
} // namespace Core
