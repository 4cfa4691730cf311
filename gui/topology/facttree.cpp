// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/facttree.h"

#include "gui/base/rowdelegate.h"
#include "gui/base/rowmodel.h"
#include "gui/base/words.h"
#include "gui/inspector/pacemakerchips.h"

#include <QHeaderView>
#include <QStandardItemModel>

#include <algorithm>
#include <utility>

namespace Gui
{
namespace
{
constexpr int SubjectKindRole = Qt::UserRole + 10;
constexpr int SubjectIdRole = Qt::UserRole + 11;

Subject subjectOf(const QStandardItem *item)
{
    return {SubjectKind(item->data(SubjectKindRole).toInt()), item->data(SubjectIdRole).toString()};
}
} // namespace

FactTree::FactTree(const Theme &theme, Selection &selection, QWidget *parent)
    : QTreeView(parent), m_selection(selection), m_model(new QStandardItemModel(0, 2, this))
{
    setModel(m_model);
    setItemDelegate(new RowDelegate(theme, this));
    setEditTriggers(NoEditTriggers);
    setFrameShape(NoFrame);
    setUniformRowHeights(true);
    setRootIsDecorated(true);
    header()->setStretchLastSection(true);
    connect(&selection, &Selection::changed, this, &FactTree::followSelection);
    retranslate();
}

void FactTree::retranslate()
{
    m_model->setHorizontalHeaderLabels({tr("Item"), tr("State")});
    setAccessibleName(tr("Topology as a tree"));
}

QList<FactTree::Line> FactTree::linesOf(const CardFacts &card)
{
    QList<Line> lines;
    for (const QString &line : QStringList(card.reason) + card.lines + card.views) {
        if (!line.isEmpty())
            lines << Line{line, {}, Tone::Neutral, {}};
    }
    for (const GaugeFacts &gauge : card.gauges)
        lines << Line{gauge.name, gauge.text, Tone::Neutral, {}};
    for (const ChipFacts &chip : card.chips) {
        const QString group = chip.group.isEmpty() ? QString() : tr("Group %1").arg(chip.group);
        const QString mark = chip.highlyAvailable ? tr("HA") : QString();
        const QString state = Words::joined({chip.role, chip.note});
        lines << Line{Words::joined({group, chip.text, mark}),
                      state.isEmpty() ? toneDisplayName(chip.tone) : state, chip.tone,
                      subjectOf(chip)};
    }
    for (const ChipFacts &pool : card.pools)
        lines << Line{pool.text, pool.note, pool.tone, {}};
    if (!card.watchdog.isEmpty())
        lines << Line{card.watchdog, {}, Tone::Neutral, {}};
    if (!card.bmc.isEmpty())
        lines << Line{card.bmc, {}, card.bmcTone, {}};
    return lines;
}

void FactTree::show(const QList<CardFacts> &cards, const QList<LinkFacts> &links)
{
    QList<Core::NodeName> machines;
    for (const CardFacts &card : cards)
        machines << card.name;
    if (std::exchange(m_machines, machines) != machines) { // another cluster
        m_branches.clear();
        m_model->setRowCount(0);
    }
    for (const CardFacts &card : cards) {
        const Line head{card.title, card.word, card.tone, machineSubject(card.name)};
        fill(branch(QStringLiteral("card/") + card.name.text(), head), linesOf(card));
    }
    QList<Line> lines;
    for (const LinkFacts &link : links) {
        const QString from
            = link.a.isEmpty() ? Words::observer(Core::Workstation()) : link.a.text();
        const QString ends = tr("%1 to %2").arg(from, link.b.text());
        const QString description
            = Words::joined({link.caption, link.addresses, link.wordA, link.wordB});
        lines << Line{Words::joined({link.label, ends}),
                      description.isEmpty() ? toneDisplayName(link.tone) : description, link.tone,
                      link.subject};
    }
    if (!lines.isEmpty())
        fill(branch(QStringLiteral("links"), {tr("Links"), {}, Tone::Neutral, {}}), lines);
    if (isVisible() && sizeHintForColumn(0) > header()->sectionSize(0)) // grow only
        fitColumns();
}

QStandardItem *FactTree::branch(const QString &key, const Line &line)
{
    QStandardItem *&item = m_branches[key];
    if (!item) {
        item = new QStandardItem;
        m_model->appendRow({item, new QStandardItem});
        setExpanded(item->index(), true);
    }
    set(item, m_model->item(item->row(), 1), line);
    return item;
}

void FactTree::fill(QStandardItem *parent, const QList<Line> &lines)
{
    if (parent->rowCount() > lines.size())
        parent->removeRows(int(lines.size()), parent->rowCount() - int(lines.size()));
    for (int i = 0; i < lines.size(); ++i) {
        if (i >= parent->rowCount())
            parent->appendRow({new QStandardItem, new QStandardItem});
        set(parent->child(i, 0), parent->child(i, 1), lines[i]);
    }
}

// Sets only the values that differ, because each change is signalled to the screen reader.
void FactTree::set(QStandardItem *first, QStandardItem *second, const Line &line)
{
    const auto setIfChanged = [](QStandardItem *item, const QVariant &value, int role) {
        if (item->data(role) != value)
            item->setData(value, role);
    };
    const bool graded = line.tone != Tone::Neutral;
    setIfChanged(first, line.text, Qt::DisplayRole);
    setIfChanged(first, int(line.tone), ToneRole);
    setIfChanged(first, graded, SignRole);
    setIfChanged(first, int(line.subject.kind), SubjectKindRole);
    setIfChanged(first, line.subject.id, SubjectIdRole);
    setIfChanged(first,
                 graded ? QStringLiteral("%1, %2").arg(line.text, toneDisplayName(line.tone))
                        : line.text,
                 Qt::AccessibleTextRole);
    setIfChanged(second, line.state, Qt::DisplayRole);
}

void FactTree::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    fitColumns();
}

// The first column takes the width that it needs, up to three fifths.
void FactTree::fitColumns()
{
    const int width = viewport()->width();
    const int preferredWidth = std::clamp(sizeHintForColumn(0), width * 2 / 5, width * 3 / 5);
    if (preferredWidth != header()->sectionSize(0))
        header()->resizeSection(0, preferredWidth);
}

void FactTree::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTreeView::selectionChanged(selected, deselected);
    if (!hasFocus() || !currentIndex().isValid())
        return;
    const Subject subject = subjectOf(m_model->itemFromIndex(currentIndex().siblingAtColumn(0)));
    if (subject.kind != SubjectKind::Nothing)
        m_selection.select(subject);
}

void FactTree::followSelection(const Subject &subject)
{
    if (hasFocus())
        return;
    for (QStandardItem *head : std::as_const(m_branches)) {
        for (int row = -1; row < head->rowCount(); ++row) {
            const QStandardItem *item = row < 0 ? head : head->child(row);
            if (subjectOf(item) == subject)
                setCurrentIndex(item->index());
        }
    }
}
} // namespace Gui
