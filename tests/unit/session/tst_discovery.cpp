// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/discovery.h"
#include "tests/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;

class TstDiscovery : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        m_tools.clear();
        m_hosts.clear();
    }
    void oneNodeRevealsTheWholeCluster();
    void theTrainingClusterIsFoundByAddress();
    void theProposalContainsNoPassword();
    void aMachineWithoutAClusterIsProposedAlone();
    void brokenClusterConfReportsThePosition();
    void truncatedOutputIsNotACluster();
    void nodesWithoutAddressKeepTheirName();
    void aCorosyncClusterIsFoundByItsConfiguration();
    void unnamedNodesGetPacemakersNames();
    void bmcsComeFromTheFenceDevices();
    void aNodeIsIdentifiedByItsHostName_data();
    void aNodeIsIdentifiedByItsHostName();
    void theClusterSaysWhichNodeAnswered_data();
    void theClusterSaysWhichNodeAnswered();
    void thePeerIsSoughtOnTheSubnetThatAnswered();
    void withoutANodelistTheNodesComeFromPacemaker();

private:
    CommandOutput answer(const QByteArray &conf, const QByteArray &members,
                         const QByteArray &corosyncConf = {}, bool inLab = false);

    QMap<QByteArray, QByteArray> m_tools; // the node's tools and their output
    QByteArray m_hosts;
};

constexpr auto conf = R"(<?xml version="1.0"?>
<cluster name="shop" config_version="7">
  <quorumd label="q" votes="1"/>
  <clusternodes>
    <clusternode name="alpha" nodeid="1"><fence><method name="1"><device name="bmc-a"/></method></fence></clusternode>
    <clusternode name="beta" nodeid="2"/>
  </clusternodes>
  <fencedevices><fencedevice agent="fence_ipmilan" name="bmc-a" ipaddr="192.0.2.21" login="root" passwd="hunter2"/></fencedevices>
</cluster>
)";
constexpr auto members
    = R"({"nodename":"alpha","version":3,"nodelist":{"alpha":{"id":1,"online":1,"ip":"192.0.2.1"},
"beta":{"id":2,"online":0,"ip":"192.0.2.2"}}})";

static ProfileMachine first()
{
    ProfileMachine machine;
    machine.address = QStringLiteral("gate.example.org");
    machine.port = 2222;
    machine.user = QStringLiteral("admin");
    return machine;
}

// Runs the real command in a real shell, with a folder as the node.
CommandOutput TstDiscovery::answer(const QByteArray &confText, const QByteArray &membersText,
                                   const QByteArray &corosyncConf, bool inLab)
{
    QTemporaryDir root;
    QDir(root.path()).mkpath(QStringLiteral("etc/pve"));
    QDir(root.path()).mkpath(QStringLiteral("etc/corosync"));
    const auto put = [&root](const QByteArray &name, const QByteArray &bytes) {
        QFile file(root.filePath(QString::fromLatin1(name)));
        if (!bytes.isEmpty() && file.open(QIODevice::WriteOnly))
            file.write(bytes);
    };
    put("etc/hosts", m_hosts);
    put("etc/pve/cluster.conf", confText);
    put("etc/pve/.members", membersText);
    put("etc/corosync/corosync.conf", corosyncConf);
    ProfileMachine machine = first();
    QProcess shell;
    QDir(root.path()).mkpath(QStringLiteral("bin"));
    for (auto tool = m_tools.cbegin(); tool != m_tools.cend(); ++tool) {
        put("bin/" + tool.key(), "#!/bin/sh\necho '" + tool.value() + "'\n");
        QFile::setPermissions(root.filePath(QString::fromLatin1("bin/" + tool.key())),
                              QFile::ReadOwner | QFile::ExeOwner);
    }
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"),
                       root.filePath(QStringLiteral("bin:")) + qEnvironmentVariable("PATH"));
    if (inLab) {
        environment.insert(QStringLiteral("BINOME_LAB_NODE"), QStringLiteral("alpha"));
        environment.insert(QStringLiteral("HOME"), root.path());
    } else {
        machine.rootPrefix = root.path();
    }
    shell.setProcessEnvironment(environment);
    shell.start(QStringLiteral("sh"),
                {QStringLiteral("-c"), QString::fromUtf8(shellLine(discoveryCommand(machine)))});
    if (!shell.waitForFinished())
        return {};
    return {shell.exitCode(), shell.readAllStandardOutput(), shell.readAllStandardError(), {}};
}

