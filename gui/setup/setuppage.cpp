// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/setuppage.h"

#include "core/model/health/jobs.h"
#include "core/setup/runbook.h"
#include "core/setup/setupjob.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionfindings.h"
#include "gui/actions/sheethost.h"
#include "gui/actions/stagelist.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/openbox.h"
#include "gui/base/widgets.h"
#include "gui/setup/noderecordview.h"
#include "gui/setup/setupform.h"
#include "gui/setup/setupjob.h"
#include "gui/setup/setupstatus.h"

#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int stageListWidth = 280;
constexpr int minWidthForBothCards = 800; // px
constexpr qint64 recheckAfterSeconds = 60;
} // namespace

SetupPage::SetupPage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_unavailable(textLabel()),
      m_progress(textLabel({}, "section")), m_jobStatus(textLabel()), m_list(new StageList(theme)),
      m_listCard(panelCard(vbox({m_progress, m_jobStatus, {m_list, 1}}, 4)))
{
    m_unavailable->setAlignment(Qt::AlignCenter);
    m_list->setObjectName(u"stages"_s);
    m_progress->setObjectName(u"setupProgress"_s);
    m_jobStatus->setObjectName(u"jobStatus"_s);
    m_details = buildDetails();
    setLayout(hbox({{m_unavailable, 1}, m_listCard, {m_details, 1}}, 10));
    connect(m_list, &QListWidget::currentRowChanged, this, &SetupPage::loadSettings);
    connect(m_form, &SetupForm::edited, this, &SetupPage::refreshButtons);
    connect(&theme, &Theme::changed, this, &SetupPage::refresh);
    whenLanguageChanges(this, [this] { refresh(); });
}

QWidget *SetupPage::buildDetails()
{
    m_title = textLabel({}, "title");
    m_purpose = textLabel({}, "muted");
    m_state = new ActionNotice(m_theme);
    m_findings = new ActionFindings(m_theme);
    m_notes = new ActionFindings(m_theme);
    m_notes->setObjectName(u"stageNotes"_s);
    m_record = new NodeRecordView(m_theme);
    m_form = new SetupForm;
    m_error = textLabel();
    m_error->setObjectName(u"errorText"_s);
    m_steps = makeOutputTextEdit(m_theme);
    m_steps->setObjectName(u"nextSteps"_s);
    m_steps->setMinimumHeight(120);
    m_commands = withText(linkButton(), [] { return tr("Show or hide the commands"); });
    m_commands->setObjectName(u"showCommands"_s);
    m_commands->setCheckable(true);
    connect(m_commands, &QToolButton::toggled, this, &SetupPage::refresh);
    auto *content = new QWidget;
    content->setObjectName(u"panelText"_s);
    QVBoxLayout *column = vbox({m_state,
                                m_findings,
                                m_notes,
                                m_form,
                                m_error,
                                m_record,
                                hbox({m_commands, space}),
                                {m_steps, 1}},
                               10);
    column->addStretch();
    content->setLayout(column);
    QScrollArea *area = makeScrollArea(content);
    area->setFocusPolicy(Qt::NoFocus);
    connect(area->verticalScrollBar(), &QScrollBar::rangeChanged, area,
            [area](int, int last) { area->setFocusPolicy(last > 0 ? Qt::TabFocus : Qt::NoFocus); });
    QFrame *card = panelCard(vbox({vbox({m_title, m_purpose}, 2), {area, 1}, buildButtons()}, 10));
    card->layout()->setContentsMargins(14, 12, 14, 12);
    return card;
}

