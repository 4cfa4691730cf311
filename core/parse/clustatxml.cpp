// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/clustatxml.h"

#include "core/parse/cursor.h"

#include <QHash>

#include <algorithm>

// clustat does not escape names, so an XML parser would reject a name that contains "&".
namespace Core
{
namespace
{
using Attributes = QHash<QString, QString>;

bool isOn(const Attributes &attributes, const char *key)
{
    return attributes.value(QString::fromLatin1(key)) == QStringLiteral("1");
}

std::optional<QDateTime> lastTransitionTime(const Attributes &attributes)
{
    const qint64 seconds = attributes.value(QStringLiteral("last_transition")).toLongLong();
    if (seconds <= 0) // no transition yet
        return std::nullopt;
    const QDateTime time = QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC);
    return time.isValid() ? std::optional(time) : std::nullopt;
}

ServiceState stateOf(const Attributes &attributes)
{
    constexpr int stopped = 110; // the others follow it as in ServiceState (resgroup.h)
    const int number = attributes.value(QStringLiteral("state")).toInt();
    return number >= stopped && number < stopped + int(ServiceState::Migrating)
        ? ServiceState(number - stopped + 1)
        : serviceState(attributes.value(QStringLiteral("state_str")).toUtf8());
}

constexpr int frozenFlag = 1; // RG_FLAG_FROZEN, rgmanager/include/resgroup.h
constexpr int partialFlag = 2; // RG_FLAG_PARTIAL

HaService serviceOf(const Attributes &attributes)
{
    HaService service;
    const int flags = attributes.value(QStringLiteral("flags")).toInt();
    service.name = ServiceName(attributes.value(QStringLiteral("name")));
    service.guest = guestOfService(service.name);
    service.state = stateOf(attributes);
    service.owner = clustatOwner(attributes.value(QStringLiteral("owner")));
    service.lastOwner = clustatOwner(attributes.value(QStringLiteral("last_owner")));
    service.frozen = (flags & frozenFlag) != 0;
    service.partial = (flags & partialFlag) != 0;
    service.since = lastTransitionTime(attributes);
    return service;
}

std::optional<ClustatNode> nodeOf(const Attributes &attributes)
{
    bool ok = false;
    ClustatNode node;
    node.name = NodeName(attributes.value(QStringLiteral("name")));
    node.id = attributes.value(QStringLiteral("nodeid")).toInt(&ok, 0); // "0x00000001"
    node.online = isOn(attributes, "state");
    node.local = isOn(attributes, "local");
    node.estranged = isOn(attributes, "estranged");
    node.haManager = isOn(attributes, "rgmanager") || isOn(attributes, "rgmanager_master");
    node.quorumDisk = isOn(attributes, "qdisk");
    return ok ? std::optional(node) : std::nullopt;
}

bool isNameByte(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c) || c == '_';
}
bool isSpace(char c)
{
    return isBlank(c) || c == '\n' || c == '\r';
}

// Scans tags whose attribute values may contain anything. A value ends at a quote that is followed
// by the end of the tag, or by a space and another attribute.
class XmlReader
{
public:
    explicit XmlReader(QByteArrayView text) : m_text(text) { }

    HaStatus read()
    {
        while (toNextTag())
            readTag();
        if (!m_opened || !m_closed)
            throw failureAtCursor(Message::tr("the end of <clustat>"));
        if (!m_quorumSeen)
            throw failureAtCursor(Message::tr("the element <quorum>"));
        return m_status;
    }

private:
    void takeElement(const QString &name, const Attributes &attributes)
    {
        if (m_status.nodes.size() + m_status.services.size() == maximumRows)
            throw failureAtCursor(Message::tr("at most %1 rows", {qint64(maximumRows)}));
        if (name == QStringLiteral("clustat")) {
            m_opened = true;
        } else if (name == QStringLiteral("cluster")) {
            m_status.cluster = attributes.value(QStringLiteral("name"));
        } else if (name == QStringLiteral("groups")) {
            m_status.managerResponds = true;
        } else if (name == QStringLiteral("quorum")) {
            m_quorumSeen = true;
            m_status.quorate = isOn(attributes, "quorate");
            if (!m_status.quorate && attributes.value(QStringLiteral("quorate")) != u"0")
                throw failureAtCursor(Message::tr("quorate=\"0\" or \"1\""));
        } else if (name == QStringLiteral("node")) {
            const std::optional<ClustatNode> node = nodeOf(attributes);
            if (!node)
                throw failureAtCursor(Message::tr("a name and a node number"));
            m_status.nodes << *node;
        } else if (name == QStringLiteral("group")) {
            m_status.services << serviceOf(attributes);
            if (m_status.services.last().name.isEmpty())
                throw failureAtCursor(Message::tr("the name of a service"));
        }
    }

