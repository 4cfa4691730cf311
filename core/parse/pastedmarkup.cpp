// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pastedmarkup.h"

#include "core/parse/cursor.h"

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
constexpr QByteArrayView htmlTagNames(
    "!doctype|a|article|b|blockquote|body|br|center|code|dd|del|div|dl|dt|em|font|footer|h1|h2|h3|"
    "h4|head|header|hr|html|i|img|ins|kbd|li|link|main|meta|nav|nowiki|ol|p|pre|s|samp|section|"
    "small|span|strong|sub|sup|table|tbody|td|th|thead|title|tr|tt|u|ul");
constexpr QByteArrayView lineBreakingTags("blockquote|br|div|h1|h2|h3|h4|li|p|pre|title|tr");

struct Tag {
    QByteArray name; // lower case, without the slash; empty if this is not a tag
    qsizetype end = 0; // just after the tag
};

Tag tagAt(QByteArrayView text, qsizetype at)
{
    constexpr qsizetype longest = 400;
    const QByteArrayView rest = text.sliced(at, std::min(longest, text.size() - at));
    Cursor cursor(rest);
    cursor.skip('<');
    cursor.skip('/');
    const qsizetype from = cursor.column() - 1;
    while (!cursor.atEnd() && !isBlank(cursor.peek()) && cursor.peek() != '>'
           && cursor.peek() != '/')
        cursor.skip(cursor.peek());
    const QByteArrayView name = rest.sliced(from, cursor.column() - 1 - from);
    const bool closed = cursor.skipPast(">");
    return {name.toByteArray().toLower(), closed ? at + cursor.column() - 1 : 0};
}

bool isHtmlTag(const Tag &tag)
{
    return tag.end > 0 && isOneOf(tag.name, htmlTagNames);
}

// A tool's XML, whose names may contain anything, is recognized by tags that HTML does not have.
bool isHtmlSource(QByteArrayView text)
{
    bool marked = text.contains('&');
    for (qsizetype at = text.indexOf('<'); at >= 0; at = text.indexOf('<', at + 1)) {
        const Tag tag = tagAt(text, at);
        if (!isHtmlTag(tag) && !tag.name.isEmpty() && !tag.name.startsWith("!--"))
            return false;
        marked = marked || isHtmlTag(tag);
    }
    return marked;
}

// Decodes "&lt;", "&#60;" or "&#x3c;" into `into` and returns its end, or `at` if there is no
// entity.
qsizetype decodeEntityAt(QByteArrayView text, qsizetype at, QByteArray &into)
{
    struct Named {
        QByteArrayView name;
        QByteArrayView letter;
    };
    static constexpr std::array known{Named{"lt", "<"},    Named{"gt", ">"},   Named{"amp", "&"},
                                      Named{"quot", "\""}, Named{"apos", "'"}, Named{"nbsp", " "}};
    constexpr qsizetype longest = 9;
    const QByteArrayView rest = text.sliced(at + 1, std::min(longest, text.size() - at - 1));
    const qsizetype size = rest.indexOf(';');
    if (size <= 0)
        return at;
    const QByteArrayView name = rest.first(size);
    const auto found = std::find_if(known.begin(), known.end(), [name](const Named &candidate) {
        return candidate.name == name;
    });
    if (found != known.end()) {
        into += found->letter;
        return at + size + 2;
    }
    if (name[0] != '#')
        return at;
    const bool hexadecimal = name.size() > 1 && (name[1] == 'x' || name[1] == 'X');
    bool ok = false;
    const char32_t letter = hexadecimal ? name.sliced(2).toByteArray().toUInt(&ok, 16)
                                        : name.sliced(1).toByteArray().toUInt(&ok);
    if (!ok || letter == 0)
        return at;
    into += QString::fromUcs4(&letter, 1).toUtf8();
    return at + size + 2;
}
} // namespace

QByteArray decodedFromHtml(QByteArrayView text)
{
    if (!isHtmlSource(text))
        return {};
    QByteArray shown;
    shown.reserve(text.size());
    for (qsizetype at = 0; at < text.size();) {
        const qsizetype from = at;
        if (text[at] == '&')
            at = decodeEntityAt(text, at, shown);
        if (const Tag tag = text[from] == '<' ? tagAt(text, from) : Tag(); isHtmlTag(tag)) {
            at = tag.end;
            const bool ends = isOneOf(tag.name, lineBreakingTags) && !shown.endsWith('\n')
                && !text.sliced(at).startsWith('\n') && !text.sliced(at).startsWith("\r\n");
            if (ends)
                shown += '\n';
            else if (isOneOf(tag.name, "td|th"))
                shown += ' ';
        }
        if (at == from)
            shown += text[at++];
    }
    return shown;
}

QByteArray decodedFromMail(QByteArrayView text)
{
    const bool declaresEncoding = text.contains("quoted-printable");
    if (!declaresEncoding && !text.contains("=20\n") && !text.contains("=20\r\n"))
        return {};
    QByteArray body = text.toByteArray().replace("\r\n", "\n");
    if (declaresEncoding) // in the header, which ends at an empty line
        body.remove(0, std::max<qsizetype>(0, body.indexOf("\n\n", body.indexOf("quoted-"))));
    return QByteArray::fromPercentEncoding(body.replace("=\n", ""), '=');
}
} // namespace Core
