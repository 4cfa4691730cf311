// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/alerts/targetdialog.h"

#include "gui/base/widgets.h"

#include <QComboBox>
#include <QFormLayout>
#include <QIntValidator>
#include <QJsonArray>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace Gui
{
using namespace Qt::StringLiterals;

TargetDialog::TargetDialog(const std::optional<Core::AlertTarget> &edited, QWidget *parent,
                           QStringList takenNames)
    : QDialog(parent), m_edited(edited.value_or(Core::AlertTarget())),
      m_takenNames(std::move(takenNames)), m_form(new QFormLayout), m_type(new QComboBox),
      m_error(textLabel()), m_save(new QPushButton(tr("Save…")))
{
    setWindowTitle(edited ? tr("Edit the alert target") : tr("Add an alert target"));
    setMinimumWidth(560);
    for (const QString &type : edited
             ? QStringList{edited->type()}
             : u"mail ntfy slack teams gotify alertmanager webhook heartbeat"_s.split(u' '))
        m_type->addItem(typeName(type), type);
    if (!edited && m_takenNames.contains(u"heartbeat")) // only one heartbeat is allowed
        m_type->removeItem(m_type->findData(u"heartbeat"_s));
    m_error->setObjectName(u"errorText"_s);
    m_type->setObjectName(u"type"_s);
    m_form->addRow(tr("Type"), m_type);
    addFields();

    auto *cancel = new QPushButton(tr("Cancel"));
    m_save->setObjectName(u"saveTarget"_s);
    m_save->setProperty("role", u"primary"_s);
    setLayout(
        vbox({m_form, m_error,
              textLabel(tr("Passwords, tokens and URLs are stored only on the watcher's machine."),
                        "muted"),
              space, hbox({space, cancel, m_save})},
             12, {16, 16, 16, 16}));
    m_save->setDefault(true);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_type, &QComboBox::currentIndexChanged, this, &TargetDialog::updateFields);
    updateFields();
}

QString TargetDialog::typeName(const QString &type)
{
    const QMap<QString, QString> names{
        {u"mail"_s, tr("Mail")}, {u"command"_s, tr("Command")}, {u"ntfy"_s, type}};
    return names.value(type, type.left(1).toUpper() + type.mid(1));
}

void TargetDialog::addFields()
{
    const QStringList mail{u"mail"_s};
    const QStringList web = u"ntfy slack teams gotify alertmanager webhook"_s.split(u' ');
    addField(tr("Name"), {.key = u"name"_s, .optionalFor = mail + web + QStringList{u"command"_s}});
    addField(tr("Mail server"), {u"server"_s, Kind::Text, mail});
    m_security = addChoice(
        tr("Encryption"), u"security"_s,
        {{u"starttls"_s, u"STARTTLS"_s}, {u"tls"_s, u"TLS"_s}, {u"none"_s, tr("None")}});
    addField(tr("Port"), {.key = u"port"_s, .kind = Kind::Number, .optionalFor = mail});
    addField(tr("Sender"), {u"from"_s, Kind::Text, mail});
    addField(tr("Recipients"), {u"to"_s, Kind::List, mail});
    addField(tr("URL"), {u"urlFile"_s, Kind::Secret, web + QStringList{u"heartbeat"_s}});
    addField(tr("Topic"), {u"topicFile"_s, Kind::Secret, {u"ntfy"_s}});
    addField(
        tr("Token"),
        {u"tokenFile"_s, Kind::Secret, {u"gotify"_s}, u"ntfy alertmanager webhook"_s.split(u' ')});
    addLoginFields();
    m_severity = addChoice(
        tr("Receives"), u"minimumSeverity"_s,
        {{u"warning"_s, tr("Warning and critical")}, {u"critical"_s, tr("Critical only")}});
}

void TargetDialog::addLoginFields()
{
    const QStringList mail{u"mail"_s};
    const QStringList withLogin = u"mail alertmanager webhook"_s.split(u' ');
    m_login = addChoice(
        tr("Authentication"), u"login"_s,
        {{u"password"_s, tr("Password or none")}, {u"oauth"_s, u"OAuth 2 (Microsoft 365)"_s}});
    if (m_edited.settings.contains(u"oauthTokenUrl"))
        m_login->setCurrentIndex(m_login->findData(u"oauth"_s));
    connect(m_login, &QComboBox::currentIndexChanged, this, &TargetDialog::updateFields);
    addField(tr("User"), {.key = u"user"_s, .optionalFor = withLogin});
    addField(tr("Password"),
             {.key = u"passwordFile"_s,
              .kind = Kind::Secret,
              .optionalFor = withLogin,
              .login = Login::Password});
    addField(tr("Token URL"),
             {.key = u"oauthTokenUrl"_s, .requiredFor = mail, .login = Login::OAuth});
    addField(tr("Client ID"),
             {.key = u"oauthClientId"_s, .requiredFor = mail, .login = Login::OAuth});
    addField(tr("Client secret"),
             {.key = u"oauthClientSecretFile"_s,
              .kind = Kind::Secret,
              .requiredFor = mail,
              .login = Login::OAuth});
    addField(tr("OAuth scope"),
             {.key = u"oauthScope"_s, .optionalFor = mail, .login = Login::OAuth});
}

