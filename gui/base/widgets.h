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

// Layout and widget helpers that keep the construction of windows and panels short.
namespace Gui
{
class Theme;

struct Space {
};
constexpr Space space; // takes the remaining space

// An item in a row or column, with its stretch factor.
struct LayoutEntry {
    LayoutEntry(QWidget *child, int stretchShare = 0, Qt::Alignment at = {})
        : widget(child), share(stretchShare), alignment(at)
    {
    }
    LayoutEntry(QLayout *child, int stretchShare = 0) : layout(child), share(stretchShare) { }
    LayoutEntry(Space) { }
    QWidget *widget = nullptr;
    QLayout *layout = nullptr;
    int share = 0;
    Qt::Alignment alignment;
};
// Sizes are in px; a spacing of -1 uses the style's default.
QHBoxLayout *hbox(std::initializer_list<LayoutEntry> parts, int spacing = 8,
                  const QMargins &margins = {});
QVBoxLayout *vbox(std::initializer_list<LayoutEntry> parts, int spacing = 8,
                  const QMargins &margins = {});
// Empties the layout. Widgets are deleted later, because one of them may be the caller.
void clear(QLayout &layout);

// A wrapping plain-text label: names and output come from machines and must not be read as markup.
// `role` is a role in the style sheet.
QLabel *textLabel(const QString &text = {}, const char *role = "");
// A selectable label for commands or their output.
QLabel *makeOutputLabel(const QString &lines, const Theme &theme);
// Like makeOutputLabel(), for any number of lines. Its font follows the theme.
QPlainTextEdit *makeOutputTextEdit(const Theme &theme, QWidget *parent = nullptr);
// A button that looks like a link.
QToolButton *linkButton(QWidget *parent = nullptr, Qt::FocusPolicy focus = Qt::TabFocus);
// Creates a menu that opens below the button on a click. The button owns it. QToolButton's own menu
// would run a nested event loop while it is open.
QMenu *attachDropDownMenu(QToolButton &button);
QFrame *panelCard(QLayout *content);
QScrollArea *makeScrollArea(QWidget *content); // scrolls vertically only

// These functions change the object name or property that the style sheet matches, and restyle the
// widget.
void setStyleName(QWidget &widget, const QString &name);
void setStyleProperty(QWidget &widget, const char *property, bool value);
} // namespace Gui
