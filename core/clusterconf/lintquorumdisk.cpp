// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintquorumdisk.h"

#include "core/clusterconf/votetimeout.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
void checkDiskLocation(LintSheet &sheet, int disk)
{
    const QString label = sheet.at(disk).value(u"label");
    const QString device = sheet.at(disk).value(u"device");
    if (label.isEmpty() && device.isEmpty())
        sheet.addIssue("qdisk.place", Severity::Error, sheet.place(disk), "qdisk(5)",
                       Message::tr("the quorum disk has neither label nor device"),
                       qdiskdWillNotStart());
    if (!label.isEmpty() && !device.isEmpty())
        sheet.addIssue("C13", Severity::Warning, sheet.place(disk, u"device"), "qdisk(5)",
                       Message::tr("both label and device are set; only label is used"), {},
                       sheet.attributeRemovalFix(disk, u"device"_s));
    if (label.isEmpty() && device.startsWith(u"/dev/sd"))
        sheet.addIssue(
            "qdisk.device", Severity::Warning, sheet.place(disk, u"device"), "qdisk(5), mkqdisk(8)",
            Message::tr("%1 may refer to another disk after a reboot; use a label instead",
                        {device}));
    for (const QString &name : {device, sheet.context.quorumDevice}) {
        if (name.startsWith(u"/dev/drbd"))
            sheet.addIssue(
                "C26", Severity::Blocker, sheet.place(disk, u"device"), "qdisk(5)",
                Message::tr("the quorum disk is on %1, a replicated device", {name}),
                Message::tr(
                    "after a network split, each node uses its own copy, so both have quorum"));
    }
}

void checkQuorumDiskOptions(LintSheet &sheet, int disk)
{
    if (sheet.at(disk).attribute(u"status_file"))
        sheet.addIssue(
            "C13", Severity::Warning, sheet.place(disk, u"status_file"), "qdisk(5)",
            Message::tr("status_file is intended for debugging"),
            Message::tr("qdiskd writes it at every interval, so a full or slow disk delays qdiskd"),
            sheet.attributeRemovalFix(disk, u"status_file"_s));
    const auto off = [&](QStringView name) {
        return sheet.at(disk).attribute(name) && !sheet.isOn(disk, name);
    };
    if (off(u"reboot"))
        sheet.addIssue(
            "C13", Severity::Note, sheet.place(disk, u"reboot"), "qdisk(5)",
            Message::tr("reboot is off: a node whose score is too low keeps running without "
                        "quorum instead of rebooting"));
    if (off(u"allow_kill"))
        sheet.addIssue(
            "C13", Severity::Note, sheet.place(disk, u"allow_kill"), "qdisk(5)",
            Message::tr("allow_kill is off: a node that stops writing to the disk is not "
                        "evicted while it remains a totem member"));
}

// Without "votes", qdiskd enables master_wins for two nodes of one vote each, regardless of the
// setting.
void checkMasterWins(LintSheet &sheet, int disk)
{
    const bool heuristics = !sheet.document.children(disk, u"heuristic").isEmpty();
    const bool on = sheet.isOn(disk, u"master_wins");
    if (on && (heuristics || sheet.nodes.size() > 2))
        sheet.addIssue("C11", Severity::Error, sheet.place(disk, u"master_wins"), "qdisk(5)",
                       heuristics ? Message::tr("master_wins cannot be used with heuristics")
                                  : Message::tr("master_wins requires exactly two nodes"),
                       Message::tr("qdiskd disables it, so a network split may cause a fence race"),
                       sheet.attributeRemovalFix(disk, u"master_wins"_s));
    const bool automatic = !sheet.at(disk).attribute(u"votes");
    if (!on && !heuristics && !automatic && sheet.nodes.size() == 2)
        sheet.addIssue(
            "C11", Severity::Warning, sheet.place(disk, u"votes"), "qdisk(5)",
            Message::tr("no heuristic and no master_wins: both nodes keep the disk's vote "
                        "after a network split"),
            Message::tr("both keep quorum and fence each other; with master_wins, only the "
                        "qdiskd master keeps quorum"),
            sheet.setting(disk, u"master_wins"_s, u"1"_s));
}

bool pingsWithoutLimit(const QString &program)
{
    const QStringList words = program.split(u' ', Qt::SkipEmptyParts);
    if (words.isEmpty() || words.first().section(u'/', -1) != u"ping")
        return false;
    return std::none_of(words.begin(), words.end(), [](const QString &word) {
        return word.startsWith(u"-w") || word.startsWith(u"-W");
    });
}

