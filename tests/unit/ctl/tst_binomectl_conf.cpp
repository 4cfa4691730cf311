// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/redactedconf.h"
#include "core/config/profilefile.h"
#include "core/store/confhistory.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/sampleprofile.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace
{
struct Outcome {
    int code = -1;
    QByteArray output;
    QByteArray errors;
    QJsonObject json() const { return QJsonDocument::fromJson(output).object(); }
};

const QByteArray conf = R"(<cluster name="pair" config_version="7">
  <cman two_node="1" expected_votes="1"/>
  <fence_daemon post_join_delay="60"/>
  <fencedevices>
    <fencedevice name="bmc1" agent="fence_ipmilan" ipaddr="10.0.0.1" lanplus="1" passwd="hunter2" delay="15"/>
    <fencedevice name="bmc2" agent="fence_ipmilan" ipaddr="10.0.0.2" lanplus="1" passwd="hunter2"/>
  </fencedevices>
  <clusternodes>
    <clusternode name="alpha" nodeid="1"><fence><method name="1"><device name="bmc1"/></method></fence></clusternode>
    <clusternode name="beta" nodeid="2"><fence><method name="1"><device name="bmc2"/></method></fence></clusternode>
  </clusternodes>
  <rm/>
</cluster>
)";
} // namespace

// binomectl lint and binomectl conf diff: exit codes, streams and keys that scripts rely on.
class TstBinomectlConf : public QObject
{
    Q_OBJECT
private slots:
    void lintOfAGoodFileSucceeds();
    void lintOfABadFileExitsWithOne();
    void lintOfAMalformedFileReportsThePosition();
    void lintComparesWithTheRunningFile();
    void lintAcceptsAReleaseAndAStack();
    void aRefusalNamesTheExpectedInput();
    void lintOutputIsTranslated();
    void diffReportsLineAndSemanticChanges();
    void diffSupportsTextOutput();
    void diffNeverShowsAPassword();
    void aMaskIsNotAChange();
    void diffOfAMalformedFileIsByLineOnly();
    void historyCoversEveryClusterType();
    void wrongUsageExitsWith64_data();
    void wrongUsageExitsWith64();
    void badInputExitsWith65();

private:
    Outcome run(const QStringList &arguments, const QByteArray &input = {},
                const QString &language = QStringLiteral("en")) const;
    QString fileWith(const QString &name, const QByteArray &text) const;
    QTemporaryDir m_folder;
};

