// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintvotes.h"

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr int maxVoteCount = 255;

// The votes in a cluster.conf, as cman 3.2 counts them (cmanconfig.c, commands.c). Pure.
struct VoteConfiguration {
    struct Node {
        QString name;
        int votes = 1;
    };
    QList<Node> nodes;
    std::optional<int> disk; // votes of the quorum disk, if there is one
    std::optional<int> expected; // expected_votes as written
    bool twoNode = false;

    int totalNodeVotes() const;
    int total() const { return totalNodeVotes() + disk.value_or(0); }
    // The quorum that cman requires once it reads this file, at startup or on activation: more than
    // half of expected_votes, or of the present votes if those are more; 1 with two_node. `present`
    // counts the votes of the members and the disk.
    int quorum(int present) const;
};

int votesIn(const ConfElement &element, int missing)
{
    return std::clamp(leadingNumber(element.value(u"votes")).value_or(missing), 0, maxVoteCount);
}

int VoteConfiguration::totalNodeVotes() const
{
    return std::accumulate(nodes.begin(), nodes.end(), 0,
                           [](int sum, const Node &node) { return sum + node.votes; });
}

int VoteConfiguration::quorum(int present) const
{
    constexpr qsizetype most = 2;
    if (twoNode && nodes.size() <= most)
        return 1;
    return std::max(expected.value_or(totalNodeVotes()), present) / 2 + 1;
}

VoteConfiguration readVoteConfiguration(const Document &document)
{
    VoteConfiguration voteConfig;
    for (const int node : document.all({u"clusternodes", u"clusternode"})) {
        const ConfElement &element = document.elements().at(node);
        voteConfig.nodes.append({element.value(u"name"), votesIn(element, 1)});
    }
    if (const ConfElement *disk = document.find({u"quorumd"}))
        voteConfig.disk = votesIn(*disk, int(voteConfig.nodes.size()) - 1);
    if (const ConfElement *cman = document.find({u"cman"})) {
        voteConfig.twoNode = leadingNumber(cman->value(u"two_node")).value_or(0) != 0;
        voteConfig.expected = leadingNumber(cman->value(u"expected_votes"));
    }
    return voteConfig;
}

// Data shared by the rules in this file.
struct Votes {
    const VoteConfiguration voteConfig;
    const int cman; // index of <cman>, or -1
    const int disk; // index of <quorumd>, or -1
};

void checkNodeVoteRange(LintSheet &sheet)
{
    for (const int node : sheet.nodes) {
        const int votes = sheet.votesOf(node);
        if (votes > maxVoteCount || votes < 0)
            sheet.addIssue("conf.votes", Severity::Error, sheet.place(node, u"votes"),
                           "cman-preconfig.c",
                           Message::tr("%2 has %1 votes, but cman accepts only 0 to %3",
                                       {QString::number(votes), sheet.nameOf(node),
                                        QString::number(maxVoteCount)}),
                           cmanWillNotStart());
    }
}

Fix expectedVotesFix(const LintSheet &sheet, int expected)
{
    return sheet.setting(u"cman"_s, u"expected_votes"_s, QString::number(expected),
                         sheet.document.indexOf({u"quorumd"}));
}

void checkTwoNodeCount(LintSheet &sheet, const Votes &votes)
{
    const TextRange place = sheet.place(votes.cman, u"two_node");
    if (sheet.nodes.size() != 2)
        sheet.addIssue(
            "C08", Severity::Error, place, "cman(5)",
            message(
                QT_TRANSLATE_N_NOOP(
                    "Core", "two_node requires exactly two nodes, but the cluster has %n node(s)"),
                {}, int(sheet.nodes.size())),
            cmanWillNotStart(), sheet.attributeRemovalFix(votes.cman, u"two_node"_s));
    for (const int node : sheet.nodes) {
        if (sheet.votesOf(node) != 1)
            sheet.addIssue("C08", Severity::Error, sheet.place(node, u"votes"), "cman(5)",
                           Message::tr("two_node requires 1 vote per node, but %1 has %2",
                                       {sheet.nameOf(node), QString::number(sheet.votesOf(node))}),
                           cmanWillNotStart(), sheet.setting(node, u"votes"_s, u"1"_s));
    }
}

void checkConfTwoNode(LintSheet &sheet, const Votes &votes)
{
    if (!votes.voteConfig.twoNode)
        return;
    if (votes.disk >= 0) {
        sheet.addIssue(
            "C08", Severity::Error, sheet.place(votes.cman, u"two_node"), "qdisk(5)",
            Message::tr("two_node cannot be used with a quorum disk"),
            Message::tr("with two_node, one vote is enough, so the disk has no effect and "
                        "both nodes keep running after a network split"),
            sheet.attributeRemovalFix(votes.cman, u"two_node"_s));
        return;
    }
    checkTwoNodeCount(sheet, votes);
    if (sheet.nodes.size() == 2 && votes.voteConfig.expected != 1)
        sheet.addIssue(
            "C08", Severity::Warning, sheet.place(votes.cman, u"expected_votes"), "cman(5)",
            Message::tr("with two_node expected_votes should be 1"),
            Message::tr(
                "cman(5) requires it, although cman grants quorum with one vote regardless"),
            expectedVotesFix(sheet, 1));
}

