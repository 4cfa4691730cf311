// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionsheet.h"

#include "core/action/engine/approval.h"
#include "core/plan/jobstages.h"
#include "gui/actions/actionoutput.h"
#include "gui/actions/actiontext.h"
#include "gui/actions/approvalfields.h"
#include "gui/actions/plantext.h"
#include "gui/actions/planview.h"
#include "gui/actions/runbuttons.h"
#include "gui/actions/safetyoffers.h"
#include "gui/actions/verbnames.h"
#include "gui/actions/windowadvice.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStyle>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr int widestConfirmText = 150; // px; the space left by the Copy and Cancel buttons
constexpr int widestNextText = 350; // also for the confirm button of the job page

QString withoutMnemonics(QString text)
{
    return text.replace(u'&', QStringLiteral("&&"));
}
} // namespace

ActionSheet::ActionSheet(const Theme &theme, QString cluster, const Core::ActionPlan &plan,
                         ClusterSource *facts, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_cluster(std::move(cluster)), m_facts(facts), m_plan(plan)
{
    setObjectName(QStringLiteral("panelCard"));
    setFocusPolicy(Qt::ClickFocus);
    build();
    m_state = stateOfPlan();
    m_second.setInterval(1000);
    connect(&m_second, &QTimer::timeout, this, &ActionSheet::refresh);
    connect(&theme, &Theme::changed, this, &ActionSheet::refill);
    whenLanguageChanges(this, [this] { refill(); });
}

ActionSheet::~ActionSheet() = default;

void ActionSheet::build()
{
    m_title = textLabel({}, "title");
    m_clusterLabel = textLabel({}, "section");
    m_summary = textLabel();
    m_summary->setObjectName(QStringLiteral("muted"));
    m_notice = new ActionNotice(m_theme);
    m_planView = new PlanView(m_theme, m_cluster);
    m_output = new ActionOutput(m_theme);
    m_why = textLabel();
    m_why->setObjectName(QStringLiteral("whyNot"));
    m_fields = new ApprovalFields;
    connect(m_fields, &ApprovalFields::typed, this, [this] { highlightField(nullptr); });
    setLayout(vbox({vbox({m_clusterLabel, m_title, m_summary}, 2),
                    m_notice,
                    {m_planView, 1},
                    m_output,
                    m_why,
                    m_fields,
                    buildButtons()},
                   8, {14, 12, 14, 12}));
}

// Buttons that open a plan or cancel a run are above the row of the confirm button, so that the
// second half of a double click cannot confirm or cancel anything.
QLayout *ActionSheet::buildButtons()
{
    const auto named = [this](auto *button, const char *name, const auto &clicked) {
        button->setObjectName(QString::fromLatin1(name));
        connect(button, &QAbstractButton::clicked, this, clicked);
        return button;
    };
    QToolButton *copy = named(withText(linkButton(), [] { return tr("Copy"); }), "copy", [this] {
        QGuiApplication::clipboard()->setText(m_record ? ActionText::asText(*m_record, m_facts)
                                                       : ActionText::asText(m_plan, m_facts));
    });
    m_runButtons = new RunButtons;
    m_next = named(new QPushButton, "start", [this] {
        if (m_aftermath.next)
            emit nextActionRequested(m_aftermath.next->planner);
    });
    m_next->setProperty("role", QStringLiteral("primary"));
    m_again = named(new QPushButton, "again", [this] { planAgain(); });
    m_close = named(new QPushButton, "close", [this] { close(); });
    m_confirm = named(new QPushButton, "confirm", [this] { confirm(); });
    m_buttons = vbox({m_runButtons, m_next, m_again, hbox({copy, space, m_close, m_confirm})});
    return m_buttons;
}

bool ActionSheet::isAwaitingConfirmation() const
{
    return m_state == State::Simulating || m_state == State::Planned || m_state == State::Outdated;
}

ActionSheet::State ActionSheet::stateOfPlan() const
{
    if (m_newer)
        return State::Outdated;
    return m_plan.query ? State::Simulating : State::Planned;
}

// The focus moves only within the sheet: the user may be typing elsewhere in the window.
void ActionSheet::presentPlan(const Core::ActionPlan &plan, std::optional<Core::ActionPlan> before)
{
    m_plan = plan;
    m_before = std::move(before);
    m_newer.reset();
    m_state = stateOfPlan();
    m_record = nullptr;
    m_aftermath = {};
    m_output->follow(nullptr);
    m_fields->clearTypedName(); // the name was typed for the previous plan
    highlightField(nullptr);
    refill();
    if (m_before)
        m_planView->unfoldSteps();
    m_planView->scrollToTop();
    if (containsFocus())
        takeFocus();
}

void ActionSheet::setUnavailabilityReason(const QString &sentence)
{
    m_unavailabilityReason = sentence;
    refresh();
}

void ActionSheet::offer(const Core::ActionPlan &now)
{
    if (!isAwaitingConfirmation())
        return;
    m_newer = now.sameAs(m_plan) ? std::nullopt : std::optional(now);
    m_state = stateOfPlan();
    refresh();
}

void ActionSheet::complete(const Core::ActionPlan &plan)
{
    if (isAwaitingConfirmation())
        presentPlan(plan);
}

void ActionSheet::setAftermath(const ActionAftermath &aftermath)
{
    m_aftermath = aftermath;
    refresh();
}

void ActionSheet::setEarlierStages(const QList<Core::Message> &titles)
{
    m_earlierStages = titles;
}

QList<Core::Message> ActionSheet::earlierStages() const
{
    const QList<Core::Message> remaining = Core::remainingStagesAt(m_plan, 0);
    QList<Core::Message> titles = m_earlierStages;
    titles.removeIf([&](const Core::Message &title) { return remaining.contains(title); });
    return titles;
}

void ActionSheet::showStage(int stage)
{
    m_shownStage = stage;
    refresh();
}

bool ActionSheet::showsJob() const
{
    return Core::isStagedJob(m_plan) && !m_plan.blocked();
}

void ActionSheet::planAgain()
{
    if (!m_newer) {
        emit newPlanRequested();
        return;
    }
    const Core::ActionPlan now = *m_newer;
    m_changedAfterConfirming = false;
    presentPlan(now, m_plan);
}

QString ActionSheet::disabledReason() const
{
    if (!isAwaitingConfirmation())
        return tr("This plan can no longer be confirmed.");
    if (!m_unavailabilityReason.isEmpty())
        return m_unavailabilityReason;
    if (m_state == State::Simulating)
        return m_plan.verb ? tr("Simulating the change…") : tr("Checking the machines…");
    if (m_state == State::Outdated)
        return tr("Review the new plan before you confirm.");
    return ActionText::disabledReason(m_plan, m_fields->approval());
}

void ActionSheet::confirm()
{
    if (disabledReason().isEmpty())
        emit confirmed(m_plan, m_fields->approval());
    else if (QLineEdit *field = firstMissingField())
        highlightField(field);
}

void ActionSheet::follow(ActionRecord &record)
{
    if (m_record)
        disconnect(m_record, nullptr, this, nullptr);
    m_record = &record;
    m_state = record.outcome() ? State::Ended : State::Running;
    m_plan = record.plan();
    m_before.reset();
    m_newer.reset();
    m_output->follow(&record);
    connect(&record, &ActionRecord::changed, this, &ActionSheet::refresh);
    connect(&record, &ActionRecord::ended, this, &ActionSheet::onActionEnded);
    if (m_state == State::Running)
        m_second.start();
    refill();
    if (containsFocus())
        takeFocus();
}

void ActionSheet::onActionEnded()
{
    m_second.stop();
    if (m_state != State::Running)
        return;
    m_state = State::Ended;
    const std::optional<Core::ActionPlan> changed = m_record->changedPlan();
    if (!changed)
        return refresh();
    disconnect(m_record, nullptr, this, nullptr);
    m_changedAfterConfirming = true;
    // An Enter that was meant for Close must not confirm an unread plan.
    const bool hadFocus = containsFocus();
    presentPlan(*changed, m_plan);
    if (hadFocus && !firstMissingField())
        m_close->setFocus();
}

void ActionSheet::refill()
{
    const QString title = Core::rendered(m_plan.title);
    setAccessibleName(title);
    m_title->setText(title);
    m_clusterLabel->setText(tr("Cluster %1").arg(m_cluster));
    m_clusterLabel->setVisible(!showsJob());
    for (QPushButton *button : {m_next, m_again})
        m_buttons->setAlignment(button, showsJob() ? Qt::AlignRight : Qt::Alignment());
    m_summary->setText(m_facts ? PlanText::summary(m_plan, *m_facts->snapshot()) : QString());
    m_planView->show(m_plan, m_before, m_facts);
    if (isAwaitingConfirmation() && m_facts)
        m_aftermath.next = unblockingOffer(m_plan, *m_facts->snapshot());
    const QFontMetrics metrics(m_theme.font(TextSize::Body, true));
    const int room = showsJob() ? widestNextText : widestConfirmText;
    const auto fits = [&](const QString &text) { return metrics.horizontalAdvance(text) <= room; };
    QString label = title;
    if (!fits(label) && m_plan.verb && m_facts)
        label = VerbNames::buttonLabel(m_plan.verb->kind, *m_facts->snapshot());
    m_confirm->setText(fits(label) ? withoutMnemonics(label) : tr("Confirm"));
    m_confirm->setAccessibleDescription(title);
    const bool destructive = m_plan.confirmation.kind == Core::ConfirmationKind::TypeName;
    m_confirm->setProperty("role",
                           destructive ? QStringLiteral("danger") : QStringLiteral("primary"));
    m_confirm->style()->unpolish(m_confirm);
    m_confirm->style()->polish(m_confirm);
    m_fields->presentPlan(Core::requiredConfirmation(m_plan));
    refresh();
}

void ActionSheet::refresh()
{
    if (m_state == State::Closed)
        return;
    // When the focused widget is hidden or disabled, Qt passes the focus to an arbitrary button.
    QWidget *const focused = containsFocus() ? window()->focusWidget() : nullptr;
    m_planView->setAwaitingConfirmation(isAwaitingConfirmation());
    m_summary->setVisible(isAwaitingConfirmation() && !m_summary->text().isEmpty());
    m_fields->setVisible(isAwaitingConfirmation() && m_unavailabilityReason.isEmpty()
                         && !m_plan.blocked());
    m_confirm->setVisible(isAwaitingConfirmation());
    m_close->setText(isAwaitingConfirmation() ? tr("Cancel") : tr("Close"));
    m_next->setVisible(m_aftermath.next.has_value());
    if (m_aftermath.next) {
        const QString title = Core::rendered(m_aftermath.next->plan.title) + u'…';
        const QFontMetrics metrics(m_theme.font(TextSize::Body, true));
        m_next->setText(
            withoutMnemonics(metrics.elidedText(title, Qt::ElideRight, widestNextText)));
    }
    const QString runButtonsNote = m_runButtons->follow(m_record);
    if (m_record)
        m_planView->showProgress(*m_record);
    if (showsJob())
        refreshStage();
    if (isAwaitingConfirmation()) {
        refreshConfirmation();
    } else if (m_state == State::Running) {
        m_notice->clear();
        m_again->hide();
        const QString continues = showsJob() ? tr("The job continues if you leave this page.")
                                             : tr("The action continues if you close this panel.");
        m_why->setText((runButtonsNote + u'\n' + continues).trimmed());
        m_why->show();
    } else {
        refreshOutcome();
    }
    if (focused && focused != this && (!focused->isVisibleTo(this) || !focused->isEnabled()))
        setFocus();
    emit refreshed();
}

// The job page lists the steps of one stage at a time.
void ActionSheet::refreshStage()
{
    const QList<Core::JobStage> stages = Core::stagesOf(m_plan);
    if (!m_record || stages.isEmpty()) {
        m_runningStage = -1;
        return;
    }
    const int running = Core::stageOfStep(stages, m_record->step());
    if (std::exchange(m_runningStage, running) != running)
        m_shownStage = running;
    const Core::JobStage &stage = stages.at(std::clamp(m_shownStage, 0, int(stages.size()) - 1));
    m_title->setText(Core::rendered(m_state == State::Running ? stage.title : m_plan.title));
    m_planView->showOnlySteps(stage.firstStep, stage.lastStep);
}

void ActionSheet::refreshConfirmation()
{
    const QString reason = disabledReason();
    m_confirm->setEnabled(isPlanConfirmable()); // a click highlights a missing field
    m_confirm->setToolTip(ActionText::plainToolTip(reason));
    const bool listedAbove
        = m_plan.blocked() && m_state == State::Planned && m_unavailabilityReason.isEmpty();
    m_why->setText(listedAbove ? tr("This action is blocked.") : reason);
    m_why->setVisible(!isPlanConfirmable() || m_why->property("wanted").toBool());
    m_again->setText(tr("Show the new plan"));
    m_again->setVisible(m_state == State::Outdated);
    if (m_state == State::Outdated)
        m_notice->show(Tone::Warning, tr("This plan is out of date"),
                       tr("The cluster has changed since the plan was made."));
    else if (m_changedAfterConfirming)
        m_notice->show(Tone::Warning, tr("The plan changed: nothing was sent"),
                       tr("Review the marked changes, then confirm again."));
    else
        m_notice->clear();
}

void ActionSheet::refreshOutcome()
{
    if (!m_record || !m_record->outcome())
        return;
    const Core::Outcome outcome = *m_record->outcome();
    QStringList lines{ActionText::explanation(outcome, m_plan, m_record->notes())};
    const ActionOffer *next = m_aftermath.next ? &*m_aftermath.next : nullptr;
    AdvicePlace place{m_cluster, m_facts, outcome.kind != Core::OutcomeKind::Done, next};
    if (m_facts)
        place.safeState = pendingSafeStateOf(*m_record, *m_facts->snapshot());
    for (const Core::Finding &note : m_record->notes()) {
        if (note.id.startsWith(u"action.safeState") || note.id.startsWith(u"restore.")
            || note.id == u"action.remaining")
            lines << windowAdvice(note.text, place);
    }
    lines << m_aftermath.outages;
    if (!m_aftermath.stopped.isEmpty())
        lines << tr("Still stopped after this action: %1.").arg(m_aftermath.stopped.join(u", "));
    m_notice->show(ActionText::outcomeStatus(outcome).tone, ActionText::headline(outcome, m_plan),
                   lines.join(u'\n').trimmed());
    m_again->setText(tr("Plan again"));
    m_again->setVisible(place.hasPlanAgain);
    m_why->hide();
}

bool ActionSheet::isPlanConfirmable() const
{
    return m_state == State::Planned && m_unavailabilityReason.isEmpty() && !m_plan.blocked()
        && !m_plan.steps.empty();
}

QLineEdit *ActionSheet::firstMissingField() const
{
    return isPlanConfirmable() ? m_fields->firstMissingField() : nullptr;
}

bool ActionSheet::containsFocus() const
{
    const QWidget *focused = window()->focusWidget();
    return focused == this || isAncestorOf(focused);
}

void ActionSheet::takeFocus()
{
    if (QLineEdit *field = firstMissingField())
        field->setFocus();
    else if (isPlanConfirmable())
        m_confirm->setFocus();
    else
        m_close->setFocus();
}

void ActionSheet::highlightField(QLineEdit *field)
{
    m_fields->highlightField(field);
    setStyleProperty(*m_why, "wanted", field != nullptr);
    refresh();
}

// Enter in a field moves to the next required field, or confirms. A held key does neither.
void ActionSheet::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape) {
        close();
        return;
    }
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QFrame::keyPressEvent(event);
    if (event->isAutoRepeat() || !isPlanConfirmable())
        return;
    QLineEdit *field = firstMissingField();
    if (!m_fields->isAncestorOf(focusWidget()) || (field && field != focusWidget()))
        takeFocus();
    else
        confirm();
}

void ActionSheet::closeEvent(QCloseEvent *event)
{
    m_state = State::Closed;
    m_second.stop();
    QFrame::closeEvent(event);
    emit closed();
}
} // namespace Gui
