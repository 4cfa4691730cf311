// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

// The comparison behind `conf diff`.
namespace Ctl
{
struct ConfSide {
    QString name; // as typed
    QByteArray bytes;
    Core::Expected<Core::Document> document;
    QString text() const; // even if it is not well-formed
};
ConfSide confSide(const QString &name, const QByteArray &bytes);

// Prints the line and semantic differences, with passwords masked. If either side is not
// well-formed, compares only the lines, prints the reason to stderr and returns BadInput.
int compareSides(const ConfSide &from, const ConfSide &to, bool json);

int diffFiles(const QStringList &names, bool json); // two files
} // namespace Ctl
