// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/whatif.h"

#include "core/action/node/lastdrill.h"
#include "core/model/designrisks.h"
#include "core/model/failuremodel.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/inspector/foretoldfacts.h"
#include "gui/topology/supposed.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr int stepLasts = 1800; // ms; a line is read meanwhile
} // namespace

WhatIf::WhatIf(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_scene(new TopologyScene(theme, this)),
      m_view(new SupposedView(*m_scene, this)), m_parts(new PartsEditor(*this)),
      m_failures(linkButton(this)), m_try(new QPushButton(this)), m_test(new QPushButton(this)),
      m_end(new QPushButton(this)), m_back(stepButton(-1)), m_forth(stepButton(1)),
      m_time(new QSlider(Qt::Horizontal, this)), m_line(textLabel())
{
    setObjectName(QStringLiteral("whatIf"));
    m_failures->setObjectName(QStringLiteral("failures"));
    QMenu *menu = menuBelow(*m_failures);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillFailures(*menu); });
    m_try->setObjectName(QStringLiteral("try"));
    m_try->hide();
    connect(m_try, &QPushButton::clicked, this, &WhatIf::tryWanted);
    m_test->setObjectName(QStringLiteral("test"));
    m_test->hide();
    connect(m_test, &QPushButton::clicked, this, &WhatIf::testWanted);
    connect(m_end, &QPushButton::clicked, this, &WhatIf::endWanted);
    connect(m_view, &SupposedView::pointedAt, this, &WhatIf::toggle);
    connectParts();
    connect(m_time, &QSlider::valueChanged, this, [this](int step) {
        m_film.stop();
        setStep(step);
        emit touched();
    });
    m_film.setInterval(stepLasts);
    connect(&m_film, &QTimer::timeout, this, [this] { setStep(m_step + 1); });
    buildRows();
    setFocusProxy(m_failures);
    retranslate();
}

void WhatIf::connectParts()
{
    connect(m_parts, &PartsEditor::changed, this, &WhatIf::takeParts);
    connect(m_view, &SupposedView::dropped, m_parts, &PartsEditor::drop);
    const auto menuAt = [this](const auto &fill) {
        auto *menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fill(*menu);
        menu->popup(QCursor::pos());
    };
    connect(m_view, &SupposedView::partMenuWanted, this, [this, menuAt](const Core::Part &part) {
        menuAt([&](QMenu &menu) { m_parts->fill(menu, part); });
    });
    connect(m_view, &SupposedView::partPointedAt, this, [this, menuAt](const Core::Part &part) {
        if (part.name.isEmpty())
            return menuAt([this](QMenu &menu) { m_parts->fill(menu); });
        const QList<Core::Failure> loss = lossOf(part);
        suppose(loss == m_supposed ? QList<Core::Failure>() : loss);
    });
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
    QLabel *title = worded(textLabel({}, "title"),
                           [] { return tr("Supposed, not the state of the cluster"); });
    QLayout *head = inRow({{title, 1}, m_failures, m_try, m_test, m_end}, 8, {16, 8, 8, 4});
    QLayout *foot = inRow({m_back, {m_time, 1}, m_forth, {m_line, 3}}, -1, {8, 4, 16, 6});
    setLayout(inColumn({head, {m_view, 1}, foot}, 0));
}

void WhatIf::begin(const QMap<Core::NodeName, QPointF> &moved)
{
    m_supposed.clear();
    m_seen = {};
    m_parts->begin();
    m_scene->setMoved(moved);
    foretell();
    play();
}

void WhatIf::end()
{
    m_film.stop();
    m_source.clear();
}

void WhatIf::show(const ClusterView &view, const ClusterSource &source)
{
    const bool news = view.snapshot != m_seen.snapshot;
    const bool atEnd = m_step == m_foretold.timeline.size();
    m_seen = view;
    m_source = &source;
    if (!news)
        return refresh();
    lookAtParts();
    foretell();
    const int last = int(m_foretold.timeline.size());
    m_step = atEnd ? last : std::min(m_step, last);
    refresh();
}

void WhatIf::foretell()
{
    m_foretold = m_supposed.isEmpty() || !m_seen.snapshot
        ? Core::Foretold()
        : Core::FailureModel(*m_seen.snapshot, m_seen.replication).foretell(m_supposed);
}

void WhatIf::toggle(const Core::Failure &failure)
{
    QList<Core::Failure> next = m_supposed;
    if (!next.removeAll(failure))
        next << failure;
    suppose(next);
}

