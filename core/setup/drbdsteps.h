// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/setup/survey.h"

// The steps that create a DRBD resource, for DRBD 8.3 to 9. None of them can overwrite a replica
// that holds data.
namespace Core
{
// The placeholder for the shared secret in the text of a resource file.
inline constexpr auto drbdSecretPlaceholder = "***";

struct DrbdResourceFile {
    QString path;
    QByteArray text; // with drbdSecretPlaceholder
};
// Writes the file on `nodes` with a new random secret.
Step writeDrbdResourceStep(const DrbdResourceFile &file, const QList<NodeName> &nodes);
// Copies an existing file, and so its secret, to the other node.
Step copyDrbdResourceStep(const QString &path, const NodeName &from, const NodeName &to);

// Never forced: drbdmeta refuses a device that has data or metadata.
Step createDrbdMetadataStep(const NodeName &node, const QString &resource, const QString &backing);
// Brings the resource up on `nodes`, then waits until it is connected.
Step connectDrbdStep(const QList<NodeName> &nodes, const QString &resource);
// Makes `source` Primary by force. Refused unless both replicas are Inconsistent at that moment.
Step startFirstSyncStep(const NodeName &source, const QString &resource);
// Reports the progress. The user may stop waiting; the resync continues.
Step awaitDrbdSyncStep(const NodeName &node, const QString &resource);

// lvm.conf with the patterns, such as "r|^/dev/drbd|", at the start of the filter named `key`.
// Existing patterns are kept. Empty if the file has no devices section.
QByteArray withLvmFilter(const QByteArray &conf, const QStringList &patterns,
                         const QString &key = QStringLiteral("global_filter"));
// Why no filter can be added to the node's lvm.conf, which the survey has as `fact`; else nullopt.
std::optional<Message> lvmConfFault(const NodeName &node, const MachineSurvey &survey,
                                    const char *fact);
} // namespace Core
