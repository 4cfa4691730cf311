// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/edit.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// The formatting of a document, so that added text matches it. All fields are empty where the text
// has no line breaks, and none are added there.
struct Layout {
    QString lineEnd; // "\n" or "\r\n"
    QString unit; // one level of indentation
};

qsizetype lineStart(const Document &document, qsizetype at)
{
    return at - (document.span({at, 0}).column - 1);
}

bool startsItsLine(const Document &document, const ConfElement &element)
{
    const qsizetype start = lineStart(document, element.startTag.start);
    return QStringView(document.text())
        .sliced(start, element.startTag.start - start)
        .trimmed()
        .isEmpty();
}

// The blanks at the start of the line on which the element starts.
QString lineIndent(const Document &document, const ConfElement &element)
{
    const QString &text = document.text();
    const qsizetype start = lineStart(document, element.startTag.start);
    qsizetype end = start;
    while (end < element.startTag.start && text.at(end).isSpace())
        ++end;
    return text.sliced(start, end - start);
}

// A child's indentation relative to its parent; empty if there is none or they share a line.
QString indentStepOf(const Document &document, const ConfElement &child)
{
    if (child.parent < 0 || !startsItsLine(document, child))
        return {};
    const ConfElement &parent = document.elements().at(child.parent);
    const QString outer = lineIndent(document, parent);
    const QString inner = lineIndent(document, child);
    const bool deeper = startsItsLine(document, parent) && inner.startsWith(outer);
    return deeper ? inner.sliced(outer.size()) : QString();
}

// The indentation step of the parent, or else of the first indented element.
QString indentUnitFor(const Document &document, const ConfElement &parent)
{
    if (const QString parentStep = indentStepOf(document, parent); !parentStep.isEmpty())
        return parentStep;
    for (const ConfElement &element : document.elements()) {
        if (const QString other = indentStepOf(document, element); !other.isEmpty())
            return other;
    }
    return QStringLiteral("  ");
}

Layout layoutOf(const Document &document, int parent)
{
    const ConfElement &existing = document.elements().at(parent);
    const qsizetype line = document.text().indexOf(u'\n');
    if (line < 0 || !startsItsLine(document, existing))
        return {};
    const bool carriageReturn = line > 0 && document.text().at(line - 1) == u'\r';
    return {carriageReturn ? QStringLiteral("\r\n") : QStringLiteral("\n"),
            indentUnitFor(document, existing)};
}

// Writes character references for white space other than a space, which would be read back as a
// space (XML 1.0, 3.3.3), and for characters that an ISO 8859-1 file cannot hold.
QString escaped(const Document &document, QStringView value, QChar quote)
{
    QString text;
    for (qsizetype i = 0; i < value.size(); ++i) {
        const QChar c = value[i];
        const bool pair = c.isHighSurrogate() && i + 1 < value.size();
        const char32_t code
            = pair ? QChar::surrogateToUcs4(c, value[i + 1]) : char32_t(c.unicode());
        if (c == u'&')
            text += u"&amp;"_s;
        else if (c == u'<')
            text += u"&lt;"_s;
        else if (c == quote)
            text += quote == u'"' ? u"&quot;"_s : u"&apos;"_s;
        else if (c == u'\t' || c == u'\n' || c == u'\r' || (document.file().latin1 && code > 0xFF))
            text += u"&#%1;"_s.arg(uint(code));
        else
            text += value.sliced(i, pair ? 2 : 1);
        i += pair ? 1 : 0;
    }
    return text;
}

QChar quoteOf(const Document &document, const ConfAttribute &attribute)
{
    return document.text().at(attribute.valueRange.start - 1);
}

qsizetype startOfPrecedingSpace(const QString &text, qsizetype at)
{
    while (at > 0 && text.at(at - 1).isSpace())
        --at;
    return at;
}

// If a tag has one attribute per line, a new attribute gets its own line too.
QString separator(const Document &document, const ConfElement &element)
{
    if (element.attributes.size() < 2)
        return u" "_s;
    const qsizetype last = element.attributes.last().range.start;
    const qsizetype blank = startOfPrecedingSpace(document.text(), last);
    const QString between = document.text().sliced(blank, last - blank);
    return between.contains(u'\n') ? between : u" "_s;
}

QString attributesText(const Document &document, const NewElement &element)
{
    QString text;
    for (const auto &[name, value] : element.attributes)
        text += u' ' + name + u"=\""_s + escaped(document, value, u'"') + u'"';
    return text;
}

// `indent` is the indentation of the first line, which the caller has already written.
QString elementText(const Document &document, const NewElement &element, const Layout &layout,
                    const QString &indent)
{
    QString text = u'<' + element.name + attributesText(document, element);
    if (element.children.isEmpty())
        return text + u"/>"_s;
    text += u'>';
    const QString inner = indent + layout.unit;
    for (const NewElement &child : element.children)
        text += layout.lineEnd + inner + elementText(document, child, layout, inner);
    return text + layout.lineEnd + indent + u"</"_s + element.name + u'>';
}

