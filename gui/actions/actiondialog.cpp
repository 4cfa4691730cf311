// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actiondialog.h"

#include "gui/actions/actiontext.h"
#include "gui/actions/approvalfields.h"
#include "gui/actions/planview.h"
#include "gui/actions/runbuttons.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>

namespace Gui
{
ActionDialog::ActionDialog(const Theme &theme, const Core::ActionPlan &plan, ClusterSource *facts,
                           QWidget *parent)
    : QDialog(parent), m_theme(theme), m_facts(facts)
{
    setModal(false);
    build();
    m_second.setInterval(1000);
    connect(&m_second, &QTimer::timeout, this, &ActionDialog::update);
    connect(&theme, &Theme::changed, this, &ActionDialog::refill);
    ask(plan);
    whenLanguageChanges(this, [this] { refill(); });
}

ActionDialog::~ActionDialog() = default;

// Whatever was typed was meant for the plan before.
void ActionDialog::ask(const Core::ActionPlan &plan, std::optional<Core::ActionPlan> before)
{
    m_plan = plan;
    m_before = std::move(before);
    m_newer.reset();
    m_record = nullptr;
    m_startOffer.reset();
    m_following = false;
    m_second.stop();
    m_fields->forgetName();
    m_output->clear();
    m_outputStep = -1;
    pointOut(nullptr);
    refill();
    focusFirst();
    m_planView->scrollToTop();
}

void ActionDialog::setWhyNever(const QString &sentence)
{
    m_whyNever = sentence;
    update();
    focusFirst();
}

void ActionDialog::offer(const Core::ActionPlan &now)
{
    if (!asking())
        return;
    m_newer = now.sameAs(m_plan) ? std::nullopt : std::optional(now);
    update();
}

void ActionDialog::showStopped(const QStringList &guests, const std::optional<ActionOffer> &start)
{
    m_stopped = guests;
    m_startOffer = start;
    update();
}

void ActionDialog::planAgain()
{
    if (asking() && m_newer) {
        const Core::ActionPlan now = *m_newer;
        m_changedInBetween = false;
        ask(now, m_plan);
        return;
    }
    emit planWanted();
}

QString ActionDialog::whyNot() const
{
    if (!asking())
        return tr("It was confirmed already.");
    if (!m_whyNever.isEmpty())
        return m_whyNever;
    if (m_plan.query)
        return tr("Simulating the change…");
    if (m_newer)
        return tr("The plan has changed: read it before you confirm.");
    return ActionText::whyNot(m_plan, m_fields->approval());
}

void ActionDialog::confirm()
{
    if (whyNot().isEmpty())
        emit confirmed(m_plan, m_fields->approval());
    else if (QLineEdit *field = missing())
        pointOut(field);
}

void ActionDialog::follow(ActionRecord &record)
{
    if (m_record)
        disconnect(m_record, nullptr, this, nullptr);
    m_record = &record;
    m_following = true;
    m_plan = record.plan();
    m_before.reset();
    m_changedInBetween = false;
    m_output->clear();
    m_outputStep = -1;
    m_planView->forgetProgress();
    connect(&record, &ActionRecord::changed, this, &ActionDialog::update);
    connect(&record, &ActionRecord::outputAdded, this, &ActionDialog::append);
    connect(&record, &ActionRecord::ended, this, &ActionDialog::takeEnd);
    refill();
    m_close->setDefault(true);
    m_close->setFocus();
    for (const OutputLine &line : record.output())
        append(line);
    if (record.running())
        m_second.start();
}

// A plan that changed in between is shown at once, with what differs, and asked about again.
void ActionDialog::takeEnd()
{
    m_second.stop();
    if (m_record && m_record->changedPlan()) {
        const Core::ActionPlan now = *m_record->changedPlan();
        disconnect(m_record, nullptr, this, nullptr);
        m_changedInBetween = true;
        ask(now, m_plan);
        return;
    }
    update();
}

void ActionDialog::append(const OutputLine &line)
{
    if (line.step != m_outputStep && line.step >= 0 && line.step < int(m_plan.steps.size()))
        m_output->appendPlainText(
            QStringLiteral("# ")
            + ActionText::numbered(line.step, m_plan.steps[size_t(line.step)].info.title));
    m_outputStep = line.step;
    m_output->appendPlainText(line.text);
    QTimer::singleShot(0, m_output, [output = m_output] { // in its final size
        QScrollBar *place = output->verticalScrollBar();
        if (!output->hasFocus() && !output->underMouse()) // else somebody reads there
            place->setValue(place->maximum());
    });
}

void ActionDialog::refill()
{
    m_planView->show(m_plan, m_before, m_facts);
    retranslate();
}

void ActionDialog::retranslate()
{
    const QString title = Core::rendered(m_plan.title);
    setWindowTitle(title);
    m_title->setText(title);
    m_summary->setText(ActionText::summary(m_plan));
    m_output->setAccessibleName(tr("What the commands print"));
    m_confirm->setText(title);
    update();
}

void ActionDialog::update()
{
    const bool ask = asking();
    m_planView->setAsking(ask);
    m_output->setVisible(!ask);
    m_outputLabel->setVisible(!ask);
    m_confirm->setVisible(ask);
    const QString ofButtons = m_runButtons->follow(m_record);
    m_start->setVisible(m_startOffer.has_value());
    m_fields->ask(ask && !m_plan.blocked() ? m_plan.confirmation
                                           : Core::Confirmation{Core::ConfirmationKind::OneClick});
    if (m_record)
        m_planView->showProgress(*m_record);
    if (ask)
        updateAsking();
    else if (m_record && m_record->running())
        updateRunning(ofButtons);
    else if (m_record)
        updateEnded();
}

void ActionDialog::updateAsking()
{
    const QString reason = whyNot();
    m_confirm->setEnabled(reason.isEmpty() || missing()); // a click leads to what is missing
    m_confirm->setToolTip(reason);
    m_why->setText(reason);
    m_why->setVisible(!reason.isEmpty());
    m_again->setText(tr("Show the new plan"));
    m_again->setVisible(m_newer.has_value());
    m_confirm->setVisible(!m_newer); // both together are wider than a small screen
    if (m_newer)
        m_notice->show(Tone::Warning, tr("The cluster has changed since this plan was made"),
                       tr("The same action would take other steps now."));
    else if (m_changedInBetween)
        m_notice->show(Tone::Warning, tr("The plan changed in between: nothing was sent"),
                       tr("Look at what is marked as new or gone, then confirm again."));
    else
        m_notice->clear();
}

void ActionDialog::updateRunning(const QString &ofButtons)
{
    m_notice->clear();
    m_again->hide();
    const QString goesOn
        = tr("This window may be closed: the action goes on, the status bar brings it back.");
    m_why->setText((ofButtons + u' ' + goesOn).trimmed());
    m_why->show();
}

void ActionDialog::updateEnded()
{
    const Core::Outcome outcome = m_record->outcome().value_or(Core::Outcome());
    QString sentence = ActionText::explanation(outcome, m_plan, m_record->notes());
    if (!m_stopped.isEmpty())
        sentence += u' ' + tr("Stopped since this action: %1.").arg(m_stopped.join(u", "));
    if (m_startOffer)
        m_start->setText(Core::rendered(m_startOffer->plan.title) + u'…');
    m_notice->show(ActionText::judged(outcome).tone, ActionText::headline(outcome, m_plan),
                   sentence);
    const bool silent = m_output->document()->isEmpty();
    m_output->setVisible(!silent);
    m_outputLabel->setVisible(!silent);
    m_again->setText(tr("Plan again"));
    m_again->setVisible(outcome.kind != Core::OutcomeKind::Done);
    m_why->hide();
}

// ---- where the keys go

// Enter does what has the focus: it runs what is harmless, it goes from field to field where
// something has to be typed, and it never closes a dialog that somebody types in.
bool ActionDialog::mayRun() const
{
    return asking() && m_whyNever.isEmpty() && !m_newer && !m_plan.blocked()
        && !m_plan.steps.empty();
}

bool ActionDialog::isHarmless() const
{
    return m_plan.confirmation.kind == Core::ConfirmationKind::OneClick;
}

QLineEdit *ActionDialog::missing() const
{
    return mayRun() ? m_fields->missing() : nullptr;
}

void ActionDialog::focusFirst()
{
    const bool runs = mayRun();
    m_close->setDefault(!runs);
    m_confirm->setDefault(runs && isHarmless()); // what is dangerous never is
    QWidget *first = missing();
    if (!first)
        first = runs ? m_confirm : m_close;
    first->setFocus();
}

void ActionDialog::goOn()
{
    QLineEdit *field = missing();
    if (field && field != focusWidget())
        field->setFocus();
    else if (field || isHarmless())
        confirm();
    else
        m_confirm->setFocus();
}

void ActionDialog::keyPressEvent(QKeyEvent *event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enter && mayRun()) // not on a button
        return goOn();
    QDialog::keyPressEvent(event);
}

