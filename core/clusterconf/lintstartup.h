// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

// The values in cluster.conf that corosync 1.4 checks only when it starts. The schema and a reload
// accept them, so an invalid value would only cause a failure at the next boot.
namespace Core
{
void checkStartup(LintSheet &sheet);

// A file that corosync opens when it starts.
struct StartupFile {
    enum class Use : quint8 { Key, Log };
    Use use = Use::Key;
    QString path;
    TextRange place;
};
// Leaves out the key that pvecm installs on every node.
QList<StartupFile> startupFiles(const Document &document);
} // namespace Core
