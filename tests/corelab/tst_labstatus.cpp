// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QFile>
#include <QJsonArray>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests `binomectl status` as a script uses it: JSON keys, exit status and messages on stderr.
class TstLabStatus : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase();
    void cleanupTestCase() { m_unchanged.reset(); }
    void healthyClusterExitsZeroWithAllKeys();
    void tableOutputIsHumanReadable();
    void anUnreachableNodeIsReportedAsUnhealthy();
    void aGuestThatRunsTwiceIsNotHealthy();
    void aProblemIsListedAcceptedAndReopened();
    void anUnreachableHostExitsWith69();
    void anUnknownHostKeyExitsWith77();
    void aChangedHostKeyExitsWith77();
    void watchPrintsOneLinePerChange();
    void usageErrorsAreDistinguished_data();
    void usageErrorsAreDistinguished();

private:
    static QString profileOf(const OpenLab &lab) { return lab.folder() + u"/profile.json"_s; }
    // Returns the lab's profile with `change` applied to each machine.
    static QString changedProfile(const OpenLab &lab,
                                  const std::function<void(ProfileMachine &)> &change);

    std::unique_ptr<OpenLab> m_unchanged; // shared by the tests that only read it
};

void TstLabStatus::initTestCase()
{
    m_unchanged = std::make_unique<OpenLab>();
    QVERIFY2(m_unchanged->started(), m_unchanged->lastOutput().constData());
}

QString TstLabStatus::changedProfile(const OpenLab &lab,
                                     const std::function<void(ProfileMachine &)> &change)
{
    auto loaded = loadProfile(profileOf(lab));
    if (!loaded)
        return {};
    for (ProfileMachine &machine : loaded->profile.machines)
        change(machine);
    const QString path = lab.folder() + u"/changed.json"_s;
    return saveProfile(loaded->profile, path) ? path : QString();
}

void TstLabStatus::healthyClusterExitsZeroWithAllKeys()
{
    const OpenLab &lab = *m_unchanged;
    const CtlRun run = ctl({u"status"_s, profileOf(lab), u"--json"_s});
    QVERIFY2(run.exit == 0, run.err.constData());
    const QJsonObject json = run.json();
    QCOMPARE(json[u"format"_s].toString(), u"status"_s);
    QVERIFY(QDateTime::fromString(json[u"at"_s].toString(), Qt::ISODateWithMs).isValid());
    for (const QString &key : {u"service"_s, u"data"_s, u"nextFailure"_s}) {
        const QJsonObject verdict = json[u"verdicts"_s][key].toObject();
        QVERIFY2(verdict.contains(u"verdict"_s) && verdict.contains(u"reason"_s), qPrintable(key));
    }
    QCOMPARE(json[u"verdicts"_s][u"service"_s][u"verdict"_s].toString(), u"ok"_s);
    QCOMPARE(json[u"machines"_s].toArray().size(), 3);
    QCOMPARE(json[u"vms"_s].toArray().size(), 4);
    QVERIFY(!json[u"links"_s].toArray().isEmpty());
    QVERIFY(!json[u"services"_s].toArray().isEmpty());
    QVERIFY(json[u"findings"_s].isArray());
    const QJsonObject quorum = json[u"machines"_s][0][u"quorum"_s].toObject();
    QCOMPARE(quorum.keys(), QStringList({u"at"_s, u"error"_s, u"observer"_s, u"value"_s}));
    QCOMPARE(quorum[u"observer"_s].toString(), u"node1"_s);
    QCOMPARE(quorum[u"value"_s][u"totalVotes"_s].toInt(), 3);
    // Values that a quorum server lacks are null, never zero or empty.
    QVERIFY(json[u"machines"_s][2][u"quorum"_s][u"value"_s].isNull());
    QFile conf(lab.folder() + u"/nodes/node1/etc/pve/cluster.conf"_s);
    QVERIFY(conf.open(QIODevice::ReadOnly));
    const QByteArray text = conf.readAll();
    const qsizetype at = text.indexOf("passwd=\"") + 8;
    QVERIFY(at > 8);
    QVERIFY(!run.out.contains(text.mid(at, text.indexOf('"', at) - at)));
}

void TstLabStatus::tableOutputIsHumanReadable()
{
    const OpenLab &lab = *m_unchanged;
    const CtlRun run = ctl({u"status"_s, profileOf(lab), u"--lang"_s, u"en"_s});
    QCOMPARE(run.exit, 0);
    QVERIFY(run.out.contains("Service"));
    QVERIFY(run.out.contains("node1"));
    QVERIFY(run.out.contains("quorate, 3 of 3 votes"));
}

void TstLabStatus::anUnreachableNodeIsReportedAsUnhealthy()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"power-cut"_s, u"node2"_s}), lab.lastOutput().constData());
    const CtlRun run = ctl({u"status"_s, profileOf(lab), u"--json"_s});
    QVERIFY2(run.exit == 1 || run.exit == 69, QByteArray::number(run.exit).constData());
    const QJsonObject node2 = run.json()[u"machines"_s][1].toObject();
    QVERIFY(node2[u"contact"_s][u"value"_s].toString() != u"connected"_s);
    QVERIFY(node2[u"drbd"_s][u"value"_s].isNull());
}

void TstLabStatus::aGuestThatRunsTwiceIsNotHealthy()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"guest-start"_s, u"100"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        return QFile::exists(lab.folder() + u"/nodes/node2/var/run/qemu-server/100.pid"_s);
    }));
    const CtlRun status = ctl({u"status"_s, profileOf(lab), u"--lang"_s, u"en"_s});
    QVERIFY2(status.out.contains("running on both nodes"), status.out.constData());
    QCOMPARE(status.exit, 1);
    QCOMPARE(ctl({u"check"_s, profileOf(lab), u"--only"_s, u"service"_s}).exit, 2);
}