void checkHeuristic(LintSheet &sheet, int heuristic)
{
    if (pingsWithoutLimit(sheet.at(heuristic).value(u"program")))
        sheet.addIssue(
            "C12", Severity::Warning, sheet.place(heuristic, u"program"), "qdisk(5)",
            Message::tr("this ping has no timeout"),
            Message::tr("without -w 1, it waits longer than the interval if there is no reply"));
    const int tko = sheet.number(heuristic, u"tko").value_or(0);
    if (sheet.at(heuristic).attribute(u"tko") && tko <= 1)
        sheet.addIssue("C12", Severity::Warning, sheet.place(heuristic, u"tko"), "qdisk(5)",
                       Message::tr("a single lost ping makes this heuristic fail"), {},
                       sheet.setting(heuristic, u"tko"_s, u"3"_s));
    const std::optional<QuorumTiming> timing = quorumTiming(sheet.document);
    const qint64 heuristicTime
        = qint64(sheet.number(heuristic, u"interval").value_or(2)) * std::max(tko, 1);
    const qint64 limit = timing->interval.count() / 1'000 * (timing->tko - 1);
    if (tko > 0 && heuristicTime > limit)
        sheet.addIssue(
            "qdisk.heuristic", Severity::Warning, sheet.place(heuristic), "qdisk(5)",
            Message::tr("this heuristic times out after %1 s, later than the quorum disk (%2 s)",
                        {QString::number(heuristicTime), QString::number(limit)}),
            Message::tr(
                "a node would be declared dead before it detects that its heuristic failed"));
}

void checkHeuristics(LintSheet &sheet, int disk)
{
    constexpr qsizetype maxHeuristics = 10;
    const QList<int> heuristics = sheet.document.children(disk, u"heuristic");
    int scores = 0;
    for (const int heuristic : heuristics) {
        checkHeuristic(sheet, heuristic);
        scores += std::clamp(sheet.number(heuristic, u"score").value_or(1), 0, 1'000'000);
    }
    if (heuristics.size() > maxHeuristics)
        sheet.addIssue(
            "qdisk.heuristics", Severity::Error, sheet.place(heuristics.at(maxHeuristics)),
            "qdisk(5)",
            Message::tr("qdiskd supports at most %1 heuristics", {QString::number(maxHeuristics)}));
    const std::optional<int> least = sheet.number(disk, u"min_score");
    if (least && !heuristics.isEmpty() && *least > scores)
        sheet.addIssue("qdisk.score", Severity::Error, sheet.place(disk, u"min_score"), "qdisk(5)",
                       Message::tr("min_score %1 cannot be reached: the heuristic scores total %2",
                                   {QString::number(*least), QString::number(scores)}),
                       Message::tr("no node would ever get the quorum disk's vote"));
}

void checkDiskNodesAndVotes(LintSheet &sheet, int disk)
{
    constexpr qsizetype mostNodes = 16;
    if (sheet.nodes.size() > mostNodes)
        sheet.addIssue(
            "qdisk.nodes", Severity::Error, sheet.place(disk), "qdisk(5)",
            Message::tr("a quorum disk supports at most %1 nodes", {QString::number(mostNodes)}));
    const bool hasUnequalVotes = std::any_of(sheet.nodes.begin(), sheet.nodes.end(),
                                             [&](int node) { return sheet.votesOf(node) != 1; });
    if (!sheet.at(disk).attribute(u"votes") && hasUnequalVotes)
        sheet.addIssue(
            "qdisk.votes", Severity::Error, sheet.place(disk), "qdisk(5)",
            Message::tr("the votes of the quorum disk must be set explicitly, because not "
                        "all nodes have 1 vote"),
            qdiskdWillNotStart());
    const QString name = sheet.at(disk).value(u"label");
    constexpr qsizetype longestLabel = 127;
    if (name.toUtf8().size() > longestLabel)
        sheet.addIssue(
            "qdisk.label", Severity::Error, sheet.place(disk, u"label"), "mkqdisk(8)",
            Message::tr("a label is limited to %1 bytes", {QString::number(longestLabel)}));
}

// --- timing ---

using namespace std::chrono_literals;

QString milliseconds(std::chrono::milliseconds time)
{
    return QString::number(time.count());
}

Fix tokenFix(const LintSheet &sheet, const QuorumTiming &timing)
{
    return sheet.setting(u"totem"_s, u"token"_s, milliseconds(timing.advisedToken()),
                         sheet.document.indexOf({u"quorumd"}));
}

TextRange tokenTextRange(const LintSheet &sheet)
{
    const int totem = sheet.document.indexOf({u"totem"});
    const bool hasTokenAttribute = totem >= 0 && sheet.at(totem).attribute(u"token");
    return hasTokenAttribute ? sheet.place(totem, u"token")
                             : sheet.place(sheet.document.indexOf({u"quorumd"}));
}

