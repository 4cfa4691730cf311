// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/health/statusfindings.h"
#include "core/parse/proxmoxve.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Dating a Proxmox VE mode from the journals of the nodes.
class TstPveModes : public QObject
{
    Q_OBJECT
private slots:
    void managerJournalLinesAreRead();
    void aModeDatesFromItsLastChange_data();
    void aModeDatesFromItsLastChange();
    void theStartTimeRequiresAllNodeJournals();
};

// The lines are those that pve-ha-manager 5.2 writes.
void TstPveModes::managerJournalLinesAreRead()
{
    const auto turns = parsePveModes(
        R"(1797810482.439110 pve1 pve-ha-crm[160]: node 'pve2': state changed from 'online' => 'maintenance'
1797810553.022793 pve1 pve-ha-crm[160]: node 'pve2': state changed from 'maintenance' => 'online'
1797810563.196694 pve1 pve-ha-crm[160]: got crm command: migrate vm:101 pve2
1797811053.608474 pve1 pve-ha-crm[160]: got crm command: disarm-ha freeze
1797811083.785667 pve1 pve-ha-crm[160]: got crm command: arm-ha
)");
    QVERIFY(turns);
    const QList<PveModeChange> expected{{1797810482, pve2, true},
                                        {1797810553, pve2, false},
                                        {1797811053, {}, true},
                                        {1797811083, {}, false}};
    QCOMPARE(turns->list, expected);
    QVERIFY(!parsePveModes("Failed to open the journal\n"));
}

void TstPveModes::aModeDatesFromItsLastChange_data()
{
    QTest::addColumn<QList<qint64>>("turns"); // on, off, on ...
    QTest::addColumn<qint64>("since"); // 0 if unknown
    QTest::newRow("never recorded") << QList<qint64>{} << qint64(0);
    QTest::newRow("once") << QList<qint64>{1000} << qint64(1000);
    QTest::newRow("ended, and begun again") << QList<qint64>{1000, 2000, 9000} << qint64(9000);
    QTest::newRow("the node was restarted") << QList<qint64>{1000, 8980, 9000} << qint64(1000);
    QTest::newRow("it ended") << QList<qint64>{1000, 2000} << qint64(0);
}

void TstPveModes::aModeDatesFromItsLastChange()
{
    QFETCH(QList<qint64>, turns);
    QFETCH(qint64, since);
    PveModeChanges all;
    for (qsizetype i = 0; i < turns.size(); ++i)
        all.list.prepend({turns[i], pve2, i % 2 == 0}); // in any order
    all.list << PveModeChange{9500, pve1, true};
    const std::optional<Since> modeStart = modeSince(pve2, all);
    QCOMPARE(modeStart ? modeStart->at.toSecsSinceEpoch() : 0, since);
}

void TstPveModes::theStartTimeRequiresAllNodeJournals()
{
    PvePair pair;
    pair.disarmed = true;
    ClusterSnapshot snapshot = pair.snapshot();
    const auto since = [&snapshot] {
        const QList<Finding> findings = statusFindingsOf(snapshot);
        const Finding *mode = firstWith(findings, &Finding::id, u"pve.disarmed"_s);
        return mode ? mode->since : std::nullopt;
    };
    snapshot.machines[pve1].pveModes.value = PveModeChanges{{{5000, {}, true}}};
    QVERIFY(!since());
    snapshot.machines[pve2].pveModes.value = PveModeChanges();
    QVERIFY(since());
    QCOMPARE(since()->at.toSecsSinceEpoch(), 5000);
}

BINOME_TEST(TstPveModes)
#include "tst_pvemodes.moc"
