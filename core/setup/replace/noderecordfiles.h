// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/parse/nodeconfiguration.h"

#include <QDate>

// A daily record of each node's configuration, kept off the nodes, in the format of
// core/parse/nodeconfiguration.h. A node's folder has the files DATE.MACHINE-ID.txt, so a new
// system does not replace the records of the old one.
namespace Core
{
struct NodeRecord {
    QDate day; // in UTC
    QString machineId; // empty if it was unknown
    QString path;
};

QString nodeRecordsPath(const QString &cluster); // the folder of its records
QString asRecordFileName(const QString &text);
// The oldest first. Blocks.
QList<NodeRecord> nodeRecordsIn(const QString &folder, const NodeName &node);
Expected<NodeConfiguration> readNodeRecord(const NodeRecord &record); // blocks
} // namespace Core
