// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/probescript.h"
#include "core/stack/stacks.h"
#include "core/transport/remoteprocess.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

using namespace Core;
using namespace Testing;

namespace
{
// The error of the only fact, and whether it also has a value.
struct FactSummary {
    std::optional<Error> error;
    bool value = false;
    EvidenceRef evidence;
};

struct FactSummaryVisitor {
    FactSummary operator()(const ContactFact &) const { return {}; }
    FactSummary operator()(const PowerRequestFact &) const { return {}; }
    FactSummary operator()(const MoveFact &) const { return {}; }
    FactSummary operator()(const ProvidersFact &) const { return {}; }
    FactSummary operator()(const PartConnections &) const { return {}; }
    FactSummary operator()(const AcceptedRisksFact &) const { return {}; }
    FactSummary operator()(const AcceptedSettingsFact &) const { return {}; }
    FactSummary operator()(const BmcFact &) const { return {}; }
    template <typename T> FactSummary operator()(const Observed<T> &fact) const
    {
        return {fact.error, fact.value.has_value(), fact.evidence};
    }
};

FactSummary onlyFactOf(const ProbeResult &result)
{
    const Patch patch = patchOf(result);
    return patch.facts.isEmpty() ? FactSummary()
                                 : std::visit(FactSummaryVisitor(), patch.facts.first());
}
} // namespace

class TstProviders : public QObject
{
    Q_OBJECT

private slots:
    void idsAndProbesAreUnique();
    void aProxmox3NodeHasAllItsProviders();
    void anotherStackGetsOnlyItsOwnProviders();
    void quorumServerGetsNoNodeProbes();
    void scriptsUseTheRightChannel();
    void everyChannelFitsInACommandLine();
    void guestNamesAreReadAgainWhenAGuestMoves();

    void validOutputBecomesFacts_data();
    void validOutputBecomesFacts();
    void garbledOutputBecomesAnError_data();
    void garbledOutputBecomesAnError();
    void failuresKeepTheirErrorKind_data();
    void failuresKeepTheirErrorKind();
    void stoppedDaemonsAreNamedInTheError_data();
    void stoppedDaemonsAreNamedInTheError();
    void aMissingReplyKeepsItsError();
    void havingNoIscsiSessionIsNotAnError();
    void secretsOfStderrAreMasked();
    void configurationSecretsAreOmitted();
};

void TstProviders::idsAndProbesAreUnique()
{
    QSet<QString> ids;
    QSet<QString> probes;
    int count = 0;
    int probeCount = 0;
    for (const std::shared_ptr<const Provider> &each : allProviders()) {
        ids.insert(each->id);
        ++count;
        for (const Probe &probe : each->probes({machine, MachineKind::Node, {}})) {
            probes.insert(probe.id.text());
            ++probeCount;
        }
    }
    QCOMPARE(ids.size(), count);
    QCOMPARE(probes.size(), probeCount);
}

// The margin is for the collector's own probes, and for the long paths of a training node.
void TstProviders::everyChannelFitsInACommandLine()
{
    QMap<ProbeChannel, QList<Probe>> channels;
    for (const std::shared_ptr<const Provider> &each : allProviders()) {
        for (const Probe &probe : each->probes({machine, MachineKind::Node, {}}))
            channels[probe.channel] << probe;
    }
    for (const auto &[kind, probes] : channels.asKeyValueRange()) {
        const qsizetype length
            = lineWithPidHeader(channelCommand({probes, "nonce", "marker", kind}, true)).size();
        QVERIFY2(length < longestCommandLine * 4 / 5, qPrintable(QString::number(length)));
    }
}

namespace
{
QStringList detectedProviderIds(const MachineFacts &facts)
{
    QStringList ids;
    for (const std::shared_ptr<const Provider> &each : allProviders()) {
        if (each->detect(facts))
            ids << each->id;
    }
    return ids;
}

QStringList list(const char *words)
{
    return QString::fromLatin1(words).split(u' ');
}
} // namespace

void TstProviders::aProxmox3NodeHasAllItsProviders()
{
    const MachineFacts facts{
        list("cman_tool mkqdisk fence_tool clustat drbdadm vgs pvs iscsiadm qm"),
        list("/sys/class/net /proc/drbd /etc/pve/.vmlist /etc/pve/cluster.conf"), 0};
    QCOMPARE(detectedProviderIds(facts),
             list("cman qdisk fenced rgmanager clusterconf net drbd8 lvm iscsi qm"));
}

