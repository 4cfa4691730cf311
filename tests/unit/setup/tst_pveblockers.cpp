// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/setup/blockertable.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace BlockerTable;
using namespace Qt::StringLiterals;
using PveSample::Pair;
using Testing::pve1;
using Testing::pve2;

namespace
{
// Appends to an encoded fact on both nodes.
Change moreLines(const char *fact, const QByteArray &lines)
{
    return [=](SetupState &state) {
        const QByteArray text = state.of(pve2).decoded(fact) + lines;
        factsOnBoth(fact + (' ' + text.toBase64()))(state);
    };
}

// pve1 has created the cluster with two links, and pve2 has not joined it.
SetupState foundedWithTwoLinks()
{
    SetupState state = Pair("bare");
    state.surveys[pve1].corosyncConf
        = "totem {\n cluster_name: duo\n}\nnodelist {\n node {\n  name: pve1\n  nodeid: 1\n"
          "  ring0_addr: 192.0.2.1\n  ring1_addr: 198.51.100.1\n }\n}\n";
    return state;
}

// pve1 was reinstalled, and has lost the pool tank.
SetupState reinstalledWithoutPools()
{
    Pair pair("complete");
    pair.surveys[pve1] = Pair("bare").of(pve1);
    pair.surveys[pve2].quorum->nodes.resize(1);
    pair.fact(pve2, "pmxcfs-online", "1").fact(pve2, "zpool", "tank ONLINE\nfast ONLINE");
    pair.fact(pve2, "dataset-properties", "tank off /tank\nfast off /fast");
    return pair;
}
} // namespace

class TstPveBlockers : public QObject
{
    Q_OBJECT
private slots:
    void cluster_data()
    {
        addColumn();
        const Change forgetLink = [](SetupState &state) {
            for (SetupNode &node : state.spec.nodes) {
                node.replicationAddress.clear();
                node.replicationInterface.clear();
            }
        };
        addRow("setup.pve.links", "cluster", foundedWithTwoLinks(), forgetLink,
               "on pve1 has two links");
        addRow("setup.replace.pools", "replace-node", reinstalledWithoutPools(),
               moreLines("storages", "storage.cfg:zfspool: fast\nstorage.cfg:\tpool fast\n"),
               "pve1 lacks several pools: tank, fast");
    }
    void cluster() { verifyRow(); }

    void guest_data()
    {
        addColumn();
        const SetupState pair = Pair("complete");
        addRow("setup.guest.ignored", "guest", pair,
               factsOnBoth("ha-resources " + QByteArray("vm: 100\n\tstate ignored\n").toBase64()),
               "ha-manager set vm:100");
        addRow("setup.guest.files", "guest", pair, moreLines("guest-files", "Input/output error\n"),
               "storage.cfg");
    }
    void guest() { verifyRow(); }
};

BINOME_TEST(TstPveBlockers)
#include "tst_pveblockers.moc"
