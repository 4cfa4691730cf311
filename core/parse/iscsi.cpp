// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/iscsi.h"

#include "core/parse/cursor.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
// "tcp: [1] 10.0.0.1:3260,1 iqn.2026-01.lan.store:disk (non-flash)"; 2.0 prints no last word.
IscsiSession readSession(Cursor cursor)
{
    IscsiSession session;
    cursor.skipBlanks();
    const QByteArrayView transport = cursor.until(':'); // decoded late: bad input may be long
    // "tcp", "bnx2i"
    const bool isWord = std::all_of(transport.begin(), transport.end(),
                                    [](char c) { return isDigit(c) || (c >= 'a' && c <= 'z'); });
    if (!isWord || !cursor.skip(": ["))
        throw cursor.failure(Message::tr("a transport and “: [”"));
    const std::optional<int> id = cursor.number<int>();
    if (!id || !cursor.skip("] "))
        throw cursor.failure(Message::tr("a session number"));
    session.id = *id;
    const QByteArrayView portal = cursor.until(',');
    const std::optional<int> group = cursor.skip(',') ? cursor.number<int>() : std::nullopt;
    if (!group || !cursor.skip(' '))
        throw cursor.failure(Message::tr("a portal and its group"));
    session.transport = QString::fromLatin1(transport);
    session.portal = QString::fromLatin1(portal);
    session.group = *group;
    session.target = QString::fromUtf8(cursor.word());
    if (session.target.isEmpty())
        throw cursor.failure(Message::tr("the name of a target"));
    return session;
}
} // namespace

Expected<IscsiSessions> parseIscsiSessions(QByteArrayView text)
{
    return parsed([&] {
        IscsiSessions sessions;
        QSet<int> ids;
        for (Lines lines(text); lines.nextNonBlank();) {
            if (withoutBlanks(lines.line()) == "iscsiadm: No active sessions.")
                continue;
            lines.limit(sessions.size());
            sessions << readSession(lines.cursor());
            if (ids.contains(sessions.last().id)) // a duplicate comes from another machine
                throw lines.failure(
                    1,
                    Message::tr(
                        "the end of the input (the output of a second command starts here)"));
            ids << sessions.last().id;
        }
        return sessions;
    });
}

namespace
{
// Recognizes the levels of tgt's tree by keyword, because pasted text may lose its indentation.
class TargetReader
{
public:
    explicit TargetReader(QByteArrayView text) : m_lines(text) { }

    IscsiTargets read()
    {
        while (m_lines.nextNonBlank())
            readLine(withoutBlanks(m_lines.line()));
        return m_targets;
    }

private:
    static Message expectedTargetMessage() { return Message::tr("a line “Target N: NAME”"); }
    static bool isSection(QByteArrayView line) { return line.endsWith(" information:"); }

    void readLine(QByteArrayView line)
    {
        const bool indented = isBlank(m_lines.line()[0]);
        m_indented |= indented;
        const bool known = line.startsWith("Target ") || line.startsWith("Session: ");
        if (!indented && (known || m_indented || m_targets.isEmpty())) {
            m_section = {};
            m_inSession = line.startsWith("Session: ");
            if (!m_inSession)
                m_targets << readTargetHeading();
        } else if (m_inSession) {
            return;
        } else if (m_targets.isEmpty()) {
            throw m_lines.failure(1, expectedTargetMessage());
        } else if (isSection(line)) {
            m_section = line;
        } else {
            m_lines.limit(m_details++);
            readDetail(line);
        }
    }

    // "Target 1: iqn.2026-01.lan.store:disk"
    IscsiTarget readTargetHeading() const
    {
        Cursor cursor = m_lines.cursor();
        const bool target = cursor.skip("Target ");
        const std::optional<int> id = target ? cursor.number<int>() : std::nullopt;
        if (!id || !cursor.skip(": "))
            throw cursor.failure(expectedTargetMessage());
        m_lines.limit(m_targets.size());
        IscsiTarget begun;
        begun.id = *id;
        begun.name = QString::fromUtf8(withoutBlanks(cursor.rest()));
        return begun;
    }

    void readDetail(QByteArrayView line)
    {
        IscsiTarget &target = m_targets.last();
        if (m_section == "ACL information:") {
            target.acl.append(QString::fromUtf8(line));
            return;
        }
        const std::optional<KeyValue> pair = keyValue(line);
        if (!pair || pair->value.isEmpty())
            return;
        const QString value = QString::fromUtf8(pair->value);
        if (m_section == "System information:" && pair->key == "State")
            target.state = value;
        else if (m_section == "I_T nexus information:" && pair->key == "IP Address")
            target.initiators.append(value);
        else if (m_section == "LUN information:" && pair->key == "Backing store path"
                 && value != QStringLiteral("None")) // the controller LUN has no backing store
            target.backingStores.append(value);
    }

    Lines m_lines;
    IscsiTargets m_targets;
    QByteArrayView m_section;
    bool m_inSession = false;
    bool m_indented = false;
    int m_details = 0;
};
} // namespace

Expected<IscsiTargets> parseTgtTargets(QByteArrayView text)
{
    return parsed([&] { return TargetReader(text).read(); });
}
} // namespace Core
