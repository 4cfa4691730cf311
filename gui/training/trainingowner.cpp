// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/trainingowner.h"

#include "core/base/lockfile.h"

#include <QDir>
#include <QFile>

namespace Gui
{
TrainingOwner::TrainingOwner(const QString &folder)
    : m_file(folder + QStringLiteral("/training")), m_alive(m_file + QStringLiteral(".lock"))
{
    m_alive.setStaleLockTime(0); // the lock is stale only once its process is gone
}

void TrainingOwner::begin(const QString &profile)
{
    QDir().mkpath(QFileInfo(m_file).path());
    QFile file(m_file);
    if (Core::acquireLockFile(m_alive) && file.open(QIODevice::WriteOnly))
        file.write(profile.toUtf8());
}

bool TrainingOwner::takeOver(const QString &profile)
{
    QFile file(m_file);
    return file.open(QIODevice::ReadOnly) && file.readAll() == profile.toUtf8()
        && Core::acquireLockFile(m_alive);
}

void TrainingOwner::end()
{
    QFile::remove(m_file);
    m_alive.unlock();
}
} // namespace Gui
