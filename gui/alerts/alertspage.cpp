// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/alerts/alertspage.h"

#include "gui/alerts/alertmodels.h"
#include "gui/alerts/targetdialog.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/tablepage.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"
#include "gui/base/wrappingrow.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

namespace Gui
{
using namespace Qt::StringLiterals;

AlertsPage::AlertsPage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_state(new ActionNotice(theme)),
      m_log(withText(new QPushButton, [] { return tr("Show its log"); })), m_setUp(new QPushButton),
      m_targets(new TargetModel(this)), m_sent(new SentAlertModel(this)),
      m_targetTable(new TablePage(theme, *m_targets, m_selection)),
      m_sentTable(new TablePage(theme, *m_sent, m_selection))
{
    m_state->addButton(m_log);
    m_state->addButton(m_setUp);
    m_targetTable->setCompact(5);
    m_sentTable->table().setStretchColumn(SentAlertModel::Alert);
    QLabel *sentTitle = withText(textLabel({}, "title"), [] { return tr("Sent and waiting"); });
    setLayout(vbox({m_state,
                    panelCard(vbox({buildTargetButtons(), m_targetTable})),
                    {panelCard(vbox({sentTitle, {m_sentTable, 1}})), 1}},
                   10));

    connect(m_setUp, &QPushButton::clicked, this, &AlertsPage::setupRequested);
    connect(m_log, &QPushButton::clicked, this, &AlertsPage::showLog);
    connect(m_targetTable->table().selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &AlertsPage::updateButtons);
    m_poll.setSingleShot(true);
    connect(&m_poll, &QTimer::timeout, this, [this] {
        if (m_checks)
            m_checks->checkWatcher();
    });
    whenLanguageChanges(this, [this] {
        m_targetTable->table().setAccessibleName(tr("Where alerts go"));
        m_sentTable->table().setAccessibleName(tr("Sent and waiting"));
        m_targets->retranslate();
        m_sent->retranslate();
        refresh();
    });
}

QLayout *AlertsPage::buildTargetButtons()
{
    const auto rowButton = [this](const QString &name, const std::function<QString()> &text,
                                  const std::function<void(const Core::AlertTarget &)> &run) {
        auto *button = withText(new QPushButton, text);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, [this, run] {
            if (const std::optional<Core::AlertTarget> target = selectedTarget())
                run(*target);
        });
        m_rowButtons << button;
        return button;
    };
    QPushButton *test = rowButton(
        u"testTarget"_s, [] { return tr("Send a test…"); },
        [this](const Core::AlertTarget &target) {
            emit planRequested(Core::targetTestPlanner(machine(), target));
        });
    QPushButton *edit = rowButton(
        u"editTarget"_s, [] { return tr("Edit…"); },
        [this](const Core::AlertTarget &target) { editTarget(target); });
    QPushButton *remove = rowButton(
        u"removeTarget"_s, [] { return tr("Remove…"); },
        [this](const Core::AlertTarget &target) {
            emit planRequested(Core::targetChangePlanner(machine(), {.before = target}));
        });
    m_add = withText(new QPushButton, [] { return tr("Add a target…"); });
    m_add->setObjectName(u"addTarget"_s);
    m_add->setProperty("role", u"primary"_s);
    connect(m_add, &QPushButton::clicked, this, [this] { editTarget({}); });
    QLabel *title = withText(textLabel({}, "title"), [] { return tr("Where alerts go"); });
    title->setWordWrap(false);
    return hbox({new WrappingRow(hbox({title}), hbox({test, edit, remove, m_add}))});
}

void AlertsPage::setChecks(Core::SetupChecks *checks)
{
    if (checks == m_checks && (checks || !m_setUp->isEnabled()))
        return;
    if (m_checks)
        m_checks->disconnect(this);
    m_checks = checks;
    delete m_editor;
    if (checks)
        connect(checks, &Core::SetupChecks::watcherRead, this, &AlertsPage::refresh);
    refresh();
    poll();
}

void AlertsPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    poll();
}

void AlertsPage::poll()
{
    if (m_checks && isVisible())
        m_checks->checkWatcher();
}

void AlertsPage::setTrainingWatcher(const std::optional<Core::WatcherState> &state,
                                    const QString &alertFile)
{
    m_trainingWatcher = state;
    m_trainingAlertFile = alertFile;
    if (isTraining())
        refresh();
}

bool AlertsPage::isTraining() const
{
    return m_checks && m_checks->spec() && m_checks->spec()->isTraining();
}

void AlertsPage::refresh()
{
    m_watcher = m_checks && m_checks->watcher()
        ? m_checks->watcher()->value_or(Core::WatcherState())
        : Core::WatcherState();
    if (isTraining())
        m_watcher = m_trainingWatcher.value_or(Core::WatcherState());
    m_targets->setWatcher(m_watcher);
    m_sent->setWatcher(m_watcher);
    if (m_editor && m_editor->isHidden() && m_editor->isSavedIn(Core::alertTargetsOf(m_watcher)))
        delete m_editor;
    const QString unread = tr("This list appears when the watcher is set up and reachable.");
    m_targetTable->table().setEmptyText(m_watcher.configuration.isEmpty()
                                            ? unread
                                            : tr("No target yet. Add one to receive alerts."));
    m_sentTable->table().setEmptyText(
        m_watcher.status.isEmpty() ? unread
                                   : tr("The watcher has sent no alert. Tests are not listed."));
    if (m_targets->rowCount() > 0 && !selectedTarget())
        m_targetTable->table().selectSourceRow(0);
    showState();
    updateButtons();
    // Restart the timer after the reply, so that polls cannot pile up. A hidden page keeps polling
    // to update its badge.
    m_poll.start(std::chrono::seconds(isVisible() ? 10 : 300));
}

