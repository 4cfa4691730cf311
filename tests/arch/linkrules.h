// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace Arch
{
// One target of the build, as CMake knows it.
struct Target {
    QString folder; // relative to the root of the sources
    QString name;
    QList<QString> libraries;
};

// Parses lines "folder|name|library library ...", and skips any other line.
QList<Target> targetsOf(const QString &lines);

// Returns one message per forbidden link dependency.
QList<QString> checkLinks(const QList<Target> &targets);
} // namespace Arch
