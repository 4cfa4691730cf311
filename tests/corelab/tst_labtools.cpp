// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/serialconsole.h"
#include "core/collect/conffeed.h"
#include "core/collect/recording.h"
#include "core/diagnostics/machinetools.h"
#include "core/diagnostics/redactor.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QBuffer>
#include <QCryptographicHash>
#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
QByteArray passwordOf(const QString &device, const QByteArray &conf)
{
    static const QRegularExpression elements(u"<fencedevice [^>]*>"_s);
    static const QRegularExpression password(u" passwd=\"([^\"]*)\""_s);
    auto all = elements.globalMatch(QString::fromUtf8(conf));
    while (all.hasNext()) {
        const QString element = all.next().captured();
        if (element.contains(u" name=\"%1\""_s.arg(device)))
            return password.match(element).captured(1).toUtf8();
    }
    return {};
}
} // namespace

// Tests the tools for a machine, over a real sshd.
class TstLabTools : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase();
    void cleanupTestCase();
    void serialConsoleIsOpenedThroughThePeer(); // before node2 loses its power
    void aLogIsFollowedOnlyWhileViewed();
    void terminalUsesTheSessionsSshSettings();
    void theBundleContainsNoPassword();
    void aBmcReportsItsSensors();

private:
    std::unique_ptr<OpenLab> m_lab;
};

void TstLabTools::initTestCase()
{
    m_lab = std::make_unique<OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
    QVERIFY(m_lab->settled());
}

void TstLabTools::cleanupTestCase()
{
    m_lab.reset();
}

void TstLabTools::aLogIsFollowedOnlyWhileViewed()
{
    const NodeName node1(u"node1"_s);
    QStringList lines;
    QList<Error> ended;
    auto follower = m_lab->session().machineTools().follow(node1, NodeLog::Cluster);
    connect(follower.get(), &LogFollower::arrived, this,
            [&](const QStringList &arrived) { lines += arrived; });
    connect(follower.get(), &LogFollower::ended, this, [&](const Error &why) { ended << why; });
    QVERIFY(OpenLab::within([&] { return !lines.isEmpty(); }));
    const qsizetype before = lines.size();
    QVERIFY2(m_lab->lab({u"do"_s, u"power-cut"_s, u"node2"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return lines.size() > before; }));
    QVERIFY(ended.isEmpty());
    follower.reset(); // the connection stays open
    QCOMPARE(m_lab->contact(u"node1"_s), ContactState::Connected);
}

