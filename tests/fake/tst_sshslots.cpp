// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/dispatch.h"
#include "core/transport/sshsession.h"
#include "tests/fake/opensshserver.h"
#include "tests/testmain.h"

#include <QDeadlineTimer>
#include <QSignalSpy>
#include <QTest>

#include <thread>

using namespace Core;
using namespace std::chrono_literals;

namespace
{
constexpr int placesDeadline = 30'000;
constexpr auto slotWaitLimit = 5s; // how long a command may wait for a slot here

Command claimingCommand(Claim claim, const QString &script, std::chrono::milliseconds timeout = 30s)
{
    Command command{QStringLiteral("sh"), {QStringLiteral("-c"), script}};
    command.timeout = timeout;
    command.claim = claim;
    command.dispatch = std::make_shared<Dispatch>();
    return command;
}
} // namespace

// A real sshd serves ten commands per connection at a time. Tests which commands get a slot, and
// the error for one that gets none.
class TstSshSlots : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase();
    void init();
    void cleanup();
    void anActionAlwaysGetsASlot();
    void userStreamsAreRefusedWhenSlotsAreLow();
    void aCommandWithoutASlotIsNeverSent();
    void theTimeoutStartsAtTheRequest();
    void aWithdrawnCommandIsNeverSent();
    void aProcessThatKeepsRunningIsReported();
    void aSlotIsFreeWhenTheProcessHasEnded();
    void anImmediatelyCancelledCommandEnds();

private:
    // Occupies slots with commands that run until their input ends.
    void fill(int streams, Claim claim);
    bool waitUntilCommandEnds(const QFuture<Expected<CommandOutput>> &future) const
    {
        return QTest::qWaitFor([&] { return future.isFinished(); }, placesDeadline);
    }
    QByteArray output(const Command &command)
    {
        const auto future = m_session->run(command);
        return waitUntilCommandEnds(future) && future.result() ? future.result()->out
                                                               : QByteArray("no result");
    }

    OpenSshServer m_server;
    std::unique_ptr<SshSession> m_session;
    std::vector<std::unique_ptr<Stream>> m_streams;
};

void TstSshSlots::initTestCase()
{
    QVERIFY2(m_server.start(), m_server.log().constData());
    m_server.trustHostKey();
}

void TstSshSlots::init()
{
    SshEndpoint endpoint;
    endpoint.machine = NodeName(QStringLiteral("node1"));
    endpoint.host = m_server.host();
    endpoint.port = m_server.port();
    endpoint.user = OpenSshServer::user();
    endpoint.identityFile = m_server.identity();
    endpoint.knownHostsFile = m_server.knownHosts();
    endpoint.times.connect = slotWaitLimit;
    m_session = std::make_unique<SshSession>(endpoint);
    m_session->open();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::Ready, placesDeadline);
}

void TstSshSlots::cleanup()
{
    m_streams.clear();
    m_session.reset();
}

void TstSshSlots::fill(int streams, Claim claim)
{
    int started = 0;
    for (int i = 0; i < streams; ++i) {
        m_streams.push_back(
            m_session->start(claimingCommand(claim, QStringLiteral("echo on; read word"), 0ms)));
        connect(m_streams.back().get(), &Stream::data, this, [&] { ++started; });
    }
    QVERIFY(QTest::qWaitFor([&] { return started == streams; }, placesDeadline));
    for (const auto &stream : m_streams)
        stream->disconnect(this);
}

void TstSshSlots::anActionAlwaysGetsASlot()
{
    fill(4, Claim::Standing); // the probes, and the BMC query
    fill(2, Claim::Opened); // a log, and a guest's console
    fill(1, Claim::Standing); // a slow clustat
    fill(1, Claim::Asking);
    m_streams.push_back(
        m_session->start(claimingCommand(Claim::Asking, QStringLiteral("echo"), 0ms)));
    const auto action
        = m_session->run(claimingCommand(Claim::Acting, QStringLiteral("read x; echo done")));
    QCOMPARE(output(claimingCommand(Claim::Acting, QStringLiteral("echo lease"))),
             QByteArray("lease\n"));
    QVERIFY(!action.isFinished());
}

void TstSshSlots::userStreamsAreRefusedWhenSlotsAreLow()
{
    fill(6, Claim::Standing);
    for (const Claim claim : {Claim::Opened, Claim::Beside}) {
        const auto stream = m_session->start(claimingCommand(claim, QStringLiteral("cat"), 0ms));
        QSignalSpy closed(stream.get(), &Stream::closed);
        QTRY_COMPARE_WITH_TIMEOUT(closed.size(), 1, placesDeadline);
        const auto answer = closed.first().first().value<Expected<int>>();
        QCOMPARE(answer.error().kind, ErrorKind::Refused);
    }
    m_streams.pop_back();
    QCOMPARE(output(claimingCommand(Claim::Asking, QStringLiteral("echo"))), QByteArray("\n"));
    fill(1, Claim::Opened);
}

