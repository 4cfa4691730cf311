// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/secretkeys.h"

namespace Core
{
namespace
{
// These keys cannot collide with a machine name, which contains neither ':' nor '/'.
SecretKey loginKey(const QString &host, int port, const QString &user)
{
    return {QStringLiteral("ssh"), QStringLiteral("%1:%2").arg(host).arg(port), user};
}
} // namespace

SecretKey secretKey(const SecretQuestion &question)
{
    if (question.kind == SecretKind::Passphrase)
        return {QStringLiteral("ssh"), question.prompt, {}};
    // Each prompt of a server has its own secret.
    const QString prompt = question.kind == SecretKind::Password
        ? QString()
        : QStringLiteral(": ") + question.prompt;
    return loginKey(question.host, question.port, question.user + prompt);
}

SecretKey bmcKey(const QString &cluster, const NodeName &node)
{
    return {cluster, node.text(), QStringLiteral("bmc:")};
}

void forgetPasswords(const ClusterProfile &profile, SecretStore &secrets)
{
    for (const ProfileMachine &machine : profile.machines) {
        secrets.remove(loginKey(machine.address, machine.port, machine.user));
        secrets.remove(bmcKey(profile.name, machine.name));
    }
}
} // namespace Core
