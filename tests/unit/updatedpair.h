// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/updaterecord.h"
#include "core/stack/corosync/updatescripts.h"
#include "tests/fakecluster/shellenvironment.h"
#include "tests/unit/pvepair.h"
#include "tests/unit/pvetrio.h"

// A Proxmox VE pair that reacts to the commands of a rolling update. VM 100 is at home on pve1, and
// VM 101 on pve2. Both nodes have a new kernel pending.
namespace Testing
{
class UpdatedPair : public Core::Shell
{
public:
    struct Node {
        QByteArray pending = "Inst proxmox-kernel-6.14.11-2-pve (6.14.11-2 Proxmox:13 [amd64])\n"
                             "Inst pve-manager [9.0.3] (9.0.10 Proxmox:13 [all])\n";
        QByteArray facts = "manager apt-get\nloaded zfs 2.3.3-pve1\nfree /usr 9000000\n";
        QByteArray runningKernel = "6.14.8-2-pve";
        QByteArray bootKernel = "6.14.8-2-pve";
        QByteArray bootModules = "module zfs 2.3.4-pve1\n";
        QByteArray record;
        Core::CommandOutput upgrade{.exitCode = 0};
        Core::CommandOutput fetch{.exitCode = 0};
        bool returnsFromReboot = true;
    };

    PvePair pair;
    std::optional<QuorumNode> quorumNode;
    QMap<Core::NodeName, Node> nodes{{pve1, {}}, {pve2, {}}};
    QStringList changes; // for example "pve1 upgrade"
    Core::PveTasks tasks; // the tasks of pve2
    Core::GuestNeeds needs; // as found on pve1
    // The number of connections to drop while an upgrade is being followed.
    int lostConnections = 0;
    std::function<void()> afterSleep = [] {};

    Core::ActionPlan plan(Core::VerbKind kind = Core::VerbKind::UpdateNodes)
    {
        Core::ActionPlan made = Core::planVerb({.kind = kind, .node = pve1}, snapshot());
        while (const std::optional<Core::PlanQuery> query = made.query)
            made = query->complete(run(query->on, query->command));
        return made;
    }

    // Returns the error text, or an empty string if every step succeeded.
    QString runUpdatePlan(const Core::ActionPlan &approved)
    {
        if (approved.blocked())
            return QString::fromUtf8(PvePair::planSummaryText(approved));
        const Core::Outcome outcome = ShellEnvironment(*this).runSteps(approved);
        return outcome.error ? Core::logText(outcome.error->what) : QString();
    }

    Core::Expected<Core::CommandOutput> run(const Core::NodeName &on,
                                            const Core::Command &command) override
    {
        using namespace Core;
        Node &node = nodes[on];
        if (on == pair.dead || (command == followUpgradeCommand() && lostConnections-- > 0))
            return failure(ErrorKind::Unreachable, message("connection lost"));
        if (command == followUpgradeCommand())
            return node.upgrade;
        if (command == rebootPendingCommand())
            return CommandOutput{.exitCode = node.runningKernel == node.bootKernel ? 1 : 0};
        if (command == packageSurveyCommand())
            return CommandOutput{.exitCode = 0, .out = surveyOf(node)};
        if (command == refreshListsCommand() || command == downloadPackagesCommand())
            return node.fetch;
        simulateUpdateCommand(on, command);
        return CommandOutput{.exitCode = 0};
    }
    Core::Expected<Core::PowerState> power(const Core::BmcRoute &) override { return {}; }
    Core::Expected<void> setPower(const Core::BmcRoute &, Core::PowerState) override { return {}; }
    Core::Expected<void> order(const Core::BmcRoute &, Core::BmcOperation) override { return {}; }
    Core::SnapshotPtr freshSnapshot() override
    {
        ++pair.managerTime;
        return std::make_shared<const Core::ClusterSnapshot>(snapshot());
    }
    bool sleepFor(std::chrono::milliseconds) override
    {
        afterSleep();
        return true;
    }
    void reportProgress(const Core::StepProgress &) override { }

private:
    Core::ClusterSnapshot snapshot() const
    {
        Core::ClusterSnapshot cluster = pair.snapshot();
        for (const Core::NodeName &node : {pve1, pve2})
            cluster.machines[node].zfsPools.value = Core::ZfsPools();
        if (!tasks.isEmpty())
            cluster.machines[pve2].pveTasks.value = tasks;
        if (!needs.isEmpty())
            cluster.machines[pve1].guestNeeds.value = needs;
        return quorumNode ? quorumNode->joinedTo(cluster) : cluster;
    }

    static QByteArray surveyOf(const Node &node)
    {
        return "running " + node.runningKernel + "\nboot " + node.bootKernel + '\n'
            + node.bootModules + node.facts + node.pending
            + (node.record.isEmpty() ? QByteArray() : "record " + node.record + '\n') + "end\n";
    }

    void simulateUpdateCommand(const Core::NodeName &on, const Core::Command &command)
    {
        using namespace Core;
        using namespace Qt::StringLiterals;
        Node &node = nodes[on];
        if (command == writeUpdateRecordCommand(command.input)
            || command == removeUpdateRecordCommand()) {
            node.record = command.input;
        } else if (command == startUpgradeCommand()) {
            changes << on.text() + u" upgrade"_s;
            if (node.upgrade.exitCode == 0) {
                node.pending.clear();
                node.bootKernel = "6.14.11-2-pve";
            }
        } else if (command.program == u"shutdown") {
            changes << on.text() + u" reboot"_s;
            node.runningKernel = node.bootKernel;
            if (!node.returnsFromReboot)
                pair.dead = on;
        } else if (command.arguments.contains(u"--state"_s)) {
            changes << command.arguments[1] + u' ' + command.arguments.last();
            m_isStopped[command.arguments[1] == u"vm:101" ? 1 : 0]
                = command.arguments.last() == u"stopped";
            setMaintenance(QByteArray(pair.maintenanceOf));
        } else if (command.arguments.contains(u"node-maintenance"_s)) {
            const bool enables = command.arguments.contains(u"enable"_s);
            changes << command.arguments.last() + (enables ? u" out"_s : u" in"_s);
            setMaintenance(enables ? command.arguments.last().toUtf8() : QByteArray());
        }
    }

    void setMaintenance(const QByteArray &node)
    {
        const QByteArray names[] = {"pve1", "pve2"};
        QByteArrayList services;
        pair.maintenanceOf = node;
        pair.running[0] = pair.running[1] = {};
        for (int home = 0; home < 2; ++home) {
            const bool isAway = node == names[home];
            const int host = isAway ? 1 - home : home;
            const QByteArray id = QByteArray::number(100 + home);
            pair.nodeStates[home] = isAway ? "maintenance" : "online";
            if (m_isStopped[home]) {
                services << PvePair::service("vm:" + id, names[home], "stopped", {});
                continue;
            }
            pair.running[host] += id + '\n';
            services << PvePair::service(
                "vm:" + id, names[host], "started",
                "\"running\":1"
                    + (isAway ? ",\"maintenance_node\":\"" + node + '"' : QByteArray()));
        }
        pair.services = services.join(',');
    }

    bool m_isStopped[2] = {false, false};
};
} // namespace Testing
