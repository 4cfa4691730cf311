// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace Arch
{
// The project's files, sorted and relative to its root, without build output or editor files.
QList<QString> projectFiles();
// The C++ sources among them.
QList<QString> cppSources();
QString contents(const QString &file);

QList<QString> checkLicence(const QString &file, const QString &text);
// Returns one message per rule that a source violates, apart from its includes.
QList<QString> checkSource(const QString &file, const QString &text);
// X.h for X.cpp, X_posix.cpp and X_windows.cpp in core and gui; empty if a file needs no header.
QString ownHeaderOf(const QString &file);
// Checks that X.cpp implements X.h, with no class split across files. `header` is the header's
// text; empty if there is none.
QList<QString> checkHeader(const QString &file, const QString &text, const QString &header);
// Checks that a file contains no path that is specific to a developer's machine.
QList<QString> checkPaths(const QString &file, const QString &text);
} // namespace Arch
