// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <libssh/libssh.h>

namespace Core
{
// Captures libssh's log to find the cause of a failure. libssh keeps only its last error, which is
// often about a socket that it closed because of an earlier one. The log is per thread, so use at
// most one SshLog per thread at a time.
class SshLog
{
public:
    explicit SshLog(QStringList phrases); // phrases to find in libssh's log
    ~SshLog();
    Q_DISABLE_COPY_MOVE(SshLog)

    // The first matching log line, from the phrase onward; if none matched, the last error.
    QString reason(ssh_session session) const;
    bool found() const { return !m_found.isEmpty(); }
    // The server's extension server-sig-algs, for which libssh has no function; empty if not seen.
    QByteArray announcedSignatures() const { return m_announcedSignatures; }

private:
    static void take(int priority, const char *function, const char *text, void *self);

    const QStringList m_phrases;
    QString m_found;
    QByteArray m_announcedSignatures;
};
} // namespace Core