void TstLabStatus::aProblemIsListedAcceptedAndReopened()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"disk-fail"_s, u"node2"_s, u"r1"_s}), lab.lastOutput().constData());
    const auto problems = [&lab](const QStringList &words) {
        return ctl(QStringList{u"problems"_s, profileOf(lab)} + words, lab.folder());
    };
    const CtlRun listed = problems({u"--json"_s});
    ENDED(listed, 1);
    QString id;
    for (const QJsonValue problem : listed.json()[u"problems"_s].toArray()) {
        if (problem[u"verdict"_s] == u"data"_s && problem[u"explainedBy"_s].isNull())
            id = problem[u"id"_s].toString();
    }
    QVERIFY2(id.contains(u"r1"_s), listed.outputTail().constData());

    ENDED(problems({u"accept"_s, id}), 64);
    ENDED(problems({u"accept"_s, id, u"--reason"_s, u"disk ordered"_s, u"--for"_s, u"2d"_s}), 0);
    const CtlRun accepted = problems({});
    ENDED(accepted, 0);
    QVERIFY(accepted.out.contains("disk ordered"));

    ENDED(problems({u"reopen"_s, id}), 0);
    ENDED(problems({u"reopen"_s, id}), 64);
}

void TstLabStatus::anUnreachableHostExitsWith69()
{
    const OpenLab &lab = *m_unchanged;
    const QString path
        = changedProfile(lab, [](ProfileMachine &machine) { machine.port = 1; }); // a closed port
    const CtlRun run = ctl({u"status"_s, path, u"--json"_s});
    QCOMPARE(run.exit, 69);
    QCOMPARE(run.json()[u"verdicts"_s][u"service"_s][u"verdict"_s].toString(), u"unknown"_s);
    QVERIFY(run.json()[u"machines"_s][0][u"contact"_s][u"error"_s].isObject());
}

void TstLabStatus::anUnknownHostKeyExitsWith77()
{
    const OpenLab &lab = *m_unchanged;
    const QString path = changedProfile(lab, [&](ProfileMachine &machine) {
        machine.knownHostsFile = lab.folder() + u"/nobody_known"_s;
    });
    const CtlRun run = ctl({u"status"_s, path, u"--lang"_s, u"en"_s});
    QCOMPARE(run.exit, 77);
    QVERIFY2(run.err.contains("SHA256:"), run.err.constData());
}

void TstLabStatus::aChangedHostKeyExitsWith77()
{
    const OpenLab &lab = *m_unchanged;
    QFile known(lab.folder() + u"/known_hosts"_s);
    QVERIFY(known.open(QIODevice::ReadOnly));
    QList<QByteArray> lines = known.readAll().trimmed().split('\n');
    QVERIFY(lines.size() >= 3);
    // Give each host the key of the next one.
    QByteArray swapped;
    for (int i = 0; i < lines.size(); ++i) {
        const QByteArray &next = lines.at((i + 1) % lines.size());
        swapped += lines.at(i).split(' ').first() + next.mid(next.indexOf(' ')) + '\n';
    }
    QFile other(lab.folder() + u"/swapped_hosts"_s);
    QVERIFY(other.open(QIODevice::WriteOnly));
    other.write(swapped);
    other.close();
    const QString path = changedProfile(
        lab, [&](ProfileMachine &machine) { machine.knownHostsFile = other.fileName(); });
    QCOMPARE(ctl({u"status"_s, path}).exit, 77);
}

void TstLabStatus::watchPrintsOneLinePerChange()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QProcess process;
    process.start(Testing::program("binomectl"), {u"status"_s, profileOf(lab), u"--watch"_s});
    QByteArray out;
    const auto lineWith = [&](const QByteArray &words) {
        return OpenLab::within([&] {
            out += process.readAllStandardOutput();
            return out.contains('\n') && out.contains(words);
        });
    };
    QVERIFY(lineWith("\"status\""));
    QVERIFY2(lab.lab({u"cut"_s, u"drbd"_s}), lab.lastOutput().constData());
    QVERIFY(lineWith("WFConnection"));
    process.kill();
    process.waitForFinished();
    for (const QByteArray &line : out.left(out.lastIndexOf('\n')).split('\n'))
        QVERIFY(QJsonDocument::fromJson(line).isObject());
}

void TstLabStatus::usageErrorsAreDistinguished_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<int>("exit");
    QTest::newRow("no cluster") << QStringList{u"status"_s} << 64;
    QTest::newRow("two clusters") << QStringList{u"status"_s, u"a"_s, u"b"_s} << 64;
    QTest::newRow("unknown option") << QStringList{u"status"_s, u"a"_s, u"--xml"_s} << 64;
    QTest::newRow("unknown cluster") << QStringList{u"status"_s, u"no such"_s} << 64;
    QTest::newRow("no profile")
        << QStringList{u"status"_s, Testing::source(QStringLiteral("tests/corelab/openlab.h"))}
        << 65;
    QTest::newRow("help") << QStringList{u"status"_s, u"--help"_s} << 0;
}

void TstLabStatus::usageErrorsAreDistinguished()
{
    QFETCH(QStringList, arguments);
    QFETCH(int, exit);
    const CtlRun run = ctl(arguments);
    QCOMPARE(run.exit, exit);
    QCOMPARE(run.out.isEmpty(), exit != 0);
    QCOMPARE(run.err.isEmpty(), exit == 0);
}

BINOME_TEST(TstLabStatus)
#include "tst_labstatus.moc"
