// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <functional>

class QLabel;
class QWidget;

namespace Gui
{
// Calls `translate` now and after each language change, for the lifetime of the widget.
void whenLanguageChanges(QWidget *widget, std::function<void()> translate);

// Sets the text of a label or button, and updates it after each language change.
template <typename Widget> Widget *withText(Widget *widget, std::function<QString()> text)
{
    whenLanguageChanges(widget, [widget, text = std::move(text)] { widget->setText(text()); });
    return widget;
}

// Creates a label for the field, also used by screen readers. Its mnemonic focuses the field.
QLabel *labelFor(QWidget *field, const std::function<QString()> &text);
} // namespace Gui
