// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/rowbuttons.h"

#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"

#include <QPushButton>

namespace Gui
{
RowButtons::RowButtons(SubjectKind kind, QWidget *parent)
    : QWidget(parent), m_kind(kind), m_more(new QPushButton)
{
    setLayout(hbox({m_more, space}, 8, {8, 0, 0, 0}));
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    connect(m_more, &QPushButton::clicked, this, [this] {
        emit contextMenuRequested(m_more->mapToGlobal(m_more->rect().bottomLeft()));
    });
    setRowActions({});
}

void RowButtons::setRowActions(const QList<InspectorAction> &actions)
{
    const QSize before = sizeHint();
    m_actions = actions;
    if (actions.isEmpty() && m_kind == SubjectKind::Guest) {
        for (const QString &name : {tr("Migrate…"), tr("Shut down…")})
            m_actions << InspectorAction{.name = name, .disabledReason = tr("Select a row first.")};
    }
    for (int index = int(m_buttons.size()); index < m_actions.size(); ++index) {
        auto *button = new QPushButton;
        static_cast<QBoxLayout *>(layout())->insertWidget(index, button);
        if (index > 0)
            setTabOrder(m_buttons.last(), button);
        setTabOrder(button, m_more);
        connect(button, &QPushButton::clicked, this,
                [this, index] { m_actions.value(index).run(); });
        m_buttons << button;
    }
    for (qsizetype index = 0; index < m_actions.size(); ++index) {
        const InspectorAction &action = m_actions.at(index);
        QPushButton &button = *m_buttons[index];
        button.setText(action.name);
        button.setToolTip(ActionText::plainToolTip(
            action.disabledReason.isEmpty() ? action.fullName : action.disabledReason));
        button.setEnabled(action.run && action.disabledReason.isEmpty());
    }
    m_more->setText(tr("More…"));
    m_more->setEnabled(!actions.isEmpty() || m_kind == SubjectKind::Machine);
    if (sizeHint() != before)
        updateGeometry();
    showButtonsThatFit();
}

QSize RowButtons::minimumSizeHint() const
{
    return m_more->sizeHint().grownBy(layout()->contentsMargins());
}

QSize RowButtons::sizeHint() const
{
    QSize size = minimumSizeHint();
    for (const QPushButton *button : m_buttons.first(m_actions.size()))
        size.rwidth() += button->sizeHint().width() + layout()->spacing();
    return size;
}

void RowButtons::showButtonsThatFit()
{
    int room = width() - minimumSizeHint().width();
    for (qsizetype index = 0; index < m_buttons.size(); ++index) {
        room -= m_buttons[index]->sizeHint().width() + layout()->spacing();
        m_buttons[index]->setVisible(index < m_actions.size() && room >= 0);
    }
}

void RowButtons::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    showButtonsThatFit();
}
} // namespace Gui