QLayout *SetupPage::buildButtons()
{
    QToolButton *runbook = withText(linkButton(), [] { return tr("Save as a runbook…"); });
    connect(runbook, &QToolButton::clicked, this, [this] {
        offerToSave(
            this, tr("Save the runbook"), m_checks->profile().name + u"-setup.md"_s,
            u"Markdown (*.md)"_s,
            Core::setupRunbook(m_checks->state().value_or(Core::SetupState{*m_checks->spec()}))
                .toUtf8());
    });
    QToolButton *file = withText(linkButton(), [] { return tr("Export the setup file…"); });
    connect(file, &QToolButton::clicked, this, [this] {
        offerToSave(this, tr("Export the setup file"), m_checks->profile().name + u"-setup.json"_s,
                    u"JSON (*.json)"_s, Core::toJson(Core::exportedSetup(m_checks->profile())));
    });
    m_exports = {runbook, file};
    m_undo = withText(new QPushButton, [] { return tr("Undo…"); });
    m_undo->setObjectName(u"undoStage"_s);
    connect(m_undo, &QPushButton::clicked, this,
            [this] { requestPlan(Core::StageDirection::Undo); });
    m_check = withText(new QPushButton, [] { return tr("Check again"); });
    m_check->setObjectName(u"checkStages"_s);
    connect(m_check, &QPushButton::clicked, this, [this] { m_checks->check(); });
    m_primary = new QPushButton;
    m_primary->setObjectName(u"applyStage"_s);
    m_primary->setProperty("role", u"primary"_s);
    connect(m_primary, &QPushButton::clicked, this, [this] {
        if (!m_form->isModified())
            return requestPlan(Core::StageDirection::Apply);
        if (selected().stage->isRepair || selected().stage->readsWatcher)
            m_pendingStage = QString::fromLatin1(selected().stage->id);
        emit saveRequested();
    });
    return vbox({hbox({runbook, file, space}), hbox({m_undo, space, m_check, m_primary})}, 4);
}

void SetupPage::setActionCenter(ActionCenter &center)
{
    m_job = new SetupJob(center, this);
    connect(m_job, &SetupJob::changed, this, &SetupPage::refreshProgress);
    m_sheetHost = &center.host();
    m_sheetHost->installEventFilter(this);
}

void SetupPage::show(Core::SetupChecks *checks, const Core::SnapshotPtr &snapshot)
{
    m_snapshot = snapshot;
    if (m_job)
        m_job->setCluster(checks, snapshot);
    if (checks == m_checks && (checks || !m_unavailable->isHidden()))
        return;
    if (m_checks)
        disconnect(m_checks, nullptr, this, nullptr);
    m_checks = checks;
    if (checks) {
        connect(checks, &Core::SetupChecks::started, this, &SetupPage::refresh);
        connect(checks, &Core::SetupChecks::finished, this, &SetupPage::onChecksFinished);
        listStages();
    }
    loadSettings();
    if (checks && checks->state())
        onChecksFinished();
}

void SetupPage::applySettingsTo(Core::ClusterProfile &profile) const
{
    m_form->applyTo(profile);
}

void SetupPage::showStage(const QString &id)
{
    if (!m_checks)
        return;
    m_pendingStage = id;
    selectPendingStage();
    m_checks->check();
}

void SetupPage::rememberBmcPassword(const QString &cluster, const Core::NodeName &node,
                                    const QString &password)
{
    m_form->setBmcPassword(cluster, node, password);
}

const Core::StageStatus &SetupPage::selected() const
{
    return m_stages[std::clamp(m_list->currentRow(), 0, int(m_stages.size()) - 1)];
}

void SetupPage::listStages()
{
    m_stages = m_checks->stages();
    for (const Core::StageStatus &repair : m_checks->repairs()) {
        if (repair.report.state != Core::StageState::Skipped
            && repair.report.state != Core::StageState::Unknown)
            m_stages << repair;
    }
}

void SetupPage::selectPendingStage()
{
    for (int row = 0; row < m_stages.size() && !m_form->isModified(); ++row) {
        if (m_pendingStage == QLatin1StringView(m_stages[row].stage->id))
            m_list->setCurrentRow(row);
    }
}