// expected_votes must be the total, so that the two halves of a partition cannot both be quorate.
void checkCmanExpectedVotes(LintSheet &sheet, const Votes &votes)
{
    if (votes.disk < 0 && !votes.voteConfig.twoNode && votes.voteConfig.expected
        && *votes.voteConfig.expected != votes.voteConfig.totalNodeVotes()
        && !sheet.nodes.isEmpty())
        sheet.addIssue(
            "conf.expected", Severity::Warning, sheet.place(votes.cman, u"expected_votes"),
            "cman(5)",
            Message::tr("expected_votes is %1, but the nodes have %2 votes in total",
                        {QString::number(*votes.voteConfig.expected),
                         QString::number(votes.voteConfig.totalNodeVotes())}),
            *votes.voteConfig.expected < votes.voteConfig.totalNodeVotes()
                ? Message::tr("a subset of the nodes may gain quorum before the others have joined")
                : Message::tr("expected votes exceed the total votes"),
            expectedVotesFix(sheet, votes.voteConfig.totalNodeVotes()));
}

void checkExpectedWithDisk(LintSheet &sheet, const Votes &votes)
{
    if (votes.disk < 0 || sheet.nodes.isEmpty()
        || votes.voteConfig.expected == votes.voteConfig.total())
        return;
    const bool missing = !votes.voteConfig.expected;
    VoteConfiguration right = votes.voteConfig;
    right.expected = right.total();
    const bool same = votes.voteConfig.quorum(0) == right.quorum(0);
    const int element = votes.cman >= 0 ? votes.cman : votes.disk;
    sheet.addIssue(
        "C09", missing || same ? Severity::Warning : Severity::Error,
        sheet.place(element, u"expected_votes"), "qdisk(5)",
        Message::tr("with this quorum disk, expected_votes must be %1: %2 for the nodes and %3 for "
                    "the disk",
                    {QString::number(votes.voteConfig.total()),
                     QString::number(votes.voteConfig.totalNodeVotes()),
                     QString::number(votes.voteConfig.disk.value_or(0))}),
        missing    ? Message::tr("if it is not set, only node votes are counted")
            : same ? Message::tr(
                  "quorum is calculated from this value, but the difference has no effect here")
                   : Message::tr("quorum is calculated from this value"),
        expectedVotesFix(sheet, votes.voteConfig.total()));
}

void checkDiskVotes(LintSheet &sheet, const Votes &votes)
{
    if (votes.disk < 0 || sheet.nodes.size() != 2)
        return;
    const std::optional<int> ofDisk = sheet.number(votes.disk, u"votes");
    if (ofDisk && *ofDisk != 1)
        sheet.addIssue(
            "C09", Severity::Error, sheet.place(votes.disk, u"votes"), "qdisk(5)",
            Message::tr("with two nodes, the quorum disk must have 1 vote, not %1",
                        {QString::number(*ofDisk)}),
            *ofDisk > 1 ? Message::tr(
                "one node could have quorum with neither its peer nor the disk, or losing "
                "the disk could leave both nodes without quorum")
                        : Message::tr("without a vote, the disk has no effect"),
            sheet.setting(votes.disk, u"votes"_s, u"1"_s));
    for (const int node : sheet.nodes) {
        if (sheet.votesOf(node) != 1)
            sheet.addIssue(
                "C09", Severity::Error, sheet.place(node, u"votes"), "qdisk(5)",
                Message::tr(
                    "with a quorum disk, each of the two nodes must have 1 vote, but %1 has %2",
                    {sheet.nameOf(node), QString::number(sheet.votesOf(node))}),
                sheet.isOn(votes.disk, u"master_wins")
                    ? Message::tr("qdiskd then disables master_wins")
                    : Message(),
                sheet.setting(node, u"votes"_s, u"1"_s));
    }
}

// Checks a cluster of two nodes without any other vote.
void checkSurvivorKeepsQuorum(LintSheet &sheet, const Votes &votes)
{
    const VoteConfiguration &voteConfig = votes.voteConfig;
    if (voteConfig.nodes.size() != 2 || voteConfig.disk || voteConfig.twoNode)
        return;
    const int needed = voteConfig.quorum(voteConfig.total());
    const int first = voteConfig.nodes[0].votes < voteConfig.nodes[1].votes ? 1 : 0;
    const VoteConfiguration::Node &strong = voteConfig.nodes[first];
    const VoteConfiguration::Node &weak = voteConfig.nodes[1 - first];
    const Message what = strong.votes >= needed
        ? Message::tr("%1 has %2 of %3 votes: it keeps quorum without %4, but %4 stops if %1 fails",
                      {strong.name, QString::number(strong.votes),
                       QString::number(voteConfig.total()), weak.name})
        : Message::tr(
            "two nodes without two_node or a quorum disk: if either fails, the other stops");
    sheet.addIssue("conf.margin", Severity::Warning,
                   votes.cman >= 0 ? sheet.place(votes.cman) : sheet.place(0), "cman(5)", what,
                   Message::tr("rgmanager stops all services when quorum is lost"));
}
} // namespace

void checkConfVotes(LintSheet &sheet)
{
    const Votes votes{readVoteConfiguration(sheet.document), sheet.document.indexOf({u"cman"}),
                      sheet.document.indexOf({u"quorumd"})};
    checkNodeVoteRange(sheet);
    checkConfTwoNode(sheet, votes);
    checkCmanExpectedVotes(sheet, votes);
    checkExpectedWithDisk(sheet, votes);
    checkDiskVotes(sheet, votes);
    checkSurvivorKeepsQuorum(sheet, votes);
}
} // namespace Core
