// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officescripts.h"

#include "core/action/configuration/nodeconffile.h"
#include "mechanisms/tasklog.h"
#include "office/cluster.h"
#include "officetools/nodefiles.h"
#include "officetools/pvefiles.h"
#include "tests/fakecluster/typedcommand.h"

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace Faults
{
using Office::printed;

namespace
{
const QString updateRecordFile = u"/var/lib/binome/update/record"_s;

Lab::Answer testResult(bool holds)
{
    return {.exit = holds ? 0 : 1};
}

std::string lastTaskLog(Office::Host host, const std::string &part)
{
    std::string text;
    for (const Lab::NodeTask &task : host.machine().tasks) {
        if (task.name.find(part) != std::string::npos)
            text = task.name + "\n" + host.machine().logs[Lab::taskFile(task.name)];
    }
    return text;
}
} // namespace

std::string linesWith(const std::string &text, const std::string &part, const std::string &prefix)
{
    std::string lines;
    for (std::size_t start = 0, end = 0; start < text.size(); start = end + 1) {
        end = std::min(text.find('\n', start), text.size());
        const std::string line = text.substr(start, end - start);
        if (!line.empty() && line.find(part) != std::string::npos)
            lines.append(prefix).append(line).append("\n");
    }
    return lines;
}

struct OfficeScripts::Script {
    const Command &command;

    bool has(QStringView part) const { return command.arguments.value(1).contains(part); }
    bool isShownAs(QStringView start) const { return command.shownAs.startsWith(start); }
    std::string at(int number) const { return command.arguments.value(number + 2).toStdString(); }
    Office::Words from(int number) const
    {
        return Lab::splitAt(command.arguments.mid(number + 2).join(u' ').toStdString(), ' ');
    }
};

Lab::Answer OfficeScripts::type(const std::string &line) const
{
    Lab::Answer answer
        = Office::runCommand(m_host.cluster(), m_host.name(), Lab::splitAt(line, ' '));
    if (answer.exit == 127)
        qFatal("%s", answer.err.c_str());
    return answer;
}

Lab::Answer OfficeScripts::start(const Command &command)
{
    const Command typed
        = Script{command}.has(u"guest-$guest-$key") ? Testing::typed(command) : command;
    if (Script{typed}.has(u"setsid \"$@\" <&5")) // detached.sh
        return start({.program = typed.arguments.value(3), .arguments = typed.arguments.mid(4)});
    if (typed.program.isEmpty())
        return {.exit = 75}; // a detached task is not found again
    if (typed.program == u"true" || typed.program == u"kill")
        return {};
    if (const Outcome outcome = m_zfs.start(typed))
        return *outcome;
    if (typed.program != u"sh")
        return type((QStringList{typed.program} + typed.arguments).join(u' ').toStdString());
    for (const auto family : {&OfficeScripts::runUpdateScript, &OfficeScripts::runDrillScript,
                              &OfficeScripts::runClusterScript, &OfficeScripts::runQuery,
                              &OfficeScripts::runFileScript}) {
        if (const Outcome outcome = (this->*family)({typed}))
            return *outcome;
    }
    qFatal("The Office cluster cannot run: %s", shellLine(typed).constData());
}

std::string OfficeScripts::textOf(const std::string &path)
{
    return files.contains(path) ? files.at(path) : Office::filesOf(m_host)[path.substr(1)];
}

std::string OfficeScripts::takeoverEvidence(const Script &script)
{
    const std::string log = linesWith(type("journalctl -b -o cat -t pve-ha-crm").out,
                                      "node '" + script.at(1) + "'", "ha ");
    std::string text = "now " + std::to_string(m_host.wall()) + "\n" + log
        + linesWith(type("zfs list -t snapshot -o name").out, "@__replicate_" + script.at(2),
                    "replica ");
    for (const std::string &address : script.from(3))
        text += type("ping " + address).exit == 0 ? "ping " + address + "\n" : "";
    return text + "end\n";
}

OfficeScripts::Outcome OfficeScripts::runQuery(const Script &script)
{
    if (script.has(u"corosync -v"))
        return type("corosync -v");
    if (script.has(u"corosync-cmapctl -g")) {
        std::string values;
        for (const std::string &key : script.from(1))
            values += type("corosync-cmapctl -g " + key).out;
        return printed(values);
    }
    if (script.has(u"/proc/meminfo"))
        return printed(textOf("/proc/meminfo") + textOf("/proc/cpuinfo"));
    if (script.isShownAs(u"tail /var/log/pve/tasks"))
        return printed(lastTaskLog(m_host, ":" + script.at(1) + ":" + script.at(2) + ":"));
    if (script.has(u"ssh-keyscan"))
        return printed(takeoverEvidence(script));
    if (script.has(u"/etc/pve/local/"))
        return m_host.guest(std::stoi(script.at(1))).node == m_host.id()
            ? printed(Office::replicationStateFile(m_host))
            : testResult(false);
    if (script.has(u"/proc/$pid"))
        return testResult(!m_host.memory().migrationLocks.empty());
    if (script.has(u"grep -xF \"local: $1\""))
        return testResult(m_host.shared().jobs.contains(std::stoi(script.at(1)))
                          != script.has(u"! grep"));
    if (script.has(u"inJob &&"))
        return testResult(m_host.shared().jobs.at(std::stoi(script.at(1))).disabled
                          == (script.at(2) == "disable"));
    if (!script.has(u"zfsSnapshots"))
        return std::nullopt;
    const std::string snapshots = type("zfs list -t snapshot -o name").out;
    return testResult(std::ranges::none_of(script.from(2), [&](const std::string &volume) {
        return linesWith(snapshots, volume + "@").empty();
    }));
}

OfficeScripts::Outcome OfficeScripts::runFileScript(const Script &script)
{
    const std::string shared = "/etc/pve/";
    if (script.has(u"sha256sum")) {
        const QByteArray text = QByteArray::fromStdString(textOf(script.at(1)));
        return printed(text.isEmpty() ? "" : sha256Of(text).toStdString() + "  -\n");
    }
    if (script.isShownAs(u"corosync -t")) {
        files[script.at(1)] = script.command.input.toStdString();
        return type("corosync -t -c " + script.at(1));
    }
    if (script.isShownAs(u"mv ") && script.at(2).starts_with(shared))
        return testResult(Office::editSharedFile(m_host, script.at(2).substr(shared.size()),
                                                 textOf(script.at(1))));
    if (script.has(u"rm -f") && script.at(1).starts_with(shared))
        return testResult(Office::editSharedFile(m_host, script.at(1).substr(shared.size()), {}));
    if (script.has(u"is_valid")) // corosync-qdevice reports its settings without such a copy
        return Lab::Answer();
    return std::nullopt;
}

Lab::Answer OfficeScripts::restoreServices()
{
    using enum Office::HaState;
    const std::string list = m_host.shared().stoppedGuests.value_or("");
    bool isSettled = true;
    for (const auto &[guest, service] : m_host.shared().manager.services) {
        const std::string sid = m_host.guest(guest).sid();
        if (linesWith(list, sid).empty())
            continue;
        isSettled = isSettled && service.state != Error && service.state != RequestStop;
        if (service.state != RequestStop
            && type("ha-manager set " + sid
                    + (service.state == Error ? " --state disabled" : " --state started"))
                    .exit
                != 0)
            return testResult(false);
    }
    if (!isSettled)
        return {.next = [this](const std::string &) { return restoreServices(); }};
    return testResult(list.empty() || Office::editSharedFile(m_host, "binome-stopped-guests", {}));
}

Lab::Answer OfficeScripts::switchFailback(bool pauses)
{
    if (!m_host.memory().corosync.quorate)
        return testResult(false);
    Office::SharedFiles &shared = m_host.shared();
    const std::string setBalancer = "pvesh set /cluster/options --crs ha=static,ha-auto-rebalance=";
    if (!pauses) {
        for (const std::string &sid : Lab::splitAt(shared.pauses["binome/paused-failback"], '\n')) {
            if (!sid.empty())
                type("ha-manager set " + sid + " --delete failback");
        }
        if (shared.pauses.contains("binome/paused-balancer"))
            type(setBalancer + '1');
        shared.pauses.clear();
        return {};
    }
    for (const auto &[guest, node] : shared.preferredNodes) {
        if (shared.withoutFailback.contains(guest))
            continue;
        shared.pauses["binome/paused-failback"] += m_host.guest(guest).sid() + '\n';
        type("ha-manager set " + m_host.guest(guest).sid() + " --failback 0");
    }
    if (shared.balancer != true)
        return {};
    shared.pauses["binome/paused-balancer"] = "crs:ha-auto-rebalance\n";
    return type(setBalancer + '0');
}

OfficeScripts::Outcome OfficeScripts::runClusterScript(const Script &script)
{
    if (script.has(u"failingBack"))
        return switchFailback(script.at(1) == "pause");
    if (script.has(u"/etc/pve/ha/manager_status")) {
        const Office::ManagerStatus &manager = m_host.shared().manager;
        const int node = m_host.world().nodeNamed(script.at(1))->id;
        if (!script.has(u"online"))
            return testResult(manager.nodes.at(node) == Office::HaNodeState::Maintenance);
        return testResult(manager.nodes.at(node) == Office::HaNodeState::Online
                          || manager.maintenanceRequests.contains(node));
    }
    if (script.has(u"start_corosync")) {
        if (m_host.memory().shuttingDown)
            return Lab::Answer{.exit = 75};
        std::string line = script.has(u"systemctl restart")
            ? "systemctl restart corosync"
            : "systemctl start corosync corosync-qdevice";
        for (const std::string &unit : script.from(1))
            line += unit.empty() ? "" : " " + unit;
        return type(line);
    }
    if (script.at(1) == "stop_backups")
        return type("vzdump -stop");
    if (script.at(1) == "restore_services")
        return restoreServices();
    if (script.at(1) != "stop_services")
        return std::nullopt;
    std::string list = m_host.shared().stoppedGuests.value_or("");
    for (const std::string &sid : script.from(2)) {
        list += sid + "\n";
        type("ha-manager set " + sid + " --state stopped");
    }
    return testResult(Office::editSharedFile(m_host, "binome-stopped-guests", list));
}

OfficeScripts::Outcome OfficeScripts::runDrillScript(const Script &script)
{
    const Office::Host host = m_host;
    const std::string first = script.at(1);
    const auto restoreNetwork = [host] {
        host.machine().linksDown.clear();
        host.memory().routingRules.clear();
    };
    if (script.has(u"sleep 600")) {
        files[first] = script.at(2);
        host.after(600s, [this, first] { files.erase(first); });
    } else if (first.ends_with("binome-drill.conf")) {
        if (script.has(u"test -s"))
            return testResult(!files[first].empty());
        files.erase(first);
        return script.has(u"daemon-reload") ? type("systemctl start corosync corosync-qdevice")
                                            : Lab::Answer();
    } else if (script.has(u"sysrq-trigger")) {
        host.after(1s, [this] { type("systemctl reboot --force --force"); });
    } else if (script.isShownAs(u"sleep")) {
        host.after(std::chrono::seconds(std::stoi(script.at(2))), restoreNetwork);
        return printed("4242 eth0\n");
    } else if (script.isShownAs(u"ip rule add to")) {
        return type("ip rule add to " + script.at(2) + " ipproto 17 blackhole");
    } else if (script.isShownAs(u"ip link set")) {
        host.after(1s, [this] { type("ip link set eth0 down"); });
    } else if (script.isShownAs(u"ip rule add")) {
        type("ip rule add ipproto 6 dport 5403 blackhole");
        const Lab::Time end = host.now() + std::chrono::seconds(std::stoi(script.at(2)));
        host.when(
            [=] {
                return host.now() >= end || !host.memory().corosync.seesPeer
                    || host.memory().routingRules.empty();
            },
            restoreNetwork);
    } else if (script.isShownAs(u"ip rule del")) {
        restoreNetwork();
    } else if (!script.has(u"/proc/net/arp")) {
        return std::nullopt;
    }
    return Lab::Answer();
}

bool OfficeScripts::hasUpdateRecord() const
{
    return m_board.recordsOn(m_host.id()).contains(updateRecordFile);
}

std::string OfficeScripts::packageSurvey()
{
    const Office::Packages packages = m_host.local().packages;
    std::string text = "running " + m_host.machine().kernel + "\nboot "
        + (packages == Office::Packages::Upgraded ? Office::newKernel : Office::oldKernel)
        + "\nmodule zfs 2.3.4-pve1\nloaded zfs 2.3.4-pve1\n";
    if (m_bootOfRebootRequest == m_host.machine().boots)
        text += "reboot-requested\n";
    text += linesWith(m_board.recordsOn(m_host.id()).value(updateRecordFile).toStdString(), "",
                      "record ");
    text += "free /usr 99000000\nfree /var 99000000\nfree /boot 99000000\nmanager apt-get\n";
    if (m_bootOfUpgrade == m_host.machine().boots && m_upgrade.next && m_upgrade.next({}).next)
        return text + "upgrading\nend\n";
    if (packages == Office::Packages::HalfConfigured)
        text += "unconfigured pve-manager\n";
    return text + "lists-age 60\nproxmox-age 60\n"
        + linesWith(type("apt-get --simulate dist-upgrade").out, "Inst ") + "end\n";
}

OfficeScripts::Outcome OfficeScripts::runUpdateScript(const Script &script)
{
    const int boot = m_host.machine().boots;
    if (!script.has(u"upgrading() {"))
        return std::nullopt;
    if (script.isShownAs(u"apt-get --simulate"))
        return printed(packageSurvey());
    if (script.isShownAs(u"apt-get -o"))
        return type("apt-get update");
    if (script.isShownAs(u"tail"))
        return m_bootOfUpgrade == boot ? m_upgrade : Lab::Answer{.exit = 75};
    if (script.isShownAs(u"test"))
        return testResult(m_bootOfRebootRequest == boot);
    if (script.isShownAs(u"apt-get --yes")) {
        m_upgrade = type("apt-get dist-upgrade");
        m_bootOfUpgrade = boot;
    } else if (script.isShownAs(u"touch")) {
        m_bootOfRebootRequest = boot;
    } else if (script.isShownAs(u"cat")) {
        m_board.recordsOn(m_host.id()).insert(updateRecordFile, script.command.input.simplified());
    } else if (script.isShownAs(u"rm")) {
        m_board.recordsOn(m_host.id()).remove(updateRecordFile);
    } else {
        return std::nullopt;
    }
    return Lab::Answer();
}
} // namespace Faults
