// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshplatform.h"
#include "tests/testmain.h"

#include <QFile>
#include <QLocalServer>
#include <QLocalSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>

#include <future>

using namespace Core;

namespace
{
// QLocalServer listens where agents do: on a Unix socket, or on a named pipe on Windows.
struct ConnectedAgent {
    ConnectedAgent()
    {
        server.listen(QUuid::createUuid().toString(QUuid::Id128));
        stream = connectToAgent(server.fullServerName());
        if (QTest::qWaitFor([this] { return server.hasPendingConnections(); }))
            agent = server.nextPendingConnection();
    }

    void send(const char *hex) const
    {
        agent->write(QByteArray::fromHex(hex));
        agent->waitForBytesWritten();
    }

    QLocalServer server;
    std::unique_ptr<AgentStream> stream;
    QLocalSocket *agent = nullptr;
};
} // namespace

class TstAgentStream : public QObject
{
    Q_OBJECT
private slots:
    void messagesAreLengthPrefixed()
    {
        const ConnectedAgent pair;
        QVERIFY(pair.stream && pair.agent);
        auto written = std::async([&pair] { return pair.stream->writeMessage("abc"); });
        QTRY_COMPARE(pair.agent->bytesAvailable(), 7);
        QVERIFY(written.get());
        QCOMPARE(pair.agent->readAll().toHex(), "00000003616263");

        auto answer = std::async([&pair] { return pair.stream->readMessage(); });
        pair.send("000000");
        pair.send("026f6b");
        QCOMPARE(answer.get().value_or(QByteArray()), "ok");
    }

    void anOversizedMessageIsRefused()
    {
        const ConnectedAgent pair;
        QVERIFY(pair.stream && pair.agent);
        auto answer = std::async([&pair] { return pair.stream->readMessage(); });
        pair.send("00040001");
        QVERIFY(!answer.get());
    }

    void anInterruptionEndsTheWaitForASilentAgent()
    {
        const ConnectedAgent pair;
        QVERIFY(pair.stream && pair.agent);
        auto answer = std::async([&pair] { return pair.stream->readMessage(); });
        pair.stream->interrupt();
        QVERIFY(!answer.get());
    }

    void aRegularFileIsRejectedAsAnAgentSocket()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("agent")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(!connectToAgent(file.fileName()));
        QVERIFY(!connectToAgent({}));
    }
};

BINOME_TEST(TstAgentStream)
#include "tst_agentstream.moc"
