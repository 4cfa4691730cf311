// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

// The allowed dependencies between folders, as data. Change a boundary here, and give the reason in
// the commit.
namespace Arch
{
using namespace Qt::StringLiterals;

// The project folders or single headers that a folder may include. For a core folder, the rule is
// transitive. For the GUI it is not, because the GUI submits plans but never contacts a machine.
struct Arrow {
    QString from;
    QList<QString> to;
    bool inherits = true;
};

inline const QList<Arrow> arrows{
    {u"core/base"_s, {}},
    {u"core/model"_s, {u"core/base"_s}},
    {u"core/parse"_s, {u"core/model"_s}},
    {u"core/clusterconf"_s, {u"core/base"_s, u"core/model"_s}},
    {u"core/plan"_s, {u"core/model"_s}},
    {u"core/provider"_s, {u"core/parse"_s, u"core/clusterconf"_s}},
    {u"core/transport"_s, {u"core/base"_s}},
    {u"core/bmc"_s, {u"core/base"_s, u"core/model"_s}},
    {u"core/store"_s, {u"core/base"_s, u"core/model"_s}},
    {u"core/action/steps"_s,
     {u"core/provider"_s, u"core/plan"_s, u"core/transport"_s, u"core/bmc"_s, u"core/store"_s}},
    {u"core/action/configuration"_s, {u"core/action/steps"_s}},
    {u"core/action/drbd"_s, {u"core/action/steps"_s}},
    {u"core/action/safety"_s, {u"core/action/drbd"_s}},
    {u"core/action/splitbrain"_s, {u"core/action/safety"_s}},
    {u"core/action/guest"_s, {u"core/action/steps"_s, u"core/action/safety/startguard.h"_s}},
    {u"core/action/run"_s, {u"core/action/safety"_s, u"core/action/verbs"_s}},
    {u"core/action/node"_s, {u"core/action/run"_s}},
    // One complete cluster stack.
    {u"core/stack/pve3"_s,
     {u"core/stack/stack.h"_s, u"core/action/configuration"_s, u"core/action/guest"_s,
      u"core/action/node"_s}},
    // The code that Proxmox VE 4–9 and Pacemaker share, then each of those stacks.
    {u"core/stack/corosync"_s,
     {u"core/stack/stack.h"_s, u"core/action/configuration"_s, u"core/action/guest"_s,
      u"core/action/node"_s}},
    {u"core/stack/pacemaker"_s, {u"core/stack/corosync"_s}},
    {u"core/stack/pve"_s, {u"core/stack/corosync"_s}},
    // The stack interface and the list of stacks.
    {u"core/stack"_s,
     {u"core/stack/pacemaker"_s, u"core/stack/pve"_s, u"core/stack/pve3"_s,
      u"core/action/splitbrain/abandonrepair.h"_s}},
    // The layers above do not distinguish between stacks.
    {u"core/collect"_s,
     {u"core/stack/stacks.h"_s, u"core/provider"_s, u"core/transport"_s, u"core/bmc"_s,
      u"core/store"_s}},
    {u"core/action/verbs"_s, {u"core/action/drbd"_s, u"core/action/steps"_s}},
    {u"core/action/engine"_s, {u"core/action/run"_s}},
    // A profile stores the role that the engine enforces.
    {u"core/config"_s, {u"core/base"_s, u"core/plan/userrole.h"_s}},
    // Interactive access to a machine: terminal, consoles, web pages.
    {u"core/access"_s,
     {u"core/model"_s, u"core/clusterconf"_s, u"core/transport"_s, u"core/config"_s}},
    // Diagnostics that are fetched on request: logs, a BMC's records, the support bundle.
    {u"core/diagnostics"_s, {u"core/access"_s, u"core/bmc"_s, u"core/store"_s}},
    // Needs pastnotes.h because the history files of earlier releases also contain incidents.
    {u"core/incidents"_s, {u"core/store"_s, u"core/plan/verbs.h"_s, u"core/monitor/pastnotes.h"_s}},
    // Incidents that were not observed live, rebuilt from the nodes' logs and the BMCs' event logs.
    {u"core/incidents/logs"_s, {u"core/incidents"_s, u"core/parse"_s, u"core/diagnostics"_s}},
    // The current view of a cluster and its events, incidents and states over time.
    {u"core/monitor"_s,
     {u"core/incidents"_s, u"core/clusterconf"_s, u"core/collect/snapshotstore.h"_s}},
    {u"core/report"_s, {u"core/monitor"_s}},
    // Sets up clusters, so it may name the tools of each stack.
    {u"core/setup"_s, {u"core/action"_s, u"core/config"_s, u"core/stack"_s}},
    {u"core/session"_s,
     {u"core/monitor"_s, u"core/collect"_s, u"core/plan"_s, u"core/action"_s, u"core/config"_s,
      u"core/diagnostics"_s, u"core/incidents/logs"_s, u"core/setup"_s}},
    // The service behind `binomectl watch`.
    {u"core/watch"_s, {u"core/session"_s}},
    {u"core/ctl"_s, {u"core/report"_s, u"core/session"_s, u"core/watch"_s}},
    // The parts of core that every GUI folder may include.
    {u"gui/base"_s,
     {u"core/base"_s,
      u"core/model"_s,
      u"core/plan"_s,
      u"core/action"_s,
      u"core/stack/stacks.h"_s,
      u"core/stack/jobplans.h"_s,
      u"core/stack/resourcetree.h"_s,
      u"core/stack/otherresources.h"_s,
      u"core/stack/pve/clustertasks.h"_s,
      u"core/stack/pve/guestbackups.h"_s,
      u"core/stack/pve/guestfailures.h"_s,
      u"core/stack/pve/haoverview.h"_s,
      u"core/clusterconf"_s,
      u"core/store"_s,
      u"core/config"_s,
      u"core/access"_s,
      u"core/diagnostics"_s,
      u"core/monitor"_s,
      u"core/incidents"_s,
      u"core/collect/snapshotstore.h"_s,
      u"core/collect/forecasts.h"_s,
      u"core/setup"_s,
      u"core/transport/certificatefingerprint.h"_s,
      u"core/transport/questions.h"_s,
      u"core/report"_s},
     false},
    {u"gui/inspector"_s, {u"gui/base"_s}},
    {u"gui/incidents"_s, {u"gui/base"_s}},
    {u"gui/alerts"_s, {u"gui/base"_s}},
    {u"gui/machines"_s, {u"gui/base"_s}},
    {u"gui/settings"_s, {u"gui/base"_s}},
    {u"gui/training"_s, {u"gui/inspector"_s}},
    {u"gui/problems"_s, {u"gui/inspector"_s}},
    {u"gui/help"_s, {u"gui/machines"_s}},
    {u"gui/actions"_s, {u"gui/inspector"_s}},
    {u"gui/timeline"_s, {u"gui/inspector"_s}},
    {u"gui/topology"_s, {u"gui/inspector"_s}},
    {u"gui/configuration"_s, {u"gui/actions"_s}},
    {u"gui/replication"_s, {u"gui/actions"_s}},
    {u"gui/setup"_s, {u"gui/actions"_s}},
    {u"gui/tables"_s, {u"gui/actions"_s, u"gui/failover/scenario.h"_s}},
    // The Failover page opens recipes, plans, simulations and drills.
    {u"gui/failover"_s, {u"gui/configuration"_s, u"gui/topology"_s, u"gui/training"_s}},
    {u"gui/window"_s,
     {u"gui/alerts"_s, u"gui/configuration"_s, u"gui/failover"_s, u"gui/help"_s, u"gui/incidents"_s,
      u"gui/problems"_s, u"gui/replication"_s, u"gui/setup"_s, u"gui/tables"_s, u"gui/timeline"_s,
      u"gui/topology"_s, u"gui/training"_s}},
    {u"gui/tour"_s, {u"gui/settings"_s, u"gui/window"_s}},
    // Only the startup code may use the session.
    {u"gui/app"_s, {u"gui/tour"_s, u"core/session"_s}},
    // The lab has its own implementation of each mechanism, so that core and lab check each other.
    // The tests that run core on the lab are next to its folders.
    {u"tests/lab/*"_s, {}, false},
};

// Qt modules a part may use; a part is the longest prefix that matches.
struct Modules {
    QString part;
    QList<QString> allowed;
};
inline const QList<Modules> modules{
    {u"core"_s, {u"QtCore"_s, u"QtNetwork"_s, u"QtSql"_s}},
    {u"core/base"_s, {u"QtCore"_s}},
    {u"core/model"_s, {u"QtCore"_s}},
    {u"core/parse"_s, {u"QtCore"_s}},
    {u"core/clusterconf"_s, {u"QtCore"_s}},
    {u"core/plan"_s, {u"QtCore"_s}},
    {u"core/provider"_s, {u"QtCore"_s}},
    {u"gui"_s, {u"QtCore"_s, u"QtGui"_s, u"QtWidgets"_s, u"QtSvg"_s, u"QtPrintSupport"_s}},
    // The GUI has no network access, except for this file, which checks for updates on request.
    {u"gui/settings/updatecheck"_s, {u"QtCore"_s, u"QtNetwork"_s}},
    // Desktops without a system tray take notifications over D-Bus only.
    {u"gui/app/desktopnotifier_posix"_s, {u"QtCore"_s, u"QtDBus"_s}},
    {u"tests/lab/*"_s, {}},
};

// Libraries that only one part may use, so that they are easy to replace.
struct Library {
    QString prefix; // of the included path
    QString part;
};
inline const QList<Library> libraries{
    {u"libssh/"_s, u"core/transport"_s},   {u"OpenIPMI/"_s, u"core/bmc"_s},
    {u"qt6keychain/"_s, u"core/config"_s}, {u"curl/"_s, u"core/watch/curlrequest"_s},
    {u"tl/expected"_s, u"core/base"_s},    {u"Qsci/"_s, u"gui/configuration/confeditor"_s},
};

// System headers are allowed only in platform-specific files that CMake selects.
inline const QList<QString> systemHeaders{
    u"unistd.h"_s, u"fcntl.h"_s,   u"signal.h"_s,   u"csignal"_s, u"poll.h"_s,   u"netdb.h"_s,
    u"pwd.h"_s,    u"windows.h"_s, u"winsock2.h"_s, u"sys/"_s,    u"netinet/"_s, u"arpa/"_s,
};
} // namespace Arch
