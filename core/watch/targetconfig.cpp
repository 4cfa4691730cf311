// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/targetconfig.h"

#include "core/config/safefile.h"
#include "core/watch/alertmanagertarget.h"
#include "core/watch/commandtarget.h"
#include "core/watch/mailtarget.h"
#include "core/watch/webhooktarget.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

using TargetPtr = std::shared_ptr<const Target>;

Server readLogin(ConfigSection &section)
{
    Server server;
    server.user = section.text(u"user"_s, {});
    server.password = section.secret(u"passwordFile"_s);
    server.caFile = section.path(u"caFile"_s);
    if (server.user.isEmpty() != server.password.isEmpty())
        section.reject(u"passwordFile"_s,
                       Message::tr("A login requires both “user” and “passwordFile”."));
    return server;
}

Envelope readEnvelope(ConfigSection &section)
{
    const Envelope envelope{section.requiredText(u"from"_s), section.texts(u"to"_s),
                            section.text(u"heloName"_s, {})};
    const Message required = Message::tr("An address such as ops@example.org is required.");
    if (!isMailAddress(envelope.from))
        section.reject(u"from"_s, required);
    if (envelope.to.isEmpty() || !std::ranges::all_of(envelope.to, isMailAddress))
        section.reject(u"to"_s, required);
    static const QRegularExpression hostName(uR"(\A([A-Za-z0-9.-]{0,255}|\[[\w.:]+\])\z)"_s);
    if (!hostName.match(envelope.heloName).hasMatch())
        section.reject(u"heloName"_s, Message::tr("A host name or an IP address is required."));
    return envelope;
}

std::optional<OAuthConfig> readOAuth(ConfigSection &section)
{
    const QStringList keys{u"oauthTokenUrl"_s, u"oauthClientId"_s, u"oauthClientSecretFile"_s,
                           u"oauthScope"_s};
    if (std::ranges::none_of(keys, [&section](const QString &key) { return section.has(key); }))
        return std::nullopt;
    const OAuthConfig oauth{
        .tokenUrl = section.text(u"oauthTokenUrl"_s, {}),
        .clientId = section.text(u"oauthClientId"_s, {}),
        .clientSecret = section.secret(u"oauthClientSecretFile"_s),
        .scope = section.text(u"oauthScope"_s, u"https://outlook.office365.com/.default"_s),
        .caFile = section.path(u"caFile"_s)};
    if (oauth.clientId.isEmpty())
        section.fail(u"oauthClientId"_s, Message::tr("“%1” is missing or empty."));
    if (oauth.clientSecret.isEmpty())
        section.fail(u"oauthClientSecretFile"_s, Message::tr("“%1” is missing or empty."));
    const QUrl url(oauth.tokenUrl, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty() || url.scheme() != u"https")
        section.reject(u"oauthTokenUrl"_s, Message::tr("An https URL is required."));
    if (section.has(u"passwordFile"_s))
        section.reject(u"passwordFile"_s,
                       Message::tr("Cannot be combined with “%1”.", {u"oauthClientSecretFile"_s}));
    return oauth;
}

TargetPtr readMailTarget(ConfigSection &section)
{
    const auto security
        = MailSecurity(section.word(u"security"_s, {u"starttls"_s, u"tls"_s, u"none"_s}, 0));
    constexpr std::array defaultPorts{587, 465, 25};
    QUrl url;
    url.setScheme(security == MailSecurity::Tls ? u"smtps"_s : u"smtp"_s);
    url.setHost(section.requiredText(u"server"_s));
    if (url.host().isEmpty())
        section.reject(u"server"_s, Message::tr("A host name or an IP address is required."));
    url.setPort(section.integer(u"port"_s, defaultPorts.at(size_t(security)), 1, 65535));
    const std::optional<OAuthConfig> oauth = readOAuth(section);
    Server server = oauth
        ? Server{.url = {}, .user = section.text(u"user"_s, {}), .caFile = oauth->caFile}
        : readLogin(section);
    server.url = url.toString(QUrl::FullyEncoded);
    if (security == MailSecurity::None && (oauth || !server.user.isEmpty()))
        section.reject(u"security"_s, Message::tr("A mail login requires starttls or tls."));
    const Envelope envelope = readEnvelope(section);
    if (oauth && server.user.isEmpty())
        server.user = envelope.from;
    return std::make_shared<MailTarget>(server, security, envelope, oauth);
}

TargetPtr readCommandTarget(ConfigSection &section)
{
    const QStringList command = section.texts(u"command"_s);
    const QFileInfo program(command.value(0));
    if (!program.isAbsolute() || !program.isFile() || !program.isExecutable())
        section.reject(u"command"_s,
                       Message::tr("The first item must be the absolute path of a program."));
    return std::make_shared<CommandTarget>(command);
}

TargetPtr readWebhookTarget(ConfigSection &section, const QString &templateFile)
{
    std::optional<BodyTemplate> body;
    if (!templateFile.isEmpty()) {
        const auto parsed = readSmallFile(templateFile).and_then(BodyTemplate::parse);
        if (parsed)
            body = *parsed;
        else
            section.reject(u"templateFile"_s, parsed.error().what);
    }
    QString topic;
    if (body && body->usesTopic()) {
        topic = section.textOrSecret(u"topic"_s);
        if (topic.isEmpty())
            section.fail(u"topic"_s, Message::tr("“%1” is missing or empty."));
    }
    return std::make_shared<WebhookTarget>(readHttpServer(section), body, topic);
}

TargetPtr readTargetOfType(ConfigSection &section, const QString &type)
{
    if (type == u"mail")
        return readMailTarget(section);
    if (type == u"alertmanager")
        return std::make_shared<AlertmanagerTarget>(readHttpServer(section));
    if (type == u"command")
        return readCommandTarget(section);
    if (type == u"webhook")
        return readWebhookTarget(section, section.path(u"templateFile"_s));
    if (BodyTemplate::builtInNames().contains(type))
        return readWebhookTarget(section, BodyTemplate::builtInPath(type));
    const QStringList types = QStringList{u"mail"_s, u"alertmanager"_s, u"command"_s, u"webhook"_s}
        + BodyTemplate::builtInNames();
    section.reject(u"type"_s, Message::tr("Must be one of: %1.", {types.join(u", "_s)}));
    return nullptr;
}
} // namespace

Server readHttpServer(ConfigSection &section)
{
    Server server = readLogin(section);
    server.url = section.httpUrl();
    server.token = section.secret(u"tokenFile"_s);
    return server;
}

NamedTarget readTarget(ConfigSection &section)
{
    const QString type = section.requiredText(u"type"_s);
    NamedTarget named;
    named.name = section.has(u"name"_s) ? section.requiredText(u"name"_s) : type;
    named.timeout = std::chrono::seconds(
        section.integer(u"timeoutSeconds"_s, int(named.timeout.count()), 1, 300));
    named.onlyCritical = section.word(u"minimumSeverity"_s, {u"warning"_s, u"critical"_s}, 0) == 1;
    named.target = readTargetOfType(section, type);
    return named;
}
} // namespace Watch
