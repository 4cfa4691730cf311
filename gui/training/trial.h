// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/drill.h"
#include "gui/inspector/inspectorfacts.h"
#include "gui/training/exercise.h"

#include <QObject>

#include <optional>

namespace Gui
{
// A drill on the Article cluster: causes the failure, compares the outcome with the prediction,
// and restores the cluster at the end. Main thread.
class Trial : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    void begin(const Core::Prediction &prediction, const Core::ClusterSnapshot &now,
               const QDateTime &at);
    void follow(const Core::ClusterSnapshot &snapshot, const QDateTime &at);
    void forget() { m_drill.reset(); } // for a cluster that no longer exists
    bool wasTrialStarted() const { return m_drill.has_value(); } // whether a trial has been started
    bool isTrialRunning() const { return m_drill && !m_drill->isOver(); }
    // The latest drill, or null.
    const Core::Drill *drill() const { return m_drill ? &*m_drill : nullptr; }
    InspectorFacts facts() const;

signals:
    void labStepsRequested(const QList<Gui::LabStep> &steps);

private:
    std::optional<Core::Drill> m_drill;
};
} // namespace Gui