void WhatIf::suppose(const QList<Core::Failure> &failures)
{
    m_supposed = failures;
    foretell();
    play();
    emit touched();
}

// ---- what machines share

QList<Core::Failure> WhatIf::lossOf(const Core::Part &part) const
{
    if (!m_seen.snapshot)
        return {};
    for (const Core::SharedPart &one :
         Core::sharedParts(*m_seen.snapshot, Core::kindOf(*m_seen.snapshot))) {
        if (one.part == part)
            return one.failures;
    }
    return {};
}

// The picture does not wait for the file: the next snapshot says the same, unless it was refused.
void WhatIf::takeParts(const Core::Part &touched)
{
    if (!m_seen.snapshot)
        return;
    Core::ClusterSnapshot next = *m_seen.snapshot;
    const QMap<Core::NodeName, Core::HangsOn> told = m_parts->drawn().told();
    for (Core::Machine &machine : next.machines)
        machine.on = told.value(machine.name, machine.on);
    m_seen.snapshot = std::make_shared<const Core::ClusterSnapshot>(std::move(next));
    lookAtParts();
    suppose(lossOf(touched));
    emit partsDrawn(told);
}

PartFacts WhatIf::factsOf(const Core::Part &part, const Core::Foretold &loss) const
{
    PartFacts facts;
    facts.part = part;
    const Core::DrawnParts &drawn = m_parts->drawn();
    for (const Core::Hanger &hanger : drawn.hangersOf(part))
        facts.hangers << HangerFacts{hanger, m_parts->nameOn(part, hanger)};
    if (facts.hangers.isEmpty()) {
        facts.note = tr("Drag here what hangs on it");
    } else if (!loss.failures.isEmpty()) {
        facts.note = Core::rendered(Core::outcomeOf(loss));
        facts.tone = toneOf(loss.state);
    } else if (drawn.isOnlyOneOf(part)) {
        facts.note = tr("not known while a machine does not answer");
        facts.tone = Tone::Unknown;
    } else {
        facts.note = tr("nothing else fails with it");
        facts.tone = Tone::Ok;
    }
    return facts;
}

void WhatIf::lookAtParts()
{
    m_parts->show(*m_seen.snapshot);
    QList<PartFacts> all;
    for (const Core::Part &part : m_parts->drawn().parts()) {
        const QList<Core::Failure> loss = lossOf(part);
        all << factsOf(
            part,
            loss.isEmpty()
                ? Core::Foretold()
                : Core::FailureModel(*m_seen.snapshot, m_seen.replication).foretell(loss));
    }
    PartFacts adds;
    adds.note = tr("Power supply or switch…");
    const bool live = m_source && !m_source->replay(); // a recording is kept as it was
    m_scene->showParts(live ? all << adds : all);
}

// From the moment of the failure on; at once to the end for a person who wants no movement.
void WhatIf::play()
{
    const bool still = m_theme.reduceMotion();
    setStep(still ? int(m_foretold.timeline.size()) : 0);
    if (!still && !m_foretold.timeline.isEmpty())
        m_film.start();
}

void WhatIf::setStep(int step)
{
    const int last = int(m_foretold.timeline.size());
    m_step = std::clamp(step, 0, last);
    if (m_step == last)
        m_film.stop();
    refresh();
}

void WhatIf::refresh()
{
    const QSignalBlocker told(m_time);
    const int last = int(m_foretold.timeline.size());
    m_time->setRange(0, last);
    m_time->setValue(m_step);
    m_time->setEnabled(last > 0);
    m_try->setEnabled(!m_supposed.isEmpty());
    m_test->setEnabled(drill().has_value());
    m_back->setEnabled(m_step > 0);
    m_forth->setEnabled(m_step < last);
    m_line->setText(sentence());
    if (!m_source || !m_seen.snapshot)
        return;
    const Supposed picture = supposed(m_foretold, m_step, m_seen, *m_source);
    m_scene->show(picture.cards, picture.links);
}

QString WhatIf::sentence() const
{
    if (m_supposed.isEmpty())
        return tr("Click what fails: a node, its BMC, its end of the cluster network, the "
                  "replication, the quorum server.");
    if (m_step == 0)
        return tr("Now: %1").arg(Core::rendered(Core::sentenceOf(m_supposed)));
    const Core::Consequence &line = m_foretold.timeline[m_step - 1];
    const QString time = Core::rendered(Core::timeOf(line));
    const QString words = Core::rendered(Core::sentenceOf(line));
    return time.isEmpty() ? words : tr("After %1: %2").arg(time, words);
}

