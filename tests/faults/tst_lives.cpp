// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/stacks.h"
#include "tests/faults/life.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;

namespace
{
// BINOME_LIVES=FIRST-LAST chooses the seeds.
void addChosenLives()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<quint32>("seed");
    const QStringList range
        = qEnvironmentVariable("BINOME_LIVES", QStringLiteral("1-2")).split(u'-');
    for (quint32 seed = range.first().toUInt(); seed <= range.last().toUInt(); ++seed) {
        for (const QString &name : chosenClusters())
            QTest::addRow("%s-%u", qPrintable(name), seed) << name << seed;
    }
}
} // namespace

class TstLives : public QObject
{
    Q_OBJECT
private slots:
    void everyVerbIsLivedOrHasAReason()
    {
        for (const QString &name : clusterNames) {
            const auto cluster = makeCluster(name, 1);
            QList<VerbKind> known = cluster->verbsWithoutRoutine().keys();
            for (const Routine &routine : cluster->routines(1, 100) + cluster->routines(2, 100)) {
                for (const Verb &verb : routine.verbs)
                    known << verb.kind;
            }
            const SnapshotPtr snapshot = cluster->snapshot();
            for (const VerbEntry &entry : allVerbs())
                QVERIFY2(known.contains(entry.kind) || !hasVerb(entry.kind, *snapshot), entry.word);
        }
    }

    void faultsAreAnnouncedAndPlannedWorkIsNot_data()
    {
        addChosenLives();
        if (qEnvironmentVariableIsSet("BINOME_LIVES"))
            return;
        const QString &article = clusterNames.first();
        const QString &office = clusterNames.last();
        QTest::newRow("a node dies while it leaves") << article << 123U;
        QTest::newRow("a guest dies while the other node boots") << article << 147U;
        QTest::newRow("a node rejoins during its fence") << office << 49U;
        QTest::newRow("a cluster stop is abandoned") << office << 159U;
        QTest::newRow("a backup begins during a cluster stop") << office << 179U;
        QTest::newRow("a node dies while its peer restarts") << article << 494U;
        QTest::newRow("a guest dies during an update") << office << 235U;
        QTest::newRow("the HA master reboots before its lock expires") << office << 203U;
        QTest::newRow("a guest is started by hand after a failover") << office << 11U;
        QTest::newRow("a node hangs while the HA services of its peer stop") << office << 136U;
    }

    void faultsAreAnnouncedAndPlannedWorkIsNot()
    {
        QFETCH(quint32, seed);
        QFETCH(QString, name);
        const auto cluster = makeCluster(name, seed);
        Life life(*cluster, seed);
        life.live(10);
        if (!life.complaints().isEmpty())
            qInfo().noquote() << life.story().join(u'\n');
        QVERIFY2(life.complaints().isEmpty(), qPrintable(life.complaints().value(0)));
    }

    void theOfferedJobsRestoreRedundancy_data()
    {
        addChosenLives();
        if (qEnvironmentVariableIsSet("BINOME_LIVES"))
            return;
        const QString &article = clusterNames.first();
        const QString &office = clusterNames.last();
        QTest::newRow("a node dies while its maintenance ends") << article << 52U;
        QTest::newRow("the survivor has lost a disk") << article << 177U;
        QTest::newRow("a guest moves during a verification") << article << 184U;
        QTest::newRow("the survivor was disconnected") << article << 336U;
        QTest::newRow("containers return after a maintenance") << office << 85U;
    }

    void theOfferedJobsRestoreRedundancy()
    {
        QFETCH(const quint32, seed);
        QFETCH(const QString, name);
        const auto cluster = makeCluster(name, seed);
        Life life(*cluster, seed, Repairs::Offered);
        for (int events = 2;
             events <= (life.offeredJobs() > 0 ? 40 : 200) && life.offeredJobs() < 2; events += 2)
            life.live(events);
        if (!life.complaints().isEmpty())
            qInfo().noquote() << life.story().join(u'\n');
        QVERIFY2(life.complaints().isEmpty(), qPrintable(life.complaints().value(0)));
        QVERIFY(life.offeredJobs() > 0);
    }
};

BINOME_TEST(TstLives)
#include "tst_lives.moc"
