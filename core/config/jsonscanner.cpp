// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/jsonscanner.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

namespace Core
{
namespace
{
constexpr int deepestJsonNesting = 100;
constexpr qsizetype maxJsonWarnings = 20;
// No supported format has longer paths or more keys. Beyond these limits, errors point to an
// enclosing object.
constexpr qsizetype longestJsonPath = 200;
constexpr qsizetype maxJsonOffsets = 20'000;

// Each step returns false after it has recorded an error.
class JsonScanner
{
public:
    explicit JsonScanner(const QByteArray &text) : m_text(text) { m_scan.strictText = text; }

    tl::expected<JsonScan, JsonRemark> run()
    {
        if (scanDocument())
            return m_scan;
        return tl::unexpected(m_error);
    }

private:
    char current() const { return m_at < m_text.size() ? m_text.at(m_at) : '\0'; }
    bool isAt(QByteArrayView text) const
    {
        return QByteArrayView(m_text).sliced(m_at).startsWith(text);
    }

    bool fail(qsizetype offset, const Message &text)
    {
        m_error = {offset, text};
        return false;
    }

    // Reports `expected` unless there is a more likely cause.
    bool failHere(const Message &expected)
    {
        if (m_multilineString >= 0)
            return fail(m_multilineString,
                        Message::tr("The closing quote of this text is missing."));
        if (m_at >= m_text.size())
            return fail(
                m_at,
                Message::tr("The file ends too early. A closing bracket or brace is missing."));
        if (isAt("'") || isAt("“") || isAt("”") || isAt("„") || isAt("‘") || isAt("«"))
            return fail(m_at, Message::tr("Text must be in straight double quotes (\")."));
        if (isAt("\u00A0") || isAt("\u202F"))
            return fail(m_at, Message::tr("Replace this no-break space with an ordinary space."));
        if (isAt("#"))
            return fail(m_at, Message::tr("A comment must start with // or /*."));
        return fail(m_at, expected);
    }

    void warn(qsizetype offset, const Message &text)
    {
        if (m_scan.warnings.size() < maxJsonWarnings)
            m_scan.warnings << JsonRemark{offset, text};
    }

    void record(const QString &path, qsizetype offset)
    {
        if (path.size() < longestJsonPath && m_scan.offsets.size() < maxJsonOffsets)
            m_scan.offsets.insert(path, offset);
    }

    bool skipSpace()
    {
        for (;;) {
            while (current() == ' ' || current() == '\t' || current() == '\n')
                ++m_at;
            const bool isBlock = isAt("/*");
            if (!isBlock && !isAt("//"))
                return true;
            const QByteArrayView terminator = isBlock ? QByteArrayView("*/") : QByteArrayView("\n");
            const qsizetype found = m_text.indexOf(terminator, m_at + 2);
            if (found < 0 && isBlock)
                return fail(m_at, Message::tr("This comment does not end with */."));
            const qsizetype end = found < 0 ? m_text.size() : found + terminator.size();
            for (; m_at < end; ++m_at)
                m_scan.strictText[m_at] = ' ';
        }
    }

    bool scanDocument()
    {
        if (!skipSpace())
            return false;
        if (current() != '{')
            return fail(m_at, Message::tr("The file must contain one JSON object, in braces."));
        if (!scanValue({}, 0) || !skipSpace())
            return false;
        return m_at == m_text.size()
            || failHere(Message::tr("There is text after the closing brace."));
    }

    bool scanValue(const QString &path, int depth)
    {
        if (current() == '"')
            return scanString();
        if (current() != '{' && current() != '[')
            return scanWord();
        if (depth >= deepestJsonNesting)
            return fail(m_at,
                        Message::tr("Objects and lists are nested more than %1 deep.",
                                    {qint64(deepestJsonNesting)}));
        record(path, m_scan.offsets.value(path, m_at));
        return scanItems(path.left(longestJsonPath), depth + 1);
    }

    // The members of an object, or the items of a list.
    bool scanItems(const QString &path, int depth)
    {
        const char closing = current() == '{' ? '}' : ']';
        QSet<QString> keys;
        ++m_at;
        if (!skipSpace())
            return false;
        for (qsizetype index = 0; current() != closing; ++index) {
            const bool scanned = closing == '}'
                ? scanMember(path, keys, depth)
                : scanValue(path + u'[' + QString::number(index) + u']', depth);
            if (!scanned || !skipSeparator(closing))
                return false;
        }
        ++m_at;
        return true;
    }

