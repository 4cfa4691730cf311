// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/des.h"
#include "core/diagnostics/machinetools.h"
#include "core/diagnostics/programlog.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QDir>
#include <QDirIterator>
#include <QTcpSocket>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// A minimal VNC viewer that reads one frame.
struct Viewer {
    bool read(qsizetype size)
    {
        return OpenLab::within([&] {
                   got += socket.readAll();
                   return got.size() >= size || socket.state() == QAbstractSocket::UnconnectedState;
               })
            && got.size() >= size;
    }
    QByteArray take(qsizetype size)
    {
        if (!read(size))
            return {};
        const QByteArray bytes = got.left(size);
        got.remove(0, size);
        return bytes;
    }
    // Returns 0 if the password is accepted, 1 if it is rejected, and another value on an error.
    int logIn(quint16 port, const QByteArray &password)
    {
        socket.connectToHost(u"127.0.0.1"_s, port);
        if (take(12) != "RFB 003.008\n")
            return -1;
        socket.write("RFB 003.008\n");
        if (take(2) != QByteArray("\1\2", 2))
            return -2;
        socket.write("\2");
        const QByteArray challenge = take(16);
        if (challenge.size() != 16)
            return -3;
        socket.write(vncResponse(password, challenge));
        const QByteArray result = take(4);
        return result.size() == 4 ? result[3] : -4;
    }
    // Returns the red component of each pixel of the rectangle.
    QByteArray readFrame()
    {
        socket.write("\1");
        const QByteArray start = take(24);
        if (start.size() != 24)
            return {};
        width = quint8(start[0]) * 256 + quint8(start[1]);
        height = quint8(start[2]) * 256 + quint8(start[3]);
        name = take(quint8(start[23]));
        socket.write(QByteArray("\3\0\0\0\0\0\0\0\0\0", 10));
        take(16);
        const QByteArray raw = take(qsizetype(width) * height * 4);
        QByteArray red;
        for (qsizetype i = 0; i < raw.size(); i += 4)
            red += raw[i];
        return red;
    }
    QByteArray got;
    QByteArray name;
    int width = 0;
    int height = 0;
    QTcpSocket socket;
};

QByteArray readProcFile(const QString &process, const QString &what)
{
    QFile file(u"/proc/%1/%2"_s.arg(process, what));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// The command lines of all processes, or of a lab's: those with `folder` in their environment.
QByteArray commandLines(const QString &folder = {})
{
    QByteArray all;
    for (const QString &process : QDir(u"/proc"_s).entryList(QDir::Dirs)) {
        if (readProcFile(process, u"environ"_s).contains(QFile::encodeName(folder)))
            all += readProcFile(process, u"cmdline"_s) + '\n';
    }
    return all;
}

bool isInAFile(const QString &folder, const QByteArray &words)
{
    QDirIterator files(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        QFile file(files.next());
        if (file.size() < 32 * 1024 * 1024 && file.open(QIODevice::ReadOnly)
            && file.readAll().contains(words))
            return true;
    }
    return false;
}
} // namespace

// Tests a guest's console, from a viewer through a real sshd to qm on the node.
class TstLabConsole : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase();
    void cleanupTestCase();
    void aViewerSeesTheGuest();
    void aWrongPasswordIsRefused();
    void closingLeavesNothingBehind();
    void aStoppedGuestIsReported();
    void anUnknownGuestIsReported();
    void aGuestExitIsReported();
    void aCutLinkEndsBothSides();

private:
    std::unique_ptr<GuestConsole> open(int guest, const QString &node);
    std::unique_ptr<OpenLab> m_lab;
    QList<std::optional<Error>> m_ends;
};

void TstLabConsole::initTestCase()
{
    m_lab = std::make_unique<OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
    QVERIFY(m_lab->settled());
}

void TstLabConsole::cleanupTestCase()
{
    m_lab.reset();
}

std::unique_ptr<GuestConsole> TstLabConsole::open(int guest, const QString &node)
{
    m_ends.clear();
    auto console = m_lab->session().machineTools().guestConsole(guest, NodeName(node));
    connect(console.get(), &GuestConsole::ended, this,
            [this](const std::optional<Error> &why) { m_ends << why; });
    return console;
}

