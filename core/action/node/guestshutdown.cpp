// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/guestshutdown.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"

#include <QMap>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
Command detachedShutdownCommand(const QStringList &ids)
{
    const QString script = nodeScript(u"guest-shutdown.sh"_s) + u"shut_down_guests \"$@\""_s;
    const QString limit = QString::number(std::chrono::seconds(longestGuestShutdown).count());
    Command command = shellCommand(R"(setsid sh -c "$@" </dev/null >/dev/null 2>&1 &)",
                                   QStringList{script, u"sh"_s, limit} + ids);
    command.shownAs = u"qm shutdown GUEST --forceStop 1 & # "_s + ids.join(u' ');
    return command;
}
} // namespace

std::vector<Step> beginGuestShutdownSteps(const QList<GuestView> &guests)
{
    QMap<NodeName, QStringList> idsByNode;
    for (const GuestView &guest : guests) {
        for (const NodeName &host : guest.hosts)
            idsByNode[host] << QString::number(guest.id);
    }
    std::vector<Step> steps;
    for (auto it = idsByNode.cbegin(); it != idsByNode.cend(); ++it) {
        const Message title = Message::tr("Ask the guests of %1 that are not under HA to shut down",
                                          {it.key().text()});
        steps.push_back(requireReply(
            commandStep({.title = title, .copies = CopyEffects::none(), .pointOfNoReturn = true},
                        it.key(), detachedShutdownCommand(*it))));
    }
    return steps;
}
} // namespace Core
