// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officeoperator.h"
#include "tests/faults/officepairs.h"
#include "tests/faults/pairrun.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QFile>
#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;

namespace
{
const std::string officeVolume = "vm-101-disk-0";

// Where the last write of a run is at the end of a scene.
QString fateOfRun(const QStringList &completeCopies)
{
    if (completeCopies.contains(u"live"))
        return u"live"_s;
    return completeCopies.contains(u"saved") ? u"saved"_s : u"lost"_s;
}

// For each run, the copies that have its last write. The oldest run comes first. The last one has
// not ended, and is left out.
QList<QStringList> realCopiesOf(const QString &scene, const QString &volume,
                                const QString &firstRun = {})
{
    QFile table(Testing::source(u"tests/faults/realzfs/%1.tsv"_s.arg(scene)));
    QStringList runs;
    QMap<QString, QStringList> completeCopies;
    for (bool isOpen = table.open(QIODevice::ReadOnly); isOpen && !table.atEnd();) {
        const QStringList row = QString::fromUtf8(table.readLine()).split(u'\t');
        if (row.first() != volume)
            continue;
        runs << row.at(1);
        if (row.at(6).toInt() >= row.at(2).toInt())
            completeCopies[row.at(1)] << row.at(3);
    }
    runs.removeDuplicates();
    runs = runs.mid(std::max<qsizetype>(0, runs.indexOf(firstRun)));
    QList<QStringList> copies;
    for (const QString &run : runs.mid(0, runs.size() - 1)) {
        completeCopies[run].sort();
        copies << completeCopies.value(run);
    }
    return copies;
}

QStringList realFatesOf(const QString &scene, const QString &volume)
{
    QStringList fates;
    for (const QStringList &copies : realCopiesOf(scene, volume))
        fates << fateOfRun(copies);
    return fates;
}

QStringList officeCopiesWith(int run, int count, const Office::State &state)
{
    const auto hasAll = [&](const Office::Volume &copy) {
        return copy.writes.contains(run) && copy.writes.at(run) >= count;
    };
    QStringList copies;
    for (const int id : {1, 2}) {
        const auto &pool = state.node(id).pool;
        if (pool.volumes.contains(officeVolume) && hasAll(pool.volumes.at(officeVolume)))
            copies << (id == state.hostOf(101) ? u"live"_s : u"replica"_s);
        for (const auto &[name, copy] : pool.saved.value_or(decltype(pool.volumes)())) {
            if (name.ends_with(officeVolume) && hasAll(copy))
                copies << u"saved"_s;
        }
    }
    copies.sort();
    return copies;
}

class RepeatedScene
{
public:
    // Lab events, "restore NODE", "take-over", and "save NODE", a restoration whose console dies
    // before it resumes the job. Returns the first error.
    QString play(const QString &events)
    {
        for (const QString &event : events.split(u"; "_s)) {
            if (const QString error = playOne(event); !error.isEmpty())
                return event + u": "_s + error;
            for (const auto &[run, count] : m_office.cluster.state().acknowledged.at(officeVolume))
                m_written[run] = std::max(m_written[run], count);
        }
        return {};
    }

    QStringList fates() const
    {
        QStringList all;
        for (const auto &[run, count] : m_written)
            all << fateOfRun(officeCopiesWith(run, count, m_office.cluster.state()));
        return all.mid(0, all.size() - 1);
    }

private:
    QString playOne(const QString &event)
    {
        OfficeCluster &cluster = m_office.cluster;
        const Verb restore{VerbKind::RestoreNode, NodeName(event.section(u' ', 1))};
        if (event == u"take-over")
            return m_office.run(cluster.plan({.kind = VerbKind::TakeOverGuest, .vmid = 101}));
        if (event.startsWith(u"restore"))
            return m_office.run(cluster.plan(restore));
        if (!event.startsWith(u"save"))
            return cluster.play(event);
        const ActionPlan plan = cluster.plan(restore);
        const auto resumes = std::ranges::find_if(plan.steps, [](const Step &step) {
            return step.info.preview.contains(u"pvesr enable");
        });
        m_office.run(plan,
                     {.step = int(resumes - plan.steps.begin()), .kind = FaultKind::KilledConsole});
        return resumes == plan.steps.end() ? u"the plan resumes no job"_s : QString();
    }

    OfficeOperator m_office{{101, 103}};
    Office::Writes m_written;
};
} // namespace

// Office repeats the scenes of realzfs/, and must leave the last writes in the same places.
class TstOfficeRealZfs : public QObject
{
    Q_OBJECT
private slots:
    void theWritesEndWhereTheyDidOnRealZfs_data()
    {
        QTest::addColumn<QString>("scene");
        QTest::addColumn<QString>("volume");
        QTest::addColumn<QString>("events");
        const QString failover = u"wait 100; power-off node1; wait 300; "_s;
        const auto row = [](const char *name, const char *scene, int guest, const QString &events) {
            QTest::newRow(name) << QString::fromUtf8(scene) << u"vm-%1-disk-0"_s.arg(guest)
                                << events;
        };
        row("rescue", "rescue-and-rollback", 101, failover + u"restore node1"_s);
        row("rollback", "rescue-and-rollback", 103,
            u"wait 10; guest-snapshot 101; wait 1000; %1guest-rollback 101; wait 60; restore node1"_s
                .arg(failover));
        row("lost original", "lost-original", 101,
            u"wait 100; original-destroy 101; wait 200; take-over; wait 20"_s);
        row("second failover", "second-failover", 100,
            failover
                + u"save node1; wait 100; power-off node2; wait 300; power-on node2; wait 200; power-off node1; wait 300; restore node1"_s);
        row("new disk", "second-failover", 106,
            u"wait 100; guest-add-disk 101; wait 10; power-off node1; wait 400; restore node1"_s);
        row("replicate=0", "second-failover", 107,
            u"wait 10; guest-add-unreplicated-disk 101; %1wait 100; restore node1"_s.arg(failover));
    }

    void theWritesEndWhereTheyDidOnRealZfs()
    {
        QFETCH(const QString, scene);
        QFETCH(const QString, volume);
        QFETCH(const QString, events);
        RepeatedScene office;
        QCOMPARE(office.play(events), QString());
        const QStringList simulated = office.fates();
        const QStringList real = realFatesOf(scene, volume);
        QVERIFY(!simulated.isEmpty());
        // A real volume also has the runs of earlier scenes.
        QCOMPARE(simulated, real.mid(real.size() - simulated.size()));
    }

    void aReplacedNodeGetsWhatItGotOnRealZfs()
    {
        OfficePairs site;
        PairRun run(site);
        QCOMPARE(site.play(u"wait 100"_s), QString());
        Office::Writes written = site.state().acknowledged.at(officeVolume);
        QCOMPARE(site.play(u"power-off node1; wait 300; guest-stop 101; wait 100"_s), QString());
        for (const auto &[number, count] : site.state().acknowledged.at(officeVolume))
            written[number] = std::max(written[number], count);
        QCOMPARE(run.cause(u"wipe1"_s), QString());
        run.endByOperator();
        QCOMPARE(run.judge().complaints(), QStringList());

        QList<QStringList> simulated;
        for (const auto &[number, count] : written)
            simulated << officeCopiesWith(number, count, site.state());
        simulated.removeLast();
        // The last run on the old node, and the first one on the survivor.
        QCOMPARE(simulated,
                 realCopiesOf(u"replaced-node"_s, u"vm-100-disk-0"_s, u"node1-132613"_s).mid(0, 2));
    }
};

BINOME_TEST(TstOfficeRealZfs)
#include "tst_officerealzfs.moc"
