// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvetoolbar.h"

#include "gui/base/svgdrawing.h"
#include "gui/base/switcher.h"
#include "gui/base/widgets.h"
#include "gui/base/wrappingrow.h"

#include <QComboBox>
#include <QToolButton>

namespace Gui
{
int CurveToolbar::rangeCovering(double seconds)
{
    size_t range = 0;
    while (range + 1 < ranges.size() && double(ranges[range].count()) < seconds)
        ++range;
    return int(range);
}

CurveToolbar::CurveToolbar(QWidget *parent)
    : QWidget(parent), m_subjects(new QComboBox(this)), m_groups(new QComboBox(this)),
      m_ranges(new Switcher(int(ranges.size()) + 1, this)), m_live(new QToolButton(this)),
      m_export(linkButton(this))
{
    m_live->setProperty("role", QStringLiteral("segment"));
    m_live->setCheckable(true);
    m_live->setFocusPolicy(Qt::StrongFocus);
    for (QComboBox *choice : {m_subjects, m_groups}) {
        choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        choice->setMinimumWidth(96); // long names must not widen the page
    }
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_ranges->layout()->setSpacing(0);
    auto *controls
        = new WrappingRow(hbox({m_subjects, m_groups}, 6), hbox({m_ranges, m_live, m_export}, 6));
    setLayout(hbox({controls}, 0, {8, 0, 0, 0}));
    connect(m_groups, &QComboBox::activated, this,
            [this](int index) { emit groupChosen(m_listedGroups[index]); });
    connect(m_subjects, &QComboBox::activated, this,
            [this](int index) { emit subjectChosen(index > 0 ? m_listed[index] : QString()); });
    connect(m_ranges, &Switcher::chosen, this,
            [this](int choice) { emit rangeChosen(choice + resyncRange); });
    connect(m_live, &QToolButton::clicked, this, &CurveToolbar::liveChosen);
    connect(m_export, &QToolButton::clicked, this, &CurveToolbar::exportRequested);
}

void CurveToolbar::setState(const State &state)
{
    QStringList listed{tr("All resources")};
    if (state.group == CurveGroup::Interfaces)
        listed = {tr("All interfaces")};
    else if (state.group == CurveGroup::ReplicaAge)
        listed = {tr("Oldest replica")};
    else if (state.group == CurveGroup::TransferTime)
        listed = {tr("Longest transfer")};
    else if (state.group == CurveGroup::Resilver)
        listed = {tr("All pools")};
    listed << state.subjects;
    if (!state.subject.isEmpty() && !state.subjects.contains(state.subject))
        listed << state.subject; // it has no history yet
    if (listed != m_listed) { // refilling would disturb an open list
        m_listed = listed;
        m_subjects->clear();
        m_subjects->addItems(listed);
    }
    m_subjects->setCurrentIndex(state.subject.isEmpty() ? 0
                                                        : int(listed.lastIndexOf(state.subject)));
    listGroups(state.groups, state.group);
    m_ranges->setChoiceVisible(0, state.offersResync);
    m_ranges->choose(state.range - resyncRange);
    m_live->setChecked(state.live);
    updateVisibleRanges();
}

void CurveToolbar::listGroups(QList<CurveGroup> groups, CurveGroup current)
{
    if (!groups.contains(current))
        groups << current;
    if (groups != m_listedGroups) {
        m_listedGroups = groups;
        m_groups->clear();
        for (const CurveGroup group : std::as_const(groups))
            m_groups->addItem(curveGroupName(group));
    }
    m_groups->setCurrentIndex(int(groups.indexOf(current)));
}

void CurveToolbar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    updateVisibleRanges();
}

// Shows only every other range when space is short, as when an action sheet is open.
void CurveToolbar::updateVisibleRanges()
{
    constexpr int roomForAll = 860; // px
    for (int range = 0; range < int(ranges.size()); ++range) {
        const int choice = range - resyncRange;
        const bool essential = range > 0 && range % 2 == 0; // 1 h, 24 h, 30 d
        m_ranges->setChoiceVisible(
            choice, width() >= roomForAll || essential || choice == m_ranges->choice());
    }
}

void CurveToolbar::retranslate()
{
    for (int i = 0; i < m_listedGroups.size(); ++i)
        m_groups->setItemText(i, curveGroupName(m_listedGroups[i]));
    m_ranges->setTexts({tr("This resync"), tr("1 min"), tr("10 min"), tr("1 h"), tr("6 h"),
                        tr("24 h"), tr("7 d"), tr("30 d")});
    m_ranges->setAccessibleName(tr("Time range"));
    m_live->setText(tr("Live"));
    m_live->setToolTip(tr("Follow the current time (End, or double-click the graph)"));
    m_export->setText(tr("Export…"));
    m_export->setToolTip(svgUnavailableReason());
    m_groups->setAccessibleName(tr("Metric"));
    m_subjects->setAccessibleName(tr("Resource, interface or guest"));
}
} // namespace Gui
