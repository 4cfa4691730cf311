// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/remoteprocess.h"

#include <utility>

namespace Core
{
namespace
{
constexpr QByteArrayView mark("binome-process ");
constexpr qsizetype maxStartupOutput = 16 * 1024;

// The characters that sh, csh and fish all take literally between single quotes.
bool isLiteralInEveryShell(char c)
{
    return c >= ' ' && c <= '~' && c != '\'' && c != '\\' && c != '!';
}

// sshd passes a command to the user's login shell, which may not be a POSIX shell. The line
// therefore travels in printf's octal notation, and sh decodes and runs it. It is cut into several
// words, because BSD csh limits their length.
QByteArray encodeForLoginShell(const QByteArray &posixLine)
{
    constexpr qsizetype wordLength = 900;
    QByteArray line = R"sh(exec sh -c 'eval "$(printf %b "$@")"' sh ')sh";
    qsizetype wordStart = line.size();
    for (const char c : posixLine) {
        if (line.size() - wordStart >= wordLength) {
            line += "' '";
            wordStart = line.size();
        }
        if (isLiteralInEveryShell(c))
            line += c;
        else if (c == '\n')
            line += "\\n"; // shorter than octal
        else
            line += "\\0" + QByteArray::number(uchar(c), 8).rightJustified(3, '0');
    }
    return line + '\'';
}
} // namespace

QByteArray lineWithPidHeader(const Command &command)
{
    return encodeForLoginShell("echo " + mark.toByteArray() + "$$; exec " + shellLine(command));
}

Error commandTooLongError(qsizetype length)
{
    return {ErrorKind::Refused,
            Message::tr("The command was not sent: it takes %1, and a machine accepts at most %2",
                        {Bytes{length}, Bytes{longestCommandLine}}),
            {}};
}

QByteArray killLine(qint64 pid, bool sudo)
{
    const QString script = QStringLiteral("kill -TERM -$1 || kill -TERM $1\n"
                                          "while IFS=. read -r now _ </proc/uptime; do\n"
                                          " kill -0 -$1 || kill -0 $1 || exit 0\n"
                                          " [ $((now - ${began:=$now})) -le 2 ] || break\n"
                                          " sleep 0.2\ndone 2>/dev/null\nexit 1");
    const Command command = scriptCommand(script, {QString::number(pid)}, sudo);
    return encodeForLoginShell("exec " + shellLine(command) + " 2>/dev/null");
}

QByteArray RemoteProcess::stripPidHeader(const QByteArray &bytes)
{
    if (!m_searching)
        return bytes;
    m_kept += bytes;
    const qsizetype start = m_kept.indexOf(mark);
    const qsizetype end = start < 0 ? -1 : m_kept.indexOf('\n', start);
    if (end < 0)
        return m_kept.size() > maxStartupOutput ? rest() : QByteArray();
    bool isNumber = false;
    const qlonglong pid
        = m_kept.mid(start + mark.size(), end - start - mark.size()).toLongLong(&isNumber);
    if (isNumber && pid > 1)
        m_pid = pid;
    m_kept.remove(0, end + 1);
    return rest();
}

QByteArray RemoteProcess::rest()
{
    m_searching = false;
    return std::exchange(m_kept, {});
}
} // namespace Core
