// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/whatif.h"

#include "core/action/node/lastdrill.h"
#include "core/model/prediction/failuremodel.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/inspector/predictionfacts.h"
#include "gui/topology/simulatedtopology.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr int stepDurationMs = 1800; // long enough to read a line
} // namespace

WhatIf::WhatIf(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_scene(new TopologyScene(theme, this)),
      m_view(new SimulationView(*m_scene, this)), m_parts(new PartsEditor(*this)),
      m_failures(linkButton(this)), m_test(new QPushButton(this)), m_end(new QPushButton(this)),
      m_back(stepButton(-1)), m_forward(stepButton(1)), m_time(new QSlider(Qt::Horizontal, this)),
      m_line(textLabel())
{
    setObjectName(QStringLiteral("whatIf"));
    m_failures->setObjectName(QStringLiteral("failures"));
    QMenu *menu = attachDropDownMenu(*m_failures);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillFailureMenu(*menu); });
    m_test->setObjectName(QStringLiteral("test"));
    m_test->hide();
    connect(m_test, &QPushButton::clicked, this,
            [this] { emit drillRequested(QList(m_simulated)); });
    connect(m_end, &QPushButton::clicked, this, &WhatIf::endRequested);
    connect(m_view, &SimulationView::failureClicked, this, &WhatIf::toggle);
    connectParts();
    connect(m_time, &QSlider::valueChanged, this, [this](int step) {
        m_playTimer.stop();
        setStep(step);
        emit simulationEdited();
    });
    m_playTimer.setInterval(stepDurationMs);
    connect(&m_playTimer, &QTimer::timeout, this, [this] { setStep(m_step + 1); });
    buildRows();
    setFocusProxy(m_failures);
    retranslate();
}

void WhatIf::connectParts()
{
    connect(m_parts, &PartsEditor::changed, this, &WhatIf::applyPartEdit);
    connect(m_view, &SimulationView::dropped, m_parts, &PartsEditor::drop);
    connect(m_view, &SimulationView::partMenuRequested, this, [this](const Core::Part &part) {
        QMenu *menu = temporaryMenu();
        m_parts->fill(*menu, part);
        menu->popup(QCursor::pos());
    });
    connect(m_view, &SimulationView::partClicked, this, [this](const Core::Part &part) {
        if (part.name.isEmpty()) {
            QMenu *menu = temporaryMenu();
            m_parts->fill(*menu);
            return menu->popup(QCursor::pos());
        }
        const QList<Core::Failure> loss = failuresFromPartLoss(part);
        simulate(loss == m_simulated ? QList<Core::Failure>() : loss);
    });
}

QMenu *WhatIf::temporaryMenu()
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

void WhatIf::openPartsMenu()
{
    QMenu *menu = temporaryMenu();
    m_parts->fill(*menu);
    menu->popup(mapToGlobal(rect().center()));
}

QToolButton *WhatIf::stepButton(int by)
{
    QToolButton *button = linkButton(this);
    button->setText(by < 0 ? QStringLiteral("◀") : QStringLiteral("▶"));
    connect(button, &QToolButton::clicked, this, [this, by] { m_time->setValue(m_step + by); });
    return button;
}

void WhatIf::buildRows()
{
    m_line->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_line->setMinimumHeight(2 * QFontMetrics(m_theme.font(TextSize::Body)).lineSpacing());
    m_time->setTickPosition(QSlider::TicksBelow);
    m_time->setTickInterval(1);
    m_time->setPageStep(1);
    m_time->setMaximumWidth(200);
    QLabel *title = withText(textLabel({}, "title"), [] { return tr("Simulation"); });
    QLayout *head = hbox({{title, 1}, m_failures, m_test, m_end}, 8, {16, 8, 8, 4});
    QLayout *foot = hbox({m_back, {m_time, 1}, m_forward, {m_line, 3}}, -1, {8, 4, 16, 6});
    setLayout(vbox({head, {m_view, 1}, foot}, 0));
}

void WhatIf::begin(const QMap<Core::NodeName, QPointF> &moved)
{
    m_simulated.clear();
    m_seen = {};
    m_parts->begin();
    m_scene->setCardOffsets(moved);
    predict();
    play();
}

void WhatIf::end()
{
    m_playTimer.stop();
    m_source.clear();
}

