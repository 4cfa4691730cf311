// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/machineheading.h"

#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/inspector/inspector.h"
#include "gui/window/rowbuttons.h"

#include <QLabel>
#include <QToolButton>

namespace Gui
{
MachineHeading::MachineHeading(const Theme &theme, Core::MachineKind kind, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_name(new QToolButton), m_badge(new Badge(theme)),
      m_buttons(new RowButtons(SubjectKind::Machine))
{
    m_name->setProperty("role", QStringLiteral("heading"));
    m_name->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_name->setIconSize({22, 16}); // leaves a gap before the name
    m_name->setFocusPolicy(Qt::TabFocus);
    const LayoutEntry badge(m_badge, 0, Qt::AlignVCenter);
    if (kind == Core::MachineKind::Node) {
        setLayout(vbox({hbox({m_name, badge, space}, 4), m_buttons}, 4));
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // as wide as its column
    } else {
        m_summary = textLabel();
        m_summary->setObjectName(QStringLiteral("muted"));
        setLayout(hbox({m_name, badge, {m_summary, 1}, m_buttons}, 8, {2, 0, 4, 0}));
    }
    connect(m_name, &QToolButton::clicked, this, [this] { emit chosen(m_subject); });
    connect(&theme, &Theme::changed, this, &MachineHeading::showState);
}

void MachineHeading::show(const CardFacts &card)
{
    m_subject = machineSubject(card.name);
    m_name->setText(QString(card.title).replace(u'&', QStringLiteral("&&")));
    m_name->setAccessibleName(Words::joined({card.title, card.word}));
    m_buttons->setAccessibleName(card.title);
    if (card.word == m_state && card.tone == m_tone)
        return;
    m_state = card.word;
    m_tone = card.tone;
    showState();
}

void MachineHeading::setSummary(const QString &text)
{
    m_summary->setText(text);
}

void MachineHeading::showState()
{
    m_name->setIcon(toneIcon(m_theme.colors(), m_tone));
    m_badge->show(m_state, m_tone);
}
} // namespace Gui