void TstDiscovery::oneNodeRevealsTheWholeCluster()
{
    m_tools = {{"uname", "alpha"}, {"iscsiadm", "tcp: [1] 192.0.2.9:3260,1 iqn.q"}};
    const Expected<DiscoveredNode> knowledge = readDiscovery(answer(conf, members));
    QVERIFY(knowledge.has_value());
    const Discovery found = proposedDiscovery(first(), *knowledge);
    QCOMPARE(found.profile.name, QStringLiteral("shop"));
    QCOMPARE(found.profile.machines.size(), 3);
    QCOMPARE(found.profile.machines[0].address,
             QStringLiteral("gate.example.org")); // the address used to connect
    QCOMPARE(found.profile.machines[1].address, QStringLiteral("192.0.2.2"));
    QCOMPARE(found.profile.machines[1].user, QStringLiteral("admin"));
    QCOMPARE(found.profile.machines[2].kind, ProfileMachineKind::QuorumServer);
    QCOMPARE(found.profile.machines[2].address, QStringLiteral("192.0.2.9"));
}

// Otherwise users could not practise adding a cluster.
void TstDiscovery::theTrainingClusterIsFoundByAddress()
{
    const Expected<DiscoveredNode> knowledge = readDiscovery(answer(conf, members, {}, true));
    QVERIFY(knowledge.has_value());
    const Discovery found = proposedDiscovery(first(), *knowledge);
    QCOMPARE(found.profile.machines[0].rootPrefix, QDir::tempPath() + QStringLiteral("/alpha"));
    QCOMPARE(found.profile.machines[1].rootPrefix, QDir::tempPath() + QStringLiteral("/beta"));
}

void TstDiscovery::theProposalContainsNoPassword()
{
    const Expected<DiscoveredNode> knowledge = readDiscovery(answer(conf, members));
    QVERIFY(knowledge.has_value());
    const Discovery found = proposedDiscovery(first(), *knowledge);
    QVERIFY(!toJson(found.profile).contains("hunter2"));
    for (const Message &note : found.notes)
        QVERIFY(!rendered(note).contains(QStringLiteral("hunter2")));
}

void TstDiscovery::aMachineWithoutAClusterIsProposedAlone()
{
    const QByteArray debianDefault = "totem {\ncluster_name: debian\n}\nnodelist {\nnode {\n"
                                     "name: node1\nring0_addr: 127.0.0.1\n}\n}\n";
    for (const QByteArray &corosyncConf : {QByteArray(), debianDefault}) {
        const Expected<DiscoveredNode> knowledge = readDiscovery(answer({}, {}, corosyncConf));
        QVERIFY(knowledge);
        const Discovery found = proposedDiscovery(first(), *knowledge);
        QVERIFY(found.isBare);
        QCOMPARE(found.profile.machines.size(), 1);
        QCOMPARE(found.profile.machines[0].address, first().address);
    }
}

void TstDiscovery::brokenClusterConfReportsThePosition()
{
    const Expected<DiscoveredNode> knowledge
        = readDiscovery(answer("<cluster name=\"x\">\n<clusternodes>\n</cluster>\n", members));
    QVERIFY(!knowledge);
    QCOMPARE(knowledge.error().kind, ErrorKind::ParseFailed);
}

void TstDiscovery::truncatedOutputIsNotACluster()
{
    CommandOutput output = answer(conf, members);
    for (const qsizetype size : {qsizetype(0), qsizetype(40), output.out.size() - 20}) {
        CommandOutput cut = output;
        cut.out.truncate(size);
        QVERIFY(!readDiscovery(cut));
    }
}

void TstDiscovery::nodesWithoutAddressKeepTheirName()
{
    const Expected<DiscoveredNode> knowledge = readDiscovery(answer(conf, "not json"));
    QVERIFY(knowledge.has_value());
    const Discovery found = proposedDiscovery(first(), *knowledge);
    QCOMPARE(found.profile.machines.last().address, QStringLiteral("beta"));
}

// Proxmox VE 4 and later, and Pacemaker: neither has a cluster.conf.
void TstDiscovery::aCorosyncClusterIsFoundByItsConfiguration()
{
    const QByteArray text
        = "totem {\n cluster_name: duo\n config_version: 3\n}\nnodelist {\n node {\n  name: "
          "alpha\n  "
          "nodeid: 1\n  ring0_addr: 192.0.2.1\n }\n node {\n  name: beta\n  nodeid: 2\n  "
          "ring0_addr: 192.0.2.2\n }\n}\nquorum {\n provider: corosync_votequorum\n device {\n  "
          "model: net\n  net {\n   host: 192.0.2.9\n  }\n }\n}\n";
    Expected<DiscoveredNode> knowledge = readDiscovery(answer({}, {}, text));
    QVERIFY(knowledge.has_value());
    knowledge->self = NodeName(QStringLiteral("alpha"));
    const Discovery found = proposedDiscovery(first(), *knowledge);
    QCOMPARE(found.profile.name, QStringLiteral("duo"));
    QCOMPARE(found.profile.machines.size(), 3);
    QCOMPARE(found.profile.machines[1].address, QStringLiteral("192.0.2.2"));
    QCOMPARE(found.profile.machines[2].address, QStringLiteral("192.0.2.9"));
    QCOMPARE(found.profile.machines[2].kind, ProfileMachineKind::QuorumServer);
    // The cluster configuration lists no BMC.
    QVERIFY(rendered(found.notes.value(0)).contains(u"BMC"));
    // Proxmox VE lists the management address of each node.
    QCOMPARE(readDiscovery(answer({}, QByteArray(members).replace(".2\"", ".22\""), text))
                 ->addresses.value(NodeName(QStringLiteral("beta"))),
             QStringLiteral("192.0.2.22"));

    const Expected<DiscoveredNode> broken = readDiscovery(answer({}, {}, "totem {\n"));
    QVERIFY(!broken);
    QCOMPARE(broken.error().kind, ErrorKind::ParseFailed);
}

