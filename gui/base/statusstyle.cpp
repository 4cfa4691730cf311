// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/statusstyle.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPixmapCache>

#include <iterator>

namespace Gui
{
namespace
{
// The Okabe-Ito hues (bluish green, orange, vermillion, blue), darkened or lightened until text in
// them meets the WCAG contrast on every surface of its theme.
const Tokens lightTokens{
    .window = QColor(0xf1f3f6),
    .panel = QColor(0xffffff),
    .card = QColor(0xf5f6f8),
    .sunken = QColor(0xeaeef3),
    .border = QColor(0xd5dae1),
    .text = QColor(0x14171c),
    .muted = QColor(0x525b69),
    .link = QColor(0x005f9e),
    .linkFill = QColor(0xdfedf9),
    .focus = QColor(0x0072b2),
    .ok = QColor(0x006b4f),
    .okFill = QColor(0xdcf2ea),
    .warning = QColor(0x8a5000),
    .warningFill = QColor(0xfdeed3),
    .warningMark = QColor(0xc77d00),
    .bad = QColor(0xa8201f),
    .badFill = QColor(0xfbe2df),
    .unknown = QColor(0x525b69),
    .unknownFill = QColor(0xe6e9ee),
};
const Tokens darkTokens{
    .window = QColor(0x14171b),
    .panel = QColor(0x1c2026),
    .card = QColor(0x15181d),
    .sunken = QColor(0x272c35),
    .border = QColor(0x353c47),
    .text = QColor(0xeceef2),
    .muted = QColor(0xa3acba),
    .link = QColor(0x6fbcf5),
    .linkFill = QColor(0x14304a),
    .focus = QColor(0x56b4e9),
    .ok = QColor(0x35c49a),
    .okFill = QColor(0x12352b),
    .warning = QColor(0xf0ad45),
    .warningFill = QColor(0x3b2b10),
    .warningMark = QColor(0xf0ad45),
    .bad = QColor(0xff8a78),
    .badFill = QColor(0x431f1d),
    .unknown = QColor(0xa3acba),
    .unknownFill = QColor(0x262b33),
};

struct ToneStyle {
    QColor Tokens::*color;
    QColor Tokens::*fill;
    qreal dash; // dash length in pen widths; 0: solid
    qreal gap;
    const char *word; // untranslated
};
// In the order of Tone.
constexpr ToneStyle styles[] = {
    {&Tokens::muted, &Tokens::sunken, 0, 0, QT_TRANSLATE_NOOP("Gui::StatusStyle", "neutral")},
    {&Tokens::ok, &Tokens::okFill, 0, 0, QT_TRANSLATE_NOOP("Gui::StatusStyle", "good")},
    {&Tokens::warning, &Tokens::warningFill, 6, 2,
     QT_TRANSLATE_NOOP("Gui::StatusStyle", "warning")},
    {&Tokens::bad, &Tokens::badFill, 2.5, 2.5, QT_TRANSLATE_NOOP("Gui::StatusStyle", "critical")},
    {&Tokens::unknown, &Tokens::unknownFill, 1, 2.5,
     QT_TRANSLATE_NOOP("Gui::StatusStyle", "unknown")},
};
static_assert(std::size(styles) == std::size(allTones));

const ToneStyle &styleOf(Tone tone)
{
    return styles[int(tone)];
}

// Shapes are drawn in a square of 16 units.
QPolygonF octagon()
{
    return QPolygonF(
        {{5, 0.5}, {11, 0.5}, {15.5, 5}, {15.5, 11}, {11, 15.5}, {5, 15.5}, {0.5, 11}, {0.5, 5}});
}

void paintShape(QPainter &painter, Tone tone, const QColor &color, const QColor &mark)
{
    const QPen stroke(mark, 1.8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    switch (tone) {
    case Tone::Ok:
        painter.drawEllipse(QRectF(0.5, 0.5, 15, 15));
        painter.setPen(stroke);
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(QPolygonF({{4.6, 8.3}, {7.1, 10.8}, {11.5, 5.8}}));
        break;
    case Tone::Warning:
        painter.setPen(QPen(color, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawPolygon(QPolygonF({{8, 1.4}, {15, 14}, {1, 14}}));
        painter.setPen(stroke);
        painter.drawLine(QPointF(8, 6), QPointF(8, 9.4));
        painter.drawPoint(QPointF(8, 12));
        break;
    case Tone::Bad:
        painter.drawPolygon(octagon());
        painter.setPen(stroke);
        painter.drawLine(QPointF(5.2, 5.2), QPointF(10.8, 10.8));
        painter.drawLine(QPointF(10.8, 5.2), QPointF(5.2, 10.8));
        break;
    case Tone::Unknown:
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(color, 1.5, Qt::DashLine));
        painter.drawEllipse(QRectF(1.2, 1.2, 13.6, 13.6));
        painter.setPen(QPen(color, 1.7, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawArc(QRectF(5.6, 3.8, 4.8, 4.8), 200 * 16, -230 * 16);
        painter.drawLine(QPointF(8, 8.6), QPointF(8, 9.6));
        painter.drawPoint(QPointF(8, 12));
        break;
    case Tone::Neutral:
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(color, 1.6, Qt::SolidLine, Qt::RoundCap));
        painter.drawEllipse(QRectF(1.2, 1.2, 13.6, 13.6));
        painter.drawLine(QPointF(5.2, 8), QPointF(10.8, 8)); // else it resembles a radio button
        break;
    }
}
} // namespace

const Tokens &tokens(bool dark)
{
    return dark ? darkTokens : lightTokens;
}

QColor toneColor(const Tokens &tokens, Tone tone)
{
    return tokens.*styleOf(tone).color;
}

QColor toneMark(const Tokens &tokens, Tone tone)
{
    return tone == Tone::Warning ? tokens.warningMark : toneColor(tokens, tone);
}

QColor toneFill(const Tokens &tokens, Tone tone)
{
    return tokens.*styleOf(tone).fill;
}

QPen tonePen(const Tokens &tokens, Tone tone, qreal width)
{
    QPen pen(toneMark(tokens, tone), width, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin);
    if (styleOf(tone).dash > 0)
        pen.setDashPattern({styleOf(tone).dash, styleOf(tone).gap});
    return pen;
}

QBrush hatch(const Tokens &tokens)
{
    QColor color = tokens.unknown;
    color.setAlphaF(0.22F);
    return QBrush(color, Qt::BDiagPattern);
}

QString toneDisplayName(Tone tone)
{
    return QCoreApplication::translate("Gui::StatusStyle", styleOf(tone).word);
}

void paintToneIcon(QPainter &painter, const Tokens &tokens, Tone tone, const QRectF &rect)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(rect.topLeft());
    painter.scale(rect.width() / 16, rect.height() / 16);
    paintShape(painter, tone, toneMark(tokens, tone), tokens.panel);
    painter.restore();
}

QPixmap tonePixmap(const Tokens &tokens, Tone tone, int size, qreal ratio)
{
    const QString key = QStringLiteral("sign/%1/%2/%3/%4")
                            .arg(int(tone))
                            .arg(size)
                            .arg(ratio)
                            .arg(tokens.panel.rgb());
    QPixmap pixmap;
    if (QPixmapCache::find(key, &pixmap))
        return pixmap;
    pixmap = QPixmap(QSize(size, size) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    paintToneIcon(painter, tokens, tone, QRectF(0, 0, size, size));
    painter.end();
    QPixmapCache::insert(key, pixmap);
    return pixmap;
}

QIcon toneIcon(const Tokens &tokens, Tone tone)
{
    QIcon icon(tonePixmap(tokens, tone, 16, 1));
    icon.addPixmap(tonePixmap(tokens, tone, 16, 2));
    return icon;
}

QIcon tintedIcon(const QString &path, const QColor &color)
{
    QIcon icon;
    for (const int ratio : {1, 2}) {
        QPixmap pixmap = QIcon(path).pixmap(QSize(24, 24) * ratio);
        QPainter painter(&pixmap);
        painter.setCompositionMode(QPainter::CompositionMode_SourceIn);
        painter.fillRect(pixmap.rect(), color);
        painter.end();
        pixmap.setDevicePixelRatio(ratio);
        icon.addPixmap(pixmap);
    }
    return icon;
}
} // namespace Gui
