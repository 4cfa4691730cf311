// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "core/incidents/incidentfile.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/incidentsample.h"
#include "tests/unit/sampleprofile.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstBinomectlIncidents : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        m_home = std::make_unique<QTemporaryDir>();
        ProfileMachine node = Sample::machine("node1");
        node.address = u"127.0.0.1"_s;
        node.port = 1; // nothing listens here
        m_profile = m_home->filePath(u"pair.json"_s);
        QVERIFY(saveProfile({u"pair"_s, {node}, false}, m_profile));
        IncidentRecord latest = IncidentSample::nodeFailure("second", 900, 990);
        latest.timeline.first().quote = u"\x1b[2Jfirst line\nData lost: no"_s;
        QVERIFY(IncidentFile(m_home->filePath(u"state/incidents/pair.db"_s))
                    .write({{.record = IncidentSample::nodeFailure("first", 0, 90)},
                            {.record = latest}}));
    }

    void theListStartsWithTheLatest()
    {
        QCOMPARE(run({m_profile, u"--offline"_s}), 0);
        const QByteArrayList lines = m_output.trimmed().split('\n');
        QCOMPARE(lines.size(), 3);
        QVERIFY2(lines[1].startsWith("second") && lines[1].endsWith("Node node1 lost"),
                 m_output.constData());
    }

    void anUnreachableClusterStillListsWhatIsStored()
    {
        QCOMPARE(run({m_profile, u"--json"_s}), 69);
        QCOMPARE(incidents().toArray().size(), 2);
        QCOMPARE(incidents()[0][u"cause"].toString(), u"node1 lost power or was powered off"_s);
        QCOMPARE(incidents()[0][u"outages"][0][u"predictedMs"].toInt(), 75'000);
    }

    void aWatchedClusterNeedsNoProfile() { QCOMPARE(run({u"pair"_s}), 0); }

    void quotedTextCannotSpoofReportLines()
    {
        QCOMPARE(run({m_profile, u"show"_s, u"latest"_s}), 0);
        QVERIFY2(m_output.contains("\nData lost: unknown\n")
                     && m_output.contains("> Data lost: no"),
                 m_output.constData());
        QVERIFY(!m_output.contains('\x1b'));
    }

    void notesAndAcknowledgementsAreStored()
    {
        QCOMPARE(run({m_profile, u"note"_s, u"first"_s, u"--"_s, u"--json was a note"_s}), 0);
        QCOMPARE(run({m_profile, u"acknowledge"_s, u"first"_s, u"seen"_s}), 0);
        QCOMPARE(run({m_profile, u"show"_s, u"first"_s, u"--json"_s}), 0);
        QCOMPARE(incidents()[0][u"notes"][0][u"text"].toString(), u"--json was a note"_s);
        QCOMPARE(incidents()[0][u"acknowledgement"][u"text"].toString(), u"seen"_s);
    }

    void reportsAreWrittenWithoutADisplay()
    {
        const QList<std::pair<QString, QByteArray>> formats{
            {u"a.md"_s, "# "}, {u"a.html"_s, "<!DOCTYPE"}, {u"a.pdf"_s, "%PDF"}};
        for (const auto &[name, start] : formats) {
            QFile report(m_home->filePath(name));
            QCOMPARE(run({m_profile, u"export"_s, u"first"_s, report.fileName()}), 0);
            QVERIFY(report.open(QIODevice::ReadOnly));
            QCOMPARE(report.read(start.size()), start);
        }
    }

    void anUnreachableWatcherIsNotSaved()
    {
        QCOMPARE(run({m_profile, u"watcher"_s, u"127.0.0.1:1"_s}), 69);
        QVERIFY(loadProfile(m_profile).value().profile.watcher.isEmpty());
    }

    void badInputIsRefused()
    {
        QCOMPARE(run({}), 64);
        QCOMPARE(run({m_profile, u"erase"_s}), 64);
        QCOMPARE(run({m_profile, u"show"_s}), 64);
        QCOMPARE(run({m_profile, u"show"_s, u"third"_s}), 64);
        QCOMPARE(run({m_profile, u"note"_s, u"first"_s, u" "_s}), 64);
        QCOMPARE(run({m_profile, u"note"_s, u"first"_s, QString(10'001, u'x')}), 65);
        QCOMPARE(run({m_profile, u"export"_s, u"first"_s, m_home->filePath(u"a.doc"_s)}), 64);
        QCOMPARE(run({m_profile, u"export"_s, u"first"_s, m_home->filePath(u"no/a.md"_s)}), 1);
        QCOMPARE(run({m_profile, u"watcher"_s, u"a b"_s}), 64);
        QCOMPARE(run({u"pair"_s, u"exchange"_s}), 65);
    }

private:
    int run(const QStringList &arguments)
    {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"BINOME_DATA"_s, m_home->path());
        environment.remove(u"DISPLAY"_s);
        process.setProcessEnvironment(environment);
        process.start(Testing::program("binomectl"),
                      QStringList{u"--lang=en"_s, u"incidents"_s} + arguments);
        process.closeWriteChannel();
        const bool finished = process.waitForFinished(60'000);
        m_output = process.readAllStandardOutput().replace("\r\n", "\n");
        return finished ? process.exitCode() : -1;
    }

    QJsonValue incidents() const
    {
        return QJsonDocument::fromJson(m_output).object().value(u"incidents");
    }

    std::unique_ptr<QTemporaryDir> m_home;
    QString m_profile;
    QByteArray m_output;
};

BINOME_TEST(TstBinomectlIncidents)
#include "tst_binomectl_incidents.moc"
