// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Core
{
enum class CommandSyntax : quint8 { Posix, Windows };
#ifdef Q_OS_WIN
inline constexpr CommandSyntax localSyntax = CommandSyntax::Windows;
#else
inline constexpr CommandSyntax localSyntax = CommandSyntax::Posix;
#endif

// A command for this workstation as one line: quoted for a POSIX shell, or by the rules that
// Windows programs use to split their command line (CommandLineToArgvW).
QString localCommandLine(const QString &program, const QStringList &arguments,
                         CommandSyntax syntax = localSyntax);
} // namespace Core
