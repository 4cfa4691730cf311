// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/probechannel.h"

using namespace Core;
using namespace Qt::StringLiterals;

// The HA daemons of an idle Proxmox VE node write to pmxcfs every few seconds.
class TstPveTraces : public QObject
{
    Q_OBJECT
private slots:
    void theJournalTriggersAPollButHaHeartbeatsDoNot()
    {
        const QString database = u"/var/lib/pve-cluster/config.db-wal"_s;
        const QString journal = u"/var/log/journal/node/system.journal"_s;
        const Testing::Box node;
        node.write(database, "1");
        node.write(journal, "1");
        QList<Probe> probes;
        for (const char *id : {"pve-ha", "vmlist", "pve-versions"}) {
            probes << ProbeTests::probe(id, "echo");
            probes.last().traces = Testing::probeOf(QLatin1String(id), node.root()).value().traces;
            probes.last().traces.files.replaceInStrings(u"%m"_s, u"node"_s);
        }
        // This probe is reported last, which shows that the reader has handled the heartbeat.
        probes << ProbeTests::probe("control", "echo");
        probes.last().traces.files << node.root() + database;
        ProbeTests::Channel channel(probes);
        QList<int> triggered;
        connect(channel.stream.get(), &ProbeStream::moved, this,
                [&triggered](int index) { triggered << index; });
        QVERIFY(channel.ready());
        channel.stream->ask({0, 1, 2, 3}, false);
        QVERIFY(channel.answers(4));

        node.write(database, "12");
        QTRY_COMPARE(triggered, QList<int>{3});
        node.write(journal, "12");
        QTRY_COMPARE(triggered, (QList<int>{3, 0, 1, 2}));
    }

    void aMissingQdeviceVoteIsNeverCached()
    {
        const Testing::Box node;
        node.write(u"/var/log/corosync/corosync.log"_s, "1");
        QList<Probe> probes{ProbeTests::uniqueProbe("granted"), ProbeTests::uniqueProbe("missing")};
        probes[0].script.prepend("echo '1 1  A,V,NMW n1 (local)'; ");
        probes[1].script.prepend("echo '1 1 A,NV,NMW n1 (local)'; ");
        for (Probe &probe : probes)
            probe.traces = Testing::probeOf(u"corosync-quorum"_s, node.root()).value().traces;
        ProbeTests::Channel channel(probes);
        QVERIFY(channel.ready());
        QVERIFY(!channel.isCached(1)); // its traces now settle before those of the other probe
        QVERIFY(channel.becomesCached(0));
        QVERIFY(!channel.isCached(1));
        QVERIFY(!channel.isCached(1));
    }
};

BINOME_TEST(TstPveTraces)
#include "tst_pvetraces.moc"
