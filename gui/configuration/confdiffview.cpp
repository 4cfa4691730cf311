// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confdiffview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPainter>
#include <QShortcut>
#include <QTextLayout>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int signWidth = 2; // characters before the text of a line
constexpr int margin = 4; // px

QColor diffBackgroundColor(const Tokens &tokens, DiffKind kind)
{
    switch (kind) {
    case DiffKind::Removed:
        return tokens.badFill;
    case DiffKind::Added:
        return tokens.okFill;
    case DiffKind::Changed:
        return tokens.warningFill;
    case DiffKind::Nothing:
    case DiffKind::Gap:
        return tokens.sunken;
    case DiffKind::Same:
        return tokens.panel;
    }
    return tokens.panel;
}

QColor signColor(const Tokens &tokens, DiffKind kind)
{
    if (kind == DiffKind::Removed)
        return tokens.bad;
    return kind == DiffKind::Added ? tokens.ok : tokens.warning;
}

// Differing words are also underlined, so that they are not marked by colour alone.
QList<QTextLayout::FormatRange> diffTextFormats(const Tokens &tokens, const DiffCell &cell)
{
    QTextLayout::FormatRange sign;
    sign.start = 0;
    sign.length = signWidth;
    sign.format.setForeground(signColor(tokens, cell.kind));
    sign.format.setFontWeight(QFont::Bold);
    QList<QTextLayout::FormatRange> formats{sign};
    for (const Core::LinePart &part : cell.marks) {
        QTextLayout::FormatRange mark;
        mark.start = int(part.start) + signWidth;
        mark.length = int(part.size);
        mark.format.setFontUnderline(true);
        mark.format.setFontWeight(QFont::Bold);
        formats << mark;
    }
    return formats;
}

// Returns the height of the text.
int wrapDiffLine(QTextLayout &layout, int width)
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    qreal height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return qCeil(height);
}
} // namespace

// ---- the model

void ConfDiffModel::setRows(DiffRows rows, const QStringList &titles)
{
    beginResetModel();
    m_rows = std::move(rows);
    m_titles = titles;
    m_unified = titles.size() == 2 && !m_rows.isEmpty() && m_rows.constFirst().cells.size() == 1;
    endResetModel();
}

// Each side has a number and a text column. The unified view has two numbers, then one text.
bool ConfDiffModel::isText(int column) const
{
    return m_unified ? column == 2 : column % 2 == 1;
}

int ConfDiffModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int ConfDiffModel::columnCount(const QModelIndex &parent) const
{
    if (parent.isValid())
        return 0;
    return m_unified ? 3 : int(m_titles.size()) * 2;
}

const DiffCell &ConfDiffModel::cellAt(const QModelIndex &index) const
{
    return m_rows[index.row()].cells[m_unified ? 0 : index.column() / 2];
}

QString ConfDiffModel::numberAt(const QModelIndex &index) const
{
    const int line
        = m_unified && index.column() == 1 ? m_rows[index.row()].otherLine : cellAt(index).line;
    return line < 0 ? QString() : QString::number(line + 1);
}

QString ConfDiffModel::textAt(const QModelIndex &index) const
{
    const DiffCell &cell = cellAt(index);
    if (cell.kind == DiffKind::Gap)
        return index.column() <= 2 ? tr("%n unchanged line(s)", nullptr, m_rows[index.row()].hidden)
                                   : QString();
    return cell.kind == DiffKind::Nothing ? QString() : diffSign(cell.kind) + u' ' + cell.text;
}

QVariant ConfDiffModel::data(const QModelIndex &index, int role) const
{
    switch (role) {
    case Qt::DisplayRole:
        return isText(index.column()) ? textAt(index) : numberAt(index);
    case Qt::ToolTipRole:
        return isText(index.column()) ? QVariant(cellAt(index).text) : QVariant();
    case Qt::TextAlignmentRole:
        return int(Qt::AlignVCenter | (isText(index.column()) ? Qt::AlignLeft : Qt::AlignRight));
    default:
        return {};
    }
}

QVariant ConfDiffModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignLeft | Qt::AlignVCenter);
    if (role != Qt::DisplayRole || !isText(section))
        return {};
    return m_unified ? m_titles.join(QStringLiteral(" → ")) : m_titles.value(section / 2);
}

// ---- the delegate

ConfDiffDelegate::ConfDiffDelegate(const Theme &theme, QObject *parent)
    : QStyledItemDelegate(parent), m_theme(theme)
{
}

void ConfDiffDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                             const QModelIndex &index) const
{
    const Tokens &tokens = m_theme.colors();
    const auto *model = static_cast<const ConfDiffModel *>(index.model());
    const DiffCell &cell = model->cellAt(index);
    const DiffKind kind = cell.kind;
    const QString text = index.data().toString();
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    painter->save();
    painter->fillRect(option.rect, selected ? tokens.linkFill : diffBackgroundColor(tokens, kind));
    if (model->rows()[index.row()].conflict && index.column() == 0)
        paintToneIcon(*painter, tokens, Tone::Bad,
                      QRectF(option.rect.left() + 2, option.rect.center().y() - 6, 12, 12));
    painter->setClipRect(option.rect);
    painter->setPen(model->isText(index.column()) && kind != DiffKind::Gap ? tokens.text
                                                                           : tokens.muted);
    const QRect inner = option.rect.adjusted(margin, 0, -margin, 0);
    if (!model->isText(index.column()) || kind == DiffKind::Gap || kind == DiffKind::Nothing) {
        painter->setFont(m_theme.fixed());
        painter->drawText(inner, Qt::AlignmentFlag(index.data(Qt::TextAlignmentRole).toInt()),
                          text);
    } else {
        QTextLayout layout(text, m_theme.fixed());
        layout.setFormats(diffTextFormats(tokens, cell));
        wrapDiffLine(layout, inner.width());
        layout.draw(painter, QPointF(inner.left(), inner.top() + 2));
    }
    painter->restore();
}

// ---- the view

ConfDiffView::ConfDiffView(const Theme &theme, QWidget *parent)
    : QTableView(parent), m_theme(theme), m_model(new ConfDiffModel(this))
{
    setModel(m_model);
    setItemDelegate(new ConfDiffDelegate(theme, this));
    setShowGrid(false);
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setWordWrap(false);
    setVerticalScrollMode(ScrollPerPixel);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setHighlightSections(false);
    auto *copy = new QShortcut(QKeySequence::Copy, this);
    copy->setContext(Qt::WidgetShortcut);
    connect(copy, &QShortcut::activated, this, &ConfDiffView::copySelection);
    connect(&theme, &Theme::changed, this, &ConfDiffView::restyle);
    restyle();
}

void ConfDiffView::restyle()
{
    const QFontMetrics metrics(m_theme.fixed());
    verticalHeader()->setDefaultSectionSize(metrics.height() + 4);
    fitText();
    viewport()->update();
}

void ConfDiffView::setRows(DiffRows rows, const QStringList &titles)
{
    m_model->setRows(std::move(rows), titles);
    const int digits = QFontMetrics(m_theme.fixed()).horizontalAdvance(QStringLiteral("00000"));
    for (int column = 0; column < m_model->columnCount(); ++column) {
        const bool stretched = m_model->isText(column);
        horizontalHeader()->setSectionResizeMode(
            column, stretched ? QHeaderView::Stretch : QHeaderView::Fixed);
        if (!m_model->isText(column))
            setColumnWidth(column, digits + 4 * margin);
    }
    fitText();
}

void ConfDiffView::fitText()
{
    const int characterWidth = QFontMetrics(m_theme.fixed()).horizontalAdvance(u'0');
    for (int row = 0; row < m_model->rowCount(); ++row) {
        int height = verticalHeader()->defaultSectionSize();
        for (int column = 1; column < m_model->columnCount(); ++column) {
            const QModelIndex index = m_model->index(row, column);
            const DiffCell &cell = m_model->cellAt(index);
            const int width = columnWidth(column) - 2 * margin;
            // Tabs and wide characters take more than one cell.
            const bool fitsOnOneLine = 2 * (cell.text.size() + signWidth) * characterWidth < width
                && !cell.text.contains(u'\t');
            if (!m_model->isText(column) || fitsOnOneLine)
                continue;
            QTextLayout layout(index.data().toString(), m_theme.fixed());
            layout.setFormats(diffTextFormats(m_theme.colors(), cell));
            height = std::max(height, wrapDiffLine(layout, width) + 4);
        }
        setRowHeight(row, height);
    }
}

void ConfDiffView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fitText();
}

// Copies in patch format. Passwords stay masked.
void ConfDiffView::copySelection()
{
    QStringList lines;
    for (const QModelIndex &row : selectionModel()->selectedRows()) {
        QStringList cells;
        for (int column = 0; column < m_model->columnCount(); ++column) {
            if (m_model->isText(column))
                cells << m_model->index(row.row(), column).data().toString();
        }
        lines << cells.join(u'\t');
    }
    QGuiApplication::clipboard()->setText(lines.join(u'\n'));
}
} // namespace Gui
