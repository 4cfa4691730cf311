// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/actionnotice.h"

#include "gui/base/selectabletext.h"
#include "gui/base/widgets.h"

#include <QLabel>
#include <QPainter>

#include <utility>

namespace Gui
{
namespace
{
constexpr int noticeSignSize = 18;

QLabel *makeNoticeLabel(const Theme &theme, bool strong)
{
    QLabel *label = new SelectableText;
    label->setFont(theme.font(TextSize::Body, strong));
    return label;
}
} // namespace

ActionNotice::ActionNotice(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_sign(new QLabel(this)),
      m_headline(makeNoticeLabel(theme, true)), m_sentence(makeNoticeLabel(theme, false))
{
    setLayout(hbox({{m_sign, 0, Qt::AlignTop}, {vbox({m_headline, m_sentence}, 4), 1}}, 8,
                   {12, 8, 12, 8}));
    connect(&theme, &Theme::changed, this, [this] {
        if (!headline().isEmpty() || !isHidden())
            show(m_tone, headline(), sentence());
    });
    hide();
}

void ActionNotice::addButton(QWidget *button)
{
    layout()->addWidget(button);
}

void ActionNotice::show(Tone tone, const QString &headline, const QString &sentence)
{
    m_tone = tone;
    m_sign->setPixmap(tonePixmap(m_theme.colors(), tone, noticeSignSize, devicePixelRatioF()));
    m_headline->setText(headline);
    m_sentence->setText(sentence);
    m_sentence->setVisible(!sentence.isEmpty());
    setAccessibleName(headline);
    setAccessibleDescription(sentence);
    setVisible(!m_isSuppressed);
    update();
}

void ActionNotice::clear()
{
    hide();
    m_headline->clear();
    m_sentence->clear();
}

void ActionNotice::setSuppressed(bool suppressed)
{
    if (std::exchange(m_isSuppressed, suppressed) != suppressed)
        setVisible(!suppressed && !headline().isEmpty());
}

QString ActionNotice::headline() const
{
    return m_headline->text();
}

QString ActionNotice::sentence() const
{
    return m_sentence->text();
}

void ActionNotice::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_tone == Tone::Neutral ? m_theme.colors().sunken
                                             : toneFill(m_theme.colors(), m_tone));
    painter.drawRoundedRect(rect(), 8, 8);
}
} // namespace Gui
