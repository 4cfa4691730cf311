// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/uncheckedsetting.h"

#include <QHash>
#include <QStringList>

namespace Core
{
// A section of a Proxmox VE configuration file: a heading such as "node-affinity: NAME", then
// indented lines such as "strict 1" and "resources vm:100,vm:101".
struct PveSection {
    QString type;
    QString name;
    QHash<QString, QString> values;

    QString value(const char *key) const { return values.value(QString::fromLatin1(key)); }
    bool isTrue(const char *key) const; // "strict 1", or the word alone
    QStringList list(const char *key) const;
    QList<NodeName> nodes() const; // the value of "nodes", without the priorities
};

// Adds the next line of such a file, which is a heading or a value.
void takeLine(QList<PveSection> &sections, QByteArrayView line);
// Classes the type and the keys of each section that is not disabled. The keys of an unknown type
// are not listed besides it.
UncheckedSettings uncheckedSettingsIn(const QList<PveSection> &sections, const QString &scope);
} // namespace Core