void WhatIf::show(const ClusterView &view, const ClusterSource &source)
{
    const bool isNewSnapshot = view.snapshot != m_seen.snapshot;
    const bool atEnd = m_step == m_prediction.timeline.size();
    m_seen = view;
    m_source = &source;
    if (!isNewSnapshot)
        return refresh();
    predictPartLosses();
    predict();
    const int last = int(m_prediction.timeline.size());
    m_step = atEnd ? last : std::min(m_step, last);
    refresh();
}

void WhatIf::predict()
{
    m_prediction = m_simulated.isEmpty() || !m_seen.snapshot
        ? Core::Prediction()
        : Core::FailureModel(*m_seen.snapshot, m_seen.replication).predict(m_simulated);
}

void WhatIf::toggle(const Core::Failure &failure)
{
    QList<Core::Failure> next = m_simulated;
    if (!next.removeAll(failure))
        next << failure;
    simulate(next);
}

void WhatIf::simulate(const QList<Core::Failure> &failures)
{
    m_simulated = failures;
    predict();
    play();
    emit simulationEdited();
}

// ---- power supplies and switches

QList<Core::Failure> WhatIf::failuresFromPartLoss(const Core::Part &part) const
{
    if (!m_seen.snapshot)
        return {};
    for (const Core::SharedPart &sharedPart :
         Core::sharedParts(*m_seen.snapshot, Core::kindOf(*m_seen.snapshot))) {
        if (sharedPart.part == part)
            return sharedPart.failures;
    }
    return {};
}

// Shows the edit before it is stored. The next snapshot confirms it, unless it was refused.
void WhatIf::applyPartEdit(const Core::Part &touched)
{
    if (!m_seen.snapshot)
        return;
    Core::ClusterSnapshot next = *m_seen.snapshot;
    const QMap<Core::NodeName, Core::PartConnections> partMap = m_parts->drawn().partMap();
    for (Core::Machine &machine : next.machines)
        machine.on = partMap.value(machine.name, machine.on);
    m_seen.snapshot = std::make_shared<const Core::ClusterSnapshot>(std::move(next));
    predictPartLosses();
    simulate(failuresFromPartLoss(touched));
    emit partConnectionsEdited(partMap);
}

PartFacts WhatIf::factsOf(const Core::Part &part, const Core::Prediction &loss) const
{
    PartFacts facts;
    facts.part = part;
    const Core::DrawnParts &drawn = m_parts->drawn();
    for (const Core::PartUser &attachedDevice : drawn.consumersOf(part))
        facts.attachedDevices << PartUserFacts{attachedDevice,
                                               m_parts->deviceLabel(part, attachedDevice)};
    if (facts.attachedDevices.isEmpty()) {
        facts.note = tr("Drag connected devices here");
    } else if (!loss.failures.isEmpty()) {
        facts.note = Core::rendered(Core::outcomeSummary(loss));
        facts.tone = toneOf(loss.state);
    } else if (drawn.isSinglePointOfFailure(part)) {
        facts.note = tr("Unknown: a machine is unreachable");
        facts.tone = Tone::Unknown;
    } else {
        facts.note = tr("Not a single point of failure");
        facts.tone = Tone::Ok;
    }
    return facts;
}

void WhatIf::predictPartLosses()
{
    m_parts->show(*m_seen.snapshot);
    QList<PartFacts> all;
    for (const Core::Part &part : m_parts->drawn().parts()) {
        const QList<Core::Failure> loss = failuresFromPartLoss(part);
        all << factsOf(
            part,
            loss.isEmpty()
                ? Core::Prediction()
                : Core::FailureModel(*m_seen.snapshot, m_seen.replication).predict(loss));
    }
    PartFacts addPlaceholder;
    addPlaceholder.note = tr("Add a power supply or switch…");
    const bool live = m_source && !m_source->replay(); // a recording cannot be edited
    m_scene->showParts(live ? all << addPlaceholder : all);
}

// Plays from the moment of the failure, or jumps to the end if animations are turned off.
void WhatIf::play()
{
    const bool skipAnimation = m_theme.reduceMotion();
    setStep(skipAnimation ? int(m_prediction.timeline.size()) : 0);
    if (!skipAnimation && !m_prediction.timeline.isEmpty())
        m_playTimer.start();
}

void WhatIf::setStep(int step)
{
    const int last = int(m_prediction.timeline.size());
    m_step = std::clamp(step, 0, last);
    if (m_step == last)
        m_playTimer.stop();
    refresh();
}

