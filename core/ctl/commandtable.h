// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <optional>
#include <span>

namespace Ctl
{
// What a script may rely on; the last four are those of sysexits and of a shell.
enum ExitCode : int {
    Done = 0,
    NotWell = 1, // the thing asked about is not well, or an action failed or is unverified
    WrongUsage = 64,
    BadInput = 65,
    CannotReach = 69,
    NotAllowed = 77, // authentication, host key, preflight
    Interrupted = 130,
};

// `arguments` are those behind the command's name. Results go to stdout, words for people to
// stderr by complain(). The main thread; a command that waits runs its own event loop.
struct Subcommand {
    const char *name;
    int (*run)(const QStringList &arguments);
    const char *summary; // marked for translation, context Core
    const char *usage; // behind the program's name: "parse FORMAT [FILE|-]"
    const char *help; // paragraphs below the usage line, marked for translation
};
std::span<const Subcommand> subcommands(); // commandtable.cpp: a line each

QString helpText(const Subcommand &command); // translated, with a line break at the end
// UTF-8 without control characters, so that text from a node cannot drive the terminal.
QByteArray printable(QString text);
void say(const QString &text); // to stdout, as UTF-8
void sayLine(const Core::Message &text);
void complain(const QString &text); // to stderr, with "binomectl: " before it
void complain(const Core::Message &text);
int ended(int code, const Core::Message &why); // complains; the code
// Says what is wrong with the arguments and how the command is used; the exit code for that.
int wrongUsage(const Core::Message &what, const char *commandName = nullptr);
// The same where one of what is left of the arguments is an option; a lone "-" is none to a command
// that takes standard input.
std::optional<int> unknownOption(const QStringList &arguments, const char *commandName,
                                 bool takesInput = false);
} // namespace Ctl
