// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/stylesheet.h"

namespace Gui
{
namespace
{
// @name is replaced by a colour from Tokens, or a font size. Sizes are on a 4 px grid. QuietStyle
// sets keyboardFocus.
constexpr const char *sheet = R"(
QMenuBar { background: @panel; color: @text; border-bottom: 1px solid @border; padding: 2px 8px; }
QMenuBar::item { padding: 4px 12px; background: transparent; border-radius: 4px; }
QMenuBar::item:selected { background: @linkFill; }
QMenu { background: @panel; color: @text; border: 1px solid @border; padding: 4px; }
QMenu::item { padding: 6px 28px 6px 28px; border-radius: 4px; }
QMenu::item:selected { background: @linkFill; }
QMenu::item:disabled { color: @muted; }
QMenu::separator { height: 1px; background: @border; margin: 4px 8px; }
QMenu::indicator { width: 12px; height: 12px; left: 8px; }
QToolTip { background: @panel; color: @text; border: 1px solid @border; padding: 4px; }
QWidget#sidebar { background: @panel; border-right: 1px solid @border; }
QWidget#statusBar { background: @panel; border-top: 1px solid @border; }
QWidget#center, QWidget#bannerRow { background: @window; }
QFrame#replayBar { background: @linkFill; border-bottom: 1px solid @border; }
QFrame#replayBar QLabel { background: transparent; }
QFrame#panelCard { background: @panel; border: 1px solid @border; border-radius: 8px; }
QFrame#choiceCard { background: @panel; border: 1px solid @border; border-radius: 8px; padding: 1px; }
QFrame#choiceCard[chosen="true"] { border: 2px solid @link; padding: 0; }
QFrame#choiceCard QRadioButton { font-weight: 600; }
QFrame#connectCard { background: @panel; border: 1px solid @link; border-radius: 8px; }
QFrame#tile { background: @sunken; border-radius: 6px; }
QFrame#whatIf { background: @linkFill; border: 2px dashed @link; border-radius: 8px; }
QFrame#whatIf QLabel { background: transparent; }
QGraphicsView#simulation { background: @linkFill; }
QLabel[role="title"] { font-size: @title; font-weight: 600; color: @text; }
QLabel[role="muted"] { font-size: @small; color: @muted; }
QLabel[role="section"] { font-size: @small; font-weight: 600; color: @muted; }
QToolButton[role="link"] { border: 1px solid transparent; color: @link; background: transparent; padding: 3px 7px; border-radius: 4px; }
QToolButton[role="link"]:hover { background: @linkFill; }
QToolButton[role="link"][keyboardFocus="true"] { border-color: @focus; }
QToolButton[role="link"]:disabled { color: @muted; }
QToolButton[role="link"]::menu-indicator { image: none; }
QToolButton[role="heading"] { border: 1px solid transparent; color: @text; background: transparent; padding: 2px 4px;
  border-radius: 4px; font-size: @title; font-weight: 600; }
QToolButton[role="heading"]:hover { background: @linkFill; }
QToolButton[role="heading"][keyboardFocus="true"] { border-color: @focus; }
QToolButton[role="fold"] { border: 1px solid transparent; color: @text; background: transparent; padding: 2px 4px 2px 0; border-radius: 4px; }
QToolButton[role="fold"]:hover { background: @linkFill; }
QToolButton[role="fold"][keyboardFocus="true"] { border-color: @focus; }
QToolButton[role="segment"] { border: 1px solid transparent; color: @muted; background: transparent; padding: 4px 8px;
  border-radius: 4px; }
QToolButton[role="segment"]:hover { background: @linkFill; }
QToolButton[role="segment"]:checked { background: @linkFill; color: @link; font-weight: 600; }
QToolButton[role="segment"][keyboardFocus="true"] { border-color: @focus; }
QPushButton { background: @panel; color: @text; border: 1px solid @border; border-radius: 6px; padding: 6px 12px; }
QPushButton:hover { background: @linkFill; }
QPushButton[keyboardFocus="true"] { border: 2px solid @focus; padding: 5px 11px; }
QPushButton:default { border-color: @focus; }
QPushButton[role="primary"] { background: @link; border-color: @link; color: @panel; font-weight: 600; }
QPushButton[role="danger"] { background: @bad; border-color: @bad; color: @panel; font-weight: 600; }
QPushButton[role="primary"][keyboardFocus="true"], QPushButton[role="danger"][keyboardFocus="true"] { border-color: @text; }
QPushButton[blocked="true"] { background: @panel; border-color: @border; color: @muted; }
QPushButton:disabled { background: @sunken; border-color: @border; color: @muted; }
QDialogButtonBox { dialogbuttonbox-buttons-have-icons: 0; }
QLineEdit, QPlainTextEdit { background: @panel; color: @text; border: 1px solid @border;
  border-radius: 6px; padding: 4px 8px; selection-background-color: @linkFill; selection-color: @text; }
QLineEdit#clusterName:disabled { background: @sunken; color: @muted; }
QLineEdit[edited="true"] { background: @linkFill; border-color: @link; }
QLineEdit[doubtful="true"] { border-color: @warning; }
QLineEdit:focus { border: 2px solid @focus; padding: 3px 7px; }
QLineEdit[wanted="true"] { border: 2px solid @bad; padding: 3px 7px; }
QLabel[wanted="true"] { color: @bad; font-weight: 600; }
QAbstractSpinBox, QComboBox { min-height: 22px; }
QAbstractSpinBox { max-height: 1.35em; } /* Qt 6.8 makes it taller than the other fields */
QComboBox QAbstractItemView::item:disabled { color: @muted; }
QAbstractSpinBox QLineEdit, QComboBox QLineEdit { border: none; padding: 0; background: transparent; }
QCheckBox::indicator, QTableView::indicator { width: 14px; height: 14px; border: 1px solid @muted; border-radius: 3px; background: @panel; }
QCheckBox[keyboardFocus="true"]::indicator { border: 2px solid @focus; width: 12px; height: 12px; }
QCheckBox::indicator:checked, QTableView::indicator:checked { background: @tick; border-color: @tick; image: url(:/icons/tick.svg); }
QListWidget::item { padding: 4px 8px; border-radius: 4px; }
QListWidget::item:selected { background: @linkFill; color: @text; }
QWidget#panelText { background: @panel; }
QRadioButton { color: @text; background: transparent; spacing: 8px; }
QRadioButton::indicator { width: 14px; height: 14px; border: 1px solid @muted; border-radius: 8px; background: @panel; }
QRadioButton[keyboardFocus="true"]::indicator { border: 2px solid @focus; width: 12px; height: 12px; }
QRadioButton::indicator:checked { border: 5px solid @link; width: 6px; height: 6px; background: @panel; }
QLabel#muted { color: @muted; }
QLabel#warningText { color: @warning; }
QLabel#errorText { color: @bad; }
QLabel#changedMark { color: @link; font-size: @small; font-weight: 600; }
QProgressBar { background: @sunken; border: none; border-radius: 4px; max-height: 8px; min-height: 8px; }
QProgressBar::chunk { background: @link; border-radius: 4px; }
QLabel#evidence { background: @sunken; border-radius: 6px; padding: 8px; }
QPlainTextEdit#evidence { background: @sunken; border: 1px solid @sunken; border-radius: 6px; padding: 4px; }
QPlainTextEdit#evidence[keyboardFocus="true"] { border: 1px solid @focus; }
QAbstractItemView { background: @panel; color: @text; border: 1px solid transparent; border-radius: 4px; outline: none; gridline-color: @border;
  selection-background-color: @linkFill; selection-color: @text; }
QTextBrowser { border: 1px solid transparent; border-radius: 4px; }
QAbstractItemView[keyboardFocus="true"], QTextBrowser[keyboardFocus="true"] { border: 1px solid @focus; }
QHeaderView { background: @panel; border: none; }
QHeaderView::section { background: @panel; color: @muted; border: none; border-bottom: 1px solid @border;
  padding: 4px 8px; font-size: @small; font-weight: 600; }
QGraphicsView { background: @panel; border: 1px solid transparent; border-radius: 4px; }
QGraphicsView[keyboardFocus="true"] { border: 1px solid @focus; }
QScrollBar:vertical { background: transparent; width: 10px; margin: 0; }
QScrollBar:horizontal { background: transparent; height: 10px; margin: 0; }
QScrollBar::handle { background: @border; border-radius: 4px; min-height: 24px; min-width: 24px; margin: 1px; }
QScrollBar::handle:hover { background: @muted; }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }
QScrollBar::add-page, QScrollBar::sub-page { background: transparent; }
)";

QByteArray hex(const QColor &color)
{
    return color.name().toLatin1();
}
} // namespace

QString styleSheet(const Theme &theme)
{
    const Tokens &t = theme.colors();
    QByteArray text(sheet);
    text.replace("@small", QByteArray::number(theme.font(TextSize::Small).pixelSize()) + "px");
    text.replace("@title", QByteArray::number(theme.font(TextSize::Title).pixelSize()) + "px");
    // Longer names first: "@link" is the beginning of "@linkFill".
    const std::pair<const char *, QColor> names[]
        = {{"@linkFill", t.linkFill}, {"@link", t.link},       {"@window", t.window},
           {"@panel", t.panel},       {"@sunken", t.sunken},   {"@border", t.border},
           {"@text", t.text},         {"@muted", t.muted},     {"@focus", t.focus},
           {"@bad", t.bad},           {"@warning", t.warning}, {"@tick", QColor(0x0072b2)}};
    for (const auto &[name, color] : names)
        text.replace(name, hex(color));
    return QString::fromLatin1(text);
}
} // namespace Gui
