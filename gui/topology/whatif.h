// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"
#include "gui/topology/partseditor.h"
#include "gui/topology/simulationview.h"

#include <QFrame>
#include <QPointer>
#include <QTimer>

class QLabel;
class QMenu;
class QPushButton;
class QSlider;
class QToolButton;

namespace Gui
{
// The simulation: the user picks failures, and the topology shows the predicted events step by
// step. It never changes the cluster.
class WhatIf : public QFrame
{
    Q_OBJECT
public:
    explicit WhatIf(const Theme &theme, QWidget *parent = nullptr);

    void begin(const QMap<Core::NodeName, QPointF> &moved); // starts without any failure
    void end();
    // Updates the prediction if needed.
    void show(const ClusterView &view, const ClusterSource &source);
    void toggle(const Core::Failure &failure); // adds the failure, or removes it
    void simulate(const QList<Core::Failure> &failures); // replaces all failures
    void openPartsMenu(); // the menu of power supplies and switches
    void setStep(int step); // the number of predicted events that have happened
    int step() const { return m_step; }
    const Core::Prediction &prediction() const { return m_prediction; }
    InspectorFacts facts() const; // the whole timeline
    TopologyScene &scene() { return *m_scene; }
    SimulationView &view() { return *m_view; }
    PartsEditor &parts() { return *m_parts; }
    void setDrillAvailable(bool testable);
    void retranslate();

signals:
    void drillRequested(const QList<Core::Failure> &failures);
    void simulationEdited(); // the user changed the failures or the step
    // The supplies and switches of each machine, to be stored. The next snapshot contains them.
    void partConnectionsEdited(const QMap<Core::NodeName, Core::PartConnections> &partMap);
    void endRequested();

private:
    void buildRows();
    QToolButton *stepButton(int by);
    void fillFailureMenu(QMenu &menu);
    QMenu *temporaryMenu();
    void connectParts();
    void applyPartEdit(const Core::Part &touched); // applies the edit and simulates its loss
    void predictPartLosses(); // predicts the loss of each part
    PartFacts factsOf(const Core::Part &part, const Core::Prediction &loss) const;
    QList<Core::Failure> failuresFromPartLoss(const Core::Part &part) const;
    void predict();
    void play();
    void refresh();
    QString sentence() const; // describes the current step

    const Theme &m_theme;
    TopologyScene *m_scene;
    SimulationView *m_view;
    PartsEditor *m_parts;
    QToolButton *m_failures;
    QPushButton *m_test;
    QPushButton *m_end;
    QToolButton *m_back;
    QToolButton *m_forward;
    QSlider *m_time;
    QLabel *m_line;
    QTimer m_playTimer; // advances one step per timeout
    ClusterView m_seen;
    QPointer<const ClusterSource> m_source;
    QList<Core::Failure> m_simulated;
    Core::Prediction m_prediction;
    int m_step = 0;
};
} // namespace Gui