void TstProviders::anotherStackGetsOnlyItsOwnProviders()
{
    const MachineFacts facts{list("corosync-quorumtool crm_mon drbdadm vgs pvs iscsiadm"),
                             list("/sys/class/net /proc/drbd"), 0};
    QCOMPARE(detectedProviderIds(facts), list("corosync pacemaker net drbd8 lvm iscsi"));
    const MachineFacts proxmoxVe{list("corosync-quorumtool ha-manager qm"),
                                 list("/sys/class/net /etc/pve/.vmlist"), 0};
    QCOMPARE(detectedProviderIds(proxmoxVe), list("corosync proxmoxve net qm"));
    MachineFacts withPacemakerTools = proxmoxVe;
    withPacemakerTools.commands << QStringLiteral("crm_mon");
    QCOMPARE(detectedProviderIds(withPacemakerTools), detectedProviderIds(proxmoxVe));
    QCOMPARE(detectedProviderIds({}), QStringList());
}

void TstProviders::quorumServerGetsNoNodeProbes()
{
    QStringList probes;
    for (const std::shared_ptr<const Provider> &each : allProviders()) {
        for (const Probe &probe : each->probes({machine, MachineKind::QuorumServer, {}}))
            probes << probe.id.text();
    }
    QCOMPARE(probes, list("qnetd net uptime iscsi-targets"));
}

void TstProviders::guestNamesAreReadAgainWhenAGuestMoves()
{
    QStringList leaders;
    for (const std::shared_ptr<const Provider> &each : allProviders()) {
        for (const Probe &probe : each->probes({machine, MachineKind::Node, {}})) {
            if (probe.id.text() == u"qm-list")
                leaders << probe.follows.value_or(ProbeId()).text();
        }
    }
    leaders.removeDuplicates();
    QCOMPARE(leaders, QStringList{QStringLiteral("vmlist")});
}

void TstProviders::scriptsUseTheRightChannel()
{
    QStringList slowOnFast;
    for (const std::shared_ptr<const Provider> &each : allProviders()) {
        for (const Probe &probe : each->probes({machine, MachineKind::Node, {}})) {
            const bool mayHang = probe.channel == ProbeChannel::Heavy;
            QVERIFY(probe.script.isEmpty() != probe.file.isEmpty());
            const bool rare = probe.period >= std::chrono::seconds(60);
            // A probe that follows another one may be rare even if it cannot hang.
            QVERIFY(mayHang == rare || (rare && probe.follows));
            if (probe.id == ProbeId(QStringLiteral("pacemaker-fencer"))) // avoids a stale verdict
                QVERIFY(probe.follows);
            if (probe.channel == ProbeChannel::Fast && !probe.follows
                && probe.period > std::chrono::seconds(1))
                slowOnFast << probe.id.text();
        }
    }
    QCOMPARE(slowOnFast, QStringList());
}

namespace
{
const QByteArray statusText
    = "Version: 6.2.0\nConfig Version: 4\nCluster Name: alpine\nMembership state: Cluster-Member\n"
      "Nodes: 2\nExpected votes: 3\nTotal votes: 3\nQuorum: 2  \nNode name: hautbois\nNode ID: 1\n";
const QByteArray clustatText
    = "<?xml version=\"1.0\"?>\n<clustat version=\"4.1.1\">\n<cluster name=\"a\"/>\n"
      "<quorum quorate=\"1\"/>\n</clustat>\n";
const QByteArray sum(64, 'a');

void addGoodAnswers()
{
    QTest::addColumn<QString>("probe");
    QTest::addColumn<QByteArray>("output");
    const auto row = [](const char *probe, const QByteArray &output) {
        QTest::newRow(probe) << QString::fromLatin1(probe) << output;
    };
    row("net", "if eth0 1 1000 1 2\n2: eth0    inet 10.8.0.11/24 scope global eth0\n");
    row("uptime", "1200.55 99.00\n");
    row("cman-status", statusText);
    row("cman-nodes", "Node  Sts   Inc   Joined               Name\n");
    row("fence-domain",
        "fence domain\nmember count  1\nvictim count  0\nvictim now    0\n"
        "master nodeid 1\nwait state    none\nmembers       1 \n\n");
    row("clustat", clustatText);
    row("drbd", "version: 8.3.13 (api:88/proto:86-96)\n");
    row("drbd-names", "reed 0 10.9.0.11\n");
    row("drbd-config", "#binome-file /etc/drbd.conf\nresource reed { }\n");
    row("drbd-generations", "reed 8C5C1C4B0F1A2B3C:0:0:0:1:1:1:0:0:0:0\n");
    row("drbd-log", "now 1772420400 +0100 86400.25\n");
    row("vgs", "  reeds|4096|1024|wz--n-|41\n");
    row("pvs", "  /dev/drbd0|reeds|4096|1024|a--\n");
    row("lvs", "  vm-100-disk-1|reeds|4096|-wi-ao--|41\n");
    row("iscsi-sessions", "tcp: [1] 10.8.0.3:3260,1 iqn.2026-02.lan.attic:ballot\n");
    row("iscsi-targets", "Target 1: iqn.2026-02.lan.attic:ballot\n");
    row("vmlist",
        "{\"version\": 1, \"ids\": {\"100\": {\"node\": \"hautbois\", \"type\": "
        "\"qemu\", \"version\": 1}}}\n");
    row("running-guests", "100\n");
    row("boot-guests", "hautbois/qemu-server/100.conf:onboot: 1\n");
    row("guest-storage", "nodes/hautbois/qemu-server/100.conf:virtio0: reeds:vm-100-disk-1\n");
    row("qm-list",
        "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       \n"
        "       100 mail                 running    512                8.00 4321      \n");
    row("clusterconf-sum", sum + "  /etc/pve/cluster.conf\n");
    row("clusterconf", "<cluster name=\"a\" config_version=\"1\"/>\n");
}
} // namespace

