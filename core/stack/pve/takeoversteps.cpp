// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/takeoversteps.h"

#include "core/action/steps/nodetask.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto takeoverStartTimeout = 120s;

Command commandOfGuest(const GuestDraft &draft, const QString &action)
{
    return {.program = draft.isContainer() ? u"pct"_s : u"qm"_s,
            .arguments = {action, QString::number(draft.guest.id)},
            .timeout = takeoverStartTimeout};
}

bool preventsOnlyStart(const Finding &finding)
{
    static const QStringList ids{u"takeover.disk"_s, u"takeover.storage"_s, u"takeover.devices"_s,
                                 u"guest.template"_s};
    return ids.contains(finding.id);
}
} // namespace

Step moveConfigurationStep(const GuestDraft &draft, const NodeName &to, const CopyEffects &copies)
{
    const auto pathOn = [&draft](const NodeName &node) {
        return u"/etc/pve/nodes/%1/%2/%3.conf"_s.arg(
            node.text(), draft.isContainer() ? u"lxc"_s : u"qemu-server"_s,
            QString::number(draft.guest.id));
    };
    const QStringList paths{pathOn(draft.guest.home), pathOn(to)};
    Command command = shellCommand(R"(exec mv -- "$BINOME_ROOT$1" "$BINOME_ROOT$2")", paths);
    command.shownAs = previewOf({u"mv"_s, paths});
    return commandStep(
        {.title = Message::tr("Move the configuration of %1 to %2", {draft.name(), to.text()}),
         .copies = copies,
         .pointOfNoReturn = true},
        to, command, guestAssignedCondition(draft.guest.id, to));
}

// The task that held the lock ended with its node. Other tasks may have left the disks incomplete,
// and qm itself resumes a suspended VM.
void addUnlock(GuestDraft &draft, const NodeName &on)
{
    static const QStringList harmless{u"backup"_s, u"migrate"_s, u"mounted"_s, u"snapshot"_s,
                                      u"snapshot-delete"_s};
    const GuestStorage *files = freshFact(draft.snapshot, on, &Machine::guestStorage);
    const QString lock = files ? files->settings.value(draft.guest.id).lock : QString();
    if (lock.isEmpty() || lock == u"suspended")
        return;
    // A node that answers may still be running the task.
    if (!harmless.contains(lock) || isMachineReachable(machineOf(draft.snapshot, draft.guest.home)))
        return draft.block("takeover.locked",
                           Message::tr("%1 is locked: %2", {draft.name(), lock}));
    draft.add(requireReply(
        commandStep({.title = Message::tr("Remove the “%2” lock that the failed node left on %1",
                                          {draft.name(), lock}),
                     .copies = CopyEffects::none()},
                    on, commandOfGuest(draft, u"unlock"_s))));
}

Step startTakenOverGuestStep(const GuestDraft &draft, const NodeName &on)
{
    return taskStep({.title = Message::tr("Start %1 on %2", {draft.name(), on.text()}),
                     .copies = CopyEffects::starts({draft.guest.id}, on),
                     .timeout = takeoverStartTimeout},
                    {on, draft.guest.id, commandOfGuest(draft, u"start"_s), {}},
                    guestRunsOnCondition(draft.guest.id, {on}));
}

bool settleForMoveWithoutStart(GuestDraft &draft, const NodeName &to)
{
    if (std::ranges::none_of(draft.plan.findings, preventsOnlyStart))
        return false;
    for (Finding finding : std::exchange(draft.plan.findings, {})) {
        if (preventsOnlyStart(finding))
            finding.severity = Severity::Warning;
        if (finding.id != u"takeover.loss")
            addFinding(draft.plan, std::move(finding));
    }
    draft.plan.title = Message::tr("Move the configuration of %1 to %2, without starting it",
                                   {draft.name(), to.text()});
    draft.plan.changes.guests.remove(draft.guest.id);
    // A script that expects a start must not pass with the same text. Never translated.
    draft.plan.confirmation.expected += u" without start"_s;
    return true;
}
} // namespace Core
