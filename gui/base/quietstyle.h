// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProxyStyle>

namespace Gui
{
// Adjusts Fusion: mnemonics work without being underlined, as on other systems, the order of dialog
// buttons does not depend on the desktop, and combo boxes and spin boxes look like text fields.
class QuietStyle : public QProxyStyle
{
public:
    QuietStyle();

    using QProxyStyle::polish;
    void polish(QApplication *application) override;
    void polish(QWidget *widget) override;
    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *returned) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                            QPainter *painter, const QWidget *widget) const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

// Whether the widget has the focus and the keyboard is in use. Only then is its frame drawn.
bool hasKeyboardFocus(const QWidget *widget);
} // namespace Gui
