// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/prompts.h"

#include "core/transport/certificatefingerprint.h"
#include "gui/base/languagechange.h"
#include "gui/base/systemtheme.h"
#include "gui/base/widgets.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFontInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace Gui
{
namespace
{
constexpr int textWidth = 480;

QLabel *wrappedLabel(QVBoxLayout *layout)
{
    QLabel *label = textLabel();
    label->setMinimumWidth(textWidth);
    layout->addWidget(label);
    return label;
}

// Text from a machine gets its own frame and font, so that it cannot pass for the program's text.
QLabel *evidenceLabel(QVBoxLayout *layout)
{
    QLabel *label = wrappedLabel(layout);
    label->setObjectName(QStringLiteral("evidence"));
    label->setFont(fixedFont());
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    return label;
}

QLabel *titleLabel(QVBoxLayout *layout)
{
    QLabel *label = wrappedLabel(layout);
    label->setObjectName(QStringLiteral("dialogTitle"));
    QFont font = label->font();
    font.setBold(true);
    font.setPixelSize(qRound(QFontInfo(font).pixelSize() * 1.25));
    label->setFont(font);
    return label;
}

QVBoxLayout *dialogLayout(QDialog *dialog)
{
    auto *layout = new QVBoxLayout(dialog);
    layout->setContentsMargins(24, 24, 24, 16);
    layout->setSpacing(12);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    return layout;
}

// Adds the button box at the bottom. Create the buttons after this: reparenting loses their earlier
// state, and the focus then goes to the first button, which trusts the key.
QDialogButtonBox *addButtonBox(QVBoxLayout *layout, QDialog *dialog)
{
    auto *buttons = new QDialogButtonBox;
    layout->addSpacing(8);
    layout->addWidget(buttons);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    return buttons;
}

struct SecretPromptTexts {
    QString title;
    QString text;
};
SecretPromptTexts secretPromptTexts(const Core::SecretQuestion &question)
{
    const QString machine = question.machine.text();
    const QString where = QStringLiteral("%1@%2").arg(question.user, question.host);
    switch (question.kind) {
    case Core::SecretKind::Password:
        return {SecretPrompt::tr("Password for %1").arg(machine),
                SecretPrompt::tr("Login: %1").arg(where)};
    case Core::SecretKind::Passphrase:
        return {SecretPrompt::tr("Key passphrase"),
                SecretPrompt::tr("Key file: %1").arg(question.prompt)};
    case Core::SecretKind::KeyboardInteractive:
        return {SecretPrompt::tr("Authentication on %1").arg(machine),
                QStringLiteral("%1\n%2").arg(where, question.prompt)};
    case Core::SecretKind::BmcPassword:
        return {SecretPrompt::tr("Password for the BMC of %1").arg(machine),
                SecretPrompt::tr("Binôme needs this password to read the power state of %1 and to "
                                 "power the node on. Login: %2")
                    .arg(machine, where)};
    }
    return {};
}

struct HostKeyPromptTexts {
    QString title;
    QString introduction;
    QString advice;
    QString fingerprintName;
};
HostKeyPromptTexts trustPromptTexts(const Core::HostKeyQuestion &question)
{
    const QString port = QString::number(question.port);
    if (Core::isCertificatePrompt(question))
        return {HostKeyPrompt::tr("Verify the BMC certificate of %1").arg(question.machine.text()),
                HostKeyPrompt::tr("The BMC %1 (port %2) is unknown. Its certificate has this "
                                  "SHA-256 fingerprint:")
                    .arg(question.host, port),
                HostKeyPrompt::tr("Compare the fingerprint with that of the BMC's web interface, "
                                  "opened from a network that you trust. Binôme sends the password "
                                  "only to a BMC with this certificate."),
                HostKeyPrompt::tr("Certificate fingerprint")};
    return {HostKeyPrompt::tr("Verify the host key of %1").arg(question.machine.text()),
            HostKeyPrompt::tr("The host %1 (port %2) is unknown. It presents this %3 key:")
                .arg(question.host, port, question.keyType),
            HostKeyPrompt::tr(
                "Compare the fingerprint with the output of ssh-keygen -lf "
                "/etc/ssh/ssh_host_…_key.pub on the machine's console. Current systems print the "
                "first line; Proxmox VE 3 prints the second. If the fingerprints differ, do not "
                "connect: the connection may be intercepted."),
            HostKeyPrompt::tr("Host key fingerprint")};
}

QString fingerprintsOf(const Core::HostKeyQuestion &question)
{
    if (Core::isCertificatePrompt(question)) {
        const QString hex = Core::hexFingerprint(question.sha256);
        return hex.left(hex.size() / 2 + 1) + u'\n' + hex.mid(hex.size() / 2 + 1);
    }
    return question.md5.isEmpty() ? question.sha256
                                  : QStringLiteral("%1\nMD5:%2").arg(question.sha256, question.md5);
}
} // namespace

HostKeyPrompt::HostKeyPrompt(const Core::HostKeyQuestion &question, QWidget *parent)
    : QDialog(parent), m_question(question)
{
    QVBoxLayout *layout = dialogLayout(this);
    withText(titleLabel(layout), [question] { return trustPromptTexts(question).title; });
    withText(wrappedLabel(layout), [question] { return trustPromptTexts(question).introduction; });
    QLabel *fingerprint = evidenceLabel(layout);
    fingerprint->setText(fingerprintsOf(question));
    withText(wrappedLabel(layout), [question] { return trustPromptTexts(question).advice; });
    QDialogButtonBox *buttons = addButtonBox(layout, this);
    withText(buttons->addButton(QString(), QDialogButtonBox::AcceptRole), [] {
        return tr("Trust and connect");
    })->setAutoDefault(false);
    QPushButton *refuse = withText(buttons->addButton(QString(), QDialogButtonBox::RejectRole),
                                   [] { return tr("Do not connect"); });
    refuse->setDefault(true);
    refuse->setFocus();
    connect(this, &QDialog::finished, this,
            [this, id = question.id](int result) { emit answered(id, result == Accepted); });
    whenLanguageChanges(this, [this, fingerprint] {
        setWindowTitle(tr("New machine"));
        fingerprint->setAccessibleName(trustPromptTexts(m_question).fingerprintName);
    });
}

SecretPrompt::SecretPrompt(const Core::SecretQuestion &question, QWidget *parent)
    : QDialog(parent), m_question(question)
{
    const QString machine = question.machine.text();
    QVBoxLayout *layout = dialogLayout(this);
    withText(titleLabel(layout), [question] { return secretPromptTexts(question).title; });
    withText(wrappedLabel(layout), [question] { return secretPromptTexts(question).text; });
    if (!question.serverNotice.isEmpty()) { // the server's own prompt
        withText(wrappedLabel(layout), [machine] { return tr("Message from %1:").arg(machine); });
        evidenceLabel(layout)->setText(question.serverNotice);
    }
    auto *secret = new QLineEdit;
    secret->setEchoMode(question.echo ? QLineEdit::Normal : QLineEdit::Password);
    secret->setInputMethodHints(Qt::ImhSensitiveData | Qt::ImhNoPredictiveText);
    layout->addWidget(secret);
    if (question.attempt > 1)
        withText(wrappedLabel(layout), [] {
            return tr("Authentication failed. Try again.");
        })->setObjectName(QStringLiteral("errorText"));
    auto *remember = withText(new QCheckBox, [] { return tr("Save in the system keychain"); });
    layout->addWidget(remember);
    remember->setHidden(question.isOneTime);
    QDialogButtonBox *buttons = addButtonBox(layout, this);
    withText(buttons->addButton(QString(), QDialogButtonBox::AcceptRole), [] {
        return tr("Log in");
    })->setDefault(true);
    withText(buttons->addButton(QString(), QDialogButtonBox::RejectRole),
             [] { return tr("Cancel"); });
    connect(this, &QDialog::finished, this, [=, this, id = question.id](int result) {
        const auto enteredSecret
            = result == Accepted ? std::optional(secret->text()) : std::nullopt;
        emit answered(id, enteredSecret, !remember->isHidden() && remember->isChecked());
        secret->setText(QString(secret->text().size(), u'x'));
        secret->clear();
    });
    whenLanguageChanges(this, [this, question, machine, secret] {
        setWindowTitle(tr("Log in to %1").arg(machine));
        secret->setAccessibleName(secretPromptTexts(question).title);
    });
}

void addClusterHeading(QDialog &prompt, const QString &cluster)
{
    QLabel *heading = textLabel({}, "section");
    static_cast<QBoxLayout *>(prompt.layout())->insertWidget(0, heading);
    whenLanguageChanges(&prompt, [&prompt, heading, cluster] {
        heading->setText(SecretPrompt::tr("Cluster %1").arg(cluster));
        prompt.setAccessibleDescription(heading->text());
    });
}
} // namespace Gui