void TstProviders::validOutputBecomesFacts_data()
{
    addGoodAnswers();
}

void TstProviders::validOutputBecomesFacts()
{
    QFETCH(QString, probe);
    QFETCH(QByteArray, output);
    const Patch patch = patchOf(answer(probe, output));
    QCOMPARE(patch.machine, machine);
    QCOMPARE(patch.observer, Observer(machine));
    const FactSummary fact = onlyFactOf(answer(probe, output));
    QVERIFY2(!fact.error, fact.error ? qPrintable(rendered(fact.error->what)) : "");
    QVERIFY(fact.value);
    QCOMPARE(fact.evidence.machine, machine);
    QCOMPARE(fact.evidence.probe.text(), probe);
}

void TstProviders::garbledOutputBecomesAnError_data()
{
    addGoodAnswers();
}

void TstProviders::garbledOutputBecomesAnError()
{
    QFETCH(QString, probe);
    const FactSummary fact = onlyFactOf(answer(probe,
                                               "\x7f"
                                               "ELF not what it was\n"));
    QVERIFY(fact.error);
    QCOMPARE(fact.error->kind, ErrorKind::ParseFailed);
    QVERIFY(!fact.value);
}

void TstProviders::failuresKeepTheirErrorKind_data()
{
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<int>("kind");
    QTest::addColumn<QString>("words");
    QTest::newRow("too slow") << 124 << int(ErrorKind::Timeout)
                              << QStringLiteral("timed out on hautbois");
    QTest::newRow("absent") << 127 << int(ErrorKind::CommandFailed)
                            << QStringLiteral("is not installed on hautbois");
    QTest::newRow("killed") << 137 << int(ErrorKind::CommandFailed)
                            << QStringLiteral("was killed on hautbois");
}

void TstProviders::failuresKeepTheirErrorKind()
{
    QFETCH(int, exitCode);
    QFETCH(int, kind);
    QFETCH(QString, words);
    for (const char *probe : {"net", "cman-status", "vgs", "iscsi-sessions", "clusterconf"}) {
        const FactSummary fact
            = onlyFactOf(answer(QString::fromLatin1(probe), "half an ans", exitCode));
        QVERIFY(fact.error);
        QCOMPARE(int(fact.error->kind), kind);
        QVERIFY2(rendered(fact.error->what).contains(words),
                 qPrintable(rendered(fact.error->what)));
        QVERIFY(!fact.value);
    }
}

