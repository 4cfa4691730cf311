// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintnodes.h"

#include <QHash>
#include <QMap>

namespace Core
{
namespace
{
void checkConfNames(LintSheet &sheet)
{
    QHash<QString, TextRange> seen; // position of the first occurrence
    for (const int node : sheet.nodes) {
        const QString name = sheet.nameOf(node);
        const TextRange place = sheet.place(node, u"name");
        if (const auto first = seen.constFind(name); first != seen.constEnd())
            sheet.addIssue("conf.node.name", Severity::Error, place, "cman(5)",
                           Message::tr("duplicate node name %1 (also in line %2)",
                                       {name, QString::number(sheet.document.span(*first).line)}),
                           Message::tr("it is undefined which entry the daemons use"));
        seen.insert(name, place);
        if (name.startsWith(u"127.") || name == u"::1" || name.startsWith(u"localhost"))
            sheet.addIssue(
                "conf.node.loopback", Severity::Error, place, "cman-preconfig.c",
                Message::tr("%1 is a loopback name or address", {name}),
                Message::tr("cman does not start if the node name resolves to a loopback address"));
    }
}

// Missing IDs are reported by the schema validation.
void checkIds(LintSheet &sheet)
{
    QMap<int, int> seen;
    for (const int node : sheet.nodes) {
        const std::optional<int> id = sheet.number(node, u"nodeid");
        if (!id)
            continue;
        if (seen.contains(*id))
            sheet.addIssue("conf.node.id", Severity::Error, sheet.place(node, u"nodeid"), "cman(5)",
                           Message::tr("%1 and %2 both have nodeid %3",
                                       {sheet.nameOf(seen.value(*id)), sheet.nameOf(node),
                                        QString::number(*id)}),
                           Message::tr("the second node to join is rejected"));
        seen.insert(*id, node);
    }
    const bool gap = !seen.isEmpty() && seen.lastKey() - seen.firstKey() >= seen.size();
    if (gap)
        sheet.addIssue(
            "conf.node.gap", Severity::Note, sheet.place(seen.last(), u"nodeid"), "cman(5)",
            message(QT_TRANSLATE_N_NOOP(
                        "Core", "node IDs are not consecutive: the highest is %1 for %n node(s)"),
                    {QString::number(seen.lastKey())}, int(seen.size())),
            Message::tr("this is allowed"));
    constexpr int highestOnDisk = 16;
    if (!sheet.all({u"quorumd"}).isEmpty() && !seen.isEmpty() && seen.lastKey() > highestOnDisk)
        sheet.addIssue(
            "conf.node.disk", Severity::Error, sheet.place(seen.last(), u"nodeid"), "qdisk(5)",
            Message::tr("nodeid %1 exceeds the quorum disk limit of %2",
                        {QString::number(seen.lastKey()), QString::number(highestOnDisk)}));
}

// --- the cluster network ---

// "54 s" is read as 54 ms.
void reportTokenWithUnit(LintSheet &sheet, const ConfAttribute &token)
{
    constexpr int shortestUsable = 1'000; // ms
    const int read = leadingNumber(token.value).value_or(0);
    sheet.addIssue(
        "conf.token", read < shortestUsable ? Severity::Error : Severity::Warning, token.range,
        "cman(5)",
        Message::tr("the token “%1” is read as %2 ms", {token.value, QString::number(read)}));
}

void checkConfTotem(LintSheet &sheet)
{
    for (const int totem : sheet.all({u"totem"})) {
        if (sheet.at(totem).attribute(u"transport"))
            sheet.addIssue("conf.transport", Severity::Error, sheet.place(totem, u"transport"),
                           "cman-preconfig.c", Message::tr("transport is not allowed in <totem>"),
                           Message::tr("cman will not start; this attribute belongs in <cman>"),
                           sheet.attributeRemovalFix(totem, QStringLiteral("transport")));
        const ConfAttribute *token = sheet.at(totem).attribute(u"token");
        if (token && leadingNumber(token->value).value_or(0) <= 0)
            sheet.addIssue(
                "conf.token", Severity::Error, token->range, "cman(5)",
                Message::tr("the token “%1” is not a time in milliseconds", {token->value}));
        else if (token && token->value.toInt() == 0)
            reportTokenWithUnit(sheet, *token);
        if (sheet.document.children(totem, u"interface").size() > 2)
            sheet.addIssue("conf.rings", Severity::Error, sheet.place(totem), "cman-preconfig.c",
                           Message::tr("corosync supports at most two rings"), cmanWillNotStart());
    }
}

void checkBroadcast(LintSheet &sheet)
{
    const int cman = sheet.document.indexOf({u"cman"});
    if (cman < 0 || sheet.at(cman).value(u"broadcast") != u"yes")
        return;
    const QString transport = sheet.at(cman).value(u"transport");
    if (!transport.isEmpty() && transport != u"udpb")
        sheet.addIssue(
            "conf.broadcast", Severity::Error, sheet.place(cman, u"broadcast"), "cman-preconfig.c",
            Message::tr("broadcast cannot be used with the %1 transport", {transport}),
            cmanWillNotStart(), sheet.attributeRemovalFix(cman, QStringLiteral("broadcast")));
}

void checkTimeToLive(LintSheet &sheet)
{
    const QList<int> places = sheet.all({u"cman", u"multicast"})
        + sheet.all({u"cman", u"altmulticast"}) + sheet.all({u"totem", u"interface"})
        + sheet.all({u"clusternodes", u"clusternode", u"altname"});
    for (const int place : places) {
        const ConfAttribute *ttl = sheet.at(place).attribute(u"ttl");
        const int value = ttl ? leadingNumber(ttl->value).value_or(-1) : 0;
        if (value < 0 || value > 255)
            sheet.addIssue("conf.ttl", Severity::Error, ttl->range, "cman-preconfig.c",
                           Message::tr("ttl must be from 0 to 255, not %1", {ttl->value}),
                           cmanWillNotStart());
    }
}

// Before RHEL 6.4, only mode 1 suited the cluster network; the other modes can fail partially.
void checkBonds(LintSheet &sheet)
{
    for (const HeartbeatBond &bond : sheet.context.bonds) {
        if (bond.mode == u"active-backup")
            continue;
        sheet.addIssue("C25", Severity::Warning, sheet.place(0), "pvecm(1)",
                       Message::tr("the cluster network on %2 uses %1 in mode %3",
                                   {bond.interface, bond.node.text(), bond.mode}),
                       Message::tr("a NIC that drops packets while its link is up can cause "
                                   "inconsistent membership; active-backup avoids this"));
    }
}
} // namespace

void checkConfNodes(LintSheet &sheet)
{
    checkConfNames(sheet);
    checkIds(sheet);
    if (sheet.nodes.isEmpty() && !sheet.all({u"clusternodes"}).isEmpty())
        sheet.addIssue("conf.nodes", Severity::Error,
                       sheet.place(sheet.all({u"clusternodes"}).first()), "cman-preconfig.c",
                       Message::tr("the cluster has no nodes"),
                       Message::tr("cman cannot start without at least one node entry"));
}

void checkConfNetwork(LintSheet &sheet)
{
    checkConfTotem(sheet);
    checkBroadcast(sheet);
    checkTimeToLive(sheet);
    checkBonds(sheet);
}
} // namespace Core
