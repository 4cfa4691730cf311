// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/problems/problemspage.h"

#include "core/action/verbs/expectedeffects.h"
#include "core/base/username.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/plan/plan.h"
#include "gui/base/languagechange.h"
#include "gui/base/switcher.h"
#include "gui/base/widgets.h"
#include "gui/problems/acceptdialog.h"
#include "gui/problems/problemdetails.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemwords.h"

#include <QLabel>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
constexpr int minWidthForSideBySide = 860; // px

enum ProblemFilter { OpenProblems, AcceptedProblems };

// The usual advice would tell the user to interfere with the running action.
void noteRunningPlan(Core::Problem &problem, const Core::ActionPlan &plan)
{
    problem.consequence
        = Core::Message::tr("Action in progress: %1", {Core::MessageList{plan.title}});
    problem.cause = problem.nextStep = {};
    problem.remedy = Core::Remedy::None;
}

void storeDecision(Core::IncidentStore &store, const Core::Acceptance &decision)
{
    store.mergeAcceptances({Core::withTimeAfterStoredDecision(decision, store.acceptances())});
}
} // namespace

ProblemsPage::ProblemsPage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_title(textLabel({}, "title")), m_filter(new Switcher(2)),
      m_list(new ProblemList(theme, this)), m_empty(textLabel()),
      m_details(new ProblemDetails(theme, this))
{
    m_empty->setObjectName(u"muted"_s);
    m_empty->setAlignment(Qt::AlignCenter);
    m_filter->choose(OpenProblems);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    auto *card = new QFrame(this);
    card->setObjectName(u"panelCard"_s);
    card->setLayout(
        vbox({hbox({m_title, space, m_filter}, 8, {8, 0, 0, 0}), {m_list, 1}, {m_empty, 1}}, 4,
             {8, 8, 8, 8}));
    setLayout(hbox({{card, 2}, {m_details, 1}}, 10));
    QWidget *previous = m_list;
    for (QWidget *next : m_filter->findChildren<QWidget *>() + QWidgetList{m_list}) {
        setTabOrder(previous, next);
        previous = next;
    }
    setFocusProxy(m_list);
    connectParts();
    whenLanguageChanges(this, [this] {
        m_title->setText(tr("Problems"));
        m_list->setAccessibleName(tr("Problems"));
        showCounts({});
        refresh();
    });
}

ProblemsPage::~ProblemsPage()
{
    m_list->disconnect(this); // it may signal while the children are destroyed
}

void ProblemsPage::connectParts()
{
    connect(m_filter, &Switcher::chosen, this, &ProblemsPage::refresh);
    connect(m_list, &ProblemList::currentItemChanged, this, &ProblemsPage::showSelected);
    connect(m_list, &ProblemList::fixRequested, this, &ProblemsPage::fix);
    connect(m_list, &QWidget::customContextMenuRequested, this, [this](const QPoint &at) {
        if (const auto selected = problemWithId(m_list->selectedId()))
            emit menuRequested(problemSubject(selected->problem),
                               m_list->viewport()->mapToGlobal(at));
    });
    connect(m_details, &ProblemDetails::fixRequested, this, [this] { fix(m_list->selectedId()); });
    connect(m_details, &ProblemDetails::abandonRequested, this, [this] {
        if (auto selected = problemWithId(m_list->selectedId())) {
            selected->problem.remedy = Core::Remedy::AbandonJob;
            emit remedyRequested(selected->problem);
        }
    });
    connect(m_details, &ProblemDetails::acceptRequested, this, [this] {
        if (const auto row = rowStartingWith(m_list->selectedId()))
            askToAccept(*row);
    });
    connect(m_details, &ProblemDetails::reopenRequested, this, [this] {
        if (const auto row = rowStartingWith(m_list->selectedId()))
            reopen(*row);
    });
    connect(m_details, &ProblemDetails::incidentRequested, this, &ProblemsPage::incidentRequested);
    connect(m_details, &ProblemDetails::manualRequested, this,
            [this] { emit manualRequested(m_list->selectedId()); });
}

void ProblemsPage::setCluster(const QString &name, ClusterSource *source)
{
    m_cluster = name;
    m_source = source;
    refresh();
}

void ProblemsPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

