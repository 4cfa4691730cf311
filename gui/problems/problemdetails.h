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

// Shows the details of a problem: its consequence, the next step, the problems that it causes, and
// its evidence.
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
    QLabel *m_title;
    QLabel *m_text;
    QLabel *m_evidenceTitle;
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