void TargetDialog::addField(const QString &label, Field field)
{
    const QVariant value = m_edited.settings[field.key].toVariant();
    field.edit = new QLineEdit;
    field.edit->setObjectName(field.key);
    if (field.kind == Kind::Secret)
        field.edit->setEchoMode(QLineEdit::Password);
    else
        field.edit->setText(field.kind == Kind::List ? value.toStringList().join(u", ")
                                                     : value.toString());
    if (field.kind == Kind::Number)
        field.edit->setValidator(new QIntValidator(1, 65535, field.edit));
    connect(field.edit, &QLineEdit::textChanged, this, &TargetDialog::updateFields);
    m_form->addRow(label, field.edit);
    m_fields << field;
}

QComboBox *TargetDialog::addChoice(const QString &label, const QString &key,
                                   const QList<std::pair<QString, QString>> &choices)
{
    auto *box = new QComboBox;
    box->setObjectName(key);
    for (const auto &[value, text] : choices)
        box->addItem(text, value);
    box->setCurrentIndex(std::max(0, box->findData(m_edited.settings[key].toString())));
    m_form->addRow(label, box);
    return box;
}

QString TargetDialog::type() const
{
    return m_type->currentData().toString();
}

TargetDialog::Login TargetDialog::login() const
{
    const bool isOAuth = type() == u"mail" && m_login->currentData().toString() == u"oauth";
    return isOAuth ? Login::OAuth : Login::Password;
}

QString TargetDialog::unusedName() const
{
    QString name = type();
    for (int number = 2; m_takenNames.contains(name); ++number)
        name = type() + QString::number(number);
    return name;
}

bool TargetDialog::edits(const std::optional<Core::AlertTarget> &stored) const
{
    return m_edited.settings == stored.value_or(Core::AlertTarget()).settings;
}

bool TargetDialog::isSavedIn(const QList<Core::AlertTarget> &stored) const
{
    return std::ranges::any_of(stored,
                               [this, name = target().name()](const Core::AlertTarget &candidate) {
                                   return candidate.name() == name && !edits(candidate);
                               });
}

// A file that was written by hand may have "url" in place of "urlFile".
bool TargetDialog::hasStoredSecret(const Field &field) const
{
    return field.kind == Kind::Secret
        && (m_edited.settings.contains(field.key)
            || m_edited.settings.contains(QString(field.key).remove(u"File"_s)));
}

bool TargetDialog::applies(const Field &field) const
{
    if (field.login != Login::Any && field.login != login())
        return false;
    return field.requiredFor.contains(type()) || field.optionalFor.contains(type());
}

void TargetDialog::updateFields()
{
    bool isComplete = true;
    for (const Field &field : std::as_const(m_fields)) {
        const bool isRequired = applies(field) && field.requiredFor.contains(type());
        m_form->setRowVisible(field.edit, applies(field));
        if (hasStoredSecret(field)) {
            field.edit->setPlaceholderText(tr("Unchanged"));
            continue;
        }
        const QString whenEmpty = field.key == u"name" ? unusedName() : tr("Optional");
        field.edit->setPlaceholderText(isRequired ? QString() : whenEmpty);
        isComplete = isComplete && (!isRequired || !field.edit->text().trimmed().isEmpty());
    }
    m_form->setRowVisible(m_security, type() == u"mail");
    m_form->setRowVisible(m_login, type() == u"mail");
    m_form->setRowVisible(m_severity, type() != u"heartbeat");
    const QString name = target().name();
    const bool isTaken = m_takenNames.contains(name);
    m_error->setText(isTaken ? tr("The name %1 is already in use.").arg(name) : QString());
    m_error->setVisible(isTaken);
    m_save->setEnabled(isComplete && !isTaken);
}

Core::AlertTarget TargetDialog::target() const
{
    Core::AlertTarget target{.settings = m_edited.settings, .isHeartbeat = type() == u"heartbeat"};
    QJsonObject &settings = target.settings;
    for (const Field &field : m_fields) {
        QString text = field.edit->text().trimmed();
        if (field.login != Login::Any && field.login != login())
            settings.remove(field.key);
        if (!applies(field) || (field.kind == Kind::Secret && text.isEmpty()))
            continue;
        if (text.isEmpty())
            settings.remove(field.key);
        else if (field.kind == Kind::Secret)
            target.newSecrets.insert(field.key, field.edit->text());
        else if (field.kind == Kind::List)
            settings[field.key] = QJsonArray::fromStringList(
                text.replace(u',', u' ').replace(u';', u' ').split(u' ', Qt::SkipEmptyParts));
        else
            settings[field.key]
                = field.kind == Kind::Number ? QJsonValue(text.toInt()) : QJsonValue(text);
    }
    if (!settings.contains(u"user"))
        settings.remove(u"passwordFile");
    if (!target.isHeartbeat)
        settings[u"type"] = type();
    if (!target.isHeartbeat && !settings.contains(u"name") && unusedName() != type())
        settings[u"name"] = unusedName();
    // Defaults are left out, because an older watcher rejects keys that it does not know.
    for (const QComboBox *box : {m_security, m_severity}) {
        settings.remove(box->objectName());
        if (!box->isHidden() && box->currentIndex() > 0)
            settings[box->objectName()] = box->currentData().toString();
    }
    return target;
}
} // namespace Gui
