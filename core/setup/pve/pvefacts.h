// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/proxmoxve.h"
#include "core/model/facts/storage.h"
#include "core/parse/pvesections.h"
#include "core/setup/stage.h"

// Typed access to the output of pveSurvey(). Pure; any thread.
namespace Core
{
struct PveSetupGuest {
    int id = 0;
    QString name;
    NodeName node; // the node that owns the guest's configuration
    bool isContainer = false;

    QString idText() const { return QString::number(id); }
    QString service() const; // "vm:100"
    QString record(const char *kind) const; // the name of a record for this guest: "drill-100"
};
// The guests in this node's /etc/pve. In a cluster, these are the guests of both nodes.
QList<PveSetupGuest> pveGuestsIn(const MachineSurvey &survey);
// The guest with the ID in the settings.
std::optional<PveSetupGuest> chosenPveGuest(const SetupState &state);
// Returns the guest that setup would create from the settings.
PveSetupGuest newPveGuest(const SetupSpec &spec);
QByteArray pveGuestFiles(const MachineSurvey &survey); // in the format of parseGuestStorage()
QList<PveSection> pveStoragesIn(const MachineSurvey &survey);
// The replication job and the HA resource of a guest.
std::optional<PveSection> pveReplicationJobOf(const PveSetupGuest &guest, const SetupState &state);
std::optional<PveSection> pveResourceOf(const PveSetupGuest &guest, const SetupState &state);
bool hasPveHaResources(const SetupState &state);
// The last run of the guest's job, from its node to the other.
std::optional<PveReplicationRun> lastPveReplicationRun(const PveSetupGuest &guest,
                                                       const SetupState &state);
bool isPveGuestRunning(const PveSetupGuest &guest, const SetupState &state);
// The value that pveRecordStep() stored; empty if there is no such record.
QString pveRecord(const SetupState &state, const QString &name);

int pveReleaseOf(const MachineSurvey &survey); // the major version, or 0 if unknown
// Holds back a Ready stage if a node's release is older than `oldest`, or if a command of an
// interrupted plan is still running. A stage that is Done stays Done on any release.
StageReport withPveReadinessChecks(const SetupState &state, StageReport report, int oldest = 8);
} // namespace Core
