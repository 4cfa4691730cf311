// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/appearance.h"
#include "tests/testmain.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

class TstAppearance : public QObject
{
    Q_OBJECT
private slots:
    // Command-line options override the settings for this run.
    void theFirstToggleOverridesTheCommandLine()
    {
        const QTemporaryDir folder;
        Core::Settings settings(folder.filePath(u"settings.json"_s));
        settings.set<Core::SettingKey::Theme>(Core::Theme::Light);
        settings.set<Core::SettingKey::Language>(Core::Language::English);
        Options options;
        options.theme = Core::Theme::Dark;
        options.language = Core::Language::French;
        Appearance appearance(settings, options);
        QVERIFY(appearance.theme().dark());
        appearance.toggleTheme();
        QVERIFY(!appearance.theme().dark());
        appearance.toggleLanguage();
        QCOMPARE(appearance.language(), u"en"_s);
    }
};

BINOME_TEST(TstAppearance)
#include "tst_appearance.moc"
