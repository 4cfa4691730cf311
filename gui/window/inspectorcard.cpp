// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/inspectorcard.h"

#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/inspector/inspector.h"

#include <QLabel>
#include <QToolButton>

namespace Gui
{
InspectorCard::InspectorCard(Inspector &inspector, QWidget *parent) : QFrame(parent)
{
    setObjectName(QStringLiteral("panelCard"));
    QLabel *title = textLabel({}, "title");
    QToolButton *close = linkButton(this);
    close->setText(QStringLiteral("×"));
    setLayout(vbox({hbox({{title, 1}, inspector.badge(), close}, 4, {8, 0, 0, 0}), {&inspector, 1}},
                   4, {8, 8, 8, 8}));
    connect(&inspector, &Inspector::titleChanged, title, &QLabel::setText);
    connect(close, &QToolButton::clicked, this, &InspectorCard::closeRequested);
    whenLanguageChanges(this, [this, close] {
        setAccessibleName(tr("Inspector"));
        close->setAccessibleName(tr("Close the inspector"));
        close->setToolTip(tr("Close the inspector (Esc)"));
    });
}
} // namespace Gui