    bool skipSeparator(char closing)
    {
        if (!skipSpace())
            return false;
        if (current() == closing)
            return true;
        if (current() != ',')
            return failHere(Message::tr("A comma or “%1” is missing before this.",
                                        {QString(QLatin1Char(closing))}));
        const qsizetype comma = m_at++;
        if (!skipSpace())
            return false;
        if (current() == closing)
            m_scan.strictText[comma] = ' ';
        return true;
    }

    bool scanMember(const QString &parent, QSet<QString> &keys, int depth)
    {
        const qsizetype start = m_at;
        if (current() != '"')
            return failHere(Message::tr("A key in double quotes is expected here."));
        if (!scanString())
            return false;
        const QString key = decodedString(m_text.sliced(start, m_at - start));
        const QString path = parent.isEmpty() ? key : parent + u'.' + key;
        const bool isDuplicate = keys.contains(key);
        keys.insert(key);
        record(path, start);
        if (!skipSpace())
            return false;
        if (current() != ':')
            return failHere(Message::tr("A colon is missing after the key."));
        ++m_at;
        if (!skipSpace())
            return false;
        // An empty duplicate must not cause a direct connection.
        if (isDuplicate && key == u"jumpHost" && isAt("\"\""))
            return dropEmptyMember(start, path);
        if (isDuplicate)
            warn(start,
                 Message::tr("“%1” appears twice. Only the last value is used.",
                             {path.left(longestJsonPath)}));
        return scanValue(path, depth);
    }

    // Also drops the comma before the member, which cannot be the first of its object.
    bool dropEmptyMember(qsizetype start, const QString &path)
    {
        warn(start,
             Message::tr("“%1” appears twice. The empty value is ignored.",
                         {path.left(longestJsonPath)}));
        if (!scanString())
            return false;
        for (qsizetype i = m_scan.strictText.lastIndexOf(',', start); i < m_at; ++i)
            m_scan.strictText[i] = ' ';
        return true;
    }

    static QString decodedString(const QByteArray &quoted)
    {
        if (!quoted.contains('\\'))
            return QString::fromUtf8(quoted.sliced(1, quoted.size() - 2));
        return QJsonDocument::fromJson('[' + quoted + ']').array().at(0).toString();
    }

    // Line breaks and unknown escapes are allowed, because earlier releases accepted them.
    bool scanString()
    {
        const qsizetype start = m_at++;
        for (; m_at < m_text.size() && current() != '"'; ++m_at) {
            if (current() == '\n' && m_multilineString < 0)
                m_multilineString = start;
            if (current() != '\\' || m_at + 1 == m_text.size())
                continue;
            ++m_at;
            if (!QByteArrayView("\"\\/bfnrtu").contains(current()))
                warn(m_at - 1,
                     Message::tr("This backslash is dropped. Write it twice, or use / in a path."));
        }
        if (m_at == m_text.size())
            return fail(m_multilineString < 0 ? start : m_multilineString,
                        Message::tr("The closing quote of this text is missing."));
        ++m_at;
        return true;
    }

    bool scanWord()
    {
        for (const QByteArrayView word :
             {QByteArrayView("true"), QByteArrayView("false"), QByteArrayView("null")}) {
            if (isAt(word)) {
                m_at += word.size();
                return true;
            }
        }
        const qsizetype start = m_at;
        while (QByteArrayView("0123456789+-.eE").contains(current()))
            ++m_at;
        bool isNumber = false;
        m_text.sliced(start, m_at - start).toDouble(&isNumber);
        if (isNumber)
            return true;
        m_at = start;
        return failHere(Message::tr("A value is expected here: text in double quotes, a number, "
                                    "true, false, a list or an object."));
    }

    const QByteArray m_text;
    qsizetype m_at = 0;
    qsizetype m_multilineString = -1; // start of the first multi-line string
    JsonScan m_scan;
    JsonRemark m_error;
};
} // namespace

tl::expected<JsonScan, JsonRemark> scanJson(const QByteArray &text)
{
    return JsonScanner(text).run();
}
} // namespace Core
