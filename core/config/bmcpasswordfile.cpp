// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/bmcpasswordfile.h"

#include "core/config/textfile.h"

namespace Core
{
Expected<QMap<NodeName, QString>> readNodePasswords(const QString &path,
                                                    const ClusterProfile &profile)
{
    constexpr qsizetype longestPassword = 1024;
    const Expected<QStringList> lines = readSecretLines(path);
    if (!lines)
        return tl::unexpected(lines.error());
    QMap<NodeName, QString> passwords;
    for (const ProfileMachine &machine : profile.machines) {
        if (machine.kind == ProfileMachineKind::Node)
            passwords.insert(machine.name, lines->value(lines->size() == 1 ? 0 : passwords.size()));
    }
    if (lines->size() != 1 && lines->size() != passwords.size())
        return failure(
            ErrorKind::ParseFailed,
            Message::tr("%1 must contain one password, or one line for each node.", {path}));
    for (const QString &password : *lines) {
        if (password.size() > longestPassword)
            return failure(ErrorKind::ParseFailed,
                           Message::tr("%1 has a line of more than %2 characters.",
                                       {path, qint64(longestPassword)}));
    }
    return passwords;
}
} // namespace Core
