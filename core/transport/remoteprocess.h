// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/base/error.h"

#include <optional>

// Kills the process behind an exec channel. Closing the channel is not enough: sshd lets a process
// without a terminal keep running, and its session slot stays in use. sshd forwards a "signal"
// request only since OpenSSH 7.9, and never for root ("session signalling requires privilege
// separation"). The login shell therefore prints its PID and then execs the command. Both lines
// work in any login shell, including tcsh and fish.
namespace Core
{
// The command line for sshd's shell. It prints the PID on the first line of stdout.
QByteArray lineWithPidHeader(const Command &command);

// The line is one argument of the login shell, which Linux limits to 128 KiB. With a ForceCommand
// it is an environment variable instead, whose name counts too.
inline constexpr qsizetype longestCommandLine = 127 * 1024;
Error commandTooLongError(qsizetype length);

// Asks the process and its children to terminate (sshd gives each command a process group), and
// waits up to two seconds. Exits with 0 if they ended. Only root can kill a command run by sudo.
QByteArray killLine(qint64 pid, bool sudo);

// Strips the PID line from stdout, with anything that the shell's startup files printed before it.
class RemoteProcess
{
public:
    QByteArray stripPidHeader(const QByteArray &bytes); // returns the command's own output
    QByteArray rest(); // call at the end: the buffered output, if no PID line came
    std::optional<qint64> pid() const { return m_pid; }
    bool isAwaitingPid() const { return m_searching; } // the PID may still arrive

private:
    bool m_searching = true;
    QByteArray m_kept;
    std::optional<qint64> m_pid;
};
} // namespace Core
