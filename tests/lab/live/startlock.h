// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/fd.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <string>

namespace Lab
{
// Lets one process at a time start a lab in a folder, so that the next one finds it running. The
// lock file is beside the folder, because a start removes the folder. If that file cannot be made,
// the start goes on without it.
class StartLock
{
public:
    explicit StartLock(const std::string &folder)
        : m_path(folder.substr(0, folder.find_last_not_of('/') + 1) + ".starting")
    {
        std::error_code error;
        std::filesystem::create_directories(std::filesystem::path(m_path).parent_path(), error);
        // The previous holder removes the file that this process has waited for.
        struct stat held = {};
        do {
            m_file.reset(::open(m_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
        } while (m_file && ::flock(m_file.get(), LOCK_EX) == 0 && ::fstat(m_file.get(), &held) == 0
                 && held.st_nlink == 0);
    }
    StartLock(const StartLock &) = delete;
    StartLock &operator=(const StartLock &) = delete;
    ~StartLock() { release(); }

    void release()
    {
        if (m_file)
            ::unlink(m_path.c_str());
        m_file.reset();
    }

private:
    std::string m_path;
    Fd m_file;
};
} // namespace Lab
