// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/training/exercisetable.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QListWidget;
class QPushButton;
class QVBoxLayout;

namespace Gui
{
class ActionNotice;

// The exercises on the training cluster. The user chooses one, starts its incident, repairs it
// and sees the remaining checks. The panel runs no query; its owner supplies the lab status.
class ExercisePanel : public QWidget
{
    Q_OBJECT
public:
    explicit ExercisePanel(const Theme &theme, QWidget *parent = nullptr);
    // Lists the exercises of that cluster. Changing the cluster discards all progress.
    void setCluster(LabCluster cluster);
    LabCluster cluster() const { return m_cluster; }
    void show(const ClusterView &view); // the latest view of the training cluster
    void setLabStatus(const LabTruth &truth);
    void showLabError(const QString &sentence); // shows why the lab could not be queried
    void setProgram(const QString &program) { m_program = program; } // used in commands to copy
    void choose(int exercise);
    bool isInProgress() const; // an exercise was started and is not solved
    void retranslate();

    struct Goal {
        QString text;
        bool reached = false;
    };
    struct Goals {
        QString title;
        QList<Goal> list; // empty if there is no exercise to show
    };
    // Returns the goals of the running exercise. After it is solved, they remain until the user has
    // seen this panel.
    Goals goals() const;

signals:
    void goalsChanged();
    void startRequested(const QList<Gui::LabStep> &steps);
    void pollingRequested(bool watched); // starts or stops polling the lab status

protected:
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Run {
        bool started = false;
        bool solved = false;
        int hints = 0; // number of hints revealed
        int answer = -1;
        Progress progress;
    };
    const Exercise &exercise() const { return exercises(m_cluster)[m_chosen]; }
    Run &run() { return m_runs[m_chosen]; }
    void listExercises();
    QWidget *buildText();
    QWidget *buildChecks();
    void start();
    void evaluateChecks();
    void fill();
    void fillHints();
    void addHint(const Hint &hint);
    void fillQuestion();
    void showFeedback();
    void fillChecks();
    QString startDisabledReason() const; // empty if the exercise can be started
    QString verdict() const;

    const Theme &m_theme;
    QString m_program;
    LabCluster m_cluster = LabCluster::Article;
    ClusterView m_view;
    std::optional<LabTruth> m_labStatus;
    QList<Run> m_runs;
    int m_chosen = 0;
    int m_current = -1; // the exercise whose incident was started last
    bool m_solvedUnseen = false; // it was solved while another page was shown
    QListWidget *m_list;
    QLabel *m_goal = nullptr;
    QVBoxLayout *m_question = nullptr;
    ActionNotice *m_feedback = nullptr;
    QVBoxLayout *m_hints = nullptr;
    QBoxLayout *m_details = nullptr; // the text and the checks
    QPushButton *m_start = nullptr;
    QPushButton *m_hint = nullptr;
    QLabel *m_verdict = nullptr;
    QVBoxLayout *m_checks = nullptr;
    QString m_errorText;
};
} // namespace Gui
