// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/pverejoinsteps.h"

#include "core/setup/monitorstage.h"
#include "core/setup/networkstage.h"
#include "core/setup/pve/maintenancejoin.h"
#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/pvejoinsteps.h"
#include "core/setup/quorumstage.h"
#include "core/setup/quorumsteps.h"
#include "core/setup/replace/replacesteps.h"
#include "core/stack/pve/jobsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Standard input has the keys that the new system accepts. They stay, in case the console uses one.
constexpr auto revokeRootKeyScript = R"sh(file=/etc/pve/priv/authorized_keys
awk -v name="root@$1" -v file=$file 'FILENAME != file { kept[$2]; next }
  $3 != name || $2 in kept' - $file >$file.new && test -s $file.new && mv $file.new $file)sh";

// The options are those of Proxmox VE's migrations and replication.
constexpr auto clusterLoginScript = R"sh(keys=/etc/pve/nodes/$1/ssh_known_hosts
set -- -o "HostKeyAlias=$1" "root@$2" true
[ ! -f "$keys" ] || set -- -o "UserKnownHostsFile=$keys" -o GlobalKnownHostsFile=none "$@"
ssh -o BatchMode=yes -o ConnectTimeout=5 "$@")sh";

// The first run of a job after a failover would erase the last writes on a pool that survived.
QStringList jobsThatHaveNotRun(const NewNode &node)
{
    QStringList jobs;
    for (const PveSetupGuest &guest : pveGuestsIn(node.source())) {
        const std::optional<PveSection> job = pveReplicationJobOf(guest, node.state);
        if (guest.node == node.survivor && job && !job->isTrue("disable")
            && !lastPveReplicationRun(guest, node.state).value_or(PveReplicationRun()).last)
            jobs << job->name;
    }
    return jobs;
}

QStringList recordsOfOldMachine(const NewNode &node)
{
    QStringList names;
    for (const QString &line : node.source().values("record")) {
        if (line.startsWith(u"drill-") || line.startsWith(u"migration-"))
            names << line.section(u':', 0, 0);
    }
    return names;
}

std::vector<Step> pveSoftwareSteps(const NewNode &node, const StageRequest &request)
{
    QList<Package> packages;
    if (node.usesQdevice())
        packages << Package{"corosync-qdevice", "corosync-qdevice-net-certutil"};
    std::vector<Step> steps;
    if (const QList<Package> missing = missingPackages(node.survey(), packages); !missing.isEmpty())
        steps.push_back(installStep(node.name, missing, node.survey()));
    if (networkStage().check(node.state).state == StageState::Ready) {
        ActionPlan network;
        networkStage().plan(request, network);
        append(steps, network.steps);
    }
    if (node.source().has("monitor-account"))
        append(steps, missingMonitorLoginSteps(node.state, node.name));
    if (!node.missingFiles().isEmpty())
        steps.push_back(copySharedFilesStep(node));
    for (Step &step : steps)
        step.info.mayBeginEarly = false; // each may need the packages
    return steps;
}

Step revokeRootKeyStep(const NewNode &node)
{
    const Command read = commandLine({u"cat"_s, u"/root/.ssh/authorized_keys"_s});
    const Command revoke = visibleScript(revokeRootKeyScript, {node.name.text()});
    return selfVerifyingStep(
        {.title = Message::tr("Revoke the SSH key of the old %1", {node.name.text()}),
         .copies = CopyEffects::none(),
         .preview = previewOn(node.name, read) + u'\n' + previewOn(node.survivor, revoke)},
        [read, revoke, from = node.name, on = node.survivor](Shell &shell) {
            return runChecked(shell, from, read).and_then([&](const CommandOutput &keys) {
                Command withKeys = revoke;
                withKeys.input = keys.out;
                return runExpectingSuccess(shell, on, withKeys);
            });
        });
}

// "pvecm add" exits with 0 even if it has not renewed the node's keys.
Step renewNodeKeysStep(const NewNode &node)
{
    QList<StateTest> logins;
    for (const NodeName &from : node.state.spec.nodeNames()) {
        const NodeName &to = node.state.spec.peerOf(from).name;
        const QString address = node.state.of(to).value("own-address");
        logins.append({from, visibleScript(clusterLoginScript, {to.text(), address}),
                       Message::tr("%1 cannot log in to %2 as root. Proxmox VE requires SSH "
                                   "between the nodes, on port 22.",
                                   {from.text(), address})});
    }
    Command renew = commandLine({u"pvecm"_s, u"updatecerts"_s});
    renew.timeout = 2min;
    return stepWithStateTests(
        {.title
         = Message::tr("Renew the keys of %1, and test SSH in both directions", {node.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 3min},
        {{node.name, renew}}, logins);
}
} // namespace

std::vector<Step> pveRejoinSteps(const NewNode &node, const StageRequest &request)
{
    const QString &name = node.name.text();
    std::vector<Step> steps{pveRecordOnStep(Message::tr("Record the replacement of %1", {name}),
                                            node.survivor, replacedNodeRecord.toString(), name)};
    if (const QStringList jobs = jobsThatHaveNotRun(node); !jobs.isEmpty())
        steps.push_back(pauseJobsStep(node.survivor, jobs));
    append(steps, pveSoftwareSteps(node, request));
    steps.push_back(revokeRootKeyStep(node));
    append(steps, pveJoinSteps(node.state, node.survivor));
    append(steps, afterPveRejoinSteps(node));
    return steps;
}

std::vector<Step> afterPveRejoinSteps(const NewNode &node)
{
    const SetupState &state = node.state;
    const bool hasJoined = state.isConfigured(node.name);
    std::vector<Step> steps;
    if (node.usesQdevice() && !(hasJoined && hasQuorumServerVote(state)))
        steps.push_back(enableQdeviceStep(state.spec, {node.name}, {}));
    if (hasJoined ? nodeAwaitingMaintenance(state) == node.name : hasPveHaResources(state))
        append(steps, maintenanceAfterJoinSteps(state.spec, node.name));
    steps.push_back(renewNodeKeysStep(node));
    if (const QStringList tests = recordsOfOldMachine(node); !tests.isEmpty())
        steps.push_back(pveDeleteRecordsStep(state.spec, tests));
    return steps;
}
} // namespace Core
