// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/paths.h"

#include "core/base/privatefile.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace Core
{
namespace
{
QString ensureFolder(QStandardPaths::StandardLocation location, const QString &name)
{
    QString folder = qEnvironmentVariable("BINOME_DATA");
    if (folder.isEmpty())
        folder = portableFolder(QCoreApplication::applicationDirPath());
    if (folder.isEmpty())
        folder = QStandardPaths::writableLocation(location) + QStringLiteral("/binome");
    const QString path = folder + u'/' + name;
    QDir().mkpath(path);
    makeTreePrivate(path);
    return path;
}
} // namespace

QString portableFolder(const QString &programFolder)
{
    const QString folder = programFolder + QStringLiteral("/binome-data");
    return QFileInfo(folder).isDir() ? folder : QString();
}

QString profileFolder()
{
    return ensureFolder(QStandardPaths::GenericConfigLocation, QStringLiteral("clusters"));
}

QString stateFolder()
{
    return ensureFolder(QStandardPaths::GenericDataLocation, QStringLiteral("state"));
}
} // namespace Core