void AlertsPage::showState()
{
    const QString name = machine().text();
    if (isTraining() && m_trainingWatcher)
        return showTrainingState();
    if (!m_checks || isTraining())
        return m_state->show(Tone::Neutral, tr("No watcher"),
                             tr("Alerts can be set up only for a real cluster."));
    if (!name.isEmpty() && !m_checks->watcher())
        return m_state->show(Tone::Unknown, tr("Checking…"), name);
    if (!name.isEmpty() && !*m_checks->watcher())
        return m_state->show(Tone::Unknown, tr("The watcher on %1 cannot be read").arg(name),
                             Core::rendered(m_checks->watcher()->error().what));
    const Core::ClusterProfile &profile = m_checks->profile();
    if (!profile.watcherData.isEmpty())
        return m_state->show(Tone::Unknown, tr("The watcher is managed by hand"),
                             tr("This page shows only the service binome-watch."));
    if (!m_watcher.isRunning && m_watcher.indexOfCluster(profile.name) >= 0)
        return m_state->show(Tone::Bad, tr("The watcher on %1 is not running").arg(name),
                             tr("No alert is sent. Its log may show why."));
    if (!m_watcher.watches(profile.name))
        return m_state->show(
            Tone::Warning, tr("No watcher is known for this cluster"),
            tr("Set one up on a Linux machine to be alerted while this window is closed."));
    if (const auto unreachable = m_watcher.unreachableMachinesOf(profile.name))
        return showRunningState(*unreachable);
    m_state->show(
        Tone::Unknown, tr("Watched from %1").arg(name),
        tr("The watcher has not reported its state. It is starting, or needs an upgrade."));
}

void AlertsPage::showTrainingState()
{
    if (!m_watcher.isRunning)
        return m_state->show(Tone::Bad, tr("The sample watcher has stopped"),
                             tr("No alert is sent. Its log may show why."));
    m_state->show(
        m_watcher.isStatusCurrent ? Tone::Ok : Tone::Unknown,
        tr("A sample watcher runs on this computer"),
        tr("Cause a failure to see its alerts. It writes them to %1.").arg(m_trainingAlertFile));
}

void AlertsPage::showRunningState(const QStringList &unreachable)
{
    QStringList failing;
    int receiving = 0; // a heartbeat carries no alert
    for (const Core::AlertTarget &target : Core::alertTargetsOf(m_watcher)) {
        if (!deliveryStatusOf(target, m_watcher)[u"error"].toString().isEmpty())
            failing << target.name();
        else if (!target.isHeartbeat)
            ++receiving;
    }
    QStringList faults;
    if (!failing.isEmpty())
        faults << tr("Delivery to %1 fails.").arg(failing.join(u", "));
    else if (receiving == 0)
        faults << tr("No target yet. Add one to receive alerts.");
    if (!unreachable.isEmpty())
        faults << tr("The watcher cannot reach %1.").arg(unreachable.join(u", "));

    const QString headline = tr("Watched from %1").arg(machine().text());
    if (faults.isEmpty())
        m_state->show(Tone::Ok, headline, tr("The watcher is connected to every machine."));
    else if (receiving == 0 && !failing.isEmpty())
        m_state->show(Tone::Bad, tr("No alert can be delivered"), faults.join(u' '));
    else
        m_state->show(Tone::Warning, headline, faults.join(u' '));
}

void AlertsPage::updateButtons()
{
    const bool isSetUp = m_checks && !isTraining()
        && (m_watcher.indexOfCluster(m_checks->profile().name) >= 0
            || m_watcher.watches(m_checks->profile().name));
    m_setUp->setText(isSetUp ? tr("Move or remove…") : tr("Set up…"));
    m_setUp->setEnabled(m_checks);
    m_setUp->setVisible(!isTraining());
    m_log->setVisible(!m_watcher.log.isEmpty());
    m_add->setEnabled(isSetUp);
    for (QPushButton *button : std::as_const(m_rowButtons))
        button->setEnabled(isSetUp && selectedTarget());
}

void AlertsPage::showLog()
{
    auto *dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Log of the watcher"));
    QPlainTextEdit *text = makeOutputTextEdit(m_theme);
    text->setAccessibleName(dialog->windowTitle());
    text->setPlainText(m_watcher.log);
    text->moveCursor(QTextCursor::End);
    dialog->setLayout(vbox({text}));
    dialog->resize(900, 500);
    dialog->open();
}

void AlertsPage::editTarget(const std::optional<Core::AlertTarget> &target)
{
    if (m_editor && m_editor->edits(target)) // its plan was refused, failed or was cancelled
        return m_editor->open();
    delete m_editor;
    QStringList takenNames;
    for (const Core::AlertTarget &other : Core::alertTargetsOf(m_watcher)) {
        if (!target || other.name() != target->name())
            takenNames << other.name();
    }
    m_editor = new TargetDialog(target, this, takenNames);
    connect(m_editor, &QDialog::accepted, this, [this, target, on = machine()] {
        emit planRequested(Core::targetChangePlanner(on, {target, m_editor->target()}));
    });
    connect(m_editor, &QDialog::rejected, this, [this] {
        m_editor->deleteLater();
        m_editor = nullptr;
    });
    m_editor->open();
}

std::optional<Core::AlertTarget> AlertsPage::selectedTarget() const
{
    const QList<Core::AlertTarget> targets = Core::alertTargetsOf(m_watcher);
    const int row = m_targetTable->table().currentSourceRow();
    return row >= 0 && row < targets.size() ? std::optional(targets[row]) : std::nullopt;
}

Core::NodeName AlertsPage::machine() const
{
    return Core::NodeName(m_checks ? m_checks->profile().watcher : QString());
}
} // namespace Gui
