// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/commandpalette.h"

#include "gui/base/foldedtext.h"
#include "gui/base/searchkeys.h"
#include "gui/base/widgets.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>

#include <algorithm>

namespace Gui
{
namespace
{
QString paletteEntryText(const PaletteEntry &entry)
{
    const QString keys = entry.action->shortcut().toString(QKeySequence::NativeText);
    const QString name = entry.names.value(0);
    return keys.isEmpty() ? name : QStringLiteral("%1   %2").arg(name, keys);
}

enum class PaletteMatch : quint8 { WholeName, ShownName, OtherName, None }; // the best first

PaletteMatch paletteMatchOf(const PaletteEntry &entry, const QString &typed)
{
    PaletteMatch best = PaletteMatch::None;
    for (const QString &name : entry.names) {
        if (!CommandPalette::matches(name, typed))
            continue;
        if (CommandPalette::matches(typed, QString(name).remove(u'…')))
            return PaletteMatch::WholeName;
        best = std::min(
            best, name == entry.names.first() ? PaletteMatch::ShownName : PaletteMatch::OtherName);
    }
    return best;
}
} // namespace

CommandPalette::CommandPalette(QList<PaletteEntry> entries, QWidget *parent)
    : QDialog(parent), m_entries(std::move(entries))
{
    setWindowTitle(tr("Commands"));
    m_input = new QLineEdit;
    m_input->setPlaceholderText(tr("Type a command, in either language"));
    m_input->setAccessibleName(m_input->placeholderText());
    m_list = new QListWidget;
    m_list->setAccessibleName(tr("Matching commands"));
    m_list->setMinimumSize(480, 320);
    m_list->setLayoutMode(QListView::Batched); // 200 guests have about 2000 entries
    new SearchKeys(*m_input, *m_list);
    m_disabledReason = textLabel();
    m_disabledReason->setObjectName(QStringLiteral("whyNot"));
    m_disabledReason->setMinimumHeight(
        3 * m_disabledReason->fontMetrics().lineSpacing()); // the list does not move
    m_disabledReason->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    setLayout(vbox({m_input, {m_list, 1}, m_disabledReason}, 8, {8, 8, 8, 8}));
    connect(m_input, &QLineEdit::textChanged, this, &CommandPalette::fill);
    connect(m_input, &QLineEdit::returnPressed, this, [this] { run(m_list->currentItem()); });
    connect(m_list, &QListWidget::itemActivated, this, &CommandPalette::run);
    connect(m_list, &QListWidget::currentItemChanged, this, &CommandPalette::showDisabledReason);
    fill({});
}

void CommandPalette::showLoadingIndicator()
{
    m_isLoading = true;
    showDisabledReason();
}

void CommandPalette::addEntries(const QList<PaletteEntry> &entries)
{
    const QVariant selected = m_list->currentIndex().data(Qt::UserRole);
    m_isLoading = false;
    m_entries += entries;
    fill(m_input->text());
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->data(Qt::UserRole) == selected)
            m_list->setCurrentRow(row);
    }
}

bool CommandPalette::matches(const QString &name, const QString &typed)
{
    return FoldedText(QString(name).remove(u'&')).containsAllWords(QString(typed).remove(u'&'));
}

void CommandPalette::fill(const QString &typed)
{
    m_list->clear();
    QList<std::pair<PaletteMatch, qsizetype>> found;
    for (qsizetype i = 0; i < m_entries.size(); ++i) {
        const PaletteMatch match = paletteMatchOf(m_entries[i], typed);
        if (m_entries[i].action && match != PaletteMatch::None)
            found.emplace_back(match, i);
    }
    std::ranges::sort(found); // Enter runs the first one
    for (const auto &[match, i] : std::as_const(found)) {
        const PaletteEntry &entry = m_entries[i];
        auto *item = new QListWidgetItem(paletteEntryText(entry), m_list);
        item->setData(Qt::UserRole, int(i));
        item->setToolTip(entry.action->toolTip());
        if (!entry.action->isEnabled())
            item->setForeground(palette().brush(QPalette::Disabled, QPalette::Text));
    }
    m_list->setCurrentRow(0);
    showDisabledReason();
}

QAction *CommandPalette::actionOf(const QListWidgetItem *item) const
{
    return item ? m_entries[item->data(Qt::UserRole).toInt()].action.data() : nullptr;
}

void CommandPalette::showDisabledReason()
{
    const QAction *action = actionOf(m_list->currentItem());
    if (action && !action->isEnabled())
        m_disabledReason->setText(action->toolTip());
    else
        m_disabledReason->setText(m_isLoading ? tr("Loading the cluster actions…") : QString());
}

void CommandPalette::run(const QListWidgetItem *item)
{
    const QPointer<QAction> action = actionOf(item);
    if (!action || !action->isEnabled())
        return showDisabledReason();
    accept();
    if (action)
        action->trigger();
}
} // namespace Gui
