// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QBoxLayout>

#include <initializer_list>

class QFrame;
class QLabel;
class QMenu;
class QPlainTextEdit;
class QScrollArea;
class QToolButton;

// What windows and panels are made of, so that each of them says only what stands where.
namespace Gui
{
class Theme;

struct Space {
};
constexpr Space space; // takes the room that is left

// Something in a row or a column, and its share of the room that is left.
struct Placed {
    Placed(QWidget *one, int ofRoom = 0, Qt::Alignment at = {})
        : widget(one), share(ofRoom), alignment(at)
    {
    }
    Placed(QLayout *one, int ofRoom = 0) : layout(one), share(ofRoom) { }
    Placed(Space) { }
    QWidget *widget = nullptr;
    QLayout *layout = nullptr;
    int share = 0;
    Qt::Alignment alignment;
};
// In px; a spacing of -1 is that of the style.
QHBoxLayout *inRow(std::initializer_list<Placed> parts, int spacing = 8,
                   const QMargins &margins = {});
QVBoxLayout *inColumn(std::initializer_list<Placed> parts, int spacing = 8,
                      const QMargins &margins = {});
// Its widgets go in the next turn: one of them may have asked for it.
void clear(QLayout &layout);

// Plain text that wraps: names and outputs come from machines, and are never markup. `role` is one
// of the style sheet.
QLabel *textLabel(const QString &text = {}, const char *role = "");
// Lines of a tool, or for one: to be selected.
QLabel *quotedLabel(const QString &lines, const Theme &theme);
// The same, as many as there are; its font follows the theme.
QPlainTextEdit *quotedText(const Theme &theme, QWidget *parent = nullptr);
// Looks like a link.
QToolButton *linkButton(QWidget *parent = nullptr, Qt::FocusPolicy focus = Qt::TabFocus);
// A menu that a click opens below the button, which owns it. QToolButton's own one holds the window
// in a second event loop for as long as it is open.
QMenu *menuBelow(QToolButton &button);
QFrame *panelCard(QLayout *content);
QScrollArea *scrolled(QWidget *content); // from top to bottom only

// What the style sheet goes by, changed while the widget is shown.
void setStyleName(QWidget &widget, const QString &name);
void setStyleProperty(QWidget &widget, const char *property, bool value);
} // namespace Gui
