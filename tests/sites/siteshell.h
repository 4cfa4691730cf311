// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcessEnvironment>
#include <QTemporaryDir>

namespace Sites
{
// Runs scripts with Pacemaker's real tools, which read a CIB from a file instead of a cluster.
// If BINOME_SITE_CACHE names a folder, the outputs are kept there between runs.
class SiteShell
{
public:
    // Returns the reason if the tools are unavailable.
    QString fetchTools();
    // The script finds the CIB in $CIB_file. Throws std::runtime_error if it fails.
    QByteArray run(const QByteArray &script, const QString &cib) const;

private:
    QTemporaryDir m_folder;
    QProcessEnvironment m_environment;
};
} // namespace Sites
