// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdpair.h"
#include "core/action/engine/actionrunner.h"
#include "core/action/steps/guestplan.h"
#include "core/action/verbs/expectedeffects.h"
#include "core/incidents/auditedincidents.h"
#include "core/model/health/savedcopies.h"
#include "core/stack/stacks.h"
#include "core/store/journal.h"
#include "gui/actions/journalpanel.h"
#include "gui/base/storesource.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/window/mainwindow.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QAction>
#include <QCheckBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QTemporaryDir>

using namespace Gui;
using namespace Qt::StringLiterals;

// Repairs a split brain on a running lab from the window, as a user would.
class TstRepair : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void cleanup();
    void theAssistantRepairsBothAndIsAudited();
    void aRepairLeadsToTheRecommendedRestore();

private:
    bool split(const QString &resource) const; // also requires all facts needed for the choice
    QJsonObject copy(const QString &resource, const QString &node); // the lab's own state
    QString state(const QString &resource, const QString &node);
    // The markers of the volumes' contents.
    QJsonArray marks(const QString &resource, const QString &node);
    void choose(SplitBrainDialog &assistant, const QString &resource, const QString &victim);
    void repair(SplitBrainDialog &assistant, const QString &resource, const QString &victim);
    void confirm(ActionSheet &plan, const QString &reason); // also waits for the end
    QString outcomeOf(const ActionSheet &dialog) const;

    std::unique_ptr<Testing::OpenLab> m_lab;
    const Core::SystemClock m_clock{};
    Theme m_theme;
    std::unique_ptr<StoreSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void TstRepair::init()
{
    m_lab = std::make_unique<Testing::OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
    m_source = std::make_unique<StoreSource>(m_lab->session().store(), m_lab->session().monitor(),
                                             m_clock);
    m_window = std::make_unique<MainWindow>(m_theme);
    m_window->addCluster(u"lab"_s, *m_source, &m_lab->session().actions());
    m_window->journal().setJournal(&m_lab->session().journal());
    m_window->show();
    QVERIFY(m_lab->settled());
}

void TstRepair::cleanup()
{
    m_window.reset();
    m_source.reset();
    m_lab.reset();
}

bool TstRepair::split(const QString &resource) const
{
    const Core::SnapshotPtr now = m_lab->snapshot();
    const Core::ResourceName name(resource);
    // One node's kernel log proves the split while the other's last poll may still say Connected.
    for (const Core::NodeName &node : Core::nodesOf(*now)) {
        if (Core::isConnected(Core::pairOf(*now, node, name).local.connection()))
            return false;
    }
    const auto split = Core::splitBrainOf(*now, name);
    return split && split->apart.kind == Core::DisconnectCause::SplitBrain
        && split->sides.size() == 2 && split->sides[0].guests && split->sides[1].guests
        && split->sides[0].volumes && split->sides[1].volumes;
}

QJsonObject TstRepair::copy(const QString &resource, const QString &node)
{
    if (!m_lab->lab({u"status"_s, u"--json"_s}))
        return {};
    const QJsonArray all = QJsonDocument::fromJson(m_lab->lastOutput())[u"replication"_s].toArray();
    for (const QJsonValue one : all) {
        if (one[u"resource"_s].toString() == resource && one[u"node"_s].toString() == node)
            return one.toObject();
    }
    return {};
}

QString TstRepair::state(const QString &resource, const QString &node)
{
    const QJsonObject side = copy(resource, node);
    return u"%1 %2 %3"_s.arg(side[u"connection"_s].toString(), side[u"role"_s].toString(),
                             side[u"disk"_s].toString());
}

QJsonArray TstRepair::marks(const QString &resource, const QString &node)
{
    return copy(resource, node)[u"volumes"_s].toArray();
}

void TstRepair::choose(SplitBrainDialog &assistant, const QString &resource, const QString &victim)
{
    auto *radio = assistant.findChild<QRadioButton *>(u"discard/%1/%2"_s.arg(resource, victim));
    QVERIFY(radio);
    radio->click();
    // Untick each volume. A changed figure recreates the check boxes, which appear a moment later.
    QVERIFY(m_lab->within([&] {
        int seen = 0;
        for (QCheckBox *tick : assistant.findChildren<QCheckBox *>()) {
            if (!tick->isVisible()
                || !tick->objectName().startsWith(u"save/drbd"_s + resource.last(1)))
                continue;
            ++seen;
            tick->setChecked(false);
        }
        const auto *folder = assistant.findChild<QLineEdit *>(u"folder/"_s + resource);
        return seen > 0 && folder->isHidden(); // no ticked volume needs a folder
    }));
}

