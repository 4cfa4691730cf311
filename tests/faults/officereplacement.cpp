// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officereplacement.h"

#include "core/setup/setupspec.h"
#include "office/systemd.h"
#include "officetools/nodefiles.h"
#include "officetools/pvefiles.h"
#include "officetools/tools.h"
#include "tests/faults/labprobes.h"
#include "tests/faults/officescripts.h"

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QString recordPrefix = u"/etc/pve/binome/"_s;

std::string encodedFact(const std::string &name, const std::string &text)
{
    return name + ' ' + QByteArray::fromStdString(text).toBase64().toStdString() + '\n';
}

Lab::Answer typeOn(Office::Host host, const std::string &line)
{
    return Office::runCommand(host.cluster(), host.name(), Lab::splitAt(line, ' '));
}

Lab::Answer exitUnless(bool holds)
{
    return {.exit = holds ? 0 : 1};
}

SetupSpec specOfOffice(const Lab::World &world)
{
    const std::string profile = Lab::stringPrintf(
        R"({"formatVersion": 1, "name": "office", "machines": [{"name": "node1", "address": "%s"},
{"name": "node2", "address": "%s"}]})",
        world.node(1).address.c_str(), world.node(2).address.c_str());
    return profileFromJson(QByteArray::fromStdString(profile)).and_then(setupSpecOf).value();
}
} // namespace

void OfficeReplacement::wipe(int node)
{
    const Office::Host host = m_office.host(node);
    m_office.simulation().apply({"wipe", host.name()});
    Office::NodeState &local = host.local();
    local = {.staleFiles = Office::SharedFiles(),
             .cpus = local.cpus,
             .pool = {.sizeGiB = local.pool.sizeGiB}};
    m_mayLogIn.erase(node);
}

void OfficeReplacement::trustHostKey(int node)
{
    m_office.host(node).machine().installed.wiped = false;
}

std::string OfficeReplacement::clusterFactsOf(Office::Host host) const
{
    const Office::Corosync &corosync = host.memory().corosync;
    std::string text = encodedFact("corosync-conf", host.shared().corosyncConf)
        + encodedFact("quorum", typeOn(host, "corosync-quorumtool -s").out)
        + encodedFact("links", typeOn(host, "corosync-cfgtool -n").out)
        + encodedFact("ha-resources", Office::haFiles(host).at("ha/resources.cfg"))
        + encodedFact("replicas",
                      Office::replicationStateFile(host) + "\nnow " + std::to_string(host.wall())
                          + " +0000\n")
        + "authkey 1\nrunning-version 3\nqdevice-certificate yes\n";
    if (corosync.quorate)
        text += corosync.seesPeer ? "pmxcfs-online 2\n" : "pmxcfs-online 1\n";
    std::string storages;
    std::string guests;
    for (const auto &[path, content] : Office::guestFiles(host)) {
        const bool isGuest = path.starts_with("nodes/");
        (isGuest ? guests : storages) += linesWith(content, {}, path + ':');
        text += isGuest ? "guest " + path + '\n' : "";
    }
    for (const auto &[name, value] : m_records.asKeyValueRange())
        text += u"record %1:%2\n"_s.arg(name, value).toStdString();
    return text + encodedFact("storages", storages) + encodedFact("guest-files", guests);
}

