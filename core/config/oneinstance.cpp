// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/oneinstance.h"

#include "core/base/lockfile.h"
#include "core/base/log.h"

#include <QCryptographicHash>
#include <QDir>
#include <QSysInfo>

namespace Core
{
namespace
{
using namespace std::chrono_literals;
const QByteArray answerLine = "shown\n";
constexpr qint64 longestLine = 16 * 1024; // a path and its line end

// Windows pipes and /tmp are shared by all users, so the name is derived from the user's folder.
// The path of a Unix socket is limited to 108 bytes.
QString socketName(const QString &folder)
{
    const QByteArray sum = QCryptographicHash::hash(
        (QDir::homePath() + u'\n' + QDir(folder).absolutePath()).toUtf8(),
        QCryptographicHash::Sha256);
    const QString name = QStringLiteral("binome-") + QString::fromLatin1(sum.toHex().left(24));
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    const bool folderExists = !runtime.isEmpty() && runtime.size() < 60 && QDir(runtime).exists();
    return folderExists ? runtime + u'/' + name : name;
}

// On Windows, QLockFile records COMPUTERNAME, which is in upper case and at most 15 characters
// long.
bool isThisComputer(const QString &lockHost)
{
    return lockHost == QSysInfo::machineHostName()
        || (!lockHost.isEmpty() && lockHost == qEnvironmentVariable("COMPUTERNAME"));
}
} // namespace

OneInstance::OneInstance(const QString &folder, std::chrono::milliseconds replyTimeout)
    : m_name(socketName(folder)), m_replyTimeout(replyTimeout),
      m_lock(folder + QStringLiteral("/../window.lock"))
{
    m_lock.setStaleLockTime(0); // a window may stay open for weeks; only check its process
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    m_pause.setSingleShot(true);
    m_replyTimer.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &OneInstance::tryLockOrConnect);
    connect(&m_replyTimer, &QTimer::timeout, this, &OneInstance::retry);
    connect(&m_server, &QLocalServer::newConnection, this, &OneInstance::serve);
    connect(&m_socket, &QLocalSocket::connected, this,
            [this] { m_socket.write(m_profile.toUtf8() + '\n'); });
    connect(&m_socket, &QLocalSocket::readyRead, this, [this] {
        if (m_done || !m_socket.canReadLine())
            return;
        m_done = true;
        m_replyTimer.stop();
        emit handedOver();
    });
    connect(&m_socket, &QLocalSocket::errorOccurred, this, &OneInstance::retry);
}

OneInstance::~OneInstance()
{
    m_done = true; // a disconnect from now on must not start a window
}

void OneInstance::sendRequest(const QString &profile)
{
    m_profile = profile;
    m_profile.remove(u'\n');
    m_deadline.setRemainingTime(m_replyTimeout);
    tryLockOrConnect();
}

void OneInstance::tryLockOrConnect()
{
    if (m_done)
        return;
    if (acquireLockFile(m_lock))
        return startAsFirstInstance();
    m_replyTimer.start(2s);
    m_socket.connectToServer(m_name);
}

// Only a running process on this computer can still respond.
bool OneInstance::canFirstInstanceRespond()
{
    qint64 process = 0;
    QString host;
    QString program;
    return m_lock.error() == QLockFile::LockFailedError && !m_deadline.hasExpired()
        && m_lock.getLockInfo(&process, &host, &program) && isThisComputer(host);
}

void OneInstance::retry()
{
    m_replyTimer.stop();
    if (m_done || m_pause.isActive())
        return;
    m_socket.abort();
    if (canFirstInstanceRespond()) // the first instance is starting or exiting
        return m_pause.start(200ms);
    qCWarning(lcConfig) << "the lock of the window is held and nobody answers";
    startAsFirstInstance();
}

void OneInstance::startAsFirstInstance()
{
    m_done = true;
    QLocalServer::removeServer(m_name); // left behind by a crashed instance
    if (!m_server.listen(m_name))
        qCWarning(lcConfig) << "later starts cannot be heard:" << m_server.errorString();
    emit becameFirstInstance();
}

void OneInstance::serve()
{
    while (QLocalSocket *socket = m_server.nextPendingConnection()) {
        socket->setReadBufferSize(longestLine);
        connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
        connect(socket, &QLocalSocket::readyRead, this,
                [this, socket] { answerLaterInstance(*socket); });
        answerLaterInstance(*socket);
    }
}

void OneInstance::answerLaterInstance(QLocalSocket &socket)
{
    if (!socket.canReadLine())
        return;
    const QString profile = QString::fromUtf8(socket.readLine()).chopped(1);
    socket.write(answerLine);
    socket.disconnectFromServer(); // after the reply is written
    emit requestReceived(profile);
}
} // namespace Core

#include "moc_oneinstance.cpp"