void checkConfToken(LintSheet &sheet, const QuorumTiming &timing)
{
    if (timing.token < 10s) {
        sheet.addIssue(
            "C10", Severity::Blocker, tokenTextRange(sheet), "qdisk/main.c",
            Message::tr(
                "the token timeout of %1 ms is too short for a quorum disk, which requires %2 ms",
                {milliseconds(timing.token), milliseconds(10s)}),
            qdiskdWillNotStart(), tokenFix(sheet, timing));
        return;
    }
    if (timing.isTokenTooShort())
        sheet.addIssue(
            "C10", Severity::Blocker, tokenTextRange(sheet), "qdisk/main.c",
            Message::tr("the token timeout of %1 ms must exceed the %2 ms that the quorum disk "
                        "requires: interval %3 s × (tko %4 + master_wait %5 + upgrade_wait %6)",
                        {milliseconds(timing.token), milliseconds(timing.settled()),
                         QString::number(timing.interval.count() / 1'000),
                         QString::number(timing.tko), QString::number(timing.masterWait),
                         QString::number(timing.upgradeWait)}),
            qdiskdWillNotStart(), tokenFix(sheet, timing));
    else if (timing.token < timing.minimumAdvisedToken())
        sheet.addIssue(
            "C10", Severity::Warning, tokenTextRange(sheet), "qdisk/main.c",
            Message::tr("the token timeout (%1 ms) leaves a margin of less than one interval over "
                        "the %2 ms that the quorum disk requires",
                        {milliseconds(timing.token), milliseconds(timing.settled())}),
            Message::tr("qdiskd starts, but recommends %1 ms",
                        {milliseconds(timing.minimumAdvisedToken())}),
            tokenFix(sheet, timing));
    else if (timing.isTokenMarginal())
        sheet.addIssue(
            "C10", Severity::Warning, tokenTextRange(sheet), "Red Hat, qdisk(5)",
            Message::tr("the token timeout of %1 ms does not exceed twice interval × tko (%2 ms)",
                        {milliseconds(timing.token), milliseconds(timing.conservativeToken())}),
            Message::tr("qdiskd accepts this value, but it leaves little margin for a slow disk; "
                        "Red Hat recommends a longer timeout"),
            tokenFix(sheet, timing));
}

void checkQuorumDevPoll(LintSheet &sheet, int disk, const QuorumTiming &timing)
{
    if (timing.isTokenTooShort() || timing.tko == 0) // the right value depends on the fix for these
        return;
    const int cman = sheet.document.indexOf({u"cman"});
    const TextRange place = sheet.place(cman < 0 ? disk : cman, u"quorum_dev_poll");
    const VoteTimeout poll = voteTimeoutOf(sheet.document);
    const Fix fix
        = sheet.setting(u"cman"_s, u"quorum_dev_poll"_s, milliseconds(poll.advised), disk);
    if (poll.configured > poll.longest)
        sheet.addIssue(
            "qdisk.poll", Severity::Warning, place, "cman/daemon/commands.c",
            Message::tr(
                "quorum_dev_poll (%1 ms, by default the token timeout) should be at most %2 ms",
                {milliseconds(poll.configured), milliseconds(poll.longest)}),
            Message::tr(
                "an isolated node can keep the disk's vote long enough to fence the healthy node"),
            fix);
    else if (poll.configured <= timing.electionTime() && poll.configured < poll.advised)
        sheet.addIssue(
            "qdisk.poll", Severity::Warning, place, "qdisk/main.c",
            Message::tr("quorum_dev_poll (%1 ms) should exceed the %2 ms that qdiskd takes to "
                        "elect a master",
                        {milliseconds(poll.configured), milliseconds(timing.electionTime())}),
            Message::tr(
                "a healthy node loses the disk's vote during an election or a short disk stall"),
            fix);
}

void checkNumbers(LintSheet &sheet, int disk, const QuorumTiming &timing)
{
    for (const QStringView name : {u"interval", u"tko", u"tko_up", u"master_wait", u"upgrade_wait",
                                   u"io_timeout", u"min_score", u"votes"}) {
        const ConfAttribute *attribute = sheet.at(disk).attribute(name);
        const int least = name == u"tko" ? 1 : 0;
        if (attribute && leadingNumber(attribute->value).value_or(-1) < least)
            sheet.addIssue(
                "qdisk.number", Severity::Error, attribute->range, "qdisk/main.c",
                Message::tr("“%1” must be a whole number, not “%2”",
                            {attribute->name, attribute->value}),
                least > 0
                    ? Message::tr("qdiskd reads it as 0 and immediately declares every node dead")
                    : Message::tr("qdiskd reads it as 0 or as the minimum allowed"));
    }
    if (timing.tko > 0 && timing.tko < 4)
        sheet.addIssue(
            "qdisk.tko", Severity::Warning, sheet.place(disk, u"tko"), "qdisk(5)",
            Message::tr("a node is declared dead after %1 missed intervals: qdiskd warns below 4",
                        {QString::number(timing.tko)}),
            Message::tr("a brief disk latency spike is enough to evict a node"));
}
} // namespace

void checkConfQuorumDisk(LintSheet &sheet)
{
    const int disk = sheet.document.indexOf({u"quorumd"});
    if (disk < 0)
        return;
    checkDiskLocation(sheet, disk);
    checkQuorumDiskOptions(sheet, disk);
    checkMasterWins(sheet, disk);
    checkHeuristics(sheet, disk);
    checkDiskNodesAndVotes(sheet, disk);
    if (const std::optional<QuorumTiming> timing = quorumTiming(sheet.document)) {
        checkConfToken(sheet, *timing);
        checkQuorumDevPoll(sheet, disk, *timing);
        checkNumbers(sheet, disk, *timing);
    }
}
} // namespace Core
