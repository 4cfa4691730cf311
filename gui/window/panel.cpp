// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/panel.h"

#include "gui/base/words.h"
#include "gui/tables/eventmodel.h"
#include "gui/tables/findingmodel.h"
#include "gui/tables/guestmodel.h"
#include "gui/tables/nodemodel.h"
#include "gui/tables/powermodel.h"

namespace Gui
{
namespace
{
template <typename Model> RowModel *made(QObject *parent)
{
    return new Model(parent);
}

PanelBadge counted(qsizetype number)
{
    return {number > 0 ? QString::number(number) : QString()};
}

PanelBadge replicationBadge(const OpenCluster &cluster)
{
    PanelBadge badge = counted(cluster.view.replication.size());
    for (const Core::ReplicationView &resource : cluster.view.replication) {
        const Tone tone = toneOf(resource.state);
        badge.tone = tone == Tone::Ok ? badge.tone : worse(badge.tone, tone);
        if (!resource.sync)
            continue;
        badge.text = Words::percent(resource.sync->percent);
        break;
    }
    return badge;
}

PanelBadge diagnosisBadge(const OpenCluster &cluster)
{
    const auto &findings = cluster.view.health.findings;
    PanelBadge badge = counted(findings.size());
    if (!findings.isEmpty())
        badge.tone = findings.first().severity >= Core::Severity::Error ? Tone::Bad : Tone::Warning;
    return badge;
}
} // namespace

const QList<Panel> &Panel::all()
{
    static const QList<Panel> panels{
        {QStringLiteral("topology"), QT_TR_NOOP("Topology"), QT_TR_NOOP("&Topology"), "Ctrl+1"},
        {QStringLiteral("replication"), QT_TR_NOOP("Replication"), QT_TR_NOOP("&Replication"),
         "Ctrl+2", replicationBadge},
        {QStringLiteral("guests"),
         QT_TR_NOOP("Guests"),
         QT_TR_NOOP("&Guests"),
         "Ctrl+3",
         [](const OpenCluster &open) { return counted(open.view.guests.size()); },
         {made<GuestModel>, QT_TR_NOOP("No guest was seen yet."), GuestModel::state}},
        {QStringLiteral("nodes"),
         QT_TR_NOOP("Machines"),
         QT_TR_NOOP("&Machines"),
         "Ctrl+4",
         [](const OpenCluster &open) { return counted(open.view.snapshot->machines.size()); },
         {made<NodeModel>}},
        {QStringLiteral("power"),
         QT_TR_NOOP("Power and fencing"),
         QT_TR_NOOP("&Power and fencing"),
         "Ctrl+5",
         nullptr,
         {made<PowerModel>,
          QT_TR_NOOP("No BMC was asked yet: their addresses come from cluster.conf, or from the "
                     "list of machines.")}},
        {QStringLiteral("configuration"), QT_TR_NOOP("Configuration"), QT_TR_NOOP("C&onfiguration"),
         "Ctrl+Shift+E"},
        {QStringLiteral("diagnosis"),
         QT_TR_NOOP("Diagnosis"),
         QT_TR_NOOP("&Diagnosis"),
         "Ctrl+6",
         diagnosisBadge,
         {made<FindingModel>, QT_TR_NOOP("Nothing to report."), FindingModel::sentence, true}},
        {QStringLiteral("events"),
         QT_TR_NOOP("Events"),
         QT_TR_NOOP("&Events"),
         "Ctrl+7",
         [](const OpenCluster &open) { return counted(open.log.sinceOpened()); },
         {made<EventModel>, QT_TR_NOOP("Nothing has happened yet."), EventModel::sentence}},
        {QStringLiteral("journal"), QT_TR_NOOP("Journal"), QT_TR_NOOP("&Journal"), "Ctrl+9"},
        {QStringLiteral("training"), QT_TR_NOOP("Exercises"), QT_TR_NOOP("&Exercises"), "Ctrl+8"},
    };
    return panels;
}

QString Panel::of(const Subject &subject)
{
    switch (subject.kind) {
    case SubjectKind::Machine:
        return QStringLiteral("nodes");
    case SubjectKind::Guest:
        return QStringLiteral("guests");
    case SubjectKind::Resource:
        return QStringLiteral("replication");
    case SubjectKind::Link:
        return subject.id.startsWith(QString::number(int(Core::LinkKind::Ipmi)))
            ? QStringLiteral("power")
            : QStringLiteral("nodes");
    case SubjectKind::Verdict:
        return QStringLiteral("diagnosis");
    case SubjectKind::Nothing:
        break;
    }
    return {};
}
} // namespace Gui
