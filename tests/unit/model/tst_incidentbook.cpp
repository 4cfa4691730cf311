// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/incidentbook.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
const QDateTime lostAt = QDateTime::fromSecsSinceEpoch(1'400'000'000, Qt::UTC); // see silence()

// node1 has lost its power and its BMC, and node2 knows.
ClusterSnapshot nobodyFences()
{
    ClusterSnapshot s = healthy();
    silence(s, 1);
    s.machines[node(2)].members.value->first().state = MemberState::Dead;
    *s.machines[node(2)].fenceDomain.value = {1, 1, 1, 2, FenceWait::Fencing, {2}};
    Observed<BmcState> silent;
    silent.error = Error{ErrorKind::Unreachable, message("no answer"), {}};
    return applied(s, Patch{node(1), node(2), {BmcFact{silent}}});
}

// A person acknowledged it: everything runs on node2.
ClusterSnapshot recovered()
{
    ClusterSnapshot s = nobodyFences();
    *s.machines[node(2)].fenceDomain.value = {1, 0, 0, 2, FenceWait::None, {2}};
    for (HaService &service : s.machines[node(2)].ha.value->services)
        service.owner = node(2);
    s.machines[node(2)].running.value->ids = {100, 101, 102};
    return s;
}
} // namespace

class TstIncidentBook : public QObject
{
    Q_OBJECT
private slots:
    void anOutageIsToldFromTheLastSignOfLifeOn()
    {
        IncidentBook book;
        QVERIFY(!book.record(healthy(), lostAt.addSecs(-60)));
        QVERIFY(!book.record(nobodyFences(), lostAt.addSecs(60)));
        QVERIFY(!book.incidents().last().until.isValid());
        QVERIFY(book.record(recovered(), lostAt.addSecs(180)));
        const PastIncident incident = book.incidents().last();
        QCOMPARE(incident.from, lostAt);
        QCOMPARE(incident.until, lostAt.addSecs(180));
        QCOMPARE(incident.gravest.kind, IncidentKind::FencingFails);
        const QList<GuestOutage> wanted{{100, lostAt, lostAt.addSecs(180), {}, node(1)},
                                        {101, lostAt, lostAt.addSecs(180), {}, node(1)}};
        QCOMPARE(incident.outages, wanted);
        QVERIFY(rendered(summaryOf(incident), QLocale::c())
                    .endsWith(QStringLiteral("Downtime: 100 for 3 min, 101 for 3 min")));
        QVERIFY(!book.record(recovered(), lostAt.addSecs(240)));
        QCOMPARE(book.incidents().size(), 1);
    }

    void whatFollowsAtOnceBelongsToIt()
    {
        IncidentBook book;
        book.record(healthy(), lostAt.addSecs(-60));
        book.record(nobodyFences(), lostAt.addSecs(60));
        QVERIFY(book.record(recovered(), lostAt.addSecs(180)));
        QVERIFY(book.toRead());
        ClusterSnapshot booting = recovered();
        booting.machines[node(2)].quorum.value->quorate = false;
        QVERIFY(!book.record(booting, lostAt.addSecs(240)));
        QVERIFY(!book.toRead());
        QVERIFY(book.record(recovered(), lostAt.addSecs(250)));
        QCOMPARE(book.incidents().size(), 1);
        QCOMPARE(book.incidents().last().from, lostAt);
        QCOMPARE(book.incidents().last().until, lostAt.addSecs(250));
        QCOMPARE(book.incidents().last().gravest.kind, IncidentKind::FencingFails);
        const QList<GuestOutage> wanted{{100, lostAt, lostAt.addSecs(180), {}, node(1)},
                                        {101, lostAt, lostAt.addSecs(180), {}, node(1)}};
        QCOMPARE(book.incidents().last().outages, wanted);
    }

    void sightThatWasLostIsNoOutage()
    {
        IncidentBook book;
        book.record(healthy(), lostAt.addSecs(-60));
        ClusterSnapshot s = healthy();
        silence(s, 1);
        book.record(s, lostAt.addSecs(5));
        book.record(healthy(), lostAt.addSecs(30));
        QVERIFY(book.incidents().isEmpty());
    }

    void aGuestThatAPersonRestartsIsNoIncident()
    {
        IncidentBook book;
        book.record(healthy(), lostAt);
        ClusterSnapshot s = healthy();
        s.machines[node(1)].running.value->ids = {100};
        QVERIFY(!book.record(s, lostAt.addSecs(5)));
        QVERIFY(!book.record(healthy(), lostAt.addSecs(30)));
        QVERIFY(book.incidents().isEmpty());
    }
};

BINOME_TEST(TstIncidentBook)
#include "tst_incidentbook.moc"