QString TstRepair::outcomeOf(const ActionSheet &dialog) const
{
    const ActionRecord *record = dialog.record();
    if (!record || !record->outcome())
        return u"no outcome"_s;
    QString outcomeReport
        = u"%1 at step %2"_s.arg(int(record->outcome()->kind)).arg(record->outcome()->step);
    if (record->outcome()->error)
        outcomeReport += u": "_s + Core::rendered(record->outcome()->error->what) + u' '
            + record->outcome()->error->detail;
    for (const OutputLine &line :
         record->output().mid(std::max<qsizetype>(0, record->output().size() - 12)))
        outcomeReport += u'\n' + line.text;
    return outcomeReport;
}

void TstRepair::confirm(ActionSheet &plan, const QString &reason)
{
    QVERIFY2(!plan.plan().blocked(), qPrintable(plan.disabledReason()));
    // A plan that changed meanwhile is reviewed and confirmed again.
    for (int times = 0;
         times < Testing::mostConfirmations && (times == 0 || plan.isAwaitingConfirmation());
         ++times) {
        if (auto *showNewPlan = plan.findChild<QPushButton *>(u"again"_s); !showNewPlan->isHidden())
            showNewPlan->click();
        plan.findChild<QLineEdit *>(u"typedName"_s)->setText(plan.plan().confirmation.expected);
        plan.findChild<QLineEdit *>(u"reason"_s)->setText(reason);
        QVERIFY2(plan.disabledReason().isEmpty(), qPrintable(plan.disabledReason()));
        const Core::ActionPlan shown = plan.plan();
        plan.confirm();
        m_lab->within([&] { return plan.isAwaitingConfirmation() || plan.record()->outcome(); });
        if (plan.isAwaitingConfirmation())
            Testing::reportChangedPlan(shown, plan.plan());
    }
    QVERIFY2(!plan.isAwaitingConfirmation(), "the plan changes again and again");
    QVERIFY2(plan.record()->outcome() && plan.record()->outcome()->kind == Core::OutcomeKind::Done,
             qPrintable(outcomeOf(plan)));
}

void TstRepair::repair(SplitBrainDialog &assistant, const QString &resource, const QString &victim)
{
    QVERIFY(m_lab->within(
        [&] { return assistant.findChild<QPushButton *>(u"repair/"_s + resource) != nullptr; }));
    assistant.findChild<QPushButton *>(u"repair/"_s + resource)->click();
    const QPointer<ActionSheet> plan = m_window->findChild<ActionSheet *>();
    QVERIFY(plan);
    confirm(*plan, u"the copy of %1 is older"_s.arg(victim));
    plan->close();
    QVERIFY(m_lab->within([&] { return !plan; }));
}

void TstRepair::theAssistantRepairsBothAndIsAudited()
{
    // Stop all guest writes, so that only the repair can change a mark.
    for (const QString &id : {u"100"_s, u"101"_s, u"102"_s, u"103"_s})
        QVERIFY(m_lab->lab({u"do"_s, u"set"_s, u"guest-write-rate"_s, id + u":0"_s}));
    QVERIFY(m_lab->lab({u"do"_s, u"split-brain"_s, u"r1"_s, u"40960"_s, u"8192"_s}));
    QVERIFY(m_lab->lab({u"do"_s, u"split-brain"_s, u"r2"_s, u"4096"_s, u"20480"_s}));
    QVERIFY(m_lab->waitWithRefresh([this] { return split(u"r1"_s) && split(u"r2"_s); }));
    const QJsonArray keptMarksR1 = marks(u"r1"_s, u"node1"_s);
    const QJsonArray keptMarksR2 = marks(u"r2"_s, u"node2"_s);
    QVERIFY(!keptMarksR1.isEmpty() && marks(u"r1"_s, u"node2"_s) != keptMarksR1);
    m_window->actions().action(ActionId::SplitBrain)->trigger();
    auto *assistant = m_window->findChild<SplitBrainDialog *>();
    QVERIFY(assistant);
    assistant->showPage(SplitBrainDialog::Choice);
    choose(*assistant, u"r1"_s, u"node2"_s);
    choose(*assistant, u"r2"_s, u"node1"_s);
    assistant->showPage(SplitBrainDialog::Repair);
    repair(*assistant, u"r1"_s, u"node2"_s);
    repair(*assistant, u"r2"_s, u"node1"_s);
    for (const QString &resource : {u"r1"_s, u"r2"_s}) {
        for (const QString &node : {u"node1"_s, u"node2"_s})
            QCOMPARE(state(resource, node), u"Connected Primary UpToDate"_s);
    }
    for (const QString &node : {u"node1"_s, u"node2"_s}) { // the kept data is unchanged
        QCOMPARE(marks(u"r1"_s, node), keptMarksR1);
        QCOMPARE(marks(u"r2"_s, node), keptMarksR2);
    }
    JournalModel &journal = m_window->journal().model();
    QVERIFY(m_lab->within([&] { return journal.rowCount() >= 2; }));
    QVERIFY(m_lab->within(
        [&] { return journal.index(0, JournalModel::Result).data().toString() == u"done"_s; }));
    m_window->journal().showEntry(journal.entries().first().id);
    QVERIFY(m_lab->within([this] {
        return m_window->journal().entryDetails().contains(u"the copy of node1 is older"_s);
    }));
    QVERIFY(m_window->journal().entryDetails().contains(u"discard-my-data"_s));
}

