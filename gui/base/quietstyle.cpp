// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/quietstyle.h"

#include "gui/base/widgets.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QApplication>
#include <QDialogButtonBox>
#include <QFocusEvent>
#include <QPainter>
#include <QStyleFactory>
#include <QStyleOption>

namespace Gui
{
namespace
{
constexpr const char *keyboardFocusProperty = "keyboardFocus";
constexpr const char *suspendedFrameProperty = "suspendedFocusFrame";

void paintFieldFrame(QPainter &painter, const QStyleOption &option)
{
    const bool isFocused = option.state & QStyle::State_HasFocus;
    const qreal width = isFocused ? 2 : 1;
    painter.setPen(QPen(option.palette.color(isFocused ? QPalette::Link : QPalette::Mid), width));
    painter.setBrush(option.state & QStyle::State_Enabled ? option.palette.base()
                                                          : option.palette.window());
    painter.drawRoundedRect(
        QRectF(option.rect).adjusted(width / 2, width / 2, -width / 2, -width / 2), 6, 6);
}

// `direction` is 1 for down and -1 for up.
void paintChevron(QPainter &painter, const QStyleOption &option, const QRectF &area, int direction)
{
    painter.setPen(QPen(option.palette.color(QPalette::PlaceholderText), 1.5, Qt::SolidLine,
                        Qt::RoundCap, Qt::RoundJoin));
    const qreal half = 1.75 * direction;
    painter.drawPolyline(
        QPolygonF({{-3.5, -half}, {0, half}, {3.5, -half}}).translated(area.center()));
}

// A focus that returns from a menu or another window keeps its frame, or its lack of one.
bool isTemporary(Qt::FocusReason reason)
{
    return reason == Qt::ActiveWindowFocusReason || reason == Qt::PopupFocusReason;
}
} // namespace

QuietStyle::QuietStyle() : QProxyStyle(QStyleFactory::create(QStringLiteral("Fusion")))
{
}

// Each change of style or style sheet restores the desktop's own fonts for menus, lists and
// headers. Setting the application's font removes them.
void QuietStyle::polish(QApplication *application)
{
    QProxyStyle::polish(application);
    QApplication::setFont(QApplication::font());
}

void QuietStyle::polish(QWidget *widget)
{
    QProxyStyle::polish(widget);
    // Restyling polishes again, and installing a filter while it runs would disturb the others.
    const bool hasFrame
        = qobject_cast<QAbstractButton *>(widget) || qobject_cast<QAbstractScrollArea *>(widget);
    if (hasFrame && !widget->property(keyboardFocusProperty).isValid()) {
        widget->setProperty(keyboardFocusProperty, false);
        widget->installEventFilter(this);
    }
}

bool QuietStyle::eventFilter(QObject *watched, QEvent *event)
{
    auto *widget = static_cast<QWidget *>(watched);
    if (event->type() == QEvent::KeyPress && widget->hasFocus()) {
        setStyleProperty(*widget, keyboardFocusProperty, true);
    } else if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        const auto *focus = static_cast<QFocusEvent *>(event);
        const bool isByKey = focus->reason() == Qt::TabFocusReason
            || focus->reason() == Qt::BacktabFocusReason
            || focus->reason() == Qt::ShortcutFocusReason;
        // The focus may never return: a command of the palette can give it to another widget.
        const bool isFramed = isTemporary(focus->reason())
            ? hasKeyboardFocus(widget) || widget->property(suspendedFrameProperty).toBool()
            : focus->gotFocus() && isByKey;
        widget->setProperty(suspendedFrameProperty, focus->lostFocus() && isFramed);
        setStyleProperty(*widget, keyboardFocusProperty, focus->gotFocus() && isFramed);
    }
    return false;
}

int QuietStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                          QStyleHintReturn *returned) const
{
    if (hint == SH_UnderlineShortcut)
        return 0;
    if (hint == SH_DialogButtonLayout) // the accept button is last, as in our own dialogs
        return QDialogButtonBox::GnomeLayout;
    return QProxyStyle::styleHint(hint, option, widget, returned);
}

void QuietStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                                    QPainter *painter, const QWidget *widget) const
{
    if (control != CC_ComboBox && control != CC_SpinBox)
        return QProxyStyle::drawComplexControl(control, option, painter, widget);
    const auto area
        = [&](SubControl part) { return QRectF(subControlRect(control, option, part, widget)); };
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintFieldFrame(*painter, *option);
    const auto *number = qstyleoption_cast<const QStyleOptionSpinBox *>(option);
    if (!number) {
        paintChevron(*painter, *option, area(SC_ComboBoxArrow), 1);
    } else if (number->buttonSymbols != QAbstractSpinBox::NoButtons) {
        paintChevron(*painter, *option, area(SC_SpinBoxUp), -1);
        paintChevron(*painter, *option, area(SC_SpinBoxDown), 1);
    }
    painter->restore();
}

bool hasKeyboardFocus(const QWidget *widget)
{
    return widget && widget->property(keyboardFocusProperty).toBool();
}
} // namespace Gui
