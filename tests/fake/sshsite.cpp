// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fake/sshsite.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace
{
const std::array siteNames{u"gate"_s, u"inner"_s, u"node"_s};

// The last block keeps ssh away from the files of the account that runs the tests.
const QString siteDefaults = uR"(
Host gate
  HostName 127.0.0.1
  Port @gate.port
  IdentityFile @gate.key
Host inner
  HostName 127.0.0.1
  Port @inner.port
  IdentityFile @inner.key
Host *
  User @user
  IdentityFile none
  UserKnownHostsFile ${HOME}/.ssh/known_hosts
  GlobalKnownHostsFile none
  BatchMode yes
  UpdateHostKeys no
  KexAlgorithms curve25519-sha256
)"_s;

bool writeSiteFile(const QString &path, const QString &text)
{
    QFile file(path);
    return QFileInfo(path).dir().mkpath(u"."_s) && file.open(QIODevice::WriteOnly)
        && file.write(text.toUtf8()) >= 0
        && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}
} // namespace

bool SshSite::start()
{
    for (size_t i = 0; i < m_servers.size(); ++i) {
        OpenSshServer &server = m_servers[i];
        if (!server.makeKey(u"ca"_s, u"ed25519"_s)
            || !server.start({u"SetEnv SHLVL=2 MACHINE="_s + siteNames[i],
                              u"TrustedUserCAKeys "_s + server.path(u"ca.pub"_s)}))
            return false;
    }
    return !m_ssh.isEmpty();
}

QString SshSite::homePath(const QString &name)
{
    return QDir::homePath() + u"/.ssh/"_s + name;
}

QString SshSite::expanded(QString text) const
{
    for (size_t i = 0; i < m_servers.size(); ++i) {
        const QString name = u'@' + siteNames[i];
        text.replace(name + u".port"_s, QString::number(std::max(m_servers[i].port(), 1)));
        text.replace(name + u".dir"_s, m_servers[i].path(u"."_s));
        text.replace(name + u".key"_s, m_servers[i].identity());
    }
    text.replace(u"@ssh"_s, m_ssh + u" -F @config"_s);
    text.replace(u"@config"_s, homePath(u"config"_s));
    return text.replace(u"@user"_s, m_user);
}

bool SshSite::configure(const QString &text) const
{
    if (!writeSiteFile(homePath(u"config"_s), expanded(text + siteDefaults))
        || !writeSiteFile(homePath(u"bin/ssh"_s), expanded(u"#!/bin/sh\nexec @ssh \"$@\"\n"_s)))
        return false;
    for (const OpenSshServer &server : m_servers) {
        if (server.port() != 0)
            server.trustHostKey(homePath(u"known_hosts"_s));
    }
    return true;
}

QByteArray SshSite::runSsh(const QStringList &arguments) const
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PATH"_s, homePath(u"bin:/usr/bin:/bin"_s));
    QProcess ssh;
    ssh.setProcessEnvironment(environment);
    ssh.setStandardInputFile(QProcess::nullDevice());
    ssh.start(homePath(u"bin/ssh"_s), arguments);
    ssh.waitForFinished();
    if (ssh.exitCode() != 0)
        qInfo("ssh: %s", ssh.readAllStandardError().constData());
    return ssh.readAllStandardOutput().trimmed();
}

QString SshSite::takeLogins()
{
    QCoreApplication::processEvents(); // reads the logs
    QStringList names;
    for (size_t i = 0; i < m_servers.size(); ++i) {
        const qsizetype count = m_servers[i].log().count("Accepted publickey");
        if (std::exchange(m_logins[i], count) != count)
            names << siteNames[i];
    }
    return names.join(u' ');
}

bool SshSite::run(const QString &program, const QStringList &arguments)
{
    return QProcess::execute(program, arguments) == 0;
}