InspectorFacts WhatIf::facts() const
{
    InspectorFacts facts;
    facts.title = tr("What if…");
    if (m_supposed.isEmpty()) {
        facts.note = tr("What comes of it is listed here, with its times.");
        return facts;
    }
    facts.tone = toneOf(m_foretold.state);
    facts.badge = toneWord(facts.tone);
    facts.note = outcomeLine(m_foretold);
    facts.facts = timelineFacts(m_foretold);
    for (int i = 0; i < facts.facts.size(); ++i)
        facts.facts[i].tone = toneOf(m_foretold.timeline[i].state);
    return facts;
}

void WhatIf::fillFailures(QMenu &menu)
{
    qDeleteAll(menu.findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
    menu.clear();
    QList<Core::Failure> all = m_seen.snapshot
        ? Core::FailureModel(*m_seen.snapshot, m_seen.replication).single()
        : QList<Core::Failure>();
    for (const Core::Failure &failure : std::as_const(m_supposed)) {
        if (!all.contains(failure)) // it has failed really meanwhile
            all << failure;
    }
    for (const Core::Failure &failure : std::as_const(all)) {
        QAction *action = menu.addAction(Core::rendered(Core::sentenceOf({failure})));
        action->setCheckable(true);
        action->setChecked(m_supposed.contains(failure));
        connect(action, &QAction::triggered, this, [this, failure] { toggle(failure); });
    }
    if (!m_seen.snapshot)
        return;
    for (const Core::SharedPart &one :
         Core::sharedParts(*m_seen.snapshot, Core::kindOf(*m_seen.snapshot))) {
        const Core::Foretold loss{one.failures, {}, {}, {}, one.part.name};
        menu.addAction(menuText(Core::rendered(Core::sentenceOf(loss))), this,
                       [this, failures = one.failures] { suppose(failures); });
    }
    if (m_source && !m_source->replay())
        m_parts->fill(*menu.addMenu(tr("Power supplies and switches")));
    if (!m_seen.health.designRisks.isEmpty())
        fillRisks(*menu.addMenu(tr("Design risks")));
}

void WhatIf::fillRisks(QMenu &menu)
{
    for (const Core::Foretold &risk : std::as_const(m_seen.health.designRisks)) {
        QMenu *actions = menu.addMenu(menuText(Core::rendered(Core::sentenceOf(risk))));
        actions->addAction(tr("Simulate"), this,
                           [this, failures = risk.failures] { suppose(failures); });
        QAction *accept = actions->addAction(tr("Accept this risk"));
        accept->setCheckable(true);
        accept->setChecked(risk.accepted);
        accept->setEnabled(m_source && !m_source->replay());
        connect(accept, &QAction::triggered, this,
                [this, id = Core::riskId(risk.failures)](bool accepted) {
                    QStringList ids = m_seen.snapshot->acceptedRisks;
                    ids.removeAll(id);
                    if (accepted)
                        ids << id;
                    emit acceptedRisksChanged(ids);
                });
    }
}

void WhatIf::setTryable(bool tryable)
{
    m_try->setVisible(tryable);
}

void WhatIf::setTestable(bool testable)
{
    m_test->setVisible(testable);
}

std::optional<Core::Verb> WhatIf::drill() const
{
    return Core::drillOf(m_supposed);
}

void WhatIf::retranslate()
{
    m_failures->setText(tr("What fails ▾"));
    m_failures->setToolTip(tr("All that can fail, one or several at once"));
    m_failures->setAccessibleName(tr("What fails"));
    m_try->setText(tr("Try it"));
    m_try->setToolTip(tr("Break just that on the training cluster, and compare"));
    m_test->setText(tr("Test it…"));
    m_test->setToolTip(tr("One node alone: cut its power or its network on purpose, after a plan "
                          "that checks whether the cluster survives it"));
    m_end->setText(tr("End"));
    m_end->setToolTip(tr("Back to the state of the cluster (Esc)"));
    m_back->setAccessibleName(tr("One step back"));
    m_forth->setAccessibleName(tr("One step on"));
    m_time->setAccessibleName(tr("Time since the failure"));
    m_view->setAccessibleName(tr("What would be; the inspector tells it in words"));
    m_parts->retranslate();
    if (m_seen.snapshot)
        lookAtParts();
    refresh();
}
} // namespace Gui