std::string OfficeReplacement::surveyOf(Office::Host host) const
{
    const Lab::Node &node = host.machine();
    std::string text = "hostname " + node.name + "\nboot-id " + node.name + "\naddress "
        + node.address + " vmbr0\naddress " + node.drbdAddress + " eth4\nown-address "
        + node.address
        + "\nuid 0\nsystem debian 13\nsystemd yes\nprogram apt-get\nprogram corosync-quorumtool\n"
          "program corosync-qdevice-net-certutil\ninterface vmbr0\ninterface eth4\n"
          "link-mtu vmbr0 1500\ncluster-route vmbr0\nifupdown yes\nplatform pve\n"
          "pve-version 9.2.11\npmxcfs yes\nactive watchdog-mux\nactive pve-ha-crm\n"
          "active pve-ha-lrm\nactive pvescheduler\nzfs yes\n";
    if (host.peer().machine().running() && !host.world().cut.contains("lan"))
        text += "cluster-ping yes\n";
    if (host.local().pool.suspended)
        text += "zpool rpool SUSPENDED\n";
    else
        text += "zpool rpool ONLINE\ndataset rpool\ndataset rpool/data\n"
                "dataset-properties rpool off /rpool\ndataset-properties rpool/data off "
                "/rpool/data\n"
            + linesWith(typeOn(host, "zfs list -t snapshot -o name").out, "@__replicate_",
                        "replica ");
    if (node.installed.clustered)
        text += clusterFactsOf(host);
    return text + "time " + std::to_string(host.wall()) + '\n';
}

SetupState OfficeReplacement::survey() const
{
    SetupState state{specOfOffice(m_office.simulation().world())};
    for (const Office::Host host : m_office.hosts()) {
        Expected<CommandOutput> output = failure(ErrorKind::Unreachable, message("no route"));
        if (isReachable(host.world(), host.id()))
            output = CommandOutput{.exitCode = 0, .out = QByteArray::fromStdString(surveyOf(host))};
        state.add(nodeName(host.id()), output, QDateTime::fromSecsSinceEpoch(host.wall()));
    }
    return state;
}

std::optional<Lab::Answer> OfficeReplacement::runRecordCommand(Office::Host host,
                                                               const QStringList &words)
{
    if (words.join(u' ').contains(u"mkdir -p /etc/pve/binome")) {
        if (host.canWrite())
            m_records.insert(words.at(words.size() - 2), words.last());
        return exitUnless(host.canWrite());
    }
    if (!words.last().startsWith(recordPrefix))
        return std::nullopt;
    const QString name = words.last().sliced(recordPrefix.size());
    if (words.first() == u"test")
        return exitUnless(m_records.contains(name) != words.contains(u"!"));
    m_records.remove(name);
    return Lab::Answer();
}

std::optional<Lab::Answer> OfficeReplacement::runKeyCommand(Office::Host host, const QString &line)
{
    if (line.contains(u"BatchMode=yes"))
        return exitUnless(!m_mayLogIn.empty() && !host.world().cut.contains("lan"));
    if (line.contains(u"grep -qsxF") && line.endsWith(u"priv/authorized_keys"))
        m_mayLogIn.insert(host.peer().id());
    if (line.contains(u"/.ssh/") || line.contains(u"authorized_keys") || line.contains(u"ssh_host_")
        || line == u"pvecm updatecerts")
        return Office::printed("ssh-ed25519 AAAA\n");
    return std::nullopt;
}

std::optional<Lab::Answer> OfficeReplacement::start(int node, const Command &command)
{
    const Office::Host host = m_office.host(node);
    const QStringList words = QStringList{command.program} + command.arguments;
    const QString line = words.join(u' ');
    if (line.contains(u"--unit=binome-setup") && words.contains(u"add")) {
        const bool isAccepted = m_mayLogIn.contains(node) && host.peer().canWrite();
        if (isAccepted)
            Office::joinCluster(host);
        return exitUnless(isAccepted);
    }
    if (line.contains(u"pve-ssl.pem"))
        return exitUnless(host.memory().corosync.quorate && host.memory().corosync.seesPeer);
    if (line.contains(u"systemctl enable corosync-qdevice"))
        return typeOn(host, "systemctl start corosync-qdevice");
    if (line.contains(u"grep -c ' A,V,'"))
        return exitUnless(host.memory().corosync.hasVote && host.peer().memory().corosync.hasVote);
    if (const std::optional<Lab::Answer> answer = runRecordCommand(host, words))
        return answer;
    return runKeyCommand(host, line);
}
} // namespace Faults