// Moves to the first open stage on the first result, and when the selected stage has just passed.
void SetupPage::onChecksFinished()
{
    listStages();
    const QList<Core::StageStatus> &stages = m_stages;
    for (const Core::StageStatus &status : stages) {
        if (status.report.state == Core::StageState::Done)
            m_form->forgetPasswords(*status.stage, m_checks->profile().name);
    }
    if (m_form->stage() != selected().stage || m_list->count() != stages.size())
        loadSettings(); // the survey detected a different platform
    const auto open = firstOpenStage(stages);
    const bool isFirst = m_cluster != m_checks->profile().name;
    m_cluster = m_checks->profile().name;
    const bool hasPassed = m_selectedWasReady && selected().report.state == Core::StageState::Done;
    const int openRow = int(open - stages.begin());
    // Never move backwards, so that the result of the last stage stays in view.
    const bool advances = hasPassed && openRow > m_list->currentRow();
    if ((isFirst || advances) && open != stages.end() && !m_form->isModified())
        m_list->setCurrentRow(openRow);
    selectPendingStage();
    m_pendingStage.clear();
    refresh();
}

void SetupPage::loadSettings()
{
    if (m_checks) {
        m_list->setCount(m_stages.size());
        m_form->load(*selected().stage, m_checks->profile());
        m_form->placeInTabOrderAfter(*m_list);
    }
    refresh();
}

void SetupPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_checks && !m_checks->isChecking()
        && m_checks->checkedAt().secsTo(QDateTime::currentDateTimeUtc()) > recheckAfterSeconds)
        m_checks->check();
}

void SetupPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        QWidget::keyPressEvent(event);
    else if (!event->isAutoRepeat() && m_primary->isVisible())
        m_primary->click();
}

void SetupPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrangeCards();
}

bool SetupPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent)
        arrangeCards();
    // The button that opened the sheet is disabled once its stage is done.
    if (event->type() == QEvent::HideToParent && isVisible()
        && !isAncestorOf(window()->focusWidget()))
        setFocus();
    // The state may have changed, for example if a cancelled installation has since finished.
    if (event->type() == QEvent::HideToParent && isVisible() && m_checks && !m_checks->isChecking())
        m_checks->check();
    return QWidget::eventFilter(watched, event);
}

// If only one card fits beside the sheet, show the list, because the sheet already shows the plan.
void SetupPage::arrangeCards()
{
    const auto isNarrow = [this] { return width() < minWidthForBothCards; };
    const bool onlyList = isNarrow() && m_sheetHost && !m_sheetHost->isHidden()
        && m_sheetHost->window() == window();
    m_details->setVisible(m_checks
                          && !onlyList); // can apply a pending layout, and so resize the page
    m_listCard->setVisible(m_checks && (onlyList || !isNarrow()));
    const bool heldFocus = window()->focusWidget() == this; // true if the list was hidden
    if (QWidget *proxy = m_listCard->isHidden() ? nullptr : m_list; proxy != focusProxy())
        setFocusProxy(proxy);
    if (heldFocus)
        setFocus();
    m_listCard->setMinimumWidth(stageListWidth);
    m_listCard->setMaximumWidth(onlyList ? QWIDGETSIZE_MAX : stageListWidth);
}

void SetupPage::refresh()
{
    m_list->setAccessibleName(tr("Setup stages"));
    m_steps->setAccessibleName(tr("Steps of the next plan"));
    m_unavailable->setText(tr("Setup is available once a node is connected."));
    m_unavailable->setVisible(!m_checks);
    arrangeCards();
    if (!m_checks)
        return m_primary->setText(tr("Review and apply…"));
    QList<StageRow> rows;
    for (const Core::StageStatus &status : std::as_const(m_stages))
        rows << StageRow{Core::rendered(status.stage->title), Core::rendered(status.report.summary),
                         toneIcon(m_theme.colors(), stageTone(status))};
    m_list->showStages(rows);
    refreshProgress();
    refreshState();
    refreshButtons();
}

void SetupPage::refreshProgress()
{
    m_progress->setText(m_checks ? Core::rendered(m_checks->stagesDoneText()) : QString());
    m_jobStatus->setText(m_job ? m_job->status() : QString());
    m_jobStatus->setVisible(!m_jobStatus->text().isEmpty());
}