// Moves the details below the list when space is short, as when an action sheet is open.
void ProblemsPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    qobject_cast<QBoxLayout *>(layout())->setDirection(
        width() < minWidthForSideBySide ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

void ProblemsPage::refresh()
{
    if (!isVisible())
        return;
    const bool isChecking = m_source && m_source->awaitsFirstPoll();
    const Core::ProblemSummary summary = m_source
        ? m_source->monitor().problemSummary(m_source->readings())
        : Core::ProblemSummary();
    showCounts(summary);
    const bool showsOpen = m_filter->choice() == OpenProblems;
    m_rows = showsOpen ? summary.open : summary.accepted;
    completeRows();
    m_list->setRows(m_rows, m_source ? m_source->now() : QDateTime());
    m_list->setVisible(!m_rows.isEmpty());
    m_empty->setVisible(m_rows.isEmpty());
    if (!showsOpen)
        m_empty->setText(tr("No problem is accepted."));
    else
        m_empty->setText(isChecking ? tr("Checking…")
                                    : tr("No open problems.\nChecks run automatically on the data "
                                         "that the nodes report."));
    showSelected();
}

// Only the members of the rows, because a lost node may explain a thousand other problems.
void ProblemsPage::completeRows()
{
    m_problems.clear();
    if (!m_source)
        return;
    const Core::ClusterMonitor &monitor = m_source->monitor();
    const Core::ActionPlan *plan = m_runningPlan ? m_runningPlan() : nullptr;
    const Core::ExpectedEffects effects
        = plan ? Core::expectedEffects(*plan, *monitor.view().snapshot) : Core::ExpectedEffects();
    for (Core::ProblemRow &row : m_rows) {
        for (Core::Problem &member : row.members) {
            Core::TrackedProblem tracked = monitor.withTracking(member);
            if (plan && Core::isAmongEffects(member, effects))
                noteRunningPlan(tracked.problem, *plan);
            insertClusterName(tracked.problem, m_cluster);
            member = tracked.problem;
            m_problems << tracked;
        }
    }
}

void ProblemsPage::showCounts(const Core::ProblemSummary &summary)
{
    const qsizetype advice = summary.adviceCount();
    m_filter->setTexts({advice == 0
                            ? tr("Open (%1)").arg(summary.faultCount)
                            : tr("Open (%1), advice (%2)").arg(summary.faultCount).arg(advice),
                        tr("Accepted (%1)").arg(summary.accepted.size())});
}

std::optional<Core::TrackedProblem> ProblemsPage::problemWithId(const QString &id) const
{
    const Core::TrackedProblem *found = Core::firstOf(
        m_problems, [&id](const Core::TrackedProblem &entry) { return entry.problem.id() == id; });
    return found && m_source ? std::optional(*found) : std::nullopt;
}

void ProblemsPage::showSelected()
{
    const auto selected = problemWithId(m_list->selectedId());
    m_details->setVisible(selected.has_value());
    if (const auto row = rowStartingWith(m_list->selectedId()); row && selected)
        m_details->show(*row, *m_source, selected->incident);
}

std::optional<Core::ProblemRow> ProblemsPage::rowStartingWith(const QString &id) const
{
    const Core::ProblemRow *found = Core::firstOf(
        m_rows, [&id](const Core::ProblemRow &row) { return row.members.first().id() == id; });
    return found && m_source ? std::optional(*found) : std::nullopt;
}

void ProblemsPage::fix(const QString &id)
{
    const auto row = rowStartingWith(id);
    if (!row)
        return;
    const Core::Problem &problem = fixableMemberOf(*row);
    if (problem.remedy != Core::Remedy::None) {
        emit remedyRequested(problem);
    } else if (const QString page = primaryProblemFix(problem).page; !page.isEmpty()) {
        emit pageRequested(page, problemSubject(problem));
        emit revealRequested(problem);
    }
}

void ProblemsPage::acceptOrReopen(const QString &id)
{
    const Core::Problem *problem = m_source
        ? Core::firstWith(m_source->monitor().view().health.problems, &Core::Problem::id, id)
        : nullptr;
    if (!problem)
        return;
    const Core::ProblemRow row{id, problem->title, {*problem}};
    if (problem->acceptance)
        reopen(row);
    else
        askToAccept(row);
}

void ProblemsPage::askToAccept(const Core::ProblemRow &row)
{
    auto *dialog = new AcceptDialog(row.lead(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, m_source, [dialog, source = m_source, row] {
        for (const Core::Problem &problem : row.members) {
            // The dialog accepts only a valid reason.
            if (const auto acceptance = Core::createAcceptance(
                    problem, Core::userName(), dialog->reason(), dialog->duration(), source->now()))
                storeDecision(source->monitor().incidents(), *acceptance);
        }
    });
    dialog->open();
}

void ProblemsPage::reopen(const Core::ProblemRow &row)
{
    for (const Core::Problem &problem : row.members) {
        if (problem.acceptance)
            storeDecision(m_source->monitor().incidents(),
                          Core::revokedAcceptance(*problem.acceptance, m_source->now()));
    }
}
} // namespace Gui
