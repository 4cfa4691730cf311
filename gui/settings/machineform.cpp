// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/machineform.h"

#include "core/config/writtenaddress.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QCheckBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

namespace Gui
{
MachineForm::MachineForm(QWidget *parent)
    : QWidget(parent), m_address(new QLineEdit), m_port(new QSpinBox),
      m_user(new QLineEdit(QStringLiteral("root"))), m_key(new QLineEdit), m_jump(new QLineEdit),
      m_sudo(new QCheckBox), m_legacy(new QCheckBox), m_addressLabel(new QLabel),
      m_legacyNote(new QLabel)
{
    auto *form = new QFormLayout(this);
    form->setContentsMargins(0, 0, 0, 0);
    form->setHorizontalSpacing(16);
    form->setVerticalSpacing(12);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_port->setRange(1, 65535);
    m_port->setValue(22);
    auto *browse = withText(new QPushButton, [] { return tr("Browse…"); });
    m_legacyNote->setWordWrap(true);
    m_legacyNote->setObjectName(QStringLiteral("muted"));
    m_addressLabel->setBuddy(m_address);
    form->addRow(m_addressLabel, m_address);
    form->addRow(labelFor(m_port, [] { return tr("&Port"); }), m_port);
    form->addRow(labelFor(m_user, [] { return tr("&Login"); }), m_user);
    form->addRow(labelFor(m_key, [] { return tr("Private &key"); }), hbox({m_key, browse}));
    form->addRow(labelFor(m_jump, [] { return tr("&Jump host"); }), m_jump);
    for (QWidget *below : QList<QWidget *>{m_sudo, m_legacy, m_legacyNote})
        form->addRow(QString(), below);
    for (QLineEdit *edit : {m_address, m_user, m_key, m_jump})
        connect(edit, &QLineEdit::textChanged, this, &MachineForm::changed);
    connect(m_address, &QLineEdit::editingFinished, this, &MachineForm::splitAddress);
    connect(browse, &QPushButton::clicked, this, &MachineForm::chooseKey);
    whenLanguageChanges(this, [this] { retranslate(); });
}

void MachineForm::expectBareServer()
{
    m_isBareServer = true;
    offerLegacyAlgorithms(m_legacy->isChecked());
    retranslate();
}

void MachineForm::offerLegacyAlgorithms(bool offered)
{
    auto *form = static_cast<QFormLayout *>(layout());
    form->setRowVisible(m_legacy, offered);
    form->setRowVisible(m_legacyNote, offered);
}

void MachineForm::retranslate()
{
    m_addressLabel->setText(m_isBareServer ? tr("&Address of the server")
                                           : tr("&Address of one node"));
    m_address->setAccessibleName(m_addressLabel->text().remove(u'&'));
    m_legacyNote->setText(
        tr("Only for Proxmox VE 3, whose OpenSSH needs SHA-1 signatures and older key "
           "exchanges. Leave this off for Debian and later releases of Proxmox VE."));
    m_key->setPlaceholderText(tr("agent, default keys, then a password"));
    m_jump->setPlaceholderText(tr("none, or user@host:port"));
    m_sudo->setText(tr("Run commands with sudo (the login is not root)"));
    m_legacy->setText(tr("Allow legacy algorithms for this host"));
}

Core::ProfileMachine MachineForm::machine() const
{
    const Core::WrittenAddress written = Core::parseWrittenAddress(m_address->text());
    Core::ProfileMachine machine;
    machine.name = Core::NodeName(written.host);
    machine.address = written.host;
    machine.port = written.port.value_or(m_port->value());
    machine.user = written.user.isEmpty() ? m_user->text().trimmed() : written.user;
    machine.identityFile = QDir::fromNativeSeparators(m_key->text().trimmed());
    machine.jumpHost = m_jump->text().trimmed();
    machine.elevation = m_sudo->isChecked() ? Core::Elevation::Sudo : Core::Elevation::None;
    machine.legacyAlgorithms = m_legacy->isChecked();
    return machine;
}

void MachineForm::setAddress(const QString &written)
{
    m_address->setText(written);
    splitAddress();
}

void MachineForm::splitAddress()
{
    const Core::ProfileMachine parsedMachine = machine();
    if (parsedMachine.address == m_address->text())
        return;
    m_port->setValue(parsedMachine.port);
    m_user->setText(parsedMachine.user);
    m_address->setText(parsedMachine.address);
}

void MachineForm::askForAnotherAddress()
{
    m_address->clear();
    m_address->setFocus();
}

bool MachineForm::isComplete() const
{
    const Core::ProfileMachine parsedMachine = machine();
    return !parsedMachine.address.isEmpty() && !parsedMachine.user.isEmpty();
}

void MachineForm::chooseKey()
{
    auto *dialog
        = new QFileDialog(this, tr("Private key"), QDir::homePath() + QStringLiteral("/.ssh"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, m_key,
            [this](const QString &file) { m_key->setText(QDir::toNativeSeparators(file)); });
    dialog->open();
}
} // namespace Gui
