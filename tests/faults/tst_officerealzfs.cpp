// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officeoperator.h"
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

// The oldest run comes first. The last one has not ended, and is left out.
QStringList realFatesOf(const QString &scene, const QString &volume)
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
    QStringList fates;
    for (const QString &run : runs.mid(0, runs.size() - 1))
        fates << fateOfRun(completeCopies.value(run));
    return fates;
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
            all << fateOfRun(copiesWith(run, count));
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

    QStringList copiesWith(int run, int count) const
    {
        const auto hasAll = [&](const Office::Volume &copy) {
            return copy.writes.contains(run) && copy.writes.at(run) >= count;
        };
        const Office::State &state = m_office.cluster.state();
        QStringList copies;
        if (hasAll(state.node(state.hostOf(101)).pool.volumes.at(officeVolume)))
            copies << u"live"_s;
        for (const Office::NodeState &node : state.nodes) {
            for (const auto &[name, copy] :
                 node.pool.saved.value_or(decltype(node.pool.volumes)())) {
                if (name.ends_with(officeVolume) && hasAll(copy))
                    copies << u"saved"_s;
            }
        }
        return copies;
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
};

BINOME_TEST(TstOfficeRealZfs)
#include "tst_officerealzfs.moc"
