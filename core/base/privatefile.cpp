// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/privatefile.h"

#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <mutex>

namespace Core
{
void makePrivate(const QString &path)
{
    constexpr QFile::Permissions ofOthers = QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup
        | QFile::ReadOther | QFile::WriteOther | QFile::ExeOther;
    const QFileInfo file(path);
    if (!file.isSymLink() && file.permissions().testAnyFlags(ofOthers))
        QFile::setPermissions(path, file.permissions() & (ownerOnly | QFile::ExeOwner));
}

void makeTreePrivate(const QString &folder)
{
    static std::mutex mutex;
    static QSet<QString> visited;
    const std::lock_guard lock(mutex);
    if (visited.contains(folder))
        return;
    visited << folder;
    makePrivate(folder);
    QDirIterator entries(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
    while (entries.hasNext())
        makePrivate(entries.next());
}
} // namespace Core
