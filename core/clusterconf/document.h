// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/clusterconf/conftext.h"

#include <QList>

namespace Core
{
// A range of Document::text(), in QChars.
struct TextRange {
    qsizetype start = 0;
    qsizetype size = 0;
    qsizetype end() const { return start + size; }
    friend bool operator==(const TextRange &, const TextRange &) = default;
};

struct ConfAttribute {
    QString name;
    QString value; // entities resolved
    TextRange range; // name="value"
    TextRange valueRange; // between the quotes, as written
};

struct ConfElement {
    QString name;
    int parent = -1; // index in Document::elements(); -1 for the root
    QList<int> children; // indexes, in the order of the text
    QList<ConfAttribute> attributes;
    TextRange startTag; // "<name ...>" or "<name .../>"
    TextRange whole; // up to the end of the end tag
    bool empty = false; // written as "<name/>", so startTag equals whole

    // Returns null if the attribute is missing.
    const ConfAttribute *attribute(QStringView attributeName) const;
    QString value(QStringView attributeName) const; // empty if the attribute is missing
};

// cluster.conf as text, with the position of each element and attribute, so that it can be checked
// and edited without rewriting untouched parts. Comments and white space exist in the text only.
class Document
{
public:
    // Accepts UTF-8, UTF-16 or, if declared, ISO 8859-1. Fails with ParseFailed and a position (see
    // placeOf()) if the text is not well-formed, declares entities (never needed here), exceeds 1
    // MiB (eight times the limit of pmxcfs) or nests more than 256 elements.
    static Expected<Document> fromBytes(QByteArrayView bytes);

    const QString &text() const { return m_file.text; }
    // The elements in the order of their start tags; never empty, the root first.
    const QList<ConfElement> &elements() const { return m_elements; }
    const ConfElement &root() const { return m_elements.front(); }
    // Returns the children with this name, as indexes into elements().
    QList<int> children(int element, QStringView name) const;
    // Returns every element at this path below another element. A section may occur twice.
    QList<int> all(const QList<QStringView> &path, int below = 0) const;
    // Returns the first element at this path below the root, such as {u"totem"}, or null.
    const ConfElement *find(const QList<QStringView> &path) const;

    // Like find(), but returns the element's index, or -1.
    int indexOf(const QList<QStringView> &path) const;

    // Line and column (in characters) of a range; a range of several lines keeps its whole length.
    TextSpan span(TextRange range) const;

    const ConfText &file() const { return m_file; } // provides the file's encoding
    QByteArray bytes() const { return m_file.bytes(); }

private:
    friend class DocumentReader;

    ConfText m_file;
    QList<ConfElement> m_elements;
    QList<qsizetype> m_lineStarts;
};

// Returns a ParseFailed error with the line, the column and the message. Its detail is the
// offending line, with secrets masked.
tl::unexpected<Error> failureAt(const QString &text, qsizetype at, Message what);
tl::unexpected<Error> failureAt(const TextSpan &span, Message what, QString detail);
// The position of an error as a span of one character; none if the error has no line.
std::optional<TextSpan> placeOf(const Error &error);
} // namespace Core
