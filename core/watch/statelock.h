// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

namespace Watch
{
// Keeps other watchers out of a state folder. Only the kernel's locks count, so a leftover file is
// harmless and no free space is needed. It also locks watch.lock, which release 1.0 uses.
class StateLock
{
public:
    explicit StateLock(QString folder);
    ~StateLock();
    Q_DISABLE_COPY_MOVE(StateLock)

    // Fails with Refused if another watcher runs, and with Storage for a wrong path or permissions.
    // A full disk may have no room for the folder or the file. A later call then locks them.
    Core::Expected<void> acquire();

private:
    Core::Expected<void> lockPath(const QByteArray &path, int flags, int &descriptor) const;

    const QString m_folder;
    const QByteArray m_filePath;
    int m_folderDescriptor = -1;
    int m_fileDescriptor = -1;
};
} // namespace Watch
