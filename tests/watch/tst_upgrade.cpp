// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/watch/announcer.h"
#include "core/watch/watchconfig.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Watch;
using namespace Qt::StringLiterals;

// A watcher that starts on the files of the previous release, while a node is lost.
class TstUpgrade : public QObject
{
    Q_OBJECT
    static QString releasedFilePath(const QString &name)
    {
        return Testing::source(u"tests/watch/released/"_s + name);
    }

    void createDatabase(const QString &name)
    {
        QFile script(releasedFilePath(name + u".sql"_s));
        QVERIFY(script.open(QIODevice::ReadOnly));
        Sqlite database(m_folder.filePath(name + u".db"_s), "%1");
        QVERIFY(database.open({}));
        for (const QString &line : QString::fromUtf8(script.readAll()).split(u'\n')) {
            if (line.endsWith(u';'))
                QVERIFY2(database.run(line), qPrintable(line));
        }
    }

    QTemporaryDir m_folder;

private slots:
    void initTestCase()
    {
        createDatabase(u"incidents"_s);
        createDatabase(u"alerts"_s);
        QVERIFY(QFile::copy(releasedFilePath(u"watch.json"_s), m_folder.filePath(u"watch.json"_s)));
        ClusterProfile profile;
        profile.name = u"duo"_s;
        profile.machines.resize(1);
        profile.machines[0].name = NodeName(u"node1"_s);
        profile.machines[0].address = u"127.0.0.1"_s;
        QVERIFY(writeAtomically(m_folder.filePath(u"production.json"_s), toJson(profile)));
        for (const QString &secret :
             {u"ssh-key"_s, u"smtp-password"_s, u"slack-url"_s, u"heartbeat-url"_s})
            QVERIFY(writeAtomically(m_folder.filePath(secret), "https://example.org/secret"));
    }

    void nothingIsAnnouncedAgainOrLost()
    {
        const Expected<WatchConfig> config = loadWatchConfig(m_folder.filePath(u"watch.json"_s));
        QVERIFY2(config, qPrintable(config ? QString() : logText(config.error().what)));
        QVERIFY(config->warnings.isEmpty());
        QStringList targets;
        for (const NamedTarget &target : config->targets)
            targets << target.name;
        QCOMPARE(targets, (QStringList{u"mail"_s, u"slack"_s}));
        Outbox outbox(m_folder.filePath(u"alerts.db"_s), targets);
        QVERIFY(outbox.open());
        Announcer announcer(u"duo"_s, outbox, Sample::at(2000));
        Sample::TrackedCluster cluster(ClusterSnapshot(), 2000);
        QVERIFY(cluster.open(m_folder.filePath(u"incidents.db"_s)));
        const auto alertsDuring = [&](const ClusterSnapshot &state) {
            QStringList alerts;
            for (int i = 0; i < 20; ++i) {
                cluster.show(state, 5);
                for (const Alert &alert :
                     announcer.update(cluster.store().records(), Sample::at(cluster.second())))
                    alerts << toJson(alert).value(u"event").toString() + u':' + alert.incident;
            }
            return alerts;
        };

        QCOMPARE(alertsDuring(Sample::afterFailover(1, 2000)), QStringList());
        QCOMPARE(cluster.store().records().size(), 2);
        QCOMPARE(cluster.latest().outages.value(0).until, Sample::at(1075));
        QCOMPARE(outbox.queue(u"mail"_s).value(0).title, u"duo: Node node1 lost"_s);
        QCOMPARE(alertsDuring(Sample::proven()), QStringList{u"ended:ongoing"_s});
        QCOMPARE(outbox.queue(u"mail"_s).size(), 2);
        QCOMPARE(outbox.queue(u"slack"_s).size(), 1);
    }
};

BINOME_TEST(TstUpgrade)
#include "tst_upgrade.moc"
