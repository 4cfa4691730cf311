// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/alerttargets.h"
#include "core/setup/setupchecks.h"
#include "gui/base/subject.h"

#include <QPointer>
#include <QWidget>

class QPushButton;

namespace Gui
{
class ActionNotice;
class SentAlertModel;
class TablePage;
class TargetDialog;
class TargetModel;
class Theme;

// The watcher of the current cluster, its targets, and the alerts that were sent or are waiting.
class AlertsPage : public QWidget
{
    Q_OBJECT
public:
    explicit AlertsPage(const Theme &theme, QWidget *parent = nullptr);

    void setChecks(Core::SetupChecks *checks); // null for a recording, or if no cluster is open
    void poll(); // reads the watcher again, if the page is visible
    // The watcher that is shown for the training cluster; unset if none runs.
    void setTrainingWatcher(const std::optional<Core::WatcherState> &state,
                            const QString &alertFile);

signals:
    void planRequested(const Core::Planner &planner);
    void setupRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    QLayout *buildTargetButtons();
    void refresh();
    bool isTraining() const;
    void showState();
    void showTrainingState();
    void showRunningState(const QStringList &unreachable);
    void updateButtons();
    void showLog();
    void editTarget(const std::optional<Core::AlertTarget> &target);
    std::optional<Core::AlertTarget> selectedTarget() const;
    Core::NodeName machine() const;

    const Theme &m_theme;
    QPointer<Core::SetupChecks> m_checks;
    Core::WatcherState m_watcher; // empty until the watcher has been read
    std::optional<Core::WatcherState> m_trainingWatcher;
    QString m_trainingAlertFile;
    Selection m_selection; // a separate selection, because the rows are not cluster subjects
    ActionNotice *m_state;
    QPushButton *m_log;
    QPushButton *m_setUp;
    QPushButton *m_add = nullptr;
    QList<QPushButton *> m_rowButtons;
    TargetModel *m_targets;
    SentAlertModel *m_sent;
    TablePage *m_targetTable;
    TablePage *m_sentTable;
    // Kept, with the user's input, until the target has been saved on the watcher.
    QPointer<TargetDialog> m_editor;
    QTimer m_poll;
};
} // namespace Gui
