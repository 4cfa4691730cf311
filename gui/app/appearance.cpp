// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/appearance.h"

#include <QApplication>

namespace Gui
{
using Core::SettingKey;

Appearance::Appearance(Core::Settings &settings, const Options &options)
    : m_settings(settings), m_language(options.language), m_colors(options.theme)
{
    applyLanguage();
    configureTheme();
    m_theme.prepare(*qApp);
    connect(&settings, &Core::Settings::changed, this, &Appearance::follow);
    // The system theme is changed in another application, so check it on reactivation.
    connect(qApp, &QApplication::applicationStateChanged, this, [this](Qt::ApplicationState state) {
        if (state == Qt::ApplicationActive && m_theme.refreshSystemTheme())
            m_theme.applyTo(*qApp);
    });
}

// A choice in the settings cancels the command-line override.
void Appearance::follow(SettingKey key)
{
    if (key == SettingKey::Language) {
        m_language.reset();
        applyLanguage();
    } else if (key == SettingKey::Theme) {
        m_colors.reset();
        applyTheme();
    } else if (key == SettingKey::ReduceMotion || key == SettingKey::EvidenceFont
               || key == SettingKey::EvidenceFontSize) {
        applyTheme();
    }
}

void Appearance::applyLanguage()
{
    m_languages.choose(m_language.value_or(m_settings.value<SettingKey::Language>()));
}

void Appearance::configureTheme()
{
    m_theme.setReduceMotion(m_settings.value<SettingKey::ReduceMotion>());
    m_theme.choose(m_colors.value_or(m_settings.value<SettingKey::Theme>()));
    m_theme.setEvidenceFont(m_settings.value<SettingKey::EvidenceFont>(),
                            m_settings.value<SettingKey::EvidenceFontSize>());
}

void Appearance::applyTheme()
{
    configureTheme();
    m_theme.applyTo(*qApp);
}

void Appearance::toggleLanguage()
{
    const bool french = language() == QStringLiteral("fr");
    m_settings.set<SettingKey::Language>(french ? Core::Language::English : Core::Language::French);
    follow(SettingKey::Language); // clears the override even if the setting is unchanged
}

void Appearance::toggleTheme()
{
    m_settings.set<SettingKey::Theme>(m_theme.dark() ? Core::Theme::Light : Core::Theme::Dark);
    follow(SettingKey::Theme);
}

void Appearance::choose(Core::Language language)
{
    m_language = language;
    applyLanguage();
}

void Appearance::choose(Core::Theme theme)
{
    m_colors = theme;
    applyTheme();
}
} // namespace Gui