    char peek(qsizetype at) const { return at < m_text.size() ? m_text[at] : '\0'; }
    void skipSpaces()
    {
        while (isSpace(peek(m_at)))
            ++m_at;
    }
    QByteArrayView readXmlName()
    {
        const qsizetype from = m_at;
        while (isNameByte(peek(m_at)))
            ++m_at;
        return m_text.sliced(from, m_at - from);
    }

    // Moves past the '<' of the next element, skipping declarations and comments.
    bool toNextTag()
    {
        for (;;) {
            m_at = m_text.indexOf('<', m_at);
            if (m_at < 0) {
                m_at = m_text.size();
                return false;
            }
            ++m_at;
            if (peek(m_at) == '/' || isNameByte(peek(m_at)))
                return true;
        }
    }

    void readTag()
    {
        if (peek(m_at) == '/') {
            ++m_at;
            m_closed |= readXmlName() == QByteArrayView("clustat");
            return;
        }
        const QString name = QString::fromLatin1(readXmlName());
        takeElement(name, readAttributes());
    }

    bool atTagEnd() const { return peek(m_at) == '>' || m_text.sliced(m_at).startsWith("/>"); }

    Attributes readAttributes()
    {
        Attributes attributes;
        for (skipSpaces(); !atTagEnd(); skipSpaces()) {
            const QString key = QString::fromLatin1(readXmlName());
            if (key.isEmpty() || !m_text.sliced(m_at).startsWith("=\""))
                throw failureAtCursor(Message::tr("an attribute"));
            m_at += 2;
            const qsizetype end = valueEnd();
            if (end < 0)
                throw failureAtCursor(Message::tr("a closing quote"));
            attributes.insert(key, QString::fromUtf8(m_text.sliced(m_at, end - m_at)));
            m_at = end + 1;
        }
        return attributes;
    }

    // clustat never prints a longer value. Without a limit, a text full of quotes would be
    // rescanned repeatedly.
    static constexpr qsizetype longestValue = 4096;

    qsizetype valueEnd() const
    {
        const qsizetype last = std::min(m_text.size(), m_at + longestValue);
        for (qsizetype at = m_at; at < last; ++at) {
            if (m_text[at] == '"' && closesValue(at + 1))
                return at;
        }
        return -1;
    }
    bool closesValue(qsizetype at) const
    {
        const qsizetype blank = at;
        while (isSpace(peek(at)))
            ++at;
        if (peek(at) == '>' || (peek(at) == '/' && peek(at + 1) == '>'))
            return true;
        const qsizetype name = at;
        while (isNameByte(peek(at)))
            ++at;
        return name > blank && at > name && peek(at) == '=' && peek(at + 1) == '"';
    }

    tl::unexpected<Error> failureAtCursor(Message expected) const
    {
        return failureAt(m_text, m_at, std::move(expected));
    }

    QByteArrayView m_text;
    qsizetype m_at = 0;
    HaStatus m_status;
    bool m_opened = false;
    bool m_closed = false;
    bool m_quorumSeen = false;
};
} // namespace

Expected<HaStatus> parseClustatXml(QByteArrayView text)
{
    return parsed([&] { return XmlReader(text).read(); });
}
} // namespace Core
