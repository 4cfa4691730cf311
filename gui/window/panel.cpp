// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/panel.h"

#include "core/incidents/incidentstore.h"
#include "core/model/health/resourceterms.h"
#include "core/stack/pve/clustertasks.h"
#include "gui/alerts/alertmodels.h"
#include "gui/base/clusterview.h"
#include "gui/base/words.h"
#include "gui/incidents/incidentreminder.h"
#include "gui/setup/setupstatus.h"
#include "gui/tables/eventmodel.h"
#include "gui/tables/guestmodel.h"

#include <cmath>

namespace Gui
{
namespace
{
template <typename Model> RowModel *createRowModel(QObject *parent)
{
    return new Model(parent);
}

PanelBadge countBadge(qsizetype number)
{
    return {number > 0 ? QString::number(number) : QString()};
}

// Shows the progress of a resync, or else the number of resources that need attention.
PanelBadge replicationBadge(const OpenCluster &cluster)
{
    int degraded = 0;
    Tone worst = Tone::Neutral;
    for (const Core::ReplicationView &resource : cluster.view.replication) {
        const Tone tone = toneOf(resource.state);
        if (resource.sync)
            return {Words::percent(std::floor(resource.sync->percent)), tone};
        if (tone == Tone::Warning || tone == Tone::Bad) {
            ++degraded;
            worst = worse(worst, tone);
        }
    }
    return {countBadge(degraded).text, worst};
}

PanelBadge problemsBadge(const OpenCluster &cluster)
{
    const Core::ProblemSummary problems = cluster.summary().problems;
    return {countBadge(problems.faultCount).text,
            problems.state == Core::VerdictState::Ok ? Tone::Neutral : toneOf(problems.state)};
}

PanelBadge incidentsBadge(const OpenCluster &cluster)
{
    qsizetype count = 0;
    Tone worst = Tone::Neutral; // an incident that has ended adds no colour
    for (const Core::IncidentRecord &incident : cluster.monitor.incidents().records()) {
        if (!awaitsAcknowledgement(incident))
            continue;
        ++count;
        if (!incident.until.isValid())
            worst = worse(worst, toneOf(incident.severity));
    }
    return {countBadge(count).text, worst};
}

PanelBadge alertsBadge(const OpenCluster &cluster)
{
    const Core::SetupChecks *checks = cluster.setupChecks;
    if (!checks || !checks->watcher() || !*checks->watcher())
        return {};
    return {countBadge(deliveryFaultCount(**checks->watcher(), checks->profile().name)).text,
            Tone::Bad};
}

PanelBadge setupBadge(const OpenCluster &cluster)
{
    const Core::SetupChecks *checks = cluster.setup();
    return {countBadge(checks ? failingStageCount(*checks) : 0).text, Tone::Bad};
}

struct PanelList {
    static QList<Panel> clusterPages();
    static QList<Panel> activityPages();
    static QList<Panel> toolPages();
    Q_DECLARE_TR_FUNCTIONS(Gui::Panel)
};

QList<Panel> PanelList::clusterPages()
{
    return {
        {.id = QStringLiteral("topology"),
         .title = QT_TR_NOOP("Overview"),
         .inMenu = QT_TR_NOOP("&Overview"),
         .keys = "Ctrl+1",
         .icon = "topology",
         .inspects = true},
        {.id = QStringLiteral("diagnosis"),
         .title = QT_TR_NOOP("Problems"),
         .inMenu = QT_TR_NOOP("Pro&blems"),
         .keys = "Ctrl+2",
         .icon = "evidence",
         .badge = problemsBadge},
        {.id = QStringLiteral("failover"),
         .title = QT_TR_NOOP("Failover"),
         .inMenu = QT_TR_NOOP("Fai&lover"),
         .keys = "Ctrl+3",
         .icon = "shield"},
        {.id = QStringLiteral("guests"),
         .title = QT_TR_NOOP("Guests"),
         .inMenu = QT_TR_NOOP("&Guests"),
         .keys = "Ctrl+4",
         .icon = "vm",
         .inspects = true,
         .table = {createRowModel<GuestModel>,
                   QT_TR_NOOP("No guests found.\nThey appear once a node reports them. If some are "
                              "missing, check the connections on the Nodes and power page."),
                   GuestModel::State, SubjectKind::Guest}},
        {.id = QStringLiteral("replication"),
         .title = QT_TR_NOOP("Replication"),
         .inMenu = QT_TR_NOOP("&Replication"),
         .keys = "Ctrl+5",
         .icon = "replication",
         .badge = replicationBadge},
        {.id = QStringLiteral("nodes"),
         .title = QT_TR_NOOP("Nodes and power"),
         .inMenu = QT_TR_NOOP("Nodes and &power"),
         .keys = "Ctrl+6",
         .icon = "node",
         .inspects = true},
    };
}

QList<Panel> PanelList::activityPages()
{
    return {
        {.id = QStringLiteral("events"),
         .title = QT_TR_NOOP("Events"),
         .inMenu = QT_TR_NOOP("&Events"),
         .keys = "Ctrl+Shift+Y",
         .icon = "clock",
         .inspects = true,
         .table = {createRowModel<EventModel>,
                   QT_TR_NOOP("No events yet.\nState changes of nodes, guests and replication are "
                              "listed here while the cluster is open."),
                   EventModel::Event},
         .pageTitle = QT_TR_NOOP("Activity")},
        {.id = QStringLiteral("tasks"),
         .title = QT_TR_NOOP("Tasks"),
         .inMenu = QT_TR_NOOP("Tas&ks"),
         .keys = "Ctrl+Shift+K",
         .icon = "console",
         .needsProxmoxVe = true,
         .tabOf = "events"},
        {.id = QStringLiteral("journal"),
         .title = QT_TR_NOOP("Audit log"),
         .inMenu = QT_TR_NOOP("&Audit log"),
         .keys = "Ctrl+Shift+J",
         .icon = "journal",
         .tabOf = "events"},
        {.id = QStringLiteral("training"),
         .title = QT_TR_NOOP("Exercises"),
         .inMenu = QT_TR_NOOP("E&xercises"),
         .keys = "Ctrl+Shift+X",
         .icon = "training",
         .inspects = true},
    };
}

QList<Panel> PanelList::toolPages()
{
    return {
        {.id = QStringLiteral("ha"),
         .title = QT_TR_NOOP("High availability"),
         .inMenu = QT_TR_NOOP("High availabilit&y"),
         .keys = "Ctrl+Shift+A",
         .icon = "ha",
         .needsProxmoxVe = true,
         .tabOf = "failover"},
        {.id = QStringLiteral("incidents"),
         .title = QT_TR_NOOP("Incidents"),
         .inMenu = QT_TR_NOOP("&Incidents"),
         .keys = "Ctrl+7",
         .icon = "incident",
         .badge = incidentsBadge},
        {.id = QStringLiteral("alerts"),
         .title = QT_TR_NOOP("Alerts"),
         .inMenu = QT_TR_NOOP("Aler&ts"),
         .keys = "Ctrl+8",
         .icon = "bell",
         .badge = alertsBadge},
        {.id = QStringLiteral("configuration"),
         .title = QT_TR_NOOP("Configuration"),
         .inMenu = QT_TR_NOOP("&Configuration"),
         .keys = "Ctrl+9",
         .icon = "edit"},
        {.id = QStringLiteral("setup"),
         .title = QT_TR_NOOP("Setup"),
         .inMenu = QT_TR_NOOP("Set&up"),
         .keys = "Ctrl+Shift+P",
         .icon = "settings",
         .badge = setupBadge},
    };
}
} // namespace

QString Panel::titleForCluster(const ClusterView &view) const
{
    return id == u"guests" && Core::usesResourceTerms(*view.snapshot) ? tr("Resources") : tr(title);
}

bool Panel::appliesTo(const ClusterView &view) const
{
    return !needsProxmoxVe || Core::isProxmoxVe4OrLater(*view.snapshot);
}

const QList<Panel> &Panel::all()
{
    static const QList<Panel> panels
        = PanelList::clusterPages() + PanelList::toolPages() + PanelList::activityPages();
    return panels;
}

QString Panel::of(const Subject &subject)
{
    switch (subject.kind) {
    case SubjectKind::Machine:
    case SubjectKind::Link:
        return QStringLiteral("nodes");
    case SubjectKind::Guest:
        return QStringLiteral("guests");
    case SubjectKind::Resource:
        return QStringLiteral("replication");
    case SubjectKind::Verdict:
        return QStringLiteral("diagnosis");
    case SubjectKind::Nothing:
        break;
    }
    return {};
}
} // namespace Gui
