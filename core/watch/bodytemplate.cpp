// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/bodytemplate.h"

#include "core/config/jsonfile.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr QLatin1StringView chooseKey("$choose");
constexpr QLatin1StringView templateFolder(":/watch/templates");

QRegularExpressionMatchIterator findTemplatePlaceholders(const QString &text)
{
    static const QRegularExpression placeholder(u"\\{\\{([^{}|]*)(?:\\|([^{}]*))?\\}\\}"_s);
    return placeholder.globalMatch(text);
}

QString templateVariantFor(const Alert &alert)
{
    if (alert.event == AlertEvent::Ended)
        return u"ended"_s;
    return alert.event == AlertEvent::Test ? u"test"_s : alert.severity;
}

QString expandTemplateText(const QString &text, const QJsonObject &fields)
{
    QString filled;
    qsizetype position = 0;
    for (const QRegularExpressionMatch &match : findTemplatePlaceholders(text)) {
        QString value = fields.value(match.captured(1)).toString();
        if (match.captured(2) == u"html") // quotes stay: Slack decodes only these three
            value.replace(u'&', u"&amp;"_s).replace(u'<', u"&lt;"_s).replace(u'>', u"&gt;"_s);
        filled += text.mid(position, match.capturedStart() - position) + value;
        position = match.capturedEnd();
    }
    return filled + text.mid(position);
}

QJsonValue expandTemplateValue(const QJsonValue &value, const QJsonObject &fields,
                               const QString &choice)
{
    if (value.isString())
        return expandTemplateText(value.toString(), fields);
    if (value.isArray()) {
        QJsonArray items = value.toArray();
        for (QJsonValueRef item : items)
            item = expandTemplateValue(item, fields, choice);
        return items;
    }
    if (!value.isObject())
        return value;
    QJsonObject members = value.toObject();
    if (members.contains(chooseKey))
        return expandTemplateValue(value[chooseKey][choice], fields, choice);
    for (QJsonValueRef member : members)
        member = expandTemplateValue(member, fields, choice);
    return members;
}
} // namespace

Expected<BodyTemplate> BodyTemplate::parse(const QByteArray &json)
{
    const Expected<JsonFile> file = JsonFile::parse(json);
    if (!file)
        return tl::unexpected(file.error());
    BodyTemplate parsed;
    parsed.m_root = file->root();
    if (parsed.m_root.contains(chooseKey))
        return failure(ErrorKind::ParseFailed, Message::tr("A template must be a JSON object."));
    return parsed.check(parsed.m_root).map([&parsed] { return parsed; });
}

Expected<void> BodyTemplate::check(const QJsonValue &value)
{
    static const QStringList fields = toJson(Alert()).keys() << u"topic"_s;
    static const QStringList choices{u"critical"_s, u"ended"_s, u"test"_s, u"warning"_s};
    for (const QRegularExpressionMatch &match : findTemplatePlaceholders(value.toString())) {
        const bool knownFilter = !match.hasCaptured(2) || match.captured(2) == u"html";
        if (!fields.contains(match.captured(1)) || !knownFilter)
            return failure(ErrorKind::ParseFailed,
                           Message::tr("Unknown placeholder %1.", {match.captured().left(80)}));
        m_usesTopic = m_usesTopic || match.captured(1) == u"topic";
    }
    const QJsonObject members = value.toObject();
    if (members.contains(chooseKey) && value[chooseKey].toObject().keys() != choices)
        return failure(
            ErrorKind::ParseFailed,
            Message::tr("$choose requires exactly these keys: %1.", {choices.join(u", "_s)}));
    QJsonArray children = value.toArray();
    for (const auto &member : members)
        children << member;
    for (const auto &child : std::as_const(children)) {
        if (const Expected<void> checked = check(child); !checked)
            return checked;
    }
    return {};
}

QStringList BodyTemplate::builtInNames()
{
    return QDir(templateFolder).entryList().replaceInStrings(u".json"_s, QString());
}

QString BodyTemplate::builtInPath(const QString &name)
{
    return u"%1/%2.json"_s.arg(templateFolder, name);
}

QJsonObject BodyTemplate::render(const Alert &alert, const QString &topic) const
{
    QJsonObject fields = toJson(alert);
    fields.insert(u"topic"_s, topic);
    return expandTemplateValue(m_root, fields, templateVariantFor(alert)).toObject();
}
} // namespace Watch
