// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/statelock.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSysInfo>

#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <unistd.h>

namespace Watch
{
namespace
{
using namespace Core;

// A disk fault must not stop the alerts, but a wrong setup is reported at once.
Expected<void> tolerateDiskFault(int error, const QString &folder)
{
    if (error == ENOSPC || error == EDQUOT || error == EROFS || error == EIO)
        return {};
    return failure(
        ErrorKind::Storage,
        Message::tr("Cannot write to %1. Check its permissions and free space.", {folder}));
}

// In QLockFile's format, so that release 1.0 recognizes the file of a killed watcher as stale. The
// lock holds even if this write fails.
void describeLockHolder(int descriptor)
{
    const QStringList lines{QString::number(QCoreApplication::applicationPid()),
                            QFileInfo(QCoreApplication::applicationFilePath()).fileName(),
                            QSysInfo::machineHostName(), QString()};
    QFile file;
    if (file.open(descriptor, QIODevice::WriteOnly) && file.resize(0))
        file.write(lines.join(u'\n').toUtf8());
}
} // namespace

StateLock::StateLock(QString folder)
    : m_folder(std::move(folder)), m_filePath(QFile::encodeName(m_folder) + "/watch.lock")
{
}

StateLock::~StateLock()
{
    if (m_fileDescriptor >= 0) {
        ::unlink(m_filePath.constData());
        ::close(m_fileDescriptor);
    }
    if (m_folderDescriptor >= 0)
        ::close(m_folderDescriptor);
}

Expected<void> StateLock::acquire()
{
    if (m_fileDescriptor >= 0)
        return {};
    const QByteArray folder = QFile::encodeName(m_folder);
    std::error_code error;
    std::filesystem::create_directories(folder.constData(), error);
    if (error)
        return tolerateDiskFault(error.value(), m_folder);
    // A leftover file may belong to another user, and reading is enough to lock it.
    const QFileInfo file(QFile::decodeName(m_filePath));
    const int mode = file.exists() && !file.isWritable() ? O_RDONLY : O_RDWR | O_CREAT;
    const Expected<void> locked
        = lockPath(folder, O_RDONLY | O_DIRECTORY, m_folderDescriptor).and_then([&] {
              return lockPath(m_filePath, mode | O_NOFOLLOW, m_fileDescriptor);
          });
    if (m_fileDescriptor >= 0)
        describeLockHolder(m_fileDescriptor);
    return locked;
}

Expected<void> StateLock::lockPath(const QByteArray &path, int flags, int &descriptor) const
{
    if (descriptor >= 0)
        return {};
    descriptor = ::open(path.constData(), flags | O_CLOEXEC, 0600);
    if (descriptor < 0)
        return tolerateDiskFault(errno, m_folder);
    // Other errors mean that the file system has no such lock, as for a folder on NFS.
    if (::flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
        return {};
    ::close(std::exchange(descriptor, -1));
    return failure(ErrorKind::Refused,
                   Message::tr("Another watcher is using %1. Stop it, or set BINOME_DATA to "
                               "another folder.",
                               {m_folder}));
}
} // namespace Watch
