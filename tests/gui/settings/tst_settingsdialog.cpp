// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/settingsdialog.h"
#include "tests/testmain.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QFontComboBox>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Gui;

namespace
{
// Combo boxes and spin boxes contain line edits of their own.
QLineEdit *addressOf(const SettingsDialog &dialog)
{
    return dialog.findChildren<QLineEdit *>(QString(), Qt::FindDirectChildrenOnly).value(0);
}
} // namespace

class TstSettingsDialog : public QObject
{
    Q_OBJECT
private slots:
    void showsTheCurrentSettings();
    void aChangeTakesEffectAtOnce();
    void aPartialFontNameIsIgnored();
    void switchingTheLanguageKeepsTheChoices();
    void theUpdateCheckNeedsAnAddress();
    void anInvalidUpdateAddressIsReported();

private:
    QTemporaryDir m_folder;
    QString file(const char *name) const { return m_folder.filePath(QString::fromLatin1(name)); }
};

void TstSettingsDialog::showsTheCurrentSettings()
{
    Settings settings(file("shown.json"));
    settings.set<SettingKey::Theme>(Core::Theme::Dark);
    SettingsDialog dialog(settings);
    QCOMPARE(dialog.findChildren<QComboBox *>().at(1)->currentIndex(), int(Core::Theme::Dark));
}

void TstSettingsDialog::aChangeTakesEffectAtOnce()
{
    Settings settings(file("changed.json"));
    SettingsDialog dialog(settings);
    QSignalSpy changed(&settings, &Settings::changed);
    dialog.findChildren<QComboBox *>().at(0)->setCurrentIndex(int(Language::French));
    QCOMPARE(changed.size(), 1);
    QCOMPARE(settings.value<SettingKey::Language>(), Language::French);
}

void TstSettingsDialog::aPartialFontNameIsIgnored()
{
    Settings settings(file("font.json"));
    SettingsDialog dialog(settings);
    auto *font = dialog.findChild<QFontComboBox *>();
    QTest::keyClicks(font, QStringLiteral("Nonsense"));
    const QString kept = settings.value<SettingKey::EvidenceFont>();
    QVERIFY2(kept.isEmpty() || font->findText(kept) >= 0, qPrintable(kept));
}

void TstSettingsDialog::switchingTheLanguageKeepsTheChoices()
{
    Settings settings(file("kept.json"));
    settings.set<SettingKey::Theme>(Core::Theme::Light);
    SettingsDialog dialog(settings);
    QSignalSpy changed(&settings, &Settings::changed);
    QEvent event(QEvent::LanguageChange);
    QCoreApplication::sendEvent(&dialog, &event);
    QCOMPARE(changed.size(), 0);
    QCOMPARE(dialog.findChildren<QComboBox *>().at(1)->currentIndex(), int(Core::Theme::Light));
}

void TstSettingsDialog::theUpdateCheckNeedsAnAddress()
{
    Settings settings(file("address.json"));
    settings.set<SettingKey::UpdateAddress>(QStringLiteral(""));
    SettingsDialog dialog(settings);
    auto *wanted = dialog.findChildren<QCheckBox *>().last();
    auto *address = addressOf(dialog);
    QVERIFY(!wanted->isEnabled());
    QVERIFY(!wanted->isChecked());
    QCOMPARE(
        wanted->toolTip(),
        QStringLiteral(
            "No update address is set. You can enter one, for example on your team's server."));
    address->setText(QStringLiteral(" https://example.org/notice.json "));
    QVERIFY(wanted->isEnabled());
    wanted->click();
    QVERIFY(settings.value<SettingKey::LookForUpdates>());
    QCOMPARE(settings.value<SettingKey::UpdateAddress>(),
             QStringLiteral("https://example.org/notice.json"));
}

void TstSettingsDialog::anInvalidUpdateAddressIsReported()
{
    Settings settings(file("unsafe.json"));
    SettingsDialog dialog(settings);
    addressOf(dialog)->setText(QStringLiteral("http://example.org/"));
    const auto *wanted = dialog.findChildren<QCheckBox *>().last();
    QVERIFY(!wanted->isEnabled());
    QCOMPARE(wanted->toolTip(),
             QStringLiteral("The address must be a full URL starting with https://."));
}

BINOME_TEST(TstSettingsDialog)
#include "tst_settingsdialog.moc"
