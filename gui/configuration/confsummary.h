// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formreview.h"
#include "gui/base/theme.h"

#include <QFrame>

class QLabel;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace Gui
{
// Beside the form: the draft's version, its changes with their effects, and the buttons that end
// the draft. Main thread.
class ConfSummary : public QFrame
{
    Q_OBJECT
public:
    explicit ConfSummary(const Theme &theme, QWidget *parent = nullptr);
    // `rejected` is the number of wrong inputs, which are not in the draft.
    void show(const Core::FormReview &review, int rejected);
    // `whyNot` is the reason why the draft cannot be activated; empty if it can.
    void setDraftState(bool hasDraft, const QString &whyNot);

signals:
    void issuesRequested();
    void diffRequested();
    void discardRequested();
    void activationRequested();

private:
    void fill();
    void fillChanges();

    const Theme &m_theme;
    Core::FormReview m_review;
    int m_rejected = 0;
    QLabel *m_version;
    QLabel *m_count;
    QVBoxLayout *m_changes;
    QToolButton *m_issues;
    QToolButton *m_diff;
    QLabel *m_reason;
    QPushButton *m_discard;
    QPushButton *m_activate;
};
} // namespace Gui
