// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/subject.h"
#include "gui/training/exercise.h"

#include <QObject>

namespace Gui
{
// An action that injects a fault on the training cluster, or repairs an existing fault.
struct FaultOffer {
    Subject subject;
    QString text; // "Unplug"
    QString title; // with the object: "Pull the plug of node1"
    QList<LabStep> steps;
};

// The faults that the machines and links of the training cluster offer. The lab's own status
// decides between a fault and its repair, because the cluster takes up to a minute to notice one.
class TrainingFaults : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    void setStatus(const LabTruth &status);
    // Requests the status when a link changes, since faults can also come from the command line.
    void follow(const Core::ClusterSnapshot &snapshot);
    // Returns an empty list until the lab status is known.
    QList<FaultOffer> offers(const Core::ClusterSnapshot &snapshot) const;

signals:
    void changed();
    void statusRequested();
    void stepsRequested(const QList<Gui::LabStep> &steps);
    void failed(const QString &reason);

private:
    FaultOffer offerFor(const Core::Link &link, const Core::ClusterSnapshot &snapshot) const;

    QMap<QString, bool> m_plugged; // by machine; empty if the status is unknown
    QSet<QString> m_cut;
    LabCluster m_cluster = LabCluster::Article;
    QList<Core::Link> m_links;
};
} // namespace Gui
