// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshsocket.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace std::chrono_literals;

// Closing the sockets that libssh leaves open, on both platforms.
class TstSshSocket : public QObject
{
    Q_OBJECT
private slots:
    void socketLeftOpenIsClosed();
    void aReusedDescriptorIsNotClosed();
    void anInvalidSocketIsIgnored();
};

void TstSshSocket::socketLeftOpenIsClosed()
{
    auto [ours, peer] = socketPair();
    QVERIFY(ours.isOpen());
    const SocketFd fd = ours.release();
    closeIfSameSocket(fd, socketIdentity(fd));
    QCOMPARE(socketIdentity(fd), quint64(0));
    char byte = 0;
    QVERIFY(peekSocket(peer.fd(), 1, 5s).isEmpty()); // waits for the end of input
    QCOMPARE(receive(peer.fd(), &byte, 1), qint64(0));
}

void TstSshSocket::aReusedDescriptorIsNotClosed()
{
    const auto [ours, peer] = socketPair();
    const quint64 identity = socketIdentity(ours.fd());
    QVERIFY(identity != 0);
    QVERIFY(identity != socketIdentity(peer.fd()));
    closeIfSameSocket(ours.fd(), socketIdentity(peer.fd()));
    QCOMPARE(socketIdentity(ours.fd()), identity);
}

void TstSshSocket::anInvalidSocketIsIgnored()
{
    QCOMPARE(socketIdentity(noSocket), quint64(0));
    closeIfSameSocket(noSocket, 0);
}

BINOME_TEST(TstSshSocket)
#include "tst_sshsocket.moc"
