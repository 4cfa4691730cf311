// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/des.h"
#include "core/access/guestconsole.h"
#include "tests/testmain.h"

#include <QFile>
#include <QProcess>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int deadline = 20'000;
const QByteArray greeting("RFB 003.008\n");
const QByteArray passwordOnly("\1\2", 2);

// The remote side, controlled by the test.
class Node : public Stream
{
public:
    void write(const QByteArray &bytes) override { heard += bytes; }
    void closeInput() override { }
    qint64 bytesToWrite() const override { return stuck ? heard.size() : 0; }
    void hold(bool on) override { held = on; }
    QByteArray heard;
    bool stuck = false;
    bool held = false;
};

struct Console {
    explicit Console(std::chrono::milliseconds patience = 60s)
    {
        console = std::make_unique<GuestConsole>(
            [this] {
                auto stream = std::make_unique<Node>();
                stream->stuck = stuck;
                node = stream.get();
                return stream;
            },
            GuestConsole::Place{100, NodeName(u"node1"_s)}, patience);
        password = console->password();
        QObject::connect(console.get(), &GuestConsole::ended, console.get(),
                         [this](const std::optional<Error> &why) { ends << why; });
    }
    bool connectViewer()
    {
        viewer.connectToHost(u"127.0.0.1"_s, console->port());
        return QTest::qWaitFor(
            [this] { return console->state() == GuestConsole::State::Open && node; }, deadline);
    }
    bool waitForViewerBytes(qsizetype bytes)
    {
        return QTest::qWaitFor(
            [&] {
                got += viewer.readAll();
                return got.size() >= bytes;
            },
            deadline);
    }
    bool waitForEnd()
    {
        return QTest::qWaitFor([this] { return !ends.isEmpty(); }, deadline);
    }
    bool waitForViewerClose()
    {
        return QTest::qWaitFor(
            [this] { return viewer.state() == QAbstractSocket::UnconnectedState; }, deadline);
    }
    bool stuck = false;
    QPointer<Node> node;
    QByteArray password;
    std::unique_ptr<GuestConsole> console;
    QList<std::optional<Error>> ends;
    QTcpSocket viewer;
    QByteArray got;
};

bool canRun(const QString &shell)
{
#ifdef Q_OS_WIN
    return false;
#endif
    return !QStandardPaths::findExecutable(shell.section(u' ', 0, 0)).isEmpty();
}
} // namespace

// A guest console, relayed between a local viewer and qm on the node.
class TstGuestConsole : public QObject
{
    Q_OBJECT
private slots:
    void passwordsAreRandomAndFitVnc();
    void desMatchesTheStandard();
    void vncFilesMatchVncpasswd();
    void inputAfterTheTicketReachesQmUnchanged_data();
    void inputAfterTheTicketReachesQmUnchanged();
    void bytesPassBothWays();
    void onlyOneViewerIsAccepted();
    void viewerTimeoutEndsTheConsole();
    void closingTheViewerClosesTheNodeStream();
    void closingTheConsoleClosesBothEnds();
    void remoteExitIsReportedOnce();
    void aLostLinkIsReported();
    void aSlowViewerPausesReadingFromTheNode();
    void aSlowNodePausesReadingFromTheViewer();
    void deletingTheConsoleClosesBothEnds();
    void thePasswordIsForgottenAtTheEnd();
    void errorsNeverContainThePassword();
    void aRequiredCertificateIsReported();
    void aSetupErrorIsReportedAsynchronously();
};

void TstGuestConsole::passwordsAreRandomAndFitVnc()
{
    QSet<QByteArray> seen;
    for (int i = 0; i < 1000; ++i) {
        const QByteArray one = oneTimePassword();
        QCOMPARE(one.size(), 8);
        for (const char c : one)
            QVERIFY(QChar::isLetterOrNumber(uint(c)) && !QByteArrayView("0O1lI").contains(c));
        seen << one;
    }
    QCOMPARE(seen.size(), 1000);
}

// Known answers: FIPS 46's worked example, and one of NIST SP 500-20.
void TstGuestConsole::desMatchesTheStandard()
{
    const auto hex = [](const char *digits) { return QByteArray::fromHex(digits); };
    QCOMPARE(desEncrypted(hex("133457799bbcdff1"), hex("0123456789abcdef")),
             hex("85e813540f0ab405"));
    QCOMPARE(desEncrypted(hex("0101010101010101"), hex("8000000000000000")),
             hex("95f8a5e5dd31d900"));
}

