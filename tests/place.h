// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

// Paths for tests. Only one small file is compiled with the project's folder: if it were on every
// command line, the compiler cache would miss for all tests in another clone.
namespace Testing
{
QString source(const QString &path); // "tests/golden"

// The path of a program next to the tests, such as "binomectl".
inline QString program(const char *name)
{
    return QCoreApplication::applicationDirPath() + QLatin1Char('/') + QLatin1StringView(name);
}
} // namespace Testing
