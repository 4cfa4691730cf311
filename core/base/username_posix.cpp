// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/username.h"

#include <array>
#include <pwd.h>
#include <unistd.h>

namespace Core
{
QString userName()
{
    for (const char *name : {"USER", "LOGNAME"}) {
        if (const QString value = qEnvironmentVariable(name); !value.isEmpty())
            return value;
    }
    std::array<char, 16384> entryBuffer{}; // buffer for one account entry, from any source
    passwd account{};
    passwd *found = nullptr;
    ::getpwuid_r(::getuid(), &account, entryBuffer.data(), entryBuffer.size(), &found);
    // In a container the account may have only a numeric id.
    return found ? QString::fromLocal8Bit(found->pw_name) : QString::number(::getuid());
}
} // namespace Core
