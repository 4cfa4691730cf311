// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "gui/base/clustersource.h"
#include "gui/base/theme.h"

#include <QWidget>

class QLabel;
class QVBoxLayout;

namespace Gui
{
// The check results of a plan, worst first.
class ActionFindings : public QWidget
{
    Q_OBJECT
public:
    explicit ActionFindings(const Theme &theme, QWidget *parent = nullptr);
    void setClusterName(const QString &name) { m_cluster = name; } // for quoted commands
    // Shows blockers, errors and warnings, and every result that differs from `before`.
    void showProblems(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before);
    // Shows the notes, and every result that has evidence in `source`, which may be null.
    void showDetails(const Core::ActionPlan &plan, const ClusterSource *source);
    bool isEmpty() const;

private:
    void removeRows();
    QVBoxLayout *addRow(Tone tone, QLabel *sentence);
    QVBoxLayout *addRow(const Core::Finding &finding);
    void addEvidence(QVBoxLayout &row, const Core::Finding &finding, const ClusterSource &source);

    const Theme &m_theme;
    QString m_cluster;
    QList<Core::EvidenceRef> m_quoted;
};
} // namespace Gui
