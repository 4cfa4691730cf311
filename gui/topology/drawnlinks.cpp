// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/drawnlinks.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct DrawnLinkText {
    Q_DECLARE_TR_FUNCTIONS(Gui::DrawnLinks)
};

QList<LinkFacts> linksOfKind(QList<LinkFacts> links, Core::LinkKind kind)
{
    links.removeIf([kind](const LinkFacts &link) { return link.kind != kind; });
    return links;
}

bool isWorseLink(const LinkFacts &a, const LinkFacts &b)
{
    return a.tone != b.tone && worse(a.tone, b.tone) == a.tone;
}

// Fencing uses the path from the other node. The workstation's path is used only while the node's
// path is untested, and does not prove that fencing works.
LinkFacts pathToBmc(const Core::NodeName &node, const QList<LinkFacts> &paths)
{
    LinkFacts best;
    for (const LinkFacts &path : paths) {
        if (path.b != node)
            continue;
        if (!path.a.isEmpty() && path.tone != Tone::Unknown)
            return path;
        if (best.key.isEmpty() || path.a.isEmpty())
            best = path;
    }
    if (best.tone == Tone::Ok)
        best.tone = Tone::Neutral;
    return best;
}

// Each half has the state of the BMC at its end.
LinkFacts fencingLink(const QList<LinkFacts> &paths, const QList<Core::NodeName> &nodes)
{
    const LinkFacts toA = pathToBmc(nodes.first(), paths);
    const LinkFacts toB = pathToBmc(nodes.last(), paths);
    LinkFacts link = toA.key.isEmpty() || isWorseLink(toB, toA) ? toB : toA;
    if (link.key.isEmpty()) // only the quorum server has a BMC
        return link;
    if (toA.tone == Tone::Ok && toB.tone == Tone::Ok) {
        link.label = DrawnLinkText::tr("Fencing paths OK");
    } else if (toA.tone == Tone::Bad && toB.tone == Tone::Bad) {
        link.label = DrawnLinkText::tr("Fencing paths down");
    } else if (toA.tone == Tone::Neutral && toB.tone == Tone::Neutral) {
        link.label = DrawnLinkText::tr("BMCs reachable");
    } else if (link.tone == Tone::Ok) {
        link.tone = Tone::Neutral; // only one direction is tested
    }
    link.key = QStringLiteral("fencing");
    link.a = nodes.first();
    link.b = nodes.last();
    link.toneA = toA.tone;
    link.toneB = toB.tone;
    QStringList details;
    for (const LinkFacts &path : paths)
        details << DrawnLinkText::tr("%1: %2").arg(pathOrigin(path), path.label);
    link.caption = details.join(u'\n');
    return link;
}

QList<LinkFacts> collapsedResources(QList<LinkFacts> resources, qsizetype rows)
{
    if (resources.size() <= rows)
        return resources;
    std::ranges::stable_sort(resources, isWorseLink);
    const LinkFacts &worst = resources[rows - 1];
    const int count = int(resources.size() - rows + 1);
    LinkFacts rest;
    rest.key = QStringLiteral("other resources");
    rest.subject = worst.subject;
    rest.kind = worst.kind;
    rest.a = worst.a;
    rest.b = worst.b;
    rest.tone = rest.toneA = rest.toneB = worst.tone;
    rest.label = worst.tone == Tone::Ok && worst.subject.kind == SubjectKind::Resource
        ? DrawnLinkText::tr("%n volume(s) in sync", nullptr, count)
        : DrawnLinkText::tr("%1 (+%2)").arg(worst.label).arg(count - 1);
    rest.fault = worst.fault;
    return resources.first(rows - 1) << rest;
}
} // namespace

QList<LinkFacts> drawnLinks(const QList<LinkFacts> &links, const QList<Core::NodeName> &nodes,
                            qsizetype replicationRows)
{
    using enum Core::LinkKind;
    QList<LinkFacts> drawn = linksOfKind(links, ClusterNetwork);
    for (qsizetype i = 0; i + 1 < drawn.size(); ++i)
        drawn[i].fault = {}; // one button cuts them all
    drawn << collapsedResources(linksOfKind(links, Replication),
                                std::max<qsizetype>(1, replicationRows));
    if (nodes.size() == 2) {
        if (const LinkFacts fencing = fencingLink(linksOfKind(links, Ipmi), nodes);
            !fencing.key.isEmpty())
            drawn << fencing;
    }
    return drawn << linksOfKind(links, Iscsi) << linksOfKind(links, ThirdVote);
}
} // namespace Gui
