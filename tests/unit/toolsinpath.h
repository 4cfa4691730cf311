// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/wholefile.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace Testing
{
// Puts shell scripts first in this process's PATH, for the lifetime of the object.
class ToolsInPath
{
public:
    ToolsInPath()
    {
        qputenv("PATH", QByteArray(QFile::encodeName(m_folder.path()) + ':' + m_path));
    }
    ~ToolsInPath() { qputenv("PATH", m_path); }
    Q_DISABLE_COPY_MOVE(ToolsInPath)

    QString filePath(const char *name) const
    {
        return m_folder.filePath(QString::fromLatin1(name));
    }
    void add(const char *name, const QByteArray &script) const
    {
        QVERIFY(Core::writeAtomically(filePath(name), "#!/bin/sh\n" + script + '\n',
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }

private:
    const QTemporaryDir m_folder;
    const QByteArray m_path = qgetenv("PATH");
};
} // namespace Testing
