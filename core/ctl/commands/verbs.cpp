// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/verbs.h"

#include "core/ctl/actioncall.h"
#include "core/ctl/commands/hastatus.h"
#include "core/ctl/commands/powerstatus.h"
#include "core/ctl/console.h"
#include "core/stack/stacks.h"

namespace Ctl
{
using namespace Core;

namespace
{
std::optional<VerbKind> verbKindForCommand(const char *command, const QString &action)
{
    for (const VerbEntry &verbEntry : allVerbs()) {
        if (QLatin1StringView(command) + u' ' + action == verbEntry.command())
            return verbEntry.kind;
    }
    return std::nullopt;
}

// A guest's ID, or the number derived from a Pacemaker resource name; 0 for anything else.
int parseGuestOperand(const QString &word)
{
    bool good = false;
    const int id = word.toInt(&good);
    if (good)
        return std::max(id, 0);
    return !word.isEmpty() && word[0].isLetter() ? idFromGuestName(word) : 0;
}

// The verb, or a usage error.
using ParsedVerb = std::variant<Verb, Message>;

ParsedVerb verbOnGuests(VerbKind kind, const QStringList &words)
{
    QList<int> guests;
    for (const QString &word : words) {
        if (!guests.contains(parseGuestOperand(word)))
            guests << parseGuestOperand(word);
    }
    if (guests.isEmpty() || guests.contains(0))
        return Message::tr("expected CLUSTER, ACTION and a guest ID");
    return Verb{.kind = kind, .vmid = guests.first(), .moreGuests = guests.mid(1)};
}

template <typename ParseOperands>
int runVerb(const char *command, const CommandLine &line, ParseOperands parseOperands)
{
    ActionOptions options = actionOptionsOf(line);
    const ParsedVerb parsed = parseOperands(line.operands());
    if (const auto *missing = std::get_if<Message>(&parsed))
        return wrongUsage(*missing, command);
    const Verb verb = std::get<Verb>(parsed);
    options.fencePaths = isDrill(verb.kind);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(options.cluster, command);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    const auto planner = [verb](const ClusterSnapshot &now) { return planVerb(verb, now); };
    return runAction(
        std::get<ClusterProfile>(profile), options, [planner](Session &) { return planner; },
        command);
}
} // namespace

int runFence(const CommandLine &line)
{
    const bool acknowledged = line.has(acknowledgeFenceOption);
    return runVerb("fence", line, [acknowledged](const QStringList &words) -> ParsedVerb {
        if (words.size() != 2)
            return Message::tr("expected CLUSTER and NODE");
        return Verb{.kind = acknowledged ? VerbKind::AckFence : VerbKind::Fence,
                    .node = NodeName(words.at(1))};
    });
}

int runPower(const CommandLine &line)
{
    const QStringList &arguments = line.operands();
    if (arguments.size() == 3 && arguments.at(2) == QStringLiteral("status"))
        return printPowerStatus(arguments.at(0), NodeName(arguments.at(1)), line.has(jsonOption));
    const auto parseOperands = [](const QStringList &words) -> ParsedVerb {
        const std::optional<VerbKind> kind = verbKindForCommand("power", words.value(2));
        if (words.size() != 3 || !kind)
            return Message::tr("expected CLUSTER, NODE and one of status, on, off, cycle, reset, "
                               "soft or identify");
        return Verb{.kind = *kind, .node = NodeName(words.at(1))};
    };
    return runVerb("power", line, parseOperands);
}

int runNode(const CommandLine &line)
{
    return runVerb("node", line, [](const QStringList &words) -> ParsedVerb {
        const std::optional<VerbKind> kind = verbKindForCommand("node", words.value(1));
        if (words.size() == 2 && kind == VerbKind::DrillQuorumLoss)
            return Verb{.kind = *kind};
        if (words.size() != 3 || !kind)
            return Message::tr("expected CLUSTER, ACTION and NODE");
        return Verb{.kind = *kind, .node = NodeName(words.at(2))};
    });
}

int runMigrate(const CommandLine &line)
{
    const bool empties = line.has(emptyOption);
    return runVerb("migrate", line, [empties](const QStringList &words) -> ParsedVerb {
        const QString what = words.value(1);
        const int guest = empties ? 0 : parseGuestOperand(what);
        const bool enough = words.size() == 2 || (words.size() == 3 && !empties);
        if (!enough || (empties ? what.isEmpty() : guest == 0))
            return Message::tr("expected CLUSTER and either a guest ID or --empty NODE");
        if (empties)
            return Verb{.kind = VerbKind::EmptyNode, .node = NodeName(what)};
        return Verb{.kind = VerbKind::Migrate, .target = NodeName(words.value(2)), .vmid = guest};
    });
}

int runHa(const CommandLine &line)
{
    const QStringList &query = line.operands();
    if (query.size() == 2 && query.at(1) == u"status")
        return printHaStatus(query.at(0), line.has(jsonOption));
    return runVerb("ha", line, [](const QStringList &words) -> ParsedVerb {
        const std::optional<VerbKind> kind = verbKindForCommand("ha", words.value(1));
        if (kind && takesSeveralGuests(*kind))
            return verbOnGuests(*kind, words.mid(2));
        const int guest = parseGuestOperand(words.value(2));
        if (words.size() < 3 || words.size() > 4 || !kind || guest == 0)
            return Message::tr("expected CLUSTER, ACTION and a guest ID");
        return Verb{.kind = *kind, .target = NodeName(words.value(3)), .vmid = guest};
    });
}

int runReplicate(const CommandLine &line)
{
    return runVerb("replicate", line, [](const QStringList &words) -> ParsedVerb {
        const int guest = words.value(1).toInt();
        if (words.size() != 2 || guest <= 0)
            return Message::tr("expected CLUSTER and a guest ID");
        return Verb{.kind = VerbKind::Replicate, .vmid = guest};
    });
}

int runDrbd(const CommandLine &line)
{
    return runVerb("drbd", line, [](const QStringList &words) -> ParsedVerb {
        const std::optional<VerbKind> kind = verbKindForCommand("drbd", words.value(1));
        const bool rated = words.size() == 5 && kind == VerbKind::SetRate;
        if ((words.size() != 4 && !rated) || !kind)
            return Message::tr("expected CLUSTER, ACTION, RESOURCE and NODE");
        const int kib = rated ? words.at(4).toInt() : 0; // per second, in DRBD's unit
        if (rated && kib <= 0)
            return Message::tr("“%1” is not a valid rate in KiB/s", {words.at(4)});
        return Verb{.kind = *kind,
                    .node = NodeName(words.at(3)),
                    .resource = ResourceName(words.at(2)),
                    .rate = Rate{double(kib) * 1024}};
    });
}
} // namespace Ctl