void TstLabTools::terminalUsesTheSessionsSshSettings()
{
    const ClusterProfile &profile = m_lab->session().profile();
    const auto words = m_lab->session().machineTools().terminal(profile.machines.first().name);
    QVERIFY(words);
    QProcess ssh; // as in a terminal, but without prompts
    ssh.start(u"ssh"_s,
              QStringList{u"-F"_s, u"none"_s, u"-o"_s, u"BatchMode=yes"_s} + *words
                  + QStringList{u"uname"_s, u"-n"_s});
    QVERIFY(ssh.waitForFinished(30'000));
    QCOMPARE(ssh.readAllStandardOutput().trimmed(), QByteArray("node1"));
}

void TstLabTools::theBundleContainsNoPassword()
{
    const QByteArrayList secrets = secretsIn(m_lab->session().conf().texts());
    QVERIFY(!secrets.isEmpty());
    const QString path = m_lab->folder() + u"/bundle.zip"_s;
    auto content = m_lab->session().machineTools().gatherBundle(BundleKind::Complete);
    QVERIFY(OpenLab::within([&] { return content.isFinished(); }));
    QVERIFY(saveBundle(content.result(), path).result());
    QProcess unpacked;
    unpacked.start(u"python3"_s,
                   {u"-c"_s,
                    u"import sys, zipfile\n"
                    "for n in zipfile.ZipFile(sys.argv[1]).namelist():\n"
                    " sys.stdout.buffer.write(n.encode() + b'\\n'"
                    " + zipfile.ZipFile(sys.argv[1]).read(n))"_s,
                    path});
    QVERIFY(unpacked.waitForFinished(30'000));
    const QByteArray all = unpacked.readAllStandardOutput();
    QVERIFY2(unpacked.exitCode() == 0, unpacked.readAllStandardError().constData());
    for (const char *part : {"evidence/node1-clustat.txt", "cluster.conf/node1-committed.xml",
                             "snapshot.binrec", "fence_ipmilan", "journal.txt"})
        QVERIFY2(all.contains(part), part);
    for (const QByteArray &secret : secrets)
        QVERIFY(!all.contains(secret));
    for (const QByteArray &text : m_lab->session().conf().texts()) // a hash would allow guessing
        QVERIFY(!all.contains(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex()));
    QByteArray moment = all.mid(all.indexOf("BINOMREC")); // the bundle's last file
    QBuffer file(&moment);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const Expected<Recording> recording = readRecording(file);
    QVERIFY(recording && recording->complete);
    QCOMPARE(recording->header.machines.size(), m_lab->session().profile().machines.size());
    QVERIFY(recording->records.size() > 20);
    for (const Record &record : recording->records) {
        const auto *answer = std::get_if<ProbeResult>(&record.what);
        for (const QByteArray &secret : secrets)
            QVERIFY(!answer || !answer->output.contains(secret));
    }
}

void TstLabTools::aBmcReportsItsSensors()
{
    const auto reader = m_lab->session().machineTools().bmcReader(NodeName(u"node1"_s));
    std::optional<Expected<BmcReport>> report;
    connect(reader.get(), &BmcReader::done, this,
            [&](const Expected<BmcReport> &bmcResult) { report = bmcResult; });
    reader->start();
    QVERIFY(OpenLab::within([&] { return report.has_value(); }));
    QVERIFY2(*report, *report ? "" : qPrintable(logText(report->error().what)));
    QCOMPARE((*report)->sensors.size(), 1);
    QCOMPARE((*report)->sensors.first().sensor.name, u"Inlet Temp"_s);
    QCOMPARE((*report)->sensors.first().reading.value, std::optional<double>(22));
}

// The lab's BMC has no serial console. It accepts the login, with the password typed in the remote
// terminal, and then refuses the console.
void TstLabTools::serialConsoleIsOpenedThroughThePeer()
{
    const NodeName node2(u"node2"_s);
    const auto bmcs = ipmiBmcs(node2, *m_lab->snapshot());
    QVERIFY(!bmcs.isEmpty());
    const auto asker = serialRelayNode(node2, *m_lab->snapshot());
    QCOMPARE(asker.value_or(node2), NodeName(u"node1"_s));
    const auto line = serialConsoleLine(bmcs.first(), {u"before"_s, u"failed"_s, u"wait"_s});
    const auto words = m_lab->session().machineTools().terminal(*asker, line.value_or(QString()));
    QVERIFY(words && words->contains(u"-t"_s));
    QProcess ssh; // -t twice: there is no terminal on this side
    ssh.setProcessChannelMode(QProcess::MergedChannels);
    ssh.start(u"ssh"_s,
              QStringList{u"-F"_s, u"none"_s, u"-o"_s, u"BatchMode=yes"_s, u"-t"_s} + *words);
    QByteArray terminalText;
    const auto terminalContains = [&](const QByteArray &text) {
        terminalText += ssh.readAll();
        return terminalText.contains(text);
    };
    QVERIFY2(OpenLab::within([&] { return terminalContains("Password:"); }),
             terminalText.constData());
    const QByteArrayList secrets = secretsIn(m_lab->session().conf().texts());
    ssh.write(passwordOf(bmcs.first().name, m_lab->session().conf().texts().value(0)) + '\n');
    QVERIFY2(OpenLab::within([&] { return terminalContains("wait"); }), terminalText.constData());
    QVERIFY2(terminalText.contains("SOL"), terminalText.constData());
    QVERIFY(terminalText.contains("-a sol deactivate"));
    for (const QByteArray &secret : secrets)
        QVERIFY(!terminalText.contains(secret));
    ssh.write("\n");
    QVERIFY(OpenLab::within([&] { return ssh.state() == QProcess::NotRunning; }));
}

BINOME_TEST(TstLabTools)
#include "tst_labtools.moc"