void SetupPage::refreshState()
{
    const Core::StageStatus &status = selected();
    m_title->setText(Core::rendered(status.stage->title));
    m_purpose->setText(Core::rendered(status.stage->purpose));
    QString when;
    if (m_checks->isChecking())
        when = tr("Checking the machines…");
    else if (status.failingSince)
        when = Core::rendered(Core::Message::tr("Failing since %1", {*status.failingSince}));
    else if (m_checks->state())
        when = Core::rendered(Core::Message::tr("Last check: %1", {m_checks->checkedAt()}));
    m_state->show(stageTone(status), Core::rendered(status.report.summary), when);
    const QList<Core::Finding> &findings = status.report.findings;
    const qsizetype notes
        = std::ranges::count(findings, Core::Severity::Note, &Core::Finding::severity);
    m_findings->showProblems({.findings = findings}, std::nullopt);
    m_findings->setVisible(notes < findings.size());
    m_notes->showDetails({.findings = findings}, nullptr);
    m_notes->setVisible(notes > 0);
    m_selectedWasReady = status.report.state == Core::StageState::Ready;
    if (const std::optional<Core::SetupState> &state = m_checks->state())
        m_form->offerCandidates(*state);
    m_form->setPasswordsVisible(m_selectedWasReady && status.report.needsPasswords);
    m_record->load(m_checks->profile().name, nodeBeingReplaced(*status.stage, *m_checks));
    m_steps->setPlainText(stepsText());
    m_steps->setVisible(!m_steps->document()->isEmpty());
    m_commands->setVisible(!m_steps->isHidden());
}

QString SetupPage::stepsText() const
{
    const std::optional<Core::SetupState> &state = m_checks->state();
    if (!state || !m_snapshot || selected().report.state != Core::StageState::Ready)
        return {};
    const Core::ActionPlan plan = Core::planJob(*selected().stage, {*state, *m_snapshot});
    QStringList steps;
    for (const Core::Step &step : plan.steps) {
        steps << u"%1. %2"_s.arg(QString::number(steps.size() + 1),
                                 Core::rendered(step.info.title));
        if (m_commands->isChecked())
            steps.last() += u'\n' + step.info.preview + u'\n';
    }
    for (const Core::PlanTable &later : plan.tables)
        steps << Core::rendered(later.title);
    return steps.join(u'\n');
}

QString SetupPage::settingsError() const
{
    Core::ClusterProfile profile = m_checks->profile();
    m_form->applyTo(profile);
    const Core::Expected<Core::SetupSpec> spec
        = Core::profileFromJson(Core::toJson(profile)).and_then(Core::setupSpecOf);
    return spec ? QString() : m_form->errorTextWithFieldLabel(spec.error());
}

void SetupPage::refreshButtons()
{
    const Core::StageStatus &status = selected();
    const bool modified = m_form->isModified();
    const bool usable = m_checks->spec().has_value() && !modified;
    m_error->setText(settingsError());
    m_error->setVisible(!m_error->text().isEmpty());
    for (QToolButton *button : std::as_const(m_exports))
        button->setEnabled(usable);
    m_undo->setVisible(status.stage->undo != nullptr);
    m_undo->setEnabled(usable && status.report.state != Core::StageState::Unknown);
    m_check->setEnabled(usable);
    m_primary->setText(modified ? tr("Save and check") : tr("Review and apply…"));
    m_primary->setEnabled(modified ? m_error->text().isEmpty()
                                   : status.report.state == Core::StageState::Ready);
}

void SetupPage::requestPlan(Core::StageDirection direction)
{
    const Core::Stage &stage = *selected().stage;
    if (Core::isReplacement(Core::jobOfStage(stage)))
        return emit replacementRequested(stage, m_form->passwords());
    emit planRequested(direction == Core::StageDirection::Apply
                           ? Core::jobPlanner(stage, *m_checks->spec(), m_form->passwords())
                           : Core::stagePlanner(stage, direction, *m_checks->spec()));
}
} // namespace Gui