void TstProviders::stoppedDaemonsAreNamedInTheError_data()
{
    QTest::addColumn<QString>("probe");
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<QByteArray>("errors");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *probe, int exitCode, const char *errors, const char *words) {
        QTest::newRow(probe) << QString::fromLatin1(probe) << exitCode << QByteArray(errors)
                             << QString::fromLatin1(words);
    };
    row("cman-status", 1, "cman_tool: Cannot open connection to cman, is it running ?\n",
        "cman is not responding on hautbois");
    row("cman-nodes", 1, "", "cman is not responding on hautbois");
    row("fence-domain", 1, "", "hautbois is not in the fence domain, or fenced is not running");
    row("clustat", 1, "Could not connect to CMAN: No such file or directory\n",
        "clustat cannot query cman on hautbois");
    row("drbd", 1, "cat: /proc/drbd: No such file or directory\n",
        "DRBD is not loaded on hautbois");
    row("drbd-names", 10, "drbd.conf:1: Parse error\n",
        "drbdadm cannot list the resources on hautbois");
    row("drbd-config", 1, "cannot read /etc/drbd.conf\n",
        "Cannot read the DRBD configuration on hautbois");
    row("drbd-generations", 10, "drbd.conf:1: Parse error\n",
        "drbdadm cannot read the generation identifiers on hautbois");
    row("drbd-log", 1, "", "The kernel log of hautbois cannot be read");
    row("vgs", 5, "  Volume group reeds not found\n", "LVM cannot read its volumes on hautbois");
    row("iscsi-sessions", 20, "iscsiadm: can not connect to iSCSI daemon\n",
        "open-iscsi is not responding on hautbois");
    row("iscsi-targets", 107, "tgtadm: failed to send request hdr to tgt daemon\n",
        "tgtd is not responding on hautbois");
    row("vmlist", 1, "cat: /etc/pve/.vmlist: No such file or directory\n",
        "/etc/pve/.vmlist cannot be read on hautbois");
    row("boot-guests", 1, "cd: can't cd to /etc/pve/nodes\n",
        "Cannot read the guest configuration files on hautbois");
    row("guest-storage", 1, "cd: can't cd to /etc/pve\n",
        "Cannot read the guest configuration files on hautbois");
    row("qm-list", 255, "ipcc_send_rec failed: Connection refused\n",
        "qm cannot list the guests of hautbois");
    row("clusterconf", 1, "cat: /etc/pve/cluster.conf: No such file or directory\n",
        "Cannot read cluster.conf on hautbois");
}

void TstProviders::stoppedDaemonsAreNamedInTheError()
{
    QFETCH(QString, probe);
    QFETCH(int, exitCode);
    QFETCH(QByteArray, errors);
    QFETCH(QString, words);
    const FactSummary fact = onlyFactOf(answer(probe, "", exitCode, errors));
    QVERIFY(fact.error);
    QCOMPARE(fact.error->kind, ErrorKind::CommandFailed);
    QCOMPARE(rendered(fact.error->what), words);
    QCOMPARE(fact.error->detail, QString::fromUtf8(errors.trimmed()));
    QVERIFY(!fact.value);
}

void TstProviders::aMissingReplyKeepsItsError()
{
    ProbeResult result = answer(QStringLiteral("iscsi-sessions"), {}, 21);
    result.error = Error{ErrorKind::Timeout, message("no answer"), QStringLiteral("channel")};
    QVERIFY(onlyFactOf(result).error == result.error);
}

void TstProviders::havingNoIscsiSessionIsNotAnError()
{
    const ProbeResult result
        = answer(QStringLiteral("iscsi-sessions"), {}, 21, "iscsiadm: No active sessions.\n");
    const std::optional<IscsiSessions> sessions = valueOf<IscsiSessions>(patchOf(result));
    QVERIFY(sessions);
    QVERIFY(sessions->isEmpty());
}

void TstProviders::secretsOfStderrAreMasked()
{
    const FactSummary fact = onlyFactOf(
        answer(QStringLiteral("vgs"), {}, 5, "warning\nagent said password=hunter2 is wrong\n"));
    QVERIFY(fact.error);
    QVERIFY(fact.error->detail.startsWith(QStringLiteral("agent said")));
    QVERIFY(!fact.error->detail.contains(QStringLiteral("hunter2")));
}

void TstProviders::configurationSecretsAreOmitted()
{
    const QByteArray text
        = "<cluster name=\"a\" config_version=\"1\"><fencedevices>"
          "<fencedevice name=\"b\" passwd=\"hunter2\"/></fencedevices>%</cluster>";
    const QString probe = QStringLiteral("clusterconf");
    const std::optional<ClusterConfig> config
        = valueOf<ClusterConfig>(patchOf(answer(probe, QByteArray(text).replace('%', ""))));
    QVERIFY(config);
    QCOMPARE(config->fenceDevices.at(0).name, QStringLiteral("b"));
    QVERIFY(config->fenceDevices.at(0).login.isEmpty());
    const FactSummary broken = onlyFactOf(answer(probe, QByteArray(text).replace('%', "<")));
    QVERIFY(broken.error);
    QVERIFY(!broken.error->detail.contains(QStringLiteral("hunter2")));
}

BINOME_TEST(TstProviders)
#include "tst_providers.moc"