void TstSshSlots::aCommandWithoutASlotIsNeverSent()
{
    fill(8, Claim::Asking);
    const Command ninth = claimingCommand(Claim::Asking, QStringLiteral("echo"));
    const auto future = m_session->run(ninth);
    QVERIFY(waitUntilCommandEnds(future));
    QVERIFY(!future.result());
    QCOMPARE(future.result().error().kind, ErrorKind::Unreachable);
    QVERIFY(ninth.dispatch->tryWithdraw());
}

void TstSshSlots::theTimeoutStartsAtTheRequest()
{
    fill(8, Claim::Asking);
    const auto waiting
        = m_session->run(claimingCommand(Claim::Asking, QStringLiteral("exec sleep 100"), 300ms));
    output(claimingCommand(Claim::Acting, QStringLiteral("sleep 0.6")));
    QVERIFY(!waiting.isFinished());
    m_streams.pop_back();
    QVERIFY(waitUntilCommandEnds(waiting));
    QCOMPARE(waiting.result().error().kind, ErrorKind::Timeout);
}

void TstSshSlots::aWithdrawnCommandIsNeverSent()
{
    fill(8, Claim::Asking);
    const Command ninth = claimingCommand(Claim::Asking, QStringLiteral("echo"), 0ms);
    const auto stream = m_session->start(ninth);
    QSignalSpy data(stream.get(), &Stream::data);
    QVERIFY(ninth.dispatch->tryWithdraw());
    m_streams.pop_back();
    QCOMPARE(output(claimingCommand(Claim::Acting, QStringLiteral("sleep 0.3; echo"))),
             QByteArray("\n"));
    QCOMPARE(data.size(), 0);
}

void TstSshSlots::aProcessThatKeepsRunningIsReported()
{
    const QString stubborn = QStringLiteral("trap '' TERM; echo $$; exec sleep 100");
    for (const bool ends : {true, false}) {
        const Command command
            = claimingCommand(Claim::Acting, ends ? stubborn.section(u';', 1) : stubborn, 500ms);
        QByteArray pid;
        const auto future
            = m_session->run(command, {}, [&](const QByteArray &bytes) { pid += bytes; });
        QVERIFY(waitUntilCommandEnds(future));
        QCOMPARE(future.result().error().kind, ErrorKind::Timeout);
        const auto until = std::chrono::steady_clock::now() + 20s;
        QCOMPARE(command.dispatch->awaitEnd(until), std::optional(ends));
        output(
            claimingCommand(Claim::Acting, QStringLiteral("kill -9 ") + QString::fromLatin1(pid)));
    }
}

// sshd keeps the slot while the process lives, even after its channel is closed.
void TstSshSlots::aSlotIsFreeWhenTheProcessHasEnded()
{
    fill(7, Claim::Asking);
    const Command stubborn = claimingCommand(
        Claim::Asking, QStringLiteral("trap '' TERM; echo $$; exec sleep 100"), 500ms);
    QByteArray pid;
    const auto future
        = m_session->run(stubborn, {}, [&](const QByteArray &bytes) { pid += bytes; });
    QVERIFY(waitUntilCommandEnds(future));
    QCOMPARE(output(claimingCommand(Claim::Asking, QStringLiteral("echo"))), QByteArray("\n"));
    // The session has already waited for the process.
    QVERIFY(stubborn.dispatch->awaitEnd(std::chrono::steady_clock::now()));
    output(claimingCommand(Claim::Acting, QStringLiteral("kill -9 ") + QString::fromLatin1(pid)));
}

// The command is cancelled before the process can report its PID.
void TstSshSlots::anImmediatelyCancelledCommandEnds()
{
    std::stop_source stop;
    const Command command = claimingCommand(Claim::Acting, QStringLiteral("exec sleep 100"));
    const auto future = m_session->run(command, stop.get_token());
    const QDeadlineTimer limit(placesDeadline);
    while (!command.dispatch->left() && !limit.hasExpired())
        std::this_thread::yield(); // spins in order to cancel without delay
    stop.request_stop();
    QVERIFY(waitUntilCommandEnds(future));
    QCOMPARE(command.dispatch->awaitEnd(std::chrono::steady_clock::now() + 20s),
             std::optional(true));
}

BINOME_TEST(TstSshSlots)
#include "tst_sshslots.moc"
