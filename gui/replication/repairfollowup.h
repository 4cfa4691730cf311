// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "core/plan/plan.h"

#include <QWidget>

namespace Gui
{
// The follow-up work of split brains, one card each: unfinished repairs, saved copies, and warnings
// about lost writes. It changes nothing itself, and requests plans by signals.
class RepairFollowUp : public QWidget
{
    Q_OBJECT
public:
    struct Copy {
        Core::SavedVersion version;
        Core::Message current; // dates the data that a restore would replace
        friend bool operator==(const Copy &, const Copy &) = default;
    };
    struct Items {
        QList<Core::ResourceName> unfinished;
        QList<Copy> copies; // the recommended ones first
        Core::Problems warnings;
        bool isEmpty() const
        {
            return unfinished.isEmpty() && copies.isEmpty() && warnings.isEmpty();
        }
        friend bool operator==(const Items &, const Items &) = default;
    };
    // `fromAuditLog`: unfinished repairs that the nodes have no record of.
    static Items collectFollowUpItems(const Core::ClusterSnapshot &snapshot,
                                      const QList<Core::ResourceName> &fromAuditLog);

    explicit RepairFollowUp(const Items &items, QWidget *parent = nullptr);

signals:
    void finishRequested(const Core::ResourceName &resource);
    void newPlanRequested(const Core::Planner &planner);

private:
    QWidget *unfinishedCard(const Core::ResourceName &resource);
    QWidget *savedCopyCard(const Copy &copy);
    QWidget *warningCard(const Core::Problem &notice);
    QWidget *planButton(const QString &name, const QString &text, const Core::Planner &planner);
};
} // namespace Gui
