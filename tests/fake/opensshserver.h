// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcess>
#include <QTemporaryDir>

// A real sshd for the current user, on a loopback port that the system chooses, with its own keys
// and configuration in a temporary folder. It runs as long as the object exists.
class OpenSshServer
{
public:
    // `options`: extra sshd_config lines, which override the defaults. With an empty host key type
    // no key is generated, and `options` must name one.
    bool start(const QStringList &options = {},
               const QString &hostKeyType = QStringLiteral("ed25519"), int hostKeyBits = 0);
    ~OpenSshServer();

    int port() const { return m_port; }
    QString host() const { return QStringLiteral("127.0.0.1"); }
    static QString user();
    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString identity() const { return path(QStringLiteral("user_key")); } // ed25519, no passphrase
    QString knownHosts() const { return path(QStringLiteral("known_hosts")); }
    QString hostKeyLine() const; // "type base64" of the server
    // Appends the host key to the given file, or to knownHosts() by default.
    void trustHostKey(const QString &knownHosts = {}) const;
    // The per-connection processes. Ending them simulates a reboot.
    int connections() const;
    void endConnections() const;
    QByteArray log() const; // sshd's log, for a failed test
    // Makes a key pair at path(name); false when ssh-keygen failed. format: ssh-keygen's -m.
    bool makeKey(const QString &name, const QString &type, int bits = 0,
                 const QString &passphrase = {}, const QString &format = {}) const;
    bool authorise(const QString &publicKeyName) const; // adds path(name) to the authorized keys

private:
    bool configure(const QStringList &options, int port);
    bool isAcceptingConnections();
    static QList<qint64> childrenOf(qint64 parent);

    QTemporaryDir m_folder;
    QProcess m_process;
    mutable QByteArray m_log;
    int m_port = 0;
};
