// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

#include <utility>

// Text edits for cluster.conf. Unchanged parts keep their bytes, including comments, quotes, white
// space and line endings. Each function returns a replacement; edited() applies it.
namespace Core
{
// An element to insert.
struct NewElement {
    QString name;
    QList<std::pair<QString, QString>> attributes;
    QList<NewElement> children;
};

// Replaces the value and keeps its quotes. A new attribute follows the last one, in the same style.
// `element` is an index into elements().
TextEdit setAttribute(const Document &document, int element, const QString &name,
                      const QString &value);
// Removes the attribute and the white space before it. Returns nullopt if the attribute is missing.
std::optional<TextEdit> removeAttribute(const Document &document, int element, QStringView name);
// Sets the attribute, or removes it if the value is empty.
QList<TextEdit> setOrRemoveAttribute(const Document &document, int element, const QString &name,
                                     const QString &value);

// Inserts the last child of `parent`, or a child in front of `before`. If the parent's content
// spans lines, the element gets its own lines, indented like its siblings.
TextEdit insertElement(const Document &document, int parent, const NewElement &element,
                       int before = -1);
// Also removes the element's line if that becomes empty. Not for the root.
TextEdit removeElement(const Document &document, int element);

// Applies edits that do not overlap; they may be in any order.
QString applied(const QString &text, QList<TextEdit> edits);
// Returns the document after the edits. Fails with ParseFailed if the result is not well-formed,
// for example because of a character that XML does not allow.
Expected<Document> edited(const Document &document, const QList<TextEdit> &edits);

// cman stores config_version as a signed int.
constexpr quint32 highestVersion = 2'147'483'647;
// Sets the version to one above the highest known one (running, committed or pending). Refused if
// no higher number exists.
Expected<TextEdit> versionRaiseEdit(const Document &document, quint32 highestKnown);
} // namespace Core