void ActionDialog::pointOut(QLineEdit *field)
{
    m_fields->pointOut(field);
    setStyleProperty(*m_why, "wanted", field != nullptr);
}

// ---- what stands where

void ActionDialog::build()
{
    m_title = textLabel({}, "title");
    m_summary = textLabel({}, "muted");
    m_notice = new ActionNotice(m_theme);
    m_planView = new PlanView(m_theme);
    m_outputLabel = worded(textLabel({}, "section"), [] { return tr("OUTPUT"); });
    m_output = quotedText(m_theme);
    m_output->setMaximumBlockCount(2000);
    m_output->setMinimumHeight(96);
    m_fields = new ApprovalFields;
    connect(m_fields, &ApprovalFields::typed, this, [this] {
        pointOut(nullptr);
        update();
    });
    m_why = textLabel();
    m_why->setObjectName(QStringLiteral("whyNot"));
    setLayout(inColumn({m_title,
                        m_summary,
                        m_notice,
                        {m_planView, 3},
                        m_outputLabel,
                        {m_output, 2},
                        m_fields,
                        m_why,
                        buildButtons()},
                       8, {24, 20, 24, 16}));
    resize(720, 640);
    setMinimumSize(480, 400);
}

QLayout *ActionDialog::buildButtons()
{
    const auto button = [this](const char *name, const auto &clicked) {
        auto *made = new QPushButton;
        made->setObjectName(QString::fromLatin1(name));
        made->setAutoDefault(false); // EnterKey presses what has the focus
        connect(made, &QPushButton::clicked, this, clicked);
        return made;
    };
    QPushButton *copy = button("copy", [this] {
        QGuiApplication::clipboard()->setText(m_record ? ActionText::asText(*m_record, m_facts)
                                                       : ActionText::asText(m_plan, m_facts));
    });
    worded(copy, [] { return tr("Copy as text"); });
    m_start = button("start", [this] { emit startWanted(m_startOffer->planner); });
    m_again = button("again", [this] { planAgain(); });
    m_runButtons = new RunButtons;
    m_close = worded(button("close", [this] { close(); }), [] { return tr("Close"); });
    m_confirm = button("confirm", [this] { confirm(); });
    return inRow({copy, space, m_start, m_again, m_runButtons, m_close, m_confirm});
}
} // namespace Gui
