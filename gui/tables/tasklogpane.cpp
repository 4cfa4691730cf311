// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/tasklogpane.h"

#include "core/base/whendone.h"
#include "core/diagnostics/machinetools.h"
#include "gui/base/clustersource.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QScrollBar>

namespace Gui
{
using namespace std::chrono_literals;

namespace
{
constexpr auto selectionDelay = 100ms; // a held arrow key must not read every log it passes
constexpr auto runningLogInterval = 2s;
} // namespace

TaskLogPane::TaskLogPane(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_heading(textLabel()), m_text(makeOutputTextEdit(theme, this))
{
    m_heading->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_text->setObjectName(QStringLiteral("taskLog"));
    m_text->setUndoRedoEnabled(false);
    setLayout(vbox({m_heading, {m_text, 1}}, 4, {8, 4, 8, 0}));
    m_readTimer.setSingleShot(true);
    connect(&m_readTimer, &QTimer::timeout, this, &TaskLogPane::read);
    whenLanguageChanges(this, [this] {
        m_text->setAccessibleName(tr("Task log"));
        updateHeading();
    });
}

void TaskLogPane::setTask(const std::optional<Core::ClusterTask> &task, const ClusterSource *source)
{
    if (task == m_task && source == m_source)
        return;
    if (!task || !m_task || task->task.upid != m_task->task.upid) {
        m_log.reset();
        m_text->clear();
    }
    m_task = task;
    m_source = source;
    ++m_request;
    m_readTimer.start(selectionDelay);
    updateHeading();
}

void TaskLogPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_readTimer.start(selectionDelay);
}

void TaskLogPane::read()
{
    Core::MachineTools *tools = m_source ? m_source->machineTools() : nullptr;
    if (!m_task || !tools || !isVisible())
        return;
    Core::whenDone(tools->taskLog(m_task->node, m_task->task.upid), this,
                   [this, request = ++m_request](const Core::Expected<Core::TaskLog> &log) {
                       if (request == m_request)
                           showLog(log);
                   });
}

// The error is at the end, so the view follows the end unless the user has scrolled up.
void TaskLogPane::showLog(const Core::Expected<Core::TaskLog> &log)
{
    const bool unchanged = log && m_log && *m_log && (*m_log)->lines == log->lines;
    m_log = log;
    updateHeading();
    if (m_task && m_task->task.state == Core::PveTaskState::Running)
        m_readTimer.start(runningLogInterval);
    if (!log || unchanged)
        return;
    QScrollBar *bar = m_text->verticalScrollBar();
    const int position = bar->value();
    const bool atEnd = position == bar->maximum();
    m_text->setPlainText(log->lines.join(u'\n'));
    if (atEnd)
        m_text->moveCursor(QTextCursor::End);
    else
        bar->setValue(position);
}

QString TaskLogPane::heading() const
{
    if (!m_task)
        return tr("Select a task to read its log.");
    if (!m_source || !m_source->machineTools())
        return tr("A recording does not contain task logs.");
    if (!m_log)
        return tr("Reading the log from %1…").arg(m_task->node.text());
    if (!*m_log)
        return (Core::rendered(m_log->error().what) + u'\n' + m_log->error().detail).trimmed();
    return (*m_log)->truncated ? tr("%1 (end of a long log)").arg(m_task->task.upid)
                               : m_task->task.upid;
}

void TaskLogPane::updateHeading()
{
    m_heading->setText(heading());
    setStyleName(*m_heading,
                 m_log && !*m_log ? QStringLiteral("errorText") : QStringLiteral("muted"));
    m_text->setVisible(m_task.has_value());
}
} // namespace Gui
