// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/statustext.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// The output of `binomectl status` for a snapshot.
class TstStatusOutput : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void disarmedHaShowsItsStartTime();
    void aLinkShowsItsLossCount();

private:
    QJsonObject document() const
    {
        return QJsonDocument::fromJson(
                   Ctl::statusDocument(
                       *m_store,
                       healthWithContext({.age = m_store->ages(), .now = PvePair::at()},
                                         *m_store->current())
                           .problems,
                       PvePair::at(), Ctl::JsonWriter::Layout::Indented))
            .object();
    }
    FakeClock m_clock;
    std::unique_ptr<SnapshotStore> m_store;
};

void TstStatusOutput::init()
{
    PvePair pair;
    pair.disarmed = true;
    ClusterSnapshot snapshot = pair.snapshot();
    snapshot.machines[pve1].pveModes.value = PveModeChanges{{{5000, {}, true}}};
    snapshot.machines[pve2].pveModes.value = PveModeChanges();
    CorosyncLinkStats stats;
    stats.links = {{2, 1, true, 3, std::chrono::microseconds(412), {}}};
    snapshot.machines[pve1].corosyncLinkStats.value = stats;
    m_store = std::make_unique<SnapshotStore>(m_clock);
    m_store->reset(u"duo"_s, snapshot.machines.values());
}

void TstStatusOutput::disarmedHaShowsItsStartTime()
{
    QStringList sinceTimestamps;
    for (const QJsonValue finding : document()[u"findings"_s].toArray()) {
        if (finding[u"id"_s] == u"pve.disarmed"_s)
            sinceTimestamps << finding[u"since"_s].toString();
    }
    QCOMPARE(sinceTimestamps, QStringList{u"1970-01-01T01:23:20Z"_s});
    QVERIFY(
        Ctl::statusText(*m_store, PvePair::at()).contains(u"until it is armed again (since "_s));
}

void TstStatusOutput::aLinkShowsItsLossCount()
{
    const QJsonArray links = document()[u"machines"_s][0][u"linkStats"_s][u"value"_s].toArray();
    const QJsonObject expected{{u"nodeId"_s, 2},
                               {u"link"_s, 1},
                               {u"connected"_s, true},
                               {u"timesLost"_s, 3},
                               {u"latencyMs"_s, 0.412}};
    QCOMPARE(links, QJsonArray{expected});
}

BINOME_TEST(TstStatusOutput)
#include "tst_statusoutput.moc"
