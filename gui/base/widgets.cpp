// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/widgets.h"

#include "gui/base/theme.h"

#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QStyle>
#include <QToolButton>

namespace Gui
{
namespace
{
template <typename Box>
Box *makeBoxLayout(std::initializer_list<LayoutEntry> parts, int spacing, const QMargins &margins)
{
    auto *box = new Box;
    box->setContentsMargins(margins);
    box->setSpacing(spacing);
    for (const LayoutEntry &part : parts) {
        if (part.widget)
            box->addWidget(part.widget, part.share, part.alignment);
        else if (part.layout)
            box->addLayout(part.layout, part.share);
        else
            box->addStretch();
    }
    return box;
}

void polish(QWidget &widget)
{
    widget.style()->unpolish(&widget);
    widget.style()->polish(&widget);
}
} // namespace

QHBoxLayout *hbox(std::initializer_list<LayoutEntry> parts, int spacing, const QMargins &margins)
{
    return makeBoxLayout<QHBoxLayout>(parts, spacing, margins);
}

QVBoxLayout *vbox(std::initializer_list<LayoutEntry> parts, int spacing, const QMargins &margins)
{
    return makeBoxLayout<QVBoxLayout>(parts, spacing, margins);
}

void clear(QLayout &layout)
{
    while (QLayoutItem *item = layout.takeAt(0)) {
        if (item->layout())
            clear(*item->layout());
        if (item->widget())
            item->widget()->deleteLater();
        delete item;
    }
}

QLabel *textLabel(const QString &text, const char *role)
{
    auto *label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setText(text);
    label->setProperty("role", QString::fromLatin1(role));
    return label;
}

QLabel *makeOutputLabel(const QString &lines, const Theme &theme)
{
    QLabel *label = textLabel(lines);
    label->setObjectName(QStringLiteral("evidence"));
    label->setFont(theme.fixed());
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    return label;
}

QPlainTextEdit *makeOutputTextEdit(const Theme &theme, QWidget *parent)
{
    auto *text = new QPlainTextEdit(parent);
    text->setObjectName(QStringLiteral("evidence"));
    text->setReadOnly(true);
    text->setFont(theme.fixed());
    text->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    text->setTabChangesFocus(true);
    QObject::connect(&theme, &Theme::changed, text,
                     [text, &theme] { text->setFont(theme.fixed()); });
    return text;
}

QToolButton *linkButton(QWidget *parent, Qt::FocusPolicy focus)
{
    auto *button = new QToolButton(parent);
    button->setProperty("role", QStringLiteral("link"));
    button->setFocusPolicy(focus);
    return button;
}

QMenu *attachDropDownMenu(QToolButton &button)
{
    auto *menu = new QMenu(&button);
    menu->setToolTipsVisible(true);
    QObject::connect(&button, &QToolButton::clicked, menu, [menu, &button] {
        menu->popup(button.mapToGlobal(QPoint(0, button.height())));
    });
    return menu;
}

QScrollArea *makeScrollArea(QWidget *content)
{
    auto *area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setWidget(content);
    return area;
}

void setStyleName(QWidget &widget, const QString &name)
{
    if (widget.objectName() == name)
        return;
    widget.setObjectName(name);
    polish(widget);
}

void setStyleProperty(QWidget &widget, const char *property, bool value)
{
    if (widget.property(property).toBool() == value)
        return;
    widget.setProperty(property, value);
    polish(widget);
}

QFrame *panelCard(QLayout *content)
{
    auto *card = new QFrame;
    card->setObjectName(QStringLiteral("panelCard"));
    content->setContentsMargins(8, 8, 8, 8);
    card->setLayout(content);
    return card;
}
} // namespace Gui