// As SUSE's crmsh wrote corosync.conf until version 4.
void TstDiscovery::unnamedNodesGetPacemakersNames()
{
    const QByteArray text = "totem {\n cluster_name: duo\n}\nnodelist {\n node {\n  ring0_addr: "
                            "192.0.2.1\n  nodeid: 1\n }\n node {\n  ring0_addr: 192.0.2.2\n  "
                            "nodeid: 2\n }\n}\n";
    m_tools = {{"crm_node", "2 Beta member\n1 alpha.example.org member"}};
    const CommandOutput output = answer({}, {}, text);
    const Expected<DiscoveredNode> knowledge = readDiscovery(output);
    QVERIFY(knowledge.has_value());
    const Discovery found = proposedDiscovery(first(), *knowledge);
    QCOMPARE(found.profile.machines[0].name.text(), QStringLiteral("alpha.example.org"));
    QCOMPARE(found.profile.machines[0].address, QStringLiteral("192.0.2.1"));
    QCOMPARE(found.profile.machines[1].name.text(), QStringLiteral("Beta"));
}

void TstDiscovery::bmcsComeFromTheFenceDevices()
{
    m_tools = {{"uname", "n1"},
               {"cibadmin",
                "<primitive id=\"f2\" class=\"stonith\" type=\"fence_redfish\">\n"
                "<nvpair id=\"a\" name=\"ip\" value=\"192.0.2.22\"/>\n"
                "<nvpair id=\"b\" name=\"username\" value=\"op\"/>\n"
                "<nvpair id=\"c\" name=\"password\" value=\"hunter2\"/>\n"
                "<nvpair id=\"d\" name=\"pcmk_host_list\" value=\"n2\"/>\n</primitive>"}};
    const CommandOutput output
        = answer({}, {},
                 "totem {\n cluster_name: pair\n}\nnodelist {\n node {\n name: n1\n nodeid: 1\n"
                 " ring0_addr: 192.0.2.1\n }\n node {\n name: n2\n nodeid: 2\n"
                 " ring0_addr: 192.0.2.2\n }\n}\n");
    QVERIFY(!output.out.contains("hunter2"));
    const Expected<DiscoveredNode> knowledge = readDiscovery(output);
    QVERIFY(knowledge.has_value());
    const ClusterProfile profile = proposedDiscovery(first(), *knowledge).profile;
    QVERIFY(!profileValidationError(profile));
    QCOMPARE(knowledge->notes.size(), 1);
    QVERIFY(rendered(knowledge->notes.first()).contains(u"come from the fence devices"));
    QCOMPARE(profile.machines.at(0).bmc, QString());
    QCOMPARE(profile.machines.at(1).bmc, QStringLiteral("redfish://op@192.0.2.22"));
}

void TstDiscovery::aNodeIsIdentifiedByItsHostName_data()
{
    QTest::addColumn<QByteArray>("hostName");
    QTest::addColumn<QString>("self");
    QTest::newRow("as written") << QByteArray("Alpha.example.org")
                                << QStringLiteral("Alpha.example.org");
    QTest::newRow("without its domain")
        << QByteArray("alpha") << QStringLiteral("Alpha.example.org");
    QTest::newRow("with a domain") << QByteArray("beta.example.org") << QStringLiteral("beta");
    QTest::newRow("another machine") << QByteArray("gamma") << QString();
}

void TstDiscovery::aNodeIsIdentifiedByItsHostName()
{
    QFETCH(QByteArray, hostName);
    QFETCH(QString, self);
    m_tools = {{"uname", hostName}};
    const CommandOutput output = answer(
        {}, {},
        "totem {\n cluster_name: duo\n}\nnodelist {\n node {\n  name: Alpha.example.org\n }\n "
        "node {\n  name: beta\n }\n}\n");
    const Expected<DiscoveredNode> knowledge = readDiscovery(output);
    QVERIFY(knowledge.has_value());
    QCOMPARE(knowledge->self.text(), self);
}

