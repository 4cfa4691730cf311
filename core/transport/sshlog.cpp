// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshlog.h"

#include "core/transport/sshlibrary.h"

#include <libssh/callbacks.h>

namespace Core
{
SshLog::SshLog(QStringList phrases) : m_phrases(std::move(phrases))
{
    ssh_set_log_userdata(this);
    ssh_set_log_callback(&take);
    ssh_set_log_level(SSH_LOG_TRACE); // errors are logged at this level
}

SshLog::~SshLog()
{
    ssh_set_log_level(SSH_LOG_NOLOG);
    ssh_set_log_userdata(nullptr);
}

QString SshLog::reason(ssh_session session) const
{
    return found() ? m_found : libraryError(session);
}

void SshLog::take(int, const char *, const char *text, void *self)
{
    auto *log = static_cast<SshLog *>(self);
    if (!log || log->found())
        return;
    const QString line = QString::fromUtf8(text);
    if (line.contains(u"Extension: server-sig-algs=<"))
        log->m_announcedSignatures = line.section(u'<', 1).section(u'>', 0, 0).toLatin1();
    for (const QString &phrase : log->m_phrases) {
        if (const qsizetype at = line.indexOf(phrase); at >= 0)
            log->m_found = line.mid(at).trimmed();
    }
}
} // namespace Core
