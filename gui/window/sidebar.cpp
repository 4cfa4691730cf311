// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/sidebar.h"

#include "gui/base/languagechange.h"
#include "gui/base/pill.h"
#include "gui/base/quietstyle.h"
#include "gui/base/tabular.h"
#include "gui/base/widgets.h"

#include <QLabel>
#include <QListWidget>
#include <QStyledItemDelegate>

namespace Gui
{
namespace
{
enum Role { IdRole = Qt::UserRole, BadgeRole, ToneOfRole, IconRole };
constexpr int rowHeight = 32;
constexpr int iconSize = 16;
constexpr int currentIndent = 16;

class EntryDelegate : public QStyledItemDelegate
{
public:
    EntryDelegate(const Theme &theme, QObject *parent) : QStyledItemDelegate(parent), m_theme(theme)
    {
    }

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &) const override
    {
        return {160, m_theme.scaled(rowHeight)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const Tokens &c = m_theme.colors();
        const bool selected = option.state & QStyle::State_Selected;
        const auto tone = Tone(index.data(ToneOfRole).toInt());
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        QRectF row = QRectF(option.rect).adjusted(8, 2, -8, -2);
        if (selected || option.state & QStyle::State_MouseOver) {
            const bool focused
                = option.state & QStyle::State_HasFocus && hasKeyboardFocus(option.widget);
            painter->setPen(focused ? QPen(c.focus, 1.5) : QPen(Qt::NoPen));
            painter->setBrush(selected ? c.linkFill : c.card);
            painter->drawRoundedRect(row, 6, 6);
        }
        row.adjust(8, 0, -6, 0);
        const QString icon = index.data(IconRole).toString();
        const QRect square(int(row.left()), int(row.center().y()) - iconSize / 2, iconSize,
                           iconSize);
        if (icon.isEmpty())
            paintToneIcon(*painter, c, tone, square);
        else
            cachedTintedIcon(icon, selected ? c.text : c.muted).paint(painter, square);
        row.setLeft(row.left() + iconSize + 8);
        if (const QString badge = index.data(BadgeRole).toString(); !badge.isEmpty()) {
            const QSizeF size = pillSize(m_theme, badge);
            const QPointF corner(row.right() - size.width(), row.center().y() - size.height() / 2);
            paintPill(*painter, m_theme, {corner, size}, badge, tone);
            row.setRight(corner.x() - 2);
        }
        const QString text = index.data(Qt::DisplayRole).toString();
        const bool fitsInBold
            = tabularWidth(m_theme.font(TextSize::Body, true), text) <= row.width();
        painter->setFont(m_theme.font(TextSize::Body, (selected && fitsInBold) || icon.isEmpty()));
        painter->setPen(c.text);
        drawTabular(*painter, row, Qt::AlignLeft | Qt::AlignVCenter, text);
        painter->restore();
    }

private:
    const QIcon &cachedTintedIcon(const QString &name, const QColor &color) const
    {
        QIcon &icon = m_icons[name + color.name()];
        if (icon.isNull())
            icon = tintedIcon(QStringLiteral(":/icons/%1.svg").arg(name), color);
        return icon;
    }

    const Theme &m_theme;
    mutable QHash<QString, QIcon> m_icons;
};

// Changes the entries in place, because a list that is cleared loses its focus.
void fill(QListWidget &list, const QList<SidebarEntry> &entries, const QString &current)
{
    const QSignalBlocker quiet(list); // this selection is not a choice by the user
    while (list.count() > entries.size())
        delete list.takeItem(list.count() - 1);
    int chosen = -1;
    for (int row = 0; row < entries.size(); ++row) {
        const SidebarEntry &entry = entries[row];
        if (row >= list.count())
            list.addItem(new QListWidgetItem);
        QListWidgetItem *item = list.item(row);
        item->setText(entry.text);
        item->setToolTip(entry.toolTip);
        item->setData(IdRole, entry.id);
        item->setData(BadgeRole, entry.badge);
        item->setData(ToneOfRole, int(entry.tone));
        item->setData(IconRole, entry.icon);
        const QString state = entry.icon.isEmpty() ? toneDisplayName(entry.tone) : entry.badge;
        item->setData(Qt::AccessibleTextRole,
                      state.isEmpty() ? entry.text
                                      : QStringLiteral("%1, %2").arg(entry.text, state));
        chosen = entry.id == current ? row : chosen;
    }
    list.setCurrentRow(chosen);
    list.setFocusPolicy(entries.isEmpty() ? Qt::NoFocus : Qt::StrongFocus);
}
} // namespace

Sidebar::Sidebar(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_clusters(list(QStringLiteral("clusters"))),
      m_current(textLabel({}, "section")), m_panels(list(QStringLiteral("panelList")))
{
    setObjectName(QStringLiteral("sidebar"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedWidth(theme.scaled(188));
    m_current->setObjectName(QStringLiteral("currentCluster"));
    m_current->setWordWrap(false);
    m_current->setIndent(currentIndent);
    setLayout(vbox({m_clusters, {vbox({m_current, {m_panels, 1}}, 4), 1}}, 12, {0, 10, 1, 8}));
    connect(m_clusters, &QListWidget::currentItemChanged, this, [this](QListWidgetItem *item) {
        if (item)
            emit clusterChosen(item->data(IdRole).toString());
    });
    connect(m_panels, &QListWidget::currentItemChanged, this, [this](QListWidgetItem *item) {
        if (item)
            emit panelChosen(item->data(IdRole).toString());
    });
    // A click on the current page gives it the focus.
    connect(m_panels, &QListWidget::itemClicked, this, [this](const QListWidgetItem *item) {
        emit panelChosen(item->data(IdRole).toString());
    });
    whenLanguageChanges(this, [this] {
        m_clusters->setAccessibleName(tr("Clusters"));
        m_panels->setAccessibleName(tr("Pages"));
    });
}

QListWidget *Sidebar::list(const QString &name)
{
    auto *listWidget = new QListWidget(this);
    listWidget->setObjectName(name);
    listWidget->setItemDelegate(new EntryDelegate(m_theme, listWidget));
    listWidget->setFrameShape(QFrame::NoFrame);
    listWidget->setMouseTracking(true);
    listWidget->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    // Qt clears the selection on a click below the entries, although the page stays the same.
    connect(listWidget, &QListWidget::itemSelectionChanged, listWidget, [listWidget] {
        if (listWidget->currentItem() && listWidget->selectedItems().isEmpty())
            listWidget->currentItem()->setSelected(true);
    });
    return listWidget;
}

void Sidebar::setClusters(const QList<SidebarEntry> &clusters, const QString &current)
{
    const int before = m_clusters->currentRow();
    fill(*m_clusters, clusters, current);
    const qsizetype mostRows = current.isEmpty() ? 15 : 6; // a current cluster has its pages below
    m_clusters->setFixedHeight(
        m_theme.scaled(rowHeight) * int(std::clamp<qsizetype>(clusters.size(), 1, mostRows)) + 2);
    if (m_clusters->currentRow() != before)
        m_clusters->scrollToItem(m_clusters->currentItem());
    const QFontMetrics metrics(m_theme.font(TextSize::Small, true));
    m_current->setText(metrics.elidedText(current, Qt::ElideMiddle, width() - 2 * currentIndent));
    m_current->setVisible(clusters.size() > 1 && !current.isEmpty());
}

void Sidebar::setPanels(const QList<SidebarEntry> &panels, const QString &current)
{
    fill(*m_panels, panels, current);
}
} // namespace Gui
