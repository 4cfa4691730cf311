// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/theme.h"

#include "gui/base/quietstyle.h"
#include "gui/base/stylesheet.h"

#include <QApplication>
#include <QFontDatabase>
#include <QPalette>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int pixels[] = {12, 13, 16};
constexpr qreal largestTextScale = 1.5; // beyond it, the display scale serves better

QFont makeInterfaceFont(int size, bool strong)
{
    QFont font;
    if (QFontDatabase::hasFamily(QStringLiteral("Inter")))
        font.setFamily(QStringLiteral("Inter"));
    font.setPixelSize(size);
    font.setWeight(strong ? QFont::DemiBold : QFont::Normal);
    font.setHintingPreference(QFont::PreferNoHinting); // the same widths at every scale
    return font;
}

QPalette paletteOf(const Tokens &t)
{
    QPalette palette;
    palette.setColor(QPalette::Window, t.window);
    palette.setColor(QPalette::WindowText, t.text);
    palette.setColor(QPalette::Base, t.panel);
    palette.setColor(QPalette::AlternateBase, t.card);
    palette.setColor(QPalette::Text, t.text);
    palette.setColor(QPalette::Button, t.panel);
    palette.setColor(QPalette::ButtonText, t.text);
    palette.setColor(QPalette::BrightText, t.bad);
    palette.setColor(QPalette::Mid, t.border);
    palette.setColor(QPalette::ToolTipBase, t.panel);
    palette.setColor(QPalette::ToolTipText, t.text);
    palette.setColor(QPalette::PlaceholderText, t.muted);
    palette.setColor(QPalette::Highlight, t.linkFill);
    palette.setColor(QPalette::HighlightedText, t.text);
    palette.setColor(QPalette::Link, t.link);
    palette.setColor(QPalette::LinkVisited, t.link);
    for (const QPalette::ColorRole role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        palette.setColor(QPalette::Disabled, role, t.muted);
    return palette;
}
} // namespace

qreal Theme::systemTextScale()
{
    return textScaleFor(QFontDatabase::systemFont(QFontDatabase::GeneralFont));
}

qreal Theme::textScaleFor(const QFont &systemFont)
{
    const qreal points = systemFont.pointSizeF() > 0 ? systemFont.pointSizeF()
                                                     : systemFont.pixelSize() * 72 / 96.0;
    return std::clamp(points / standardFontPoints(), 1.0, largestTextScale);
}

Theme::Theme(QObject *parent, std::function<bool()> systemDark, qreal textScale)
    : QObject(parent), m_systemDark(std::move(systemDark)), m_dark(m_systemDark()),
      m_textScale(textScale)
{
    makeFonts();
    if (textScale > 1)
        m_unscaled = new Theme(this, m_systemDark, 1);
}

void Theme::setReduceMotion(bool reduce)
{
    m_reduceMotion = reduce;
    if (m_unscaled)
        m_unscaled->m_reduceMotion = reduce;
}

void Theme::makeFonts()
{
    for (int size = 0; size < 3; ++size) {
        m_fonts[size][0] = makeInterfaceFont(scaled(pixels[size]), false);
        m_fonts[size][1] = makeInterfaceFont(scaled(pixels[size]), true);
    }
    m_fixed = QFont(QStringList{QStringLiteral("DejaVu Sans Mono"), QStringLiteral("Consolas"),
                                QStringLiteral("monospace")});
    m_fixed.setStyleHint(QFont::TypeWriter);
    m_fixed.setPixelSize(scaled(pixels[0]));
}

void Theme::choose(ThemeChoice choice)
{
    m_choice = choice;
    const bool dark = choice == ThemeChoice::System ? m_systemDark() : choice == ThemeChoice::Dark;
    if (dark == m_dark)
        return;
    m_dark = dark;
    if (m_unscaled)
        m_unscaled->m_dark = dark;
    emit changed();
}

bool Theme::refreshSystemTheme()
{
    const bool before = m_dark;
    choose(m_choice);
    return m_dark != before;
}

const QFont &Theme::font(TextSize size, bool strong) const
{
    return m_fonts[int(size)][strong ? 1 : 0];
}

void Theme::setEvidenceFont(const QString &family, int points)
{
    QFont font = family.isEmpty() ? fixedFont() : QFont(family);
    font.setStyleHint(QFont::TypeWriter);
    font.setPixelSize(qRound(points * 96 / 72.0)); // in px like all sizes; Qt does the scaling
    if (font == m_fixed)
        return;
    m_fixed = font;
    emit changed();
}

void Theme::prepare(QApplication &application) const
{
    // A style sheet wraps the style, so its presence shows that the style is set.
    if (application.styleSheet().isEmpty() && !dynamic_cast<QuietStyle *>(application.style())) {
        application.setStyle(new QuietStyle);
        application.setFont(font(TextSize::Body));
    }
    application.setPalette(paletteOf(colors()));
}

void Theme::applyTo(QApplication &application) const
{
    // Setting a style sheet restyles every widget and freezes the window for tenths of a second.
    const QString sheet = styleSheet(*this);
    if (application.styleSheet() == sheet)
        return;
    // Removing the old sheet first is faster: replacing it restyles each widget once per ancestor.
    application.setStyleSheet({});
    prepare(application);
    application.setStyleSheet(sheet);
}
} // namespace Gui
