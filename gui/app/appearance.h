// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/settings.h"
#include "gui/app/options.h"
#include "gui/base/languages.h"
#include "gui/base/theme.h"

namespace Gui
{
// The language, colours and fonts of the application. They follow the settings unless the command
// line overrides them for this run. Create it before the first widget, which inherits them. Main
// thread.
class Appearance : public QObject
{
    Q_OBJECT
public:
    Appearance(Core::Settings &settings, const Options &options);

    Theme &theme() { return m_theme; }
    const QString &language() const { return m_languages.code(); }
    void applyTheme(); // call it once the window is built; see Theme::prepare()
    void toggleLanguage(); // changes the setting
    void toggleTheme();
    void choose(Core::Language language); // for this run only
    void choose(Core::Theme theme);

private:
    void follow(Core::SettingKey key);
    void applyLanguage();
    void configureTheme();

    Core::Settings &m_settings;
    std::optional<Core::Language> m_language; // override for this run
    std::optional<Core::Theme> m_colors;
    Languages m_languages;
    Theme m_theme;
};
} // namespace Gui
