// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QByteArrayView>
#include <QList>
#include <QXmlStreamReader>

namespace Core
{
// Iterates over the elements of a tool's XML and tracks their ancestors. A message may precede the
// first element.
class XmlText
{
public:
    explicit XmlText(QByteArrayView text);

    // next() and readRequired() may throw a failure.
    bool next(); // false at the end of a well-formed text
    QString readRequired(const char *name) const; // a required, non-empty attribute
    const QString &name() const { return m_open.last().name; }
    QString parent() const; // empty for the root element
    // The id, or else the name, of the nearest ancestor among `names`. Empty if there is none.
    QString idOfNearest(const QStringList &names) const;

    QString attribute(const char *name) const; // empty if the attribute is missing
    bool isTrue(const char *name) const { return boolAttribute(name).value_or(false); }
    std::optional<bool> boolAttribute(const char *name) const;

    // Returns a ParseFailed error at the current line.
    tl::unexpected<Error> failure(Message expected) const;

private:
    struct Element {
        QString name;
        QString id;
    };
    QByteArrayView m_text;
    int m_linesBefore = 0;
    bool m_tooLong = false;
    QXmlStreamReader m_xml;
    QList<Element> m_open;
};
} // namespace Core