constexpr auto cableConf
    = "totem {\n cluster_name: duo\n}\nnodelist {\n node {\n name: alpha\n nodeid: 1\n"
      " ring0_addr: 198.51.100.1\n }\n node {\n name: beta\n nodeid: 2\n"
      " ring0_addr: 198.51.100.2\n ring1_addr: 203.0.113.2\n }\n}\n";

void TstDiscovery::theClusterSaysWhichNodeAnswered_data()
{
    QTest::addColumn<QByteArray>("stack");
    QTest::addColumn<QByteArray>("tool");
    QTest::addColumn<QByteArray>("output");
    const auto row = [](const char *stack, const char *tool, const QByteArray &output) {
        QTest::addRow("%s, %s", stack, tool) << QByteArray(stack) << QByteArray(tool) << output;
    };
    const QByteArray quorum = "Quorum information\n------------------\n"
                              "Quorum provider:  corosync_votequorum\nNodes:            2\n"
                              "Node ID:          2\nRing ID:          1.9\nQuorate:          Yes\n"
                              "\nMembership information\n----------------------\n"
                              "    Nodeid      Votes Name\n         1          1 alpha\n"
                              "         2          1 beta (local)\n";
    row("pacemaker", "crm_node", "beta");
    row("pacemaker", "corosync-quorumtool", quorum);
    row("pacemaker", "ip", "3: eth1    inet 198.51.100.2/24 scope global eth1");
    row("pve", "corosync-quorumtool", quorum);
    row("pve3", "cman_tool", "Version: 6.2.0\nNode name: beta\nNode ID: 2");
}

void TstDiscovery::theClusterSaysWhichNodeAnswered()
{
    QFETCH(QByteArray, stack);
    QFETCH(QByteArray, tool);
    QFETCH(QByteArray, output);
    m_tools = {{"uname", "host7"}, {tool, output}};
    const Expected<DiscoveredNode> knowledge = readDiscovery(
        answer(stack == "pve3" ? conf : "", stack == "pacemaker" ? "" : members, cableConf));
    QVERIFY(knowledge.has_value());
    const ProfileMachine second = proposedDiscovery(first(), *knowledge).profile.machines.value(1);
    QCOMPARE(second.name.text(), QStringLiteral("beta"));
    QCOMPARE(second.address, first().address);
}

void TstDiscovery::thePeerIsSoughtOnTheSubnetThatAnswered()
{
    m_tools = {{"uname", "alpha"},
               {"ip",
                "2: eth0    inet 192.0.2.1/24 scope global eth0\n"
                "3: eth1    inet 198.51.100.1/24 scope global eth1"}};
    m_hosts = "192.0.2.1 alpha\n# 192.0.2.7 beta\n192.0.2.2\tbeta.example.org # LAN\nbeta\n";
    const Expected<DiscoveredNode> knowledge = readDiscovery(answer({}, {}, cableConf));
    QVERIFY(knowledge.has_value());
    const auto addressesAfter = [&knowledge](const char *entered) {
        return peerAddresses(knowledge->configuration.nodes.last(),
                             {.address = QString::fromLatin1(entered)}, *knowledge)
            .join(u' ')
            .toLatin1();
    };
    QCOMPARE(addressesAfter("192.0.2.1"), "192.0.2.2 beta 198.51.100.2 203.0.113.2");
    QCOMPARE(addressesAfter("alpha"), "192.0.2.2 beta 198.51.100.2 203.0.113.2");
    QCOMPARE(addressesAfter("198.51.100.1"), "198.51.100.2 192.0.2.2 beta 203.0.113.2");
}

// corosync 2 with multicast.
void TstDiscovery::withoutANodelistTheNodesComeFromPacemaker()
{
    const auto addresses = [this] {
        const Expected<DiscoveredNode> knowledge
            = readDiscovery(answer({}, {}, "totem {\n version: 2\n}\n"));
        QByteArrayList found;
        for (const ProfileMachine &machine :
             proposedDiscovery(first(), knowledge.value_or(DiscoveredNode())).profile.machines)
            found << machine.address.toLatin1();
        return found.join(' ');
    };
    m_tools = {{"uname", "alpha"}, {"crm_node", "3232235777 alpha member\n3232235778 beta lost"}};
    QCOMPARE(addresses(), "gate.example.org beta");
    m_tools = {{"uname", "alpha"}, {"crm_node", ""}};
    QCOMPARE(addresses(), "gate.example.org");
}

BINOME_TEST(TstDiscovery)
#include "tst_discovery.moc"
