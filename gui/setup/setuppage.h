// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupchecks.h"
#include "gui/base/theme.h"

#include <QPointer>
#include <QWidget>

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QToolButton;

namespace Gui
{
class ActionCenter;
class ActionFindings;
class ActionNotice;
class NodeRecordView;
class SetupForm;
class SetupJob;
class StageList;

// The stages of the setup beside the selected one: its state, its settings and its next plan.
class SetupPage : public QWidget
{
    Q_OBJECT
public:
    explicit SetupPage(const Theme &theme, QWidget *parent = nullptr);

    // Lets the page continue confirmed jobs and make room for the sheet. `center` must outlive the
    // page.
    void setActionCenter(ActionCenter &center);
    // `checks` is null if the cluster has no setup. The call is cheap if `checks` has not changed.
    void show(Core::SetupChecks *checks, const Core::SnapshotPtr &snapshot);
    void applySettingsTo(Core::ClusterProfile &profile) const;
    // Runs the checks again and selects the stage. A repair is listed only after the checks have
    // found something to repair.
    void showStage(const QString &id);
    // Stores a password that the user entered elsewhere, so that the Fencing stage does not ask
    // again.
    void rememberBmcPassword(const QString &cluster, const Core::NodeName &node,
                             const QString &password);

signals:
    void planRequested(const Core::Planner &planner);
    void replacementRequested(const Core::Stage &stage, const Core::BmcPasswords &passwords);
    void saveRequested(); // requests saving the edited, valid settings

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *buildDetails();
    QLayout *buildButtons();
    const Core::StageStatus &selected() const;
    void listStages();
    void selectPendingStage();
    void onChecksFinished();
    void loadSettings();
    void refresh();
    void arrangeCards();
    void refreshProgress();
    void refreshState();
    void refreshButtons();
    QString stepsText() const;
    QString settingsError() const;
    void requestPlan(Core::StageDirection direction);

    const Theme &m_theme;
    QPointer<Core::SetupChecks> m_checks;
    QList<Core::StageStatus> m_stages; // the setup stages, then the applicable repairs
    QString m_pendingStage; // to select after the next check
    Core::SnapshotPtr m_snapshot;
    QString m_cluster; // the cluster for which the initial stage was selected
    bool m_selectedWasReady = false;
    QLabel *m_unavailable;
    SetupJob *m_job = nullptr;
    QPointer<QWidget> m_sheetHost;
    QLabel *m_progress;
    QLabel *m_jobStatus;
    StageList *m_list;
    QWidget *m_listCard;
    QWidget *m_details = nullptr;
    QLabel *m_title = nullptr;
    QLabel *m_purpose = nullptr;
    ActionNotice *m_state = nullptr;
    ActionFindings *m_notes = nullptr;
    ActionFindings *m_findings = nullptr;
    SetupForm *m_form = nullptr;
    QLabel *m_error = nullptr;
    NodeRecordView *m_record = nullptr;
    QToolButton *m_commands = nullptr;
    QPlainTextEdit *m_steps = nullptr;
    QList<QToolButton *> m_exports;
    QPushButton *m_undo = nullptr;
    QPushButton *m_check = nullptr;
    QPushButton *m_primary = nullptr;
};
} // namespace Gui
