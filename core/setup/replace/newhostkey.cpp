// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/newhostkey.h"

#include "core/setup/setupspec.h"

namespace Core
{
namespace
{
constexpr auto newHostKeyName = "hostKey";
} // namespace

Setting newHostKeySetting()
{
    return {.key = newHostKeyName,
            .scope = SettingScope::Node,
            .label = Message::tr("New host key"),
            .example = "SHA256:47DEQpj8",
            .pattern = "(SHA256:[A-Za-z0-9+/]{43} ?)+",
            .invalid
            = Message::tr("“%1” must be a SHA256 fingerprint, as ssh-keygen -l prints it.")};
}

QStringList confirmedHostKeysOf(const ProfileMachine &machine)
{
    return setupValue(machine.unknown, QString::fromLatin1(newHostKeyName))
        .split(u' ', Qt::SkipEmptyParts);
}

void confirmHostKeys(ProfileMachine &machine, const QStringList &fingerprints)
{
    setSetupValue(machine.unknown, QString::fromLatin1(newHostKeyName), fingerprints.join(u' '));
}
} // namespace Core
