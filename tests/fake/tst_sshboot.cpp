// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fake/loginfixture.h"
#include "tests/testmain.h"

using namespace Core;
using namespace LoginTests;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// A Proxmox VE node that boots refuses root's key until /etc/pve is mounted.
class TstSshBoot : public LoginFixture
{
    Q_OBJECT

    TransportState stateAfterAttempt()
    {
        m_session->open();
        const auto hasEnded = [this] {
            return m_session->state() != TransportState::Connecting
                && m_session->state() != TransportState::NeedsAnswer;
        };
        return QTest::qWaitFor(hasEnded, deadline) ? m_session->state() : TransportState::Closed;
    }

    void rebootWithoutKeys(const OpenSshServer &server)
    {
        QCOMPARE(m_session->state(), TransportState::Ready);
        QVERIFY(fill(server.path(u"authorized_keys"_s), {}));
        server.endConnections();
        QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::Lost, deadline);
    }

private slots:
    void aKeyIsTriedAgainWithoutAskingForAPassword()
    {
        OpenSshServer server;
        QVERIFY(server.start({u"PasswordAuthentication yes"_s}));
        m_answers = {std::nullopt};
        connectTo(endpointOf(server));
        rebootWithoutKeys(server);
        QCOMPARE(stateAfterAttempt(), TransportState::Lost);
        QCOMPARE(errorKind(), ErrorKind::AuthRefused);
        QVERIFY(server.authorise(u"user_key.pub"_s));
        QCOMPARE(stateAfterAttempt(), TransportState::Ready);
        QCOMPARE(m_secrets.size(), 0);
    }

    void aKeyThatIsStillRefusedAfterTheBootEndsTheAttempts()
    {
        OpenSshServer server;
        QVERIFY(server.start({u"PasswordAuthentication yes"_s}));
        SshEndpoint endpoint = endpointOf(server);
        endpoint.times.boot = 0ms;
        m_answers = {std::nullopt};
        connectTo(endpoint);
        rebootWithoutKeys(server);
        QCOMPARE(stateAfterAttempt(), TransportState::Lost);
        QCOMPARE(stateAfterAttempt(), TransportState::Refused);
        QCOMPARE(m_secrets.size(), 1);
    }

    void aRefusedPasswordIsNotRepeated()
    {
        SshServer server;
        trust(server);
        m_answers = {u"right"_s, u"wrong"_s};
        connectTo(endpointOf(server));
        QCOMPARE(m_session->state(), TransportState::Ready);
        server.hangUp();
        QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::Lost, deadline);
        QCOMPARE(stateAfterAttempt(), TransportState::Refused);
    }
};

BINOME_TEST(TstSshBoot)
#include "tst_sshboot.moc"
