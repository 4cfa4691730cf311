// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/fake/opensshserver.h"

#include <QStandardPaths>
#include <QStringList>

#include <array>

// Three real SSH servers, each with its own user key: "gate", "inner" and "node". A command on one
// of them finds that name in $MACHINE.
class SshSite
{
public:
    bool start();
    OpenSshServer &gate() { return m_servers[0]; }
    OpenSshServer &node() { return m_servers[2]; }

    // Writes ~/.ssh/config, with entries for the two jump hosts, and ~/.ssh/known_hosts with the
    // keys of the started servers. HOME must be a temporary folder. See expanded() for the
    // placeholders.
    bool configure(const QString &text) const;
    // Replaces @NAME.port, @NAME.dir and @NAME.key for each server, @user, @config, and @ssh
    // (the client with this configuration).
    QString expanded(QString text) const;

    // The output of the real client. It and its children read only the configuration above.
    QByteArray runSsh(const QStringList &arguments) const;
    // The servers that accepted a login since the last call, outermost first.
    QString takeLogins();

    static QString homePath(const QString &name); // in ~/.ssh
    static bool run(const QString &program, const QStringList &arguments);

private:
    std::array<OpenSshServer, 3> m_servers;
    std::array<qsizetype, 3> m_logins{};
    QString m_user = OpenSshServer::user();
    QString m_ssh = QStandardPaths::findExecutable(QStringLiteral("ssh"));
};