Outcome TstBinomectlConf::run(const QStringList &arguments, const QByteArray &input,
                              const QString &language) const
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"BINOME_DATA"_s, m_folder.path());
    process.setProcessEnvironment(environment);
    process.start(Testing::program("binomectl"), QStringList{u"--lang="_s + language} + arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(60'000))
        return {-1, {}, process.errorString().toUtf8()};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

QString TstBinomectlConf::fileWith(const QString &name, const QByteArray &text) const
{
    QFile file(m_folder.filePath(name));
    const bool written = file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
    return written ? file.fileName() : QString();
}

void TstBinomectlConf::lintOfAGoodFileSucceeds()
{
    const Outcome outcome = run({u"lint"_s, u"-"_s, u"--json"_s}, conf);
    QCOMPARE(outcome.code, 0);
    QCOMPARE(outcome.errors, QByteArray());
    const QJsonObject json = outcome.json();
    QCOMPARE(json[u"format"_s].toString(), u"lint"_s);
    QVERIFY(json[u"wellFormed"_s].toBool());
    QVERIFY(json[u"schemaValid"_s].toBool());
    QVERIFY(json[u"quorumTiming"_s].isNull());
    const QJsonObject first = json[u"findings"_s].toArray().first().toObject(); // C05
    for (const QString &key :
         {u"id"_s, u"severity"_s, u"line"_s, u"column"_s, u"message"_s, u"reason"_s, u"source"_s})
        QVERIFY2(first.contains(key), qPrintable(key));
    QCOMPARE(first[u"severity"_s].toString(), u"warning"_s);
    QVERIFY(!outcome.output.contains("hunter2"));
}

void TstBinomectlConf::lintOfABadFileExitsWithOne()
{
    const Outcome outcome
        = run({u"lint"_s, u"--json"_s, u"-"_s},
              QByteArray(conf).replace("nodeid=\"1\"", "nodeid=\"1\" votes=\"2\""));
    QCOMPARE(outcome.code, 1);
    const QJsonObject first = outcome.json()[u"findings"_s].toArray().first().toObject();
    QCOMPARE(first[u"id"_s].toString(), u"C08"_s);
    QCOMPARE(first[u"severity"_s].toString(), u"error"_s);
    QCOMPARE(first[u"line"_s].toInt(), 9);
    QCOMPARE(first[u"column"_s].toInt(), 42);
    QCOMPARE(first[u"fix"_s].toString(), u"set votes to 1"_s);
}

void TstBinomectlConf::lintOfAMalformedFileReportsThePosition()
{
    const QString file = fileWith(u"bad"_s, "<cluster>\n  <cman x=1/>\n</cluster>\n");
    const Outcome outcome = run({u"lint"_s, file});
    QCOMPARE(outcome.code, 1);
    QVERIFY2(outcome.output.startsWith(file.toUtf8()
                                       + ":2:11: error C01: “x” needs a value in quotes\n"),
             outcome.output.constData());
}

void TstBinomectlConf::lintComparesWithTheRunningFile()
{
    const QString running = fileWith(u"running"_s, conf);
    const Outcome same = run({u"lint"_s, u"-"_s, u"--against"_s, running, u"--json"_s}, conf);
    QCOMPARE(same.code, 1);
    QCOMPARE(same.json()[u"findings"_s].toArray().first().toObject()[u"id"_s].toString(), u"C02"_s);
    const Outcome raised = run({u"lint"_s, u"-"_s, u"--against"_s, running},
                               QByteArray(conf).replace("\"7\"", "\"8\""));
    QCOMPARE(raised.code, 0);
    QVERIFY(raised.output.contains("note C16: cluster: version changed from 7 to 8\n"));
}

void TstBinomectlConf::lintAcceptsAReleaseAndAStack()
{
    const QByteArray part = "totem {\ncrypto_cipher: 3des\ncrypto_hash: sha1\ntoken:5000\n}\n";
    QCOMPARE(run({u"lint"_s, u"-"_s, u"--corosync"_s, u"2.4"_s}, part).code, 0);
    QCOMPARE(run({u"lint"_s, u"-"_s, u"--corosync"_s, u"3.1"_s}, part).code, 1);
    QCOMPARE(run({u"lint"_s, u"-"_s, u"--stack"_s, u"pve"_s}, part).code, 1);
    QCOMPARE(run({u"lint"_s, u"-"_s, u"--corosync"_s}, part).code, 64);
}

void TstBinomectlConf::aRefusalNamesTheExpectedInput()
{
    QVERIFY(run({u"lint"_s, u"-"_s}, "resource r0 {\n}\n").output.contains("parse drbd-conf"));
    QVERIFY(
        run({u"parse"_s, u"crm-mon"_s}, "Cluster name: pair\n").errors.contains("--output-as=xml"));
    QVERIFY(run({u"parse"_s, u"crm-mon"_s}, "<a>" + QByteArray(20'000, 'x') + "</a>")
                .errors.contains("16"));
}

void TstBinomectlConf::lintOutputIsTranslated()
{
    const Outcome outcome = run({u"lint"_s, u"-"_s}, conf, u"fr"_s);
    QCOMPARE(outcome.code, 0);
    QVERIFY2(outcome.output.contains(": avertissement C05"), outcome.output.constData());
}

void TstBinomectlConf::diffReportsLineAndSemanticChanges()
{
    const QString a = fileWith(u"a"_s, conf);
    const QString b = fileWith(
        u"b"_s, QByteArray(conf).replace("10.0.0.2", "10.0.0.9").replace("  <rm/>\n", ""));
    const Outcome outcome = run({u"conf"_s, u"diff"_s, a, b, u"--json"_s});
    QCOMPARE(outcome.code, 0);
    const QJsonObject json = outcome.json();
    QCOMPARE(json[u"format"_s].toString(), u"conf-diff"_s);
    const QJsonArray hunks = json[u"hunks"_s].toArray();
    QCOMPARE(hunks.size(), 2);
    QCOMPARE(hunks[0].toObject()[u"before"_s].toInt(), 6);
    const QJsonArray meaning = json[u"meaning"_s].toArray();
    QCOMPARE(meaning.size(), 2);
    QCOMPARE(meaning[0].toObject()[u"message"_s].toString(),
             u"fence device bmc2: address changed from 10.0.0.2 to 10.0.0.9"_s);
    QCOMPARE(meaning[0].toObject()[u"effect"_s].toString(), u"live"_s);
    QVERIFY(meaning[1].toObject()[u"lineAfter"_s].isNull());
}

void TstBinomectlConf::diffSupportsTextOutput()
{
    const QString a = fileWith(u"a"_s, conf);
    const QString b = fileWith(u"b"_s, QByteArray(conf).replace("two_node=\"1\" ", ""));
    const Outcome outcome = run({u"conf"_s, u"diff"_s, a, b});
    QVERIFY2(
        outcome.output.contains("@@ -1,5 +1,5 @@\n <cluster name=\"pair\" config_version=\"7\">\n"
                                "-  <cman two_node=\"1\" expected_votes=\"1\"/>\n"
                                "+  <cman expected_votes=\"1\"/>\n"),
        outcome.output.constData());
    QVERIFY(
        outcome.output.endsWith("* <cman>: two_node removed (was 1) (takes effect immediately)\n"));
    QCOMPARE(run({u"conf"_s, u"diff"_s, a, a}).output,
             QByteArray("The configurations are equivalent.\n"));
}

void TstBinomectlConf::aMaskIsNotAChange()
{
    const QString running = fileWith(u"running.conf"_s, conf);
    const QString shown = fileWith(
        u"shown.conf"_s, QByteArray(conf).replace("hunter2", "***").replace("\"7\"", "\"8\""));
    for (const QStringList &words : {QStringList{u"conf"_s, u"diff"_s, running, shown},
                                     QStringList{u"lint"_s, shown, u"--against"_s, running}}) {
        const Outcome outcome = run(words);
        QCOMPARE(outcome.code, 0);
        QVERIFY2(outcome.output.contains("version changed")
                     && !outcome.output.contains("password changed")
                     && !outcome.output.contains("hunter2"),
                 outcome.output.constData());
    }
}

void TstBinomectlConf::diffNeverShowsAPassword()
{
    const QString a = fileWith(u"a"_s, conf);
    const QString b = fileWith(
        u"b"_s, QByteArray(conf).replace("passwd=\"hunter2\" delay", "passwd=\"other99\" delay"));
    for (const QStringList &options : {QStringList(), QStringList{u"--json"_s}}) {
        const Outcome outcome = run(QStringList{u"conf"_s, u"diff"_s, a, b} + options);
        QVERIFY(outcome.output.contains("fence device bmc1: password changed"));
        QVERIFY(outcome.output.contains("passwd=") || outcome.output.contains("passwd=\\\""));
        QVERIFY(!outcome.output.contains("hunter2") && !outcome.output.contains("other99"));
    }
}

void TstBinomectlConf::diffOfAMalformedFileIsByLineOnly()
{
    const QString a = fileWith(u"a"_s, conf);
    const QString b = fileWith(u"b"_s, QByteArray(conf).replace("<rm/>", "<rm>"));
    const Outcome outcome = run({u"conf"_s, u"diff"_s, a, b, u"--json"_s});
    QCOMPARE(outcome.code, 65);
    QVERIFY(outcome.json()[u"meaning"_s].isNull());
    QCOMPARE(outcome.json()[u"hunks"_s].toArray().size(), 1);
    QVERIFY(outcome.errors.contains("line "));
}

void TstBinomectlConf::historyCoversEveryClusterType()
{
    {
        Core::ConfHistory history(m_folder.filePath(u"state/configurations/pair.db"_s));
        history
            .recordObservation({Core::NodeName(u"alpha"_s), Core::ConfPlace::Local,
                                QDateTime::currentDateTimeUtc(),
                                Core::redactedConf("totem {\n}\n")})
            .waitForFinished();
    }
    const QString profile = m_folder.filePath(u"pair.json"_s);
    QVERIFY(Core::saveProfile({u"pair"_s, {Sample::machine("alpha")}, false}, profile));
    const Outcome outcome = run({u"conf"_s, u"history"_s, profile, u"--offline"_s});
    QCOMPARE(outcome.code, 0);
    QVERIFY2(outcome.output.contains("now: read by the daemon (alpha)"),
             outcome.output.constData());
}

void TstBinomectlConf::wrongUsageExitsWith64_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::newRow("lint of nothing") << QStringList{u"lint"_s};
    QTest::newRow("lint of two") << QStringList{u"lint"_s, u"a"_s, u"b"_s};
    QTest::newRow("lint, unknown option") << QStringList{u"lint"_s, u"--fix"_s, u"a"_s};
    QTest::newRow("lint of no file") << QStringList{u"lint"_s, u"/nowhere/cluster.conf"_s};
    QTest::newRow("conf of nothing") << QStringList{u"conf"_s};
    QTest::newRow("diff of one") << QStringList{u"conf"_s, u"diff"_s, u"a"_s};
    QTest::newRow("diff of no file")
        << QStringList{u"conf"_s, u"diff"_s, u"/nowhere/a"_s, u"/nowhere/b"_s};
}

void TstBinomectlConf::wrongUsageExitsWith64()
{
    QFETCH(QStringList, arguments);
    const Outcome outcome = run(arguments);
    QCOMPARE(outcome.code, 64);
    QCOMPARE(outcome.output, QByteArray());
    QVERIFY(outcome.errors.contains("--help"));
}

void TstBinomectlConf::badInputExitsWith65()
{
    const QString running = fileWith(u"running"_s, "no XML");
    QCOMPARE(run({u"lint"_s, u"-"_s, u"--against"_s, running}, conf).code, 65);
}

BINOME_TEST(TstBinomectlConf)
#include "tst_binomectl_conf.moc"
