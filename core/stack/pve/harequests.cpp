// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/harequests.h"

#include "core/base/nodescript.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
Command pveStopCommand(const QStringList &call, const QString &shownAs)
{
    Command command = scriptCommand(
        nodeScript(u"clock.sh"_s) + nodeScript(u"pve-stop.sh"_s) + u"\"$@\""_s, call);
    command.shownAs = shownAs;
    return command;
}
} // namespace

Command stopBackupsCommand()
{
    return pveStopCommand({u"stop_backups"_s}, u"vzdump -stop"_s);
}

Command stopHaServicesCommand(const QStringList &services)
{
    return pveStopCommand(QStringList{u"stop_services"_s} + services,
                          u"ha-manager set SERVICE --state stopped # "_s + services.join(u' '));
}

Command restoreHaServicesCommand()
{
    return pveStopCommand(
        {u"restore_services"_s},
        u"ha-manager set SERVICE --state started # /etc/pve/binome-stopped-guests"_s);
}
} // namespace Core
