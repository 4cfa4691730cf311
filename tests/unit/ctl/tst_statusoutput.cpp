// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/statustext.h"
#include "core/ctl/output/texttable.h"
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
    void onlyOpenCausesAreListed();
    void wrappingKeepsEveryWordAndCommand();

private:
    QJsonObject document() const
    {
        const Health health = healthWithContext({.age = m_store->ages(), .now = PvePair::at()},
                                                *m_store->current());
        return QJsonDocument::fromJson(Ctl::statusDocument(*m_store, health, health.problems,
                                                           PvePair::at(),
                                                           Ctl::JsonWriter::Layout::Indented))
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
    QVERIFY(Ctl::statusText(*m_store->current(), healthOf(*m_store->current(), m_store->ages()),
                            Ctl::Verbosity::Verbose)
                .contains(u"until it is armed again (since "_s));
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

void TstStatusOutput::onlyOpenCausesAreListed()
{
    const Problems problems{
        {.title = message("the cause")},
        {.title = message("its effect"), .explainedBy = u"cause"_s},
        {.title = message("a known fault"), .acceptance = Acceptance()},
        {.kind = ProblemKind::NoBackupJob, .state = VerdictState::Ok, .title = message("a hint")}};
    const QString brief
        = Ctl::statusText(*m_store->current(), {.problems = problems}, Ctl::Verbosity::Normal);
    QVERIFY2(brief.endsWith(
                 u"\n\nwarning  the cause\nAdvice: 1; accepted problems: 1 (see --verbose)\n"),
             qPrintable(brief));
    const QString all
        = Ctl::statusText(*m_store->current(), {.problems = problems}, Ctl::Verbosity::Verbose);
    for (const Problem &problem : problems)
        QVERIFY(all.contains(rendered(problem.title)));
}

void TstStatusOutput::wrappingKeepsEveryWordAndCommand()
{
    const QString command = u"binomectl node duo join pve1"_s;
    for (int words = 0; words < 40; ++words) {
        const QString sentence = u"word "_s.repeated(words) + command;
        const QString text = Ctl::wrappedTable({{u"bad"_s, sentence}}, 50);
        QCOMPARE(text.simplified(), u"bad "_s + sentence);
        QVERIFY(text.contains(command));
        for (const QString &line : text.split(u'\n'))
            QVERIFY(line.size() <= 50);
    }
}

BINOME_TEST(TstStatusOutput)
#include "tst_statusoutput.moc"
