// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/helpdialog.h"

#include "gui/base/widgets.h"

#include <QAction>
#include <QCoreApplication>
#include <QGridLayout>
#include <QLabel>

#include <array>

namespace Gui
{
namespace
{
class Meanings
{
    Q_DECLARE_TR_FUNCTIONS(Gui::HelpDialog)
public:
    // In the order of Tone.
    static constexpr const char *all[]{
        QT_TR_NOOP("stopped or disabled on purpose"),
        QT_TR_NOOP("healthy, and recently checked"),
        QT_TR_NOOP("redundancy lost, but no other impact"),
        QT_TR_NOOP("an outage, or data at risk"),
        QT_TR_NOOP("the state is unknown (always hatched)"),
    };
};
} // namespace

HelpDialog::HelpDialog(const Theme &theme, const WindowActions &actions, QWidget *parent)
    : QDialog(parent)
{
    setWindowTitle(tr("Legend and shortcuts"));
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(24, 20, 24, 20);
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(8);
    addLegend(*grid, theme);
    addShortcutList(*grid, actions);
}

void HelpDialog::addLegend(QGridLayout &grid, const Theme &theme)
{
    grid.addWidget(textLabel(tr("Legend"), "section"), 0, 0, 1, 3);
    for (const Tone tone : allTones) {
        const int row = grid.rowCount();
        auto *sign = new QLabel(this);
        sign->setPixmap(tonePixmap(theme.colors(), tone, 18, devicePixelRatioF()));
        grid.addWidget(sign, row, 0);
        grid.addWidget(new QLabel(toneDisplayName(tone), this), row, 1);
        grid.addWidget(new QLabel(tr(Meanings::all[size_t(tone)]), this), row, 2);
    }
}

// Lists the shortcuts of all actions, in two columns.
void HelpDialog::addShortcutList(QGridLayout &grid, const WindowActions &actions)
{
    grid.addWidget(textLabel(tr("Shortcuts"), "section"), grid.rowCount(), 0, 1, 3);
    QList<const QAction *> withKeys;
    for (int id = 0; const QAction *action = actions.action(ActionId(id)); ++id) {
        if (!action->shortcut().isEmpty())
            withKeys << action;
    }
    auto *keys = new QGridLayout;
    keys->setHorizontalSpacing(16);
    keys->setVerticalSpacing(6);
    keys->setColumnStretch(1, 1);
    keys->setColumnStretch(3, 1);
    const int half = int(withKeys.size() + 1) / 2;
    for (int i = 0; i < withKeys.size(); ++i) {
        const int column = i < half ? 0 : 2;
        keys->addWidget(
            new QLabel(withKeys[i]->shortcut().toString(QKeySequence::NativeText), this), i % half,
            column);
        keys->addWidget(new QLabel(QString(withKeys[i]->text()).remove(u'&'), this), i % half,
                        column + 1);
    }
    grid.addLayout(keys, grid.rowCount(), 0, 1, 3);
}
} // namespace Gui
