// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/settingsdialog.h"

#include "core/config/releasenotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/systemtheme.h"
#include "gui/base/widgets.h"
#include "gui/settings/mutedincidents.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFontComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QSystemTrayIcon>

namespace Gui
{
using Core::SettingKey;

namespace
{
// A note label for below the form.
QLabel *makeNoteLabel()
{
    QLabel *label = textLabel();
    label->setObjectName(QStringLiteral("muted"));
    return label;
}
} // namespace

SettingsDialog::SettingsDialog(Core::Settings &settings, QWidget *parent)
    : QDialog(parent), m_settings(settings), m_form(new QFormLayout), m_addressNote(makeNoteLabel())
{
    m_form->setHorizontalSpacing(16);
    m_form->setVerticalSpacing(12);
    addChoice<SettingKey::Language>([] { return tr("&Language"); },
                                    [] {
                                        return QStringList{tr("System default"),
                                                           QStringLiteral("English"),
                                                           QString::fromUtf8("Français")};
                                    });
    addChoice<SettingKey::Theme>(
        [] { return tr("&Theme"); },
        [] {
            return QStringList{tr("System default"), tr("Light"), tr("Dark")};
        });
    addSwitch<SettingKey::ReduceMotion>([] { return tr("Disable animations"); });
    addOutputFontFields();
    addSwitch<SettingKey::OpenLastCluster>(
        [] { return tr("Reopen the last clusters at startup"); });
    QCheckBox *tray
        = addSwitch<SettingKey::TrayIcon>([] { return tr("Show the status in the system tray"); });
    tray->setEnabled(QSystemTrayIcon::isSystemTrayAvailable());
    auto *notifications = new NotificationChoices(settings);
    m_form->addRow(labelFor(notifications, [] { return tr("&Notifications"); }), notifications);
    addUpdateCheckFields();
    QLabel *saveErrorLabel = makeNoteLabel();
    auto *buttons = new QDialogButtonBox;
    withText(buttons->addButton(QString(), QDialogButtonBox::RejectRole),
             [] { return tr("Close"); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    setLayout(vbox({m_form, m_addressNote, saveErrorLabel, buttons}, 16, {24, 24, 24, 16}));
    setMinimumWidth(600);
    connect(&settings, &Core::Settings::notSaved, saveErrorLabel,
            [this, saveErrorLabel](const Core::Error &error) {
                saveErrorLabel->setText(Core::rendered(error.what, locale()));
            });
    whenLanguageChanges(this, [this, tray, saveErrorLabel] {
        setWindowTitle(tr("Settings"));
        tray->setToolTip(tray->isEnabled() ? QString() : tr("This desktop has no system tray."));
        showAddress();
        saveErrorLabel->setText(m_settings.trouble()
                                    ? Core::rendered(m_settings.trouble()->what, locale())
                                    : tr("Changes take effect immediately. Saved passwords "
                                         "are stored only in the system keychain."));
    });
}

template <SettingKey key>
void SettingsDialog::addChoice(const std::function<QString()> &label,
                               const std::function<QStringList()> &choices)
{
    auto *combo = new QComboBox;
    m_form->addRow(labelFor(combo, label), combo);
    whenLanguageChanges(combo, [this, combo, choices] {
        const QSignalBlocker quiet(combo); // a choice has the same index in every language
        combo->clear();
        combo->addItems(choices());
        combo->setCurrentIndex(int(m_settings.value<key>()));
    });
    connect(combo, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_settings.set<key>(Core::SettingType<key>(index)); });
}

template <SettingKey key> QCheckBox *SettingsDialog::addSwitch(const std::function<QString()> &text)
{
    auto *box = withText(new QCheckBox, text);
    m_form->addRow(QString(), box);
    box->setChecked(m_settings.value<key>());
    connect(box, &QCheckBox::toggled, this, [this](bool on) { m_settings.set<key>(on); });
    return box;
}

void SettingsDialog::addOutputFontFields()
{
    auto *font = new QFontComboBox;
    m_form->addRow(labelFor(font, [] { return tr("Output &font"); }), font);
    font->setEditable(false); // a partly typed name is not a font
    font->setFontFilters(QFontComboBox::MonospacedFonts);
    const QString family = m_settings.value<SettingKey::EvidenceFont>();
    font->setCurrentFont(family.isEmpty() ? fixedFont() : QFont(family));
    connect(font, &QFontComboBox::currentFontChanged, this, [this](const QFont &chosen) {
        m_settings.set<SettingKey::EvidenceFont>(chosen.family());
    });
    auto *size = new QSpinBox;
    m_form->addRow(labelFor(size, [] { return tr("Output font si&ze"); }), size);
    const Core::SettingRow &row = Core::settingRow(SettingKey::EvidenceFontSize);
    size->setRange(row.smallest, row.largest);
    size->setValue(m_settings.value<SettingKey::EvidenceFontSize>());
    whenLanguageChanges(size, [size] { size->setSuffix(tr(" pt")); });
    connect(size, &QSpinBox::valueChanged, this,
            [this](int points) { m_settings.set<SettingKey::EvidenceFontSize>(points); });
}

void SettingsDialog::addUpdateCheckFields()
{
    m_updates
        = addSwitch<SettingKey::LookForUpdates>([] { return tr("Check for updates at startup"); });
    auto *address = new QLineEdit(m_settings.value<SettingKey::UpdateAddress>());
    address->setPlaceholderText(QStringLiteral("https://"));
    m_form->addRow(labelFor(address, [] { return tr("Update &address"); }), address);
    // Reserves space for the longest text, so that the layout does not move during typing.
    m_addressNote->setMinimumHeight(2 * m_addressNote->fontMetrics().lineSpacing());
    m_addressNote->setAlignment(Qt::AlignTop);
    connect(address, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_settings.set<SettingKey::UpdateAddress>(text.trimmed());
        showAddress();
    });
}

void SettingsDialog::showAddress()
{
    const QString typed = m_settings.value<SettingKey::UpdateAddress>();
    const auto address = Core::parseUpdateUrl(typed);
    m_updates->setEnabled(address.has_value());
    if (address)
        m_addressNote->setText(
            tr("Binôme queries this address at startup, at most once a day. It sends no data about "
               "you or your clusters, and downloads and installs nothing."));
    else if (typed.isEmpty())
        m_addressNote->setText(
            tr("No update address is set. You can enter one, for example on your team's server."));
    else
        m_addressNote->setText(Core::rendered(address.error().what, locale()));
    m_updates->setToolTip(address ? QString() : m_addressNote->text());
}
} // namespace Gui
