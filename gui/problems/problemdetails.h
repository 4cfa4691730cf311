// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problemrows.h"
#include "core/monitor/clustermonitor.h"

#include <QFrame>

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QToolButton;

namespace Gui
{
class ClusterSource;
class Theme;

// Shows a problem as its cause, its effect and its fix. The evidence and the ids are folded.
class ProblemDetails : public QFrame
{
    Q_OBJECT
public:
    explicit ProblemDetails(const Theme &theme, QWidget *parent = nullptr);

    void show(const Core::ProblemRow &row, const ClusterSource &source, const QString &incident);

signals:
    void acceptRequested();
    void reopenRequested();
    void fixRequested();
    void abandonRequested();
    void incidentRequested(const QString &id);
    void manualRequested();

private:
    struct Section {
        explicit Section(const QString &name);
        void show(const QString &content) const; // hides the section if it is empty

        QLabel *heading;
        QLabel *text;
    };

    void updateFold();

    QLabel *m_title;
    QLabel *m_text;
    Section m_cause;
    Section m_effect;
    Section m_steps;
    QToolButton *m_fold;
    QWidget *m_folded;
    QLabel *m_ids;
    QPlainTextEdit *m_evidence;
    QLabel *m_source;
    QToolButton *m_incident;
    QToolButton *m_manual;
    QPushButton *m_accept;
    QPushButton *m_abandon;
    QPushButton *m_fix;
    QString m_incidentId;
    bool m_isAccepted = false;
};
} // namespace Gui
