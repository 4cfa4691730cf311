// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/setup/blockertable.h"
#include "tests/unit/setup/pve3sample.h"

#include <QTest>

using namespace Core;
using namespace BlockerTable;
using namespace Qt::StringLiterals;
using SetupSample::n1;
using SetupSample::n2;
using SetupSample::qs;

namespace
{
Change clusterConfEdit(const QByteArray &before, const QByteArray &after)
{
    return [=](SetupState &state) {
        const QByteArray conf = state.of(n1).decoded("cluster-conf").replace(before, after);
        Pve3Sample::setBoth(state, "cluster-conf " + conf.toBase64());
    };
}

void removeSecondFenceMethod(SetupState &state)
{
    const QByteArray conf = state.of(n1).decoded("cluster-conf");
    const qsizetype start = conf.lastIndexOf("<fence>");
    clusterConfEdit(conf.sliced(start, conf.lastIndexOf("</fence>") - start), "<fence>")(state);
}

Change secondBmcAt(const char *address)
{
    return [=](SetupState &state) { state.spec.nodes[1].bmcHost = QString::fromUtf8(address); };
}

Change clusterSetting(const char *key, const char *value)
{
    return [=](SetupState &state) {
        state.spec.settings.given[QLatin1StringView(key)] = QString::fromUtf8(value);
    };
}

// Setup did not create the fence devices.
SetupState fencedByHand()
{
    return changed(Pve3Sample::fenced(), factsOnBoth("record-fencing\nrecord-fence-test"));
}
} // namespace

class TstPve3Blockers : public QObject
{
    Q_OBJECT
private slots:
    void cluster_data()
    {
        addColumn();
        const SetupState installed = Pve3Sample::installed();
        addRow("setup.same", "servers", installed, factsOnBoth("boot-id 1"), "the same server");
        const auto named = [](qsizetype length) -> Change {
            return [=](SetupState &state) { state.spec.clusterName = QString(length, u'a'); };
        };
        addRow("setup.cluster.name", "cluster", changed(installed, named(15)), named(16),
               "too long");
        const SetupState oneStopped = changed(Pve3Sample::fenced(), facts(n2, "cman"));
        addRow("setup.cluster.cold", "cluster", oneStopped, facts(n1, "cman"),
               "would fence the other");
        const QByteArray alone
            = oneStopped.of(n1).decoded("cman").replace("\nNodes: 2", "\nNodes: 1");
        addRow("setup.cluster.apart", "cluster", oneStopped,
               factsOnBoth("cman " + alone.toBase64()), "multicast");
    }
    void cluster() { verifyRow(); }

    void bmcs_data()
    {
        addColumn();
        const SetupState pair = Pve3Sample::clustered();
        addRow("setup.bmc.missing", "fencing", pair, secondBmcAt(""), "the BMC of n2");
        addRow("setup.bmc.taken", "fencing", pair, secondBmcAt("192.0.2.1"),
               "192.0.2.1 is already");
        addRow("setup.bmc.taken", "fencing", pair, secondBmcAt("192.0.2.3"),
               "192.0.2.3 is already");
        addRow("setup.bmc.taken", "fencing", pair, secondBmcAt("198.51.100.1"),
               "198.51.100.1 is already");
        const auto usersUpTo = [](int last) {
            QByteArray lines;
            for (int slot = 2; slot <= last; ++slot)
                lines += "bmc-user " + QByteArray::number(slot) + " user\n";
            return facts(n2, lines);
        };
        addRow("setup.bmc.full", "fencing", changed(pair, usersUpTo(9)), usersUpTo(10),
               "n2 has no free user slot");
        addRow("setup.bmc.users", "fencing", pair, facts(n2, "bmc-user"),
               "n2 did not list its users");
    }
    void bmcs() { verifyRow(); }

    void fencing_data()
    {
        addColumn();
        addRow("setup.conf", "fencing", Pve3Sample::clustered(),
               clusterConfEdit("\"n2\"", "\"n2.example.org\""), "n2");
        const SetupState fenced = Pve3Sample::fenced();
        addRow("setup.fence.differs", "fencing", fenced, secondBmcAt("192.0.2.99"),
               "address of n2 differs");
        addRow("setup.fence.boot", "fencing", changed(fenced, facts(n1, "record-fence-test")),
               facts(n2, "boot-id"), "n2 reports no boot ID");
        addRow("setup.fence.none", "fencing", fencedByHand(), removeSecondFenceMethod,
               "can fence n2");
        addRow("setup.fence.others", "undo fencing", fenced,
               clusterConfEdit("</fencedevices>",
                               R"(<fencedevice name="apc" agent="fence_apc"/></fencedevices>)"),
               "other fence devices");
    }
    void fencing() { verifyRow(); }

    void secondFencing_data()
    {
        addColumn();
        const char *stage = "second-fencing";
        const SetupState pair = withPdu(Pve3Sample::fenced());
        addRow("setup.pdu.missing", stage, pair, secondNodeSetting("pduOutlet", ""),
               "outlet of n2");
        addRow("setup.pdu.agent", stage, pair, facts(n1, "pdu-agent"), "not installed on n1");
        addRow("setup.pdu.options", stage, changed(pair, clusterSetting("pduOptions", "ssh=1")),
               clusterSetting("pduOptions", "ssh=1 name=a"), "must not contain");
        addRow("setup.pdu.levels", stage, pair,
               clusterConfEdit("</fencedevices>",
                               R"(<fencedevice name="pdu-n2" agent="fence_apc"/></fencedevices>)"),
               "n2 already has");
        const SetupState loggedIn = changed(pair, factsOnBoth("pdu-login n1\npdu-login n2"));
        addRow("setup.pdu.password", stage, loggedIn, facts(n1, "pdu-login n1"), "password of n2",
               {});
        addRow("setup.fence.boot", stage, loggedIn, facts(n2, "boot-id"), "n2 reports no boot ID");
    }
    void secondFencing() { verifyRow(); }

    void quorumDisk_data()
    {
        addColumn();
        const char *stage = "quorum-server";
        const SetupState pair = Pve3Sample::fenced();
        addRow("setup.apt", stage, pair, facts(qs, "program"), "qs has no apt-get");
        addRow(
            "setup.quorum.address", stage, pair,
            [](SetupState &state) { state.spec.quorumAddress = u"2001:db8::3"_s; },
            "instead of 2001:db8::3");
        addRow("setup.quorum.fencing", stage, pair, factsOnBoth("fence-victims 1"), "is pending");
    }
    void quorumDisk() { verifyRow(); }

    void storageAndGuest_data()
    {
        addColumn();
        const SetupState pair = Pve3Sample::fenced();
        const Change forgetLink = [](SetupState &state) {
            for (SetupNode &node : state.spec.nodes)
                node.replicationAddress.clear();
        };
        addRow("setup.drbd.link", "storage", pair, forgetLink, "replication addresses");
        addRow("setup.drbd.storage", "storage", pair, factsOnBoth("storage drbd2"),
               "already exists");
        addRow("setup.lvm.conf", "storage", pair, facts(n2, "lvm-conf"), "lvm.conf on n2");
        const SetupState withImage = changed(
            changed(Pve3Sample::replicated(), clusterSetting("guestImage", "/srv/a.qcow2")),
            factsOnBoth("guest-image yes\nimage-compare yes"));
        addRow("setup.guest.compare", "guest", withImage, facts(n1, "image-compare"),
               "qemu-img on n1");
    }
    void storageAndGuest() { verifyRow(); }
};

BINOME_TEST(TstPve3Blockers)
#include "tst_pve3blockers.moc"
