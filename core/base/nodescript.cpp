// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"

#include <QFile>

namespace Core
{
QString nodeScript(const QString &name)
{
    QFile file(QStringLiteral(":/node/") + name);
    if (!file.open(QIODevice::ReadOnly | QIODevice::Text))
        qFatal("The resource %s is missing", qUtf8Printable(file.fileName()));
    QString script;
    while (!file.atEnd()) {
        const QByteArray line = file.readLine();
        if (!line.trimmed().startsWith('#'))
            script += QString::fromUtf8(line);
    }
    return script;
}

Command detachedCommand(Command command)
{
    const Command wrapper = scriptCommand(nodeScript(QStringLiteral("detached.sh")),
                                          QStringList{command.program} + command.arguments);
    command.shownAs = QString::fromUtf8(shownLine(command));
    command.program = wrapper.program;
    command.arguments = wrapper.arguments;
    return command;
}

Command trustedPathCommand(const QString &path)
{
    Command command = scriptCommand(nodeScript(QStringLiteral("trusted-path.sh")), {path});
    command.shownAs = QStringLiteral("ls -ldn ") + QString::fromUtf8(quoted(path));
    return command;
}
} // namespace Core