// Guest 102 runs on node1 and guest 103 on node2, and both have their disks on r2.
void TstRepair::aRepairLeadsToTheRecommendedRestore()
{
    const QTemporaryDir folder;
    QVERIFY(m_lab->lab({u"do"_s, u"service-migrate"_s, u"102"_s, u"node1"_s}));
    const auto runsOn = [this](int id, const QString &node) {
        const std::optional<Core::GuestView> guest = Core::guestWithId(id, *m_lab->snapshot());
        return guest && guest->hosts == QList{Core::NodeName(node)} && guest->movingTo.isEmpty();
    };
    QVERIFY(m_lab->waitWithRefresh([&] { return runsOn(102, u"node1"_s); }));
    QVERIFY(m_lab->lab({u"do"_s, u"split-brain"_s, u"r2"_s, u"4096"_s, u"4096"_s}));
    // The plan states a limit for the loss. A guest that kept writing would outgrow that limit,
    // and so change the plan before its confirmation.
    for (const QString &id : {u"102"_s, u"103"_s})
        QVERIFY(m_lab->lab({u"do"_s, u"set"_s, u"guest-write-rate"_s, id + u":0"_s}));
    QVERIFY(m_lab->waitWithRefresh([this] { return split(u"r2"_s); }));
    m_window->actions().action(ActionId::SplitBrain)->trigger();
    auto *assistant = m_window->findChild<SplitBrainDialog *>();
    assistant->showPage(SplitBrainDialog::Choice);
    assistant->findChild<QRadioButton *>(u"discard/r2/node2"_s)->click();
    assistant->findChild<QLineEdit *>(u"folder/r2"_s)->setText(folder.path());
    // Uncheck guest 102, whether or not its migration is known to have ended before the split.
    assistant->findChild<QCheckBox *>(u"save/drbd2vg/vm-102-disk-1"_s)->setChecked(false);
    assistant->showPage(SplitBrainDialog::Repair);
    assistant->findChild<QPushButton *>(u"repair/r2"_s)->click();
    auto *repairSheet = m_window->findChild<ActionSheet *>();
    QVERIFY(Core::isAmongEffects(
        {.kind = Core::ProblemKind::SplitBrain, .subject = repairSheet->plan().job.subject},
        Core::expectedEffects(repairSheet->plan(), Core::withDetectedStack({}))));
    confirm(*repairSheet, u"node1 has the file server"_s);
    QVERIFY(Core::waitsForSavedCopy(103, *m_lab->snapshot()));

    auto *next = repairSheet->findChild<QPushButton *>(u"start"_s);
    QVERIFY(
        m_lab->within([&] { return next->text() == u"Restore guest 103 from its saved copy…"_s; }));
    QVERIFY(m_lab->within(
        [&] { return assistant->findChild<QPushButton *>(u"restore/103"_s) != nullptr; }));
    next->click();
    ActionSheet *restoreSheet = m_window->actionCenter().sheet();
    QCOMPARE(restoreSheet->plan().verb->kind, Core::VerbKind::RestoreCopy);
    confirm(*restoreSheet, {});
    QVERIFY(runsOn(103, u"node2"_s));
    QVERIFY(Core::savedVersions(*m_lab->snapshot()).isEmpty());
    const auto entries = m_lab->session().journal().entries();
    QVERIFY(m_lab->within([&] { return entries.isFinished(); }));
    Core::IncidentRecord incident{.type = Core::IncidentType::SplitBrain};
    Core::completeFromAuditLog(incident, entries.result().value());
    QCOMPARE(incident.outages.value(0).guest, u"103"_s);
    QVERIFY(incident.dataLossIsAudited); // the amount depends on whether 102 was discarded
}

BINOME_TEST(TstRepair)
#include "tst_repair.moc"
