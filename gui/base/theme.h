// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/settingkeys.h"
#include "gui/base/statusstyle.h"
#include "gui/base/systemtheme.h"

#include <QFont>
#include <QObject>

#include <functional>

class QApplication;

namespace Gui
{
using ThemeChoice = Core::Theme;
enum class TextSize : quint8 { Small, Body, Title }; // 12, 13 and 16 px, times textScale()

// The current colours and fonts. The application owns one instance and passes it to everything that
// paints; changed() triggers a repaint. Main thread.
class Theme : public QObject
{
    Q_OBJECT
public:
    // How much the user has enlarged the system's font: 1 to 1.5.
    static qreal systemTextScale();
    static qreal textScaleFor(const QFont &systemFont);

    // `systemDark` provides the value for ThemeChoice::System.
    explicit Theme(QObject *parent = nullptr, std::function<bool()> systemDark = systemIsDark,
                   qreal textScale = systemTextScale());

    void choose(ThemeChoice choice);
    bool refreshSystemTheme(); // rereads the system theme, if followed; true if the look changed
    bool dark() const { return m_dark; }
    const Tokens &colors() const { return tokens(m_dark); }

    // Whether the user has turned animations off in the settings.
    bool reduceMotion() const { return m_reduceMotion; }
    void setReduceMotion(bool reduce);

    qreal textScale() const { return m_textScale; }
    int scaled(int length) const { return qRound(length * m_textScale); } // one that holds text
    // The same theme with a text scale of 1, for a drawing that is enlarged as a whole.
    const Theme &unscaled() const { return m_unscaled ? *m_unscaled : *this; }

    const QFont &font(TextSize size, bool strong = false) const;
    const QFont &fixed() const { return m_fixed; } // the fixed-width font for command output
    // An empty family selects the system's fixed-width font.
    void setEvidenceFont(const QString &family, int points);
    // Sets the palette, style and style sheet of the application.
    void applyTo(QApplication &application) const;
    // Like applyTo(), but without the style sheet, which restyles a widget and its children
    // whenever it is reparented. Calling applyTo() after the window is built halves the
    // construction time.
    void prepare(QApplication &application) const;

signals:
    void changed();

private:
    void makeFonts();

    ThemeChoice m_choice = ThemeChoice::System;
    std::function<bool()> m_systemDark;
    bool m_dark = false;
    bool m_reduceMotion = false;
    qreal m_textScale;
    Theme *m_unscaled = nullptr; // null if the scale is 1
    QFont m_fonts[3][2];
    QFont m_fixed;
};

} // namespace Gui
