// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/verbs.h"

#include "core/ctl/actioncall.h"
#include "core/ctl/commands/releasedspellings.h"
#include "core/ctl/console.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/stacks.h"

#include <cstring>

namespace Ctl
{
using namespace Core;

namespace
{
// An action on the whole cluster is still run from one node.
Verb withDefaultNode(Verb verb, const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    const auto reachable = std::ranges::find_if(nodes, [&snapshot](const NodeName &node) {
        return isMachineReachable(machineOf(snapshot, node));
    });
    verb.node = reachable == nodes.cend() ? nodes.value(0) : *reachable;
    return verb;
}

int runVerb(const CommandLine &line)
{
    const char *const command = line.command().name;
    const tl::expected<Verb, Message> typed = verbOf(line);
    if (!typed)
        return wrongUsage(typed.error(), command);
    ActionOptions options = actionOptionsOf(line);
    options.fencePaths = isDrill(typed->kind);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(options.cluster, command);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    const bool lacksNode = line.arguments("NODE").isEmpty() && typed->vmid == 0
        && typed->kind != VerbKind::DrillQuorumLoss;
    const auto make = [&](Session &session) -> Planner {
        const Verb verb = lacksNode ? withDefaultNode(*typed, *session.store().current()) : *typed;
        return [verb](const ClusterSnapshot &now) { return planVerb(verb, now); };
    };
    return runAction(std::get<ClusterProfile>(profile), options, make, command);
}
} // namespace

int parseGuestOperand(const QString &word)
{
    bool good = false;
    const int id = word.toInt(&good);
    if (good)
        return std::max(id, 0);
    return !word.isEmpty() && word[0].isLetter() ? idFromGuestName(word) : 0;
}

Form verbForm(VerbKind kind, const char *help, const QByteArrayList &aliases)
{
    return {.usage = std::strchr(entryOf(kind).usage, ' ') + 1, // without the subcommand
            .help = help,
            .only = withActionOptions(),
            .run = runVerb,
            .aliases = releasedSpellingsOf(kind) + aliases,
            .verb = kind};
}

tl::expected<Verb, Message> verbOf(const CommandLine &line)
{
    const std::optional<Form> &form = line.form();
    if (!form || !form->verb)
        return tl::unexpected(Message::tr("unknown action %1", {line.operands().value(1)}));
    Verb verb{.kind = *form->verb,
              .resource = ResourceName(line.argument("RESOURCE") + line.argument("POOL")),
              .disk = line.argument("SERIAL")};
    QList<int> guests;
    for (const QString &word : line.arguments("VMID")) {
        const int guest = parseGuestOperand(word);
        if (guest == 0)
            return tl::unexpected(Message::tr("“%1” is not a guest ID or a resource name", {word}));
        if (!guests.contains(guest))
            guests << guest;
    }
    verb.vmid = guests.value(0);
    verb.moreGuests = guests.mid(1);
    (guests.isEmpty() ? verb.node : verb.target) = NodeName(line.argument("NODE"));
    for (const QString &word : line.arguments("KIB")) {
        const int kib = word.toInt(); // per second, in DRBD's unit
        if (kib <= 0)
            return tl::unexpected(Message::tr("“%1” is not a valid rate in KiB/s", {word}));
        verb.rate = Rate{double(kib) * 1024};
    }
    return verb;
}
} // namespace Ctl
