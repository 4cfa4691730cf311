// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/problems/problemlist.h"

#include "gui/base/rowdelegate.h"
#include "gui/base/rowmodel.h"
#include "gui/base/widgets.h"
#include "gui/problems/problemwords.h"

#include <QHeaderView>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

namespace Gui
{
namespace
{
constexpr int problemIdRole = MutedRole + 1;
constexpr QSize problemRowSize(1, 56); // three lines; the header sets the width
constexpr QSize problemGroupSize(1, 30);
constexpr int problemAgeWidth = 124; // px
constexpr int leftAndCentered = int(Qt::AlignLeft | Qt::AlignVCenter);

ProblemGroup groupOfRow(const Core::ProblemRow &row)
{
    // A lost node that keeps guests down is no longer a matter for the next failure.
    const Core::Problem &cause = row.members.first();
    return row.lead().state != cause.state ? ProblemGroup::Now : groupOf(cause);
}
} // namespace

ProblemList::ProblemList(const Theme &theme, QWidget *parent) : QTreeWidget(parent)
{
    setColumnCount(Fix + 1);
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setFrameShape(QFrame::NoFrame);
    setItemDelegate(new RowDelegate(theme, this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    header()->setStretchLastSection(false);
    header()->setMinimumSectionSize(0);
    header()->setSectionResizeMode(Description, QHeaderView::Stretch);
    setColumnWidth(Age, problemAgeWidth);
    connect(this, &QTreeWidget::itemActivated, this, [this] { emit fixRequested(selectedId()); });
}

void ProblemList::setRows(const QList<Core::ProblemRow> &rows, const QDateTime &now)
{
    QStringList layout;
    for (const Core::ProblemRow &cause : rows) {
        layout << groupTitle(groupOfRow(cause)) << primaryProblemFix(fixableMemberOf(cause)).text;
        for (const Core::Problem &member : cause.members)
            layout << member.id();
    }
    if (std::exchange(m_layout, layout) != layout)
        rebuild(rows);
    for (const Core::ProblemRow &cause : rows) {
        const Core::Problem problem = cause.lead();
        QTreeWidgetItem &row = *m_rows.value(problem.id());
        const QString detail = problem.acceptance ? acceptanceSentence(*problem.acceptance)
                                                  : Core::rendered(problem.detail());
        const QString title = problemTitle(problem).simplified();
        row.setText(Description, detail.isEmpty() ? title : title + u'\n' + detail.simplified());
        row.setData(Description, ToneRole, int(problemTone(problem)));
        row.setText(Age, problemAge(problem, now));
    }
}

void ProblemList::rebuild(const QList<Core::ProblemRow> &rows)
{
    const QString selected = selectedId();
    const int scrolledTo = verticalScrollBar()->value();
    const QSignalBlocker blocker(this);
    clear();
    m_rows.clear();
    setColumnWidth(Fix, 0);
    for (const ProblemGroup group :
         {ProblemGroup::Now, ProblemGroup::NextFailure, ProblemGroup::Advice}) {
        if (std::ranges::count(rows, group, groupOfRow) == 0)
            continue;
        auto *heading = new QTreeWidgetItem(this, {groupTitle(group)});
        heading->setFlags(Qt::NoItemFlags);
        heading->setData(Description, MutedRole, true);
        heading->setData(Description, Qt::TextAlignmentRole, leftAndCentered);
        heading->setSizeHint(Description, problemGroupSize);
        for (const Core::ProblemRow &cause : rows) {
            if (groupOfRow(cause) == group)
                addRow(cause);
        }
    }
    setCurrentItem(m_rows.value(selected, topLevelItem(1)));
    if (selectedId() == selected)
        verticalScrollBar()->setValue(scrolledTo);
}

void ProblemList::addRow(const Core::ProblemRow &cause)
{
    const Core::Problem problem = cause.lead();
    auto *row = new QTreeWidgetItem(this);
    for (const Core::Problem &member : cause.members)
        m_rows.insert(member.id(), row);
    row->setData(Description, problemIdRole, problem.id());
    row->setData(Description, SignRole, true);
    row->setData(Description, Qt::TextAlignmentRole, leftAndCentered);
    row->setSizeHint(Description, problemRowSize);
    row->setData(Age, MutedRole, true);
    row->setData(Age, Qt::TextAlignmentRole, leftAndCentered);
    const QString fix = primaryProblemFix(fixableMemberOf(cause)).text;
    if (fix.isEmpty())
        return;
    auto *button = new QPushButton(fix);
    button->setAccessibleDescription(problemTitle(problem));
    connect(
        button, &QPushButton::clicked, this, [this, id = problem.id()] { emit fixRequested(id); },
        Qt::QueuedConnection); // the fix may rebuild the list
    auto *cell = new QWidget;
    cell->setLayout(hbox({space, button}, 0, {0, 0, 8, 0}));
    setItemWidget(row, Fix, cell);
    button->ensurePolished();
    setColumnWidth(Fix, std::max(columnWidth(Fix), button->sizeHint().width() + 8));
}

QString ProblemList::selectedId() const
{
    return currentItem() ? currentItem()->data(Description, problemIdRole).toString() : QString();
}

void ProblemList::select(const QString &id)
{
    if (m_rows.contains(id))
        setCurrentItem(m_rows.value(id));
}
} // namespace Gui