void WhatIf::refresh()
{
    const QSignalBlocker partMap(m_time);
    const int last = int(m_prediction.timeline.size());
    m_time->setRange(0, last);
    m_time->setValue(m_step);
    m_time->setEnabled(last > 0);
    m_test->setEnabled(Core::drillOf(m_simulated).has_value());
    m_back->setEnabled(m_step > 0);
    m_forward->setEnabled(m_step < last);
    m_line->setText(sentence());
    if (!m_source || !m_seen.snapshot)
        return;
    const SimulatedTopology picture = simulatedTopology(m_prediction, m_step, m_seen, *m_source);
    m_scene->show(picture.cards, picture.links);
}

QString WhatIf::sentence() const
{
    if (m_simulated.isEmpty())
        return tr("Click a node, a BMC, a link or the quorum server to simulate its failure.");
    if (m_step == 0)
        return tr("Failure: %1").arg(Core::rendered(Core::sentenceOf(m_simulated)));
    const Core::Consequence &line = m_prediction.timeline[m_step - 1];
    const QString time = Core::rendered(Core::timeRangeText(line));
    const QString eventSentence = Core::rendered(Core::sentenceOf(line));
    return time.isEmpty() ? eventSentence : tr("After %1: %2").arg(time, eventSentence);
}

InspectorFacts WhatIf::facts() const
{
    InspectorFacts facts;
    facts.title = tr("Simulation");
    if (m_simulated.isEmpty()) {
        facts.note = tr("Select a failure to see the predicted events.");
        return facts;
    }
    facts.tone = toneOf(m_prediction.state);
    facts.badge = toneDisplayName(facts.tone);
    facts.note = outcomeLine(m_prediction);
    facts.facts = timelineFacts(m_prediction);
    for (int i = 0; i < facts.facts.size(); ++i)
        facts.facts[i].tone = toneOf(m_prediction.timeline[i].state);
    return facts;
}

void WhatIf::fillFailureMenu(QMenu &menu)
{
    qDeleteAll(menu.findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
    menu.clear();
    QList<Core::Failure> all = m_seen.snapshot
        ? Core::FailureModel(*m_seen.snapshot, m_seen.replication).single()
        : QList<Core::Failure>();
    for (const Core::Failure &failure : std::as_const(m_simulated)) {
        if (!all.contains(failure)) // it has since failed in the real cluster
            all << failure;
    }
    for (const Core::Failure &failure : std::as_const(all)) {
        QAction *action = menu.addAction(Core::rendered(Core::sentenceOf({failure})));
        action->setCheckable(true);
        action->setChecked(m_simulated.contains(failure));
        connect(action, &QAction::triggered, this, [this, failure] { toggle(failure); });
    }
    if (!m_seen.snapshot)
        return;
    for (const Core::SharedPart &sharedPart :
         Core::sharedParts(*m_seen.snapshot, Core::kindOf(*m_seen.snapshot))) {
        const Core::Prediction loss{sharedPart.failures, {}, {}, {}, sharedPart.part.name};
        menu.addAction(menuText(Core::rendered(Core::sentenceOf(loss))), this,
                       [this, failures = sharedPart.failures] { simulate(failures); });
    }
    if (m_source && !m_source->replay())
        m_parts->fill(*menu.addMenu(tr("Power supplies and switches")));
}

void WhatIf::setDrillAvailable(bool testable)
{
    m_test->setVisible(testable);
}

void WhatIf::retranslate()
{
    m_failures->setText(tr("Failures ▾"));
    m_failures->setToolTip(tr("Select one or more failures"));
    m_failures->setAccessibleName(tr("Failures"));
    m_test->setText(tr("Run as a drill…"));
    m_test->setToolTip(
        tr("Opens a plan that cuts the power or the network of one node on this cluster"));
    m_end->setText(tr("Exit simulation"));
    m_end->setToolTip(tr("Return to the live topology (Esc)"));
    m_back->setAccessibleName(tr("Previous step"));
    m_forward->setAccessibleName(tr("Next step"));
    m_time->setAccessibleName(tr("Time since the failure"));
    m_view->setAccessibleName(tr("Topology during the simulated failure"));
    m_parts->retranslate();
    if (m_seen.snapshot)
        predictPartLosses();
    refresh();
}
} // namespace Gui