void TstLabConsole::aViewerSeesTheGuest()
{
    auto console = open(100, u"node1"_s);
    const QByteArray password = console->password();
    Viewer viewer;
    QCOMPARE(viewer.logIn(console->port(), password), 0);
    const QByteArray picture = viewer.readFrame();
    QCOMPARE(viewer.name, QByteArray("guest 100"));
    QCOMPARE(viewer.width, 3 * 4 * 8);
    QCOMPARE(picture.size(), viewer.width * viewer.height);
    // The first digit is a 1: its upper left block is dark and the next one is lit.
    QCOMPARE(picture[0], '\0');
    QCOMPARE(picture[8], '\xff');
    QVERIFY(!commandLines().contains(password));
    QVERIFY(!isInAFile(m_lab->folder(), password));
    QVERIFY(!programLog().join().contains(password));
}

void TstLabConsole::aWrongPasswordIsRefused()
{
    auto console = open(100, u"node1"_s);
    Viewer viewer;
    QCOMPARE(viewer.logIn(console->port(), "notright"), 1);
    QVERIFY(OpenLab::within([&] { return !m_ends.isEmpty(); }));
}

void TstLabConsole::closingLeavesNothingBehind()
{
    auto console = open(100, u"node1"_s);
    Viewer viewer;
    QCOMPARE(viewer.logIn(console->port(), console->password()), 0);
    QVERIFY(commandLines(m_lab->folder()).contains("vncproxy"));
    console.reset();
    QVERIFY(OpenLab::within(
        [&] { return viewer.socket.state() == QAbstractSocket::UnconnectedState; }));
    QVERIFY(
        OpenLab::within([this] { return !commandLines(m_lab->folder()).contains("vncproxy"); }));
    QCOMPARE(m_lab->contact(u"node1"_s), ContactState::Connected);
}

void TstLabConsole::aStoppedGuestIsReported()
{
    auto console = open(100, u"node2"_s); // the guest runs on the other node
    Viewer viewer;
    QVERIFY(viewer.logIn(console->port(), console->password()) < 0);
    QVERIFY(OpenLab::within([&] { return !m_ends.isEmpty(); }));
    QVERIFY(m_ends.first());
    QCOMPARE(m_ends.first()->kind, ErrorKind::Refused);
}

void TstLabConsole::anUnknownGuestIsReported()
{
    auto console = open(4711, u"node1"_s);
    Viewer viewer;
    QVERIFY(viewer.logIn(console->port(), console->password()) < 0);
    QVERIFY(OpenLab::within([&] { return !m_ends.isEmpty(); }));
    QVERIFY(m_ends.first() && logText(m_ends.first()->what).contains(u"no longer on node1"_s));
}

void TstLabConsole::aGuestExitIsReported()
{
    auto console = open(100, u"node1"_s);
    Viewer viewer;
    QCOMPARE(viewer.logIn(console->port(), console->password()), 0);
    QVERIFY2(m_lab->lab({u"do"_s, u"service-disable"_s, u"100"_s}),
             m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return !m_ends.isEmpty(); }));
    QVERIFY(m_ends.first() && logText(m_ends.first()->what).contains(u"on node1 was closed"_s));
    auto again = open(100, u"node1"_s);
    Viewer second;
    QVERIFY(second.logIn(again->port(), again->password()) < 0);
    QVERIFY(OpenLab::within([&] { return !m_ends.isEmpty(); }));
    QVERIFY(m_ends.first() && logText(m_ends.first()->what).contains(u"is not running on node1"_s));
    QCOMPARE(m_ends.first()->detail, u"VM 100 not running"_s);
}

void TstLabConsole::aCutLinkEndsBothSides()
{
    auto console = open(101, u"node1"_s);
    Viewer viewer;
    QCOMPARE(viewer.logIn(console->port(), console->password()), 0);
    QVERIFY2(m_lab->lab({u"do"_s, u"power-cut"_s, u"node1"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return !m_ends.isEmpty(); }));
    QVERIFY(m_ends.first());
    QVERIFY(m_ends.first()->kind == ErrorKind::Unreachable
            || m_ends.first()->kind == ErrorKind::Cancelled);
    QVERIFY(OpenLab::within(
        [&] { return viewer.socket.state() == QAbstractSocket::UnconnectedState; }));
}

BINOME_TEST(TstLabConsole)
#include "tst_labconsole.moc"
