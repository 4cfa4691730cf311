// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/healthbanner.h"

#include "core/base/shortlist.h"
#include "core/model/health/jobs.h"
#include "core/plan/jobstages.h"
#include "gui/actions/actionrecord.h"
#include "gui/actions/actiontext.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/problems/problemwords.h"
#include "gui/window/verdictcell.h"

#include <QPushButton>
#include <QStyle>

namespace Gui
{
namespace
{
constexpr const char *verdictIds[] = {"service", "data", "nextFailure"};
constexpr int dataCell = 1;

QString buttonRole(const std::optional<Core::TrackedProblem> &leading)
{
    if (!leading)
        return {};
    return leading->problem.state == Core::VerdictState::Bad ? QStringLiteral("danger")
                                                             : QStringLiteral("primary");
}

// A node's error message can fill the window. The Problems page has all of it.
QString shortenedForBanner(const QString &text)
{
    constexpr qsizetype longest = 240; // three lines at 1280x800
    return text.size() > longest ? text.first(longest).trimmed() + u'…' : text;
}
} // namespace

HealthBanner::HealthBanner(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_notice(new ActionNotice(theme, this)), m_remedy(new QPushButton(this)),
      m_details(new QPushButton(this))
{
    setObjectName(QStringLiteral("bannerRow"));
    connect(m_remedy, &QPushButton::clicked, this, [this] {
        if (m_leading)
            emit problemFixRequested(m_leading->problem);
        else
            // A copy, because each acknowledgement changes the reminder.
            emit acknowledged(QStringList(m_reminder.ids));
    });
    connect(m_details, &QPushButton::clicked, this, [this] {
        if (m_showsProgress)
            emit actionRequested();
        else
            emit detailsRequested(m_leading ? m_leading->incident : m_reminder.ids.value(0));
    });
    for (int i = 0; i < 3; ++i) {
        m_cells[i] = new VerdictCell(theme, this);
        connect(m_cells[i], &VerdictCell::clicked, this, [this, i] {
            emit picked({SubjectKind::Verdict, QString::fromLatin1(verdictIds[i])});
            if (i == dataCell && m_repair)
                emit repairPlanRequested();
        });
    }
    m_notice->addButton(m_details);
    m_notice->addButton(m_remedy);
    setLayout(vbox({m_notice, hbox({m_cells[0], m_cells[1], m_cells[2]}, 10)}, 10));
    whenLanguageChanges(this, [this] {
        updateNotice();
        setRepairAvailable(m_repair);
        m_cells[0]->setTitle(tr("Service"));
        m_cells[1]->setTitle(tr("Data"));
        m_cells[2]->setTitle(tr("Failover"));
    });
}

void HealthBanner::show(const Core::ClusterSummary &summary)
{
    m_cells[0]->show(summary.service);
    m_cells[1]->show(summary.data);
    m_cells[2]->show(summary.nextFailure);
}

void HealthBanner::showProblem(const std::optional<Core::TrackedProblem> &leading,
                               const IncidentReminder &reminder)
{
    const IncidentReminder shown = leading ? IncidentReminder() : reminder;
    if (!std::exchange(m_showsProgress, false) && leading == m_leading && shown == m_reminder)
        return;
    m_leading = leading;
    m_reminder = shown;
    updateNotice();
}

void HealthBanner::showProgress(const ActionRecord &action)
{
    const Core::ActionPlan &plan = action.plan();
    const int step = std::max(action.step(), 0);
    QStringList parts{ActionText::positionText(plan, step)};
    if (size_t(step) < plan.steps.size())
        parts << Core::rendered(Core::withShortLists(plan.steps[size_t(step)].info.title));
    if (const StepRecord record = action.steps().value(step);
        record.progress && record.progress->fraction)
        parts << Core::rendered(record.progress->text);
    m_showsProgress = true;
    m_remedy->hide();
    m_details->setText(tr("Show the job"));
    m_details->setVisible(Core::isStagedJob(plan));
    m_notice->show(Tone::Neutral, tr("In progress: %1").arg(Core::rendered(plan.title)),
                   shortenedForBanner(Words::joined(parts)));
}

void HealthBanner::showJob(const Core::Job &job, bool wasInterrupted)
{
    const QString title = Core::rendered(Core::jobTitle(job));
    m_showsProgress = true;
    m_remedy->hide();
    m_details->hide();
    if (wasInterrupted)
        m_notice->show(
            Tone::Neutral, tr("Interrupted: %1").arg(title),
            tr("Its lock on the nodes expires in about a minute. You can then resume it."));
    else
        m_notice->show(Tone::Neutral, tr("In progress: %1").arg(title),
                       shortenedForBanner(Core::rendered(Core::jobStatusText(job))));
}

void HealthBanner::updateNotice()
{
    const bool hasReminder = !m_reminder.ids.isEmpty();
    QString button = m_reminder.ids.size() > 1 ? tr("Acknowledge all") : tr("Acknowledge");
    if (m_leading)
        button = remedyText(m_leading->problem);
    m_remedy->setText(button);
    if (const QVariant role = buttonRole(m_leading); m_remedy->property("role") != role) {
        m_remedy->setProperty("role", role);
        m_remedy->style()->polish(m_remedy);
    }
    m_remedy->setVisible((m_leading || hasReminder) && !button.isEmpty());
    m_details->setText(tr("View incident"));
    m_details->setVisible(hasReminder || (m_leading && !m_leading->incident.isEmpty()));
    if (m_leading) {
        const Core::Problem &problem = m_leading->problem;
        m_notice->show(toneOf(problem.state), Core::rendered(problem.headline()),
                       shortenedForBanner(Core::rendered(problem.lineBelowHeadline())));
    } else if (hasReminder) {
        m_notice->show(Tone::Neutral, Core::rendered(m_reminder.headline),
                       Core::rendered(m_reminder.sentence));
    } else {
        m_notice->clear();
    }
}

void HealthBanner::showOnlyVerdicts(bool only)
{
    m_notice->setSuppressed(only);
}

void HealthBanner::setRepairAvailable(bool offered)
{
    m_repair = offered;
    m_cells[dataCell]->setActionHint(offered ? tr("Repair…") : QString());
}
} // namespace Gui
