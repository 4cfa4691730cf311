// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/healthbanner.h"

#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/tabular.h"
#include "gui/base/widgets.h"

#include <QPainterPath>
#include <QPushButton>

#include <algorithm>
#include <cmath>

namespace Gui
{
namespace
{
constexpr const char *verdictIds[] = {"service", "data", "nextFailure"};
constexpr int dataCell = 1;
constexpr int bar = 4; // at the left edge, in the colour of the verdict
constexpr int usualHeight = 72; // of a cell
constexpr int titleHeight = 16;
constexpr int edge = 8; // above and below the words
constexpr int besides = 44 + 12; // the sign, and the margin at the right

void drawLines(QPainter &painter, const QRectF &room, const QString &text)
{
    if (tabularWidth(QFontMetricsF(painter.font()), text) <= room.width())
        drawTabular(painter, room, Qt::AlignLeft | Qt::AlignVCenter, text);
    else
        painter.drawText(room, Qt::AlignLeft | Qt::TextWordWrap, text);
}

QString remedyText(const Core::Incident &incident)
{
    switch (incident.remedy) {
    case Core::Remedy::None:
        return {};
    case Core::Remedy::AckFence:
        return HealthBanner::tr("Acknowledge…");
    case Core::Remedy::LowerVotes:
        return HealthBanner::tr("Give %1 quorum…").arg(incident.node.text());
    case Core::Remedy::PowerOn:
        return HealthBanner::tr("Power %1 on…").arg(incident.node.text());
    case Core::Remedy::RepairSplitBrain:
        return HealthBanner::tr("Repair…");
    case Core::Remedy::ResetService:
        return HealthBanner::tr("Reset %1…").arg(incident.guest);
    }
    return {};
}
} // namespace

VerdictCell::VerdictCell(const Theme &theme, QWidget *parent)
    : QAbstractButton(parent), m_theme(theme)
{
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

QSize VerdictCell::sizeHint() const
{
    return {240, usualHeight};
}

void VerdictCell::setTitle(const QString &title)
{
    m_title = title;
    describe();
}

void VerdictCell::show(const Core::Verdict &verdict)
{
    const Tone tone = verdict.applies ? toneOf(verdict.state) : Tone::Neutral;
    const QString headline = Core::rendered(verdict.headline);
    QString reason = Core::rendered(verdict.reason);
    if (headline.contains(reason)) // the cause may be all that there is to say
        reason.clear();
    if (tone == m_tone && headline == m_headline && reason == m_reason)
        return;
    m_tone = tone;
    m_headline = headline;
    m_reason = reason;
    describe();
}

void VerdictCell::setOffer(const QString &offer)
{
    if (offer == m_offer)
        return;
    m_offer = offer;
    describe();
}

void VerdictCell::describe()
{
    QString sentence
        = m_reason.isEmpty() ? m_headline : QStringLiteral("%1. %2").arg(m_headline, m_reason);
    if (!m_offer.isEmpty())
        sentence += QStringLiteral(" — ") + m_offer;
    setText(m_title);
    setToolTip(sentence);
    setAccessibleName(QStringLiteral("%1: %2").arg(m_title, toneWord(m_tone)));
    setAccessibleDescription(sentence);
    updateGeometry(); // it may need a line more
    update();
}

void VerdictCell::paintEvent(QPaintEvent *)
{
    const Tokens &c = m_theme.colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF frame = QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5);
    QPainterPath shape;
    shape.addRoundedRect(frame, 8, 8);
    painter.fillPath(shape, underMouse() ? c.card : c.panel);
    painter.save();
    painter.setClipPath(shape);
    painter.fillRect(QRectF(0, 0, bar, height()), toneColor(c, m_tone));
    painter.restore();
    painter.setPen(hasFocus() ? QPen(c.focus, 2) : QPen(c.border, 1));
    painter.drawPath(shape);
    paintSign(painter, c, m_tone, QRectF(16, 14, 18, 18));
    paintWords(painter);
}

// One below the other. A headline that is too long for one line is smaller, and both have as many
// lines as they need: no word of a verdict is cut.
VerdictCell::Lines VerdictCell::linesFor(int width) const
{
    const qreal room = width - besides;
    const auto tall = [room](const QFont &font, const QString &text) {
        return text.isEmpty()
            ? 0
            : QFontMetricsF(font).boundingRect({0, 0, room, 1000}, Qt::TextWordWrap, text).height();
    };
    QFont headline = m_theme.font(TextSize::Title, true);
    if (tabularWidth(QFontMetricsF(headline), m_headline) > room)
        headline = m_theme.font(TextSize::Body, true);
    return {headline, tall(headline, m_headline), tall(m_theme.font(TextSize::Small), m_reason)};
}

int VerdictCell::heightForWidth(int width) const
{
    const Lines lines = linesFor(width);
    return std::max(usualHeight,
                    int(std::ceil(titleHeight + lines.headline + lines.reason)) + 2 * edge);
}

void VerdictCell::paintWords(QPainter &painter) const
{
    const Tokens &c = m_theme.colors();
    const Lines lines = linesFor(width());
    const qreal whole = titleHeight + lines.headline + lines.reason;
    const qreal gap = std::clamp((height() - whole) / 4, 0.0, 4.0);
    QRectF room(44, (height() - whole) / 2 - gap, width() - besides, titleHeight);
    painter.setFont(m_theme.font(TextSize::Small, true));
    painter.setPen(c.muted);
    drawTabular(painter, room, Qt::AlignLeft | Qt::AlignVCenter, m_title);
    painter.setPen(c.link);
    drawTabular(painter, room, Qt::AlignRight | Qt::AlignVCenter, m_offer);
    room = {room.left(), room.bottom() + gap, room.width(), lines.headline};
    painter.setFont(lines.font);
    painter.setPen(c.text);
    drawLines(painter, room, m_headline);
    room = {room.left(), room.bottom() + gap, room.width(), lines.reason};
    painter.setFont(m_theme.font(TextSize::Small));
    painter.setPen(c.muted);
    drawLines(painter, room, m_reason);
}

HealthBanner::HealthBanner(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_notice(new ActionNotice(theme, this)), m_remedy(new QPushButton(this)),
      m_report(new QPushButton(this))
{
    setObjectName(QStringLiteral("bannerRow"));
    connect(m_remedy, &QPushButton::clicked, this, [this] {
        if (m_incident)
            emit remedyWanted(*m_incident);
        else
            emit understood();
    });
    connect(m_report, &QPushButton::clicked, this, &HealthBanner::reportWanted);
    for (int i = 0; i < 3; ++i) {
        m_cells[i] = new VerdictCell(theme, this);
        connect(m_cells[i], &VerdictCell::clicked, this, [this, i] {
            emit picked({SubjectKind::Verdict, QString::fromLatin1(verdictIds[i])});
            if (i == dataCell && m_repair)
                emit repairWanted();
        });
    }
    setLayout(inColumn({inRow({{m_notice, 1}, m_report, m_remedy}),
                        inRow({m_cells[0], m_cells[1], m_cells[2]}, 12)},
                       12, {12, 12, 12, 0}));
    whenLanguageChanges(this, [this] {
        tellIncident();
        offerRepair(m_repair);
        m_cells[0]->setTitle(tr("SERVICE"));
        m_cells[1]->setTitle(tr("DATA"));
        m_cells[2]->setTitle(tr("FAILOVER"));
    });
}

void HealthBanner::show(const Core::Health &health)
{
    m_cells[0]->show(health.service);
    m_cells[1]->show(health.data);
    m_cells[2]->show(health.nextFailure);
}

void HealthBanner::showIncident(const std::optional<Core::Incident> &incident,
                                const Core::PastIncident *toRead)
{
    const auto over = toRead && !incident ? std::optional(*toRead) : std::nullopt;
    if (incident == m_incident && over == m_over)
        return;
    m_incident = incident;
    m_over = over;
    tellIncident();
}

void HealthBanner::tellIncident()
{
    const QString button = m_incident ? remedyText(*m_incident) : tr("Understood");
    m_remedy->setText(button);
    m_remedy->setVisible((m_incident || m_over) && !button.isEmpty());
    m_report->setText(tr("Copy the report"));
    m_report->setVisible(m_over.has_value());
    if (m_incident)
        m_notice->show(toneOf(m_incident->state), Core::rendered(m_incident->what),
                       Core::rendered(m_incident->next));
    else if (m_over)
        m_notice->show(Tone::Neutral, tr("The last incident"),
                       Core::rendered(Core::summaryOf(*m_over)));
    else
        m_notice->clear();
}

void HealthBanner::offerRepair(bool offered)
{
    m_repair = offered;
    m_cells[dataCell]->setOffer(offered ? tr("Repair…") : QString());
}
} // namespace Gui