void TstGuestConsole::vncFilesMatchVncpasswd()
{
    QCOMPARE(vncPasswordFile("password").toHex(), QByteArray("dbd83cfd727a1458"));
    QCOMPARE(vncPasswordFile("passwordandmore"), vncPasswordFile("password"));
    QCOMPARE(vncResponse("secret", QByteArray(16, 'x')).size(), 16);
    QVERIFY(vncResponse("secret", QByteArray(16, 'x'))
            != vncResponse("secreT", QByteArray(16, 'x')));
}

void TstGuestConsole::inputAfterTheTicketReachesQmUnchanged_data()
{
    QTest::addColumn<QString>("shell");
    for (const QString &shell : {u"dash"_s, u"bash"_s, u"busybox sh"_s})
        QTest::newRow(qPrintable(shell)) << shell;
}

// The input arrives in one piece, so qm would lose any bytes that the shell read ahead.
void TstGuestConsole::inputAfterTheTicketReachesQmUnchanged()
{
    QFETCH(QString, shell);
    if (!canRun(shell))
        QSKIP("this shell is not here");
    const QTemporaryDir folder;
    QFile qm(folder.filePath(u"qm"_s));
    QVERIFY(qm.open(QIODevice::WriteOnly));
    qm.write("#!/bin/sh\nprintf '%s|%s|%s|' \"$LC_PVE_TICKET\" \"$*\" \"$(tr '\\0' ' ' "
             "</proc/$$/cmdline)\"\nexec cat\n");
    qm.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    qm.close();
    QByteArray rest;
    for (int i = 0; i < 40'000; ++i)
        rest += char(i * 7);
    QStringList words = shell.split(u' ') + vncProxyCommand(100).arguments;
    const QString program = words.takeFirst();
    QProcess process;
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PATH"_s, folder.path() + u":/usr/bin:/bin"_s);
    process.setProcessEnvironment(environment);
    process.start(program, words);
    QVERIFY(process.waitForStarted());
    process.write("ti cket\\\n" + rest);
    process.closeWriteChannel();
    QVERIFY(process.waitForFinished());
    const QByteArray out = process.readAllStandardOutput();
    QVERIFY(out.startsWith("ti cket\\|vncproxy 100|"));
    QVERIFY(!out.left(200).split('|')[2].contains("cket"));
    QVERIFY(out.endsWith('|' + rest));
}

void TstGuestConsole::bytesPassBothWays()
{
    Console c;
    QVERIFY(c.connectViewer());
    QCOMPARE(c.node->heard, c.password + '\n');
    emit c.node->data(greeting);
    emit c.node->data(passwordOnly);
    QVERIFY(c.waitForViewerBytes(14));
    QCOMPARE(c.got, greeting + passwordOnly);
    c.viewer.write("RFB 003.008\n\2");
    QVERIFY(QTest::qWaitFor([&] { return c.node->heard == c.password + "\nRFB 003.008\n\2"; },
                            deadline));
    QVERIFY(c.console->since().isValid());
    QVERIFY(c.ends.isEmpty());
}

void TstGuestConsole::onlyOneViewerIsAccepted()
{
    Console c;
    const quint16 port = c.console->port();
    QVERIFY(c.connectViewer());
    QTcpSocket second;
    second.connectToHost(u"127.0.0.1"_s, port);
    QVERIFY(QTest::qWaitFor([&] { return second.state() == QAbstractSocket::UnconnectedState; },
                            deadline));
    QCOMPARE(second.error(), QAbstractSocket::ConnectionRefusedError);
    QCOMPARE(c.viewer.state(), QAbstractSocket::ConnectedState);
}

void TstGuestConsole::viewerTimeoutEndsTheConsole()
{
    Console c(1ms);
    QVERIFY(c.waitForEnd());
    QCOMPARE(c.ends.first()->kind, ErrorKind::Timeout);
    QVERIFY(!c.node); // nothing was started on the node
    c.viewer.connectToHost(u"127.0.0.1"_s, c.console->port());
    QVERIFY(c.waitForViewerClose());
}

void TstGuestConsole::closingTheViewerClosesTheNodeStream()
{
    Console c;
    QVERIFY(c.connectViewer());
    c.viewer.disconnectFromHost();
    QVERIFY(c.waitForEnd());
    QVERIFY(!c.ends.first());
    QVERIFY(QTest::qWaitFor([&] { return c.node.isNull(); }, deadline));
}

void TstGuestConsole::closingTheConsoleClosesBothEnds()
{
    Console c;
    QVERIFY(c.connectViewer());
    c.console->close();
    QVERIFY(c.waitForViewerClose());
    QVERIFY(QTest::qWaitFor([&] { return c.node.isNull(); }, deadline));
    c.console->close();
    QCOMPARE(c.ends.size(), 1);
    QVERIFY(!c.ends.first());
}

void TstGuestConsole::remoteExitIsReportedOnce()
{
    Console c;
    QVERIFY(c.connectViewer());
    emit c.node->errorData("first\nVM 100 not running\n");
    emit c.node->closed(255);
    QCOMPARE(c.ends.size(), 1);
    QVERIFY(logText(c.ends.first()->what).contains(u"is not running on node1"_s));
    QCOMPARE(c.ends.first()->detail, u"VM 100 not running"_s);
    QVERIFY(c.waitForViewerClose());
    QCOMPARE(c.ends.size(), 1);
}

void TstGuestConsole::aLostLinkIsReported()
{
    Console c;
    QVERIFY(c.connectViewer());
    emit c.node->data(greeting + passwordOnly + "picture");
    emit c.node->closed(failure(ErrorKind::Unreachable, message("lost")));
    QCOMPARE(c.ends.first()->kind, ErrorKind::Unreachable);
    QVERIFY(c.waitForViewerBytes(21)); // earlier data is not lost
    QVERIFY(c.waitForViewerClose());
}

void TstGuestConsole::aSlowViewerPausesReadingFromTheNode()
{
    Console c;
    c.viewer.setReadBufferSize(1);
    QVERIFY(c.connectViewer());
    emit c.node->data(greeting + passwordOnly);
    const QByteArray block(1024 * 1024, 'x');
    qint64 sent = greeting.size() + passwordOnly.size();
    for (int i = 0; i < 64 && !c.node->held; ++i) { // the OS buffers fill up first
        emit c.node->data(block);
        sent += block.size();
        QCoreApplication::processEvents();
    }
    QVERIFY(c.node->held);
    c.viewer.setReadBufferSize(0);
    QVERIFY(c.waitForViewerBytes(sent));
    QCOMPARE(c.got.size(), sent);
    QVERIFY(QTest::qWaitFor([&] { return !c.node->held; }, deadline));
}

void TstGuestConsole::aSlowNodePausesReadingFromTheViewer()
{
    Console c;
    c.stuck = true;
    QVERIFY(c.connectViewer());
    const QByteArray flood(16 * 1024 * 1024, 'k');
    c.viewer.write(flood);
    QVERIFY(QTest::qWaitFor([&] { return c.node->heard.size() > 128 * 1024; }, deadline));
    QVERIFY(QTest::qWaitFor([&] { return c.viewer.bytesToWrite() > 0; }, deadline));
    QVERIFY(c.node->heard.size() < 256 * 1024);
    c.node->stuck = false;
    emit c.node->written();
    QVERIFY(QTest::qWaitFor(
        [&] { return c.node->heard.size() == flood.size() + c.password.size() + 1; }, deadline));
}

void TstGuestConsole::deletingTheConsoleClosesBothEnds()
{
    Console c;
    QVERIFY(c.connectViewer());
    c.console.reset();
    QVERIFY(c.node.isNull());
    QVERIFY(c.waitForViewerClose());
}

void TstGuestConsole::thePasswordIsForgottenAtTheEnd()
{
    Console c;
    QCOMPARE(c.console->password().size(), 8);
    c.console->close();
    QVERIFY(c.console->password().isEmpty());
}

void TstGuestConsole::errorsNeverContainThePassword()
{
    Console c;
    QVERIFY(c.connectViewer());
    emit c.node->errorData("set_password " + c.password + " failed\n");
    emit c.node->closed(255);
    QVERIFY(!c.ends.first()->detail.contains(QString::fromLatin1(c.password)));
    QVERIFY(c.ends.first()->detail.contains(u"failed"_s));
}

void TstGuestConsole::aRequiredCertificateIsReported()
{
    Console c;
    QVERIFY(c.connectViewer());
    emit c.node->data(greeting + QByteArray("\1\x13", 2)); // VeNCrypt only
    QVERIFY(c.waitForEnd());
    QVERIFY(logText(c.ends.first()->what).contains(u"Proxmox VE 3.3"_s));
    QVERIFY(QTest::qWaitFor([&] { return c.node.isNull(); }, deadline));
}

void TstGuestConsole::aSetupErrorIsReportedAsynchronously()
{
    GuestConsole console(Error{ErrorKind::Unreachable, message("no such machine"), {}},
                         GuestConsole::Place{100, NodeName(u"node9"_s)});
    QCOMPARE(console.port(), 0);
    std::optional<Error> said;
    connect(&console, &GuestConsole::ended, this,
            [&](const std::optional<Error> &why) { said = why; });
    QVERIFY(QTest::qWaitFor([&] { return said.has_value(); }, deadline));
    QCOMPARE(said->kind, ErrorKind::Unreachable);
}

BINOME_TEST(TstGuestConsole)
#include "tst_guestconsole.moc"
