// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/facts/corosync.h"
#include "core/model/facts/pacemaker.h"
#include "core/parse/surveyfacts.h"
#include "core/setup/setupspec.h"
#include "core/setup/watcherstate.h"

#include <QMap>

#include <chrono>

// The data that setup reads from the machines. Progress is stored nowhere else, so any workstation
// can resume. Pure; any thread.
namespace Core
{
struct MachineSurvey {
    SurveyFacts facts; // by the names that the survey script prints
    std::chrono::seconds clockOffset{0}; // offset from the workstation's clock
    QByteArray corosyncConf; // empty if there is no file
    std::optional<CorosyncQuorum> quorum; // unset if corosync is not running
    std::optional<CorosyncLinks> links;
    std::optional<PacemakerStatus> crmMon; // unset if Pacemaker is not running
    QStringList qnetdClusters;

    QStringList values(const char *name) const { return facts.value(QLatin1StringView(name)); }
    QString value(const char *name) const { return values(name).value(0); }
    bool has(const char *name) const { return !values(name).isEmpty(); }
    // Decodes a fact that the script printed with "encoded".
    QByteArray decoded(const char *name) const;
    bool hasProgram(const char *name) const;
    QString interfaceWith(const QString &address) const; // empty if no interface has the address
    Expected<void> checkAnswered() const; // fails if the script gave up on a query
};
// Timeout or CommandFailed if a query gave no answer; ParseFailed if the output is incomplete;
// Refused if the survey did not run as root.
Expected<MachineSurvey> parseSurvey(const CommandOutput &output, const QDateTime &received);

struct SetupState {
    SetupSpec spec;
    QMap<NodeName, MachineSurvey> surveys = {};
    QMap<NodeName, Error> failures = {}; // machines without a survey
    std::optional<Expected<WatcherState>> watcher = {}; // unset if not read

    void add(const NodeName &machine, const Expected<CommandOutput> &output,
             const QDateTime &received);
    const MachineSurvey &of(const NodeName &machine) const; // empty without a survey
    // Whether the node's corosync.conf or cluster.conf lists exactly the two nodes.
    bool isConfigured(const NodeName &node) const;
    // Whether each node sees both in corosync and online in Pacemaker or pmxcfs.
    bool isPairUp() const;
    // Returns true if a node's running configuration version differs from that of its file, as
    // after an interrupted change.
    bool needsReload() const;
};

// Whether this is the one-node cluster that Debian's corosync package starts by itself.
bool isDebianDefault(const QByteArray &corosyncConf);
// Compares two GUIDs in all the byte orders that BMCs and firmware use. A GUID whose bytes are all
// equal is a placeholder and matches nothing.
bool isSameGuid(const QString &first, const QString &second);
} // namespace Core