// Inserts the first child after any comments. "<parent/>" becomes a start and an end tag.
TextEdit insertFirstChildEdit(const Document &document, const ConfElement &parent,
                              const NewElement &element, const Layout &layout)
{
    const QString &text = document.text();
    const QString indent = lineIndent(document, parent);
    const QString inner = indent + layout.unit;
    const QString inserted = layout.lineEnd + inner + elementText(document, element, layout, inner);
    const QString behind = layout.lineEnd + indent;
    if (parent.empty) {
        const qsizetype from = startOfPrecedingSpace(text, parent.startTag.end() - 2);
        return {from, parent.startTag.end() - from,
                u'>' + inserted + behind + u"</"_s + parent.name + u'>'};
    }
    const qsizetype end = text.lastIndexOf(u'<', parent.whole.end() - 1);
    const qsizetype at = std::max(parent.startTag.end(), startOfPrecedingSpace(text, end));
    const bool endTagOnItsLine = QStringView(text).sliced(at, end - at).contains(u'\n');
    return {at, 0, endTagOnItsLine ? inserted : inserted + behind};
}

// A comment on the same line after an element stays with that element.
qsizetype endOfTrailingComment(const Document &document, const ConfElement &element)
{
    const QString &text = document.text();
    const qsizetype end = element.whole.end();
    qsizetype line = text.indexOf(u'\n', end);
    line = line < 0 ? text.size() : line;
    const QStringView rest = QStringView(text).sliced(end, line - end).trimmed();
    const bool comment = rest.startsWith(u"<!--") && rest.indexOf(u"-->") == rest.size() - 3;
    return comment ? rest.data() + rest.size() - text.data() : end;
}

TextEdit insertBesideSibling(const Document &document, const ConfElement &sibling, bool inFront,
                             const NewElement &element, const Layout &layout)
{
    const bool ownLine = startsItsLine(document, sibling);
    const QString indent = ownLine ? lineIndent(document, sibling) : QString();
    const QString text = elementText(document, element, layout, indent);
    const QString gap = ownLine ? layout.lineEnd + indent : QString();
    if (inFront)
        return {sibling.startTag.start, 0, text + gap};
    return {ownLine ? endOfTrailingComment(document, sibling) : sibling.whole.end(), 0, gap + text};
}
} // namespace

TextEdit setAttribute(const Document &document, int element, const QString &name,
                      const QString &value)
{
    const ConfElement &existing = document.elements().at(element);
    if (const ConfAttribute *known = existing.attribute(name))
        return {known->valueRange.start, known->valueRange.size,
                escaped(document, value, quoteOf(document, *known))};
    const bool none = existing.attributes.isEmpty();
    const QChar quote = none ? QChar(u'"') : quoteOf(document, existing.attributes.last());
    const qsizetype at = none ? existing.startTag.start + 1 + existing.name.size()
                              : existing.attributes.last().range.end();
    return {at, 0,
            separator(document, existing) + name + u'=' + quote + escaped(document, value, quote)
                + quote};
}

std::optional<TextEdit> removeAttribute(const Document &document, int element, QStringView name)
{
    const ConfAttribute *existing = document.elements().at(element).attribute(name);
    if (!existing)
        return std::nullopt;
    const qsizetype from = startOfPrecedingSpace(document.text(), existing->range.start);
    return TextEdit{from, existing->range.end() - from, {}};
}

QList<TextEdit> setOrRemoveAttribute(const Document &document, int element, const QString &name,
                                     const QString &value)
{
    if (!value.isEmpty())
        return {setAttribute(document, element, name, value)};
    const std::optional<TextEdit> removalEdit = removeAttribute(document, element, name);
    return removalEdit ? QList<TextEdit>{*removalEdit} : QList<TextEdit>();
}

TextEdit insertElement(const Document &document, int parent, const NewElement &element, int before)
{
    const ConfElement &existing = document.elements().at(parent);
    const Layout layout = layoutOf(document, parent);
    if (before >= 0)
        return insertBesideSibling(document, document.elements().at(before), true, element, layout);
    if (!existing.children.isEmpty())
        return insertBesideSibling(document, document.elements().at(existing.children.last()),
                                   false, element, layout);
    return insertFirstChildEdit(document, existing, element, layout);
}

TextEdit removeElement(const Document &document, int element)
{
    const QString &text = document.text();
    const ConfElement &existing = document.elements().at(element);
    const qsizetype line = text.indexOf(u'\n', existing.whole.end());
    const QStringView rest = QStringView(text).sliced(
        existing.whole.end(), (line < 0 ? text.size() : line) - existing.whole.end());
    if (line < 0 || !rest.trimmed().isEmpty() || !startsItsLine(document, existing))
        return {existing.whole.start, existing.whole.size, {}};
    const qsizetype from = text.lastIndexOf(u'\n', existing.whole.start) + 1;
    return {from, line + 1 - from, {}};
}

QString applied(const QString &text, QList<TextEdit> edits)
{
    std::stable_sort(edits.begin(), edits.end(),
                     [](const TextEdit &a, const TextEdit &b) { return a.start < b.start; });
    QString result;
    qsizetype at = 0;
    for (const TextEdit &edit : edits) {
        Q_ASSERT(edit.start >= at);
        result += QStringView(text).sliced(at, edit.start - at);
        result += edit.text;
        at = edit.start + edit.size;
    }
    result += QStringView(text).sliced(at);
    return result;
}

Expected<Document> edited(const Document &document, const QList<TextEdit> &edits)
{
    return Document::fromBytes(document.file().encoded(applied(document.text(), edits)));
}

Expected<TextEdit> versionRaiseEdit(const Document &document, quint32 highestKnown)
{
    if (highestKnown >= highestVersion)
        return failure(
            ErrorKind::Refused,
            Message::tr("config_version cannot exceed %1", {QString::number(highestKnown)}));
    return setAttribute(document, 0, u"config_version"_s, QString::number(highestKnown + 1));
}
} // namespace Core
