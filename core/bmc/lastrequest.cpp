// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/lastrequest.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QNetworkProxy>
#include <QSslSocket>
#include <QThreadPool>

namespace Core
{
namespace
{
constexpr std::chrono::seconds lastRequestLimit{5};

// Not the global pool: Qt waits for that one only after the application has shut down.
QThreadPool &lastRequestPool()
{
    static QThreadPool *const pool = [] {
        auto *created = new QThreadPool;
        created->setMaxThreadCount(16);
        qAddPostRoutine([] { delete &lastRequestPool(); }); // waits for its threads
        return created;
    }();
    return *pool;
}
} // namespace

QObject &lastRequestOwner()
{
    return lastRequestPool();
}

void sendLastRequest(const BmcAddress &bmc, const QByteArray &certificate,
                     const HttpRequest &request)
{
    lastRequestPool().start(
        [bmc, certificate, request, deadline = QDeadlineTimer(lastRequestLimit)] {
            QSslSocket socket;
            socket.setProxy(QNetworkProxy::NoProxy);
            socket.setPeerVerifyMode(QSslSocket::QueryPeer);
            socket.connectToHostEncrypted(bmc.host, quint16(bmc.port));
            if (!socket.waitForEncrypted(int(deadline.remainingTime()))
                || socket.peerCertificate().toDer() != certificate)
                return;
            socket.write(serializedRequest(request, httpAuthority(bmc.host, bmc.port)));
            socket.waitForReadyRead(int(deadline.remainingTime()));
        });
}
} // namespace Core
