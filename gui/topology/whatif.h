// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "gui/inspector/inspectorfacts.h"
#include "gui/topology/partseditor.h"
#include "gui/topology/supposedview.h"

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
// "What if…": a person names what fails, and the picture shows step by step what the failure model
// says would come of it. All of it looks supposed, and nothing can be done to it.
class WhatIf : public QFrame
{
    Q_OBJECT
public:
    explicit WhatIf(const Theme &theme, QWidget *parent = nullptr);

    void begin(const QMap<Core::NodeName, QPointF> &moved); // nothing fails yet
    void end();
    void show(const ClusterView &view, const ClusterSource &source); // foretold anew when it has to
    void toggle(const Core::Failure &failure); // it fails as well, or no longer
    void setStep(int step); // how many lines of the timeline have come true
    int step() const { return m_step; }
    const Core::Foretold &foretold() const { return m_foretold; }
    InspectorFacts facts() const; // the whole timeline
    TopologyScene &scene() { return *m_scene; }
    SupposedView &view() { return *m_view; }
    PartsEditor &parts() { return *m_parts; }
    void setTryable(bool tryable); // where a person may make it happen
    void setTestable(bool testable); // where a failover can be tested for real, by a plan
    std::optional<Core::Verb> drill() const; // that tests just what is supposed; none: none does
    void retranslate();

signals:
    void tryWanted(); // what is supposed, for real
    void testWanted(); // drill()
    void touched(); // by a person: what fails, or the time
    // What machines hang on, by a person: to be kept, and to come back in the snapshot.
    void partsDrawn(const QMap<Core::NodeName, Core::HangsOn> &told);
    void acceptedRisksChanged(const QStringList &ids); // to be stored, likewise
    void endWanted();

private:
    void buildRows();
    QToolButton *stepButton(int by);
    void fillFailures(QMenu &menu);
    void fillRisks(QMenu &menu);
    void connectParts();
    void takeParts(const Core::Part &touched); // what was drawn is so, and this one fails
    void lookAtParts(); // what comes of the loss of each
    PartFacts factsOf(const Core::Part &part, const Core::Foretold &loss) const;
    QList<Core::Failure> lossOf(const Core::Part &part) const;
    void suppose(const QList<Core::Failure> &failures); // these, and no other
    void foretell();
    void play();
    void refresh();
    QString sentence() const; // of the step

    const Theme &m_theme;
    TopologyScene *m_scene;
    SupposedView *m_view;
    PartsEditor *m_parts;
    QToolButton *m_failures;
    QPushButton *m_try;
    QPushButton *m_test;
    QPushButton *m_end;
    QToolButton *m_back;
    QToolButton *m_forth;
    QSlider *m_time;
    QLabel *m_line;
    QTimer m_film; // a step each
    ClusterView m_seen;
    QPointer<const ClusterSource> m_source;
    QList<Core::Failure> m_supposed;
    Core::Foretold m_foretold;
    int m_step = 0;
};
} // namespace Gui
