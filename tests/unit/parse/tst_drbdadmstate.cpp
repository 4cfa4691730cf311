// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/drbdadmstate.h"

#include "core/parse/procdrbd.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstDrbdadmState : public QObject
{
    Q_OBJECT
private slots:
    void agreesWithProcDrbdOnEveryState()
    {
        const auto connections = QList(enumWords<DrbdConnection>.begin() + 2, // after Unconfigured
                                       enumWords<DrbdConnection>.end());
        const auto disks = QList(enumWords<DiskState>.begin() + 1, enumWords<DiskState>.end());
        for (const QByteArray connection : connections) {
            for (const QByteArray disk : disks) {
                const QByteArray both = disk + "/Outdated";
                const Expected<DrbdStatus> proc = parseDrbdStatus(
                    QByteArray(" 0: cs:" + connection + " ro:Secondary/Primary ds:" + both
                               + " C r-----\n    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 "
                                 "ap:0 ep:1 wo:b oos:0\n"));
                QVERIFY(proc);
                const DrbdResource volume = proc->resources.constFirst();
                const DrbdPeer &peer = volume.peers.constFirst();
                const DrbdadmState expected{.connection = peer.connection,
                                            .role = volume.role,
                                            .peerRole = peer.role,
                                            .disk = volume.disk,
                                            .peerDisk = peer.disk};
                const QByteArray printed = connection + "\nSecondary/Primary\n" + both + '\n';
                QCOMPARE(parseDrbdadmStates(QString::fromLatin1(printed)), QList{expected});
            }
        }
    }

    void onlyTwoConnectedUpToDateDisksAreInSync_data()
    {
        QTest::addColumn<QString>("printed");
        QTest::addColumn<QList<bool>>("inSync");
        const auto row = [](const char *printed, const QList<bool> &inSync) {
            QTest::addRow("'%s'", printed) << QString::fromLatin1(printed) << inSync;
        };
        row("Connected Primary/Primary UpToDate/UpToDate", {true});
        row("VerifyS Primary/Primary UpToDate/UpToDate", {true});
        row("Connected Primary UpToDate/UpToDate UpToDate/Inconsistent", {true, false});
        row("Connected SyncSource UpToDate/UpToDate UpToDate/UpToDate", {true, false});
        row("Connected Connected Connected UpToDate/UpToDate UpToDate/UpToDate",
            {true, true, false});
        row("Ahead Primary/Secondary UpToDate/UpToDate", {false});
        row("Connecting Primary UpToDate/DUnknown", {false});
        row("Connected Primary/Primary NewState/UpToDate", {false});
        row("UpToDate/UpToDate", {false});
        row("Connected UpToDate", {false});
        row("Unconfigured", {false});
        row("", {false});
    }
    void onlyTwoConnectedUpToDateDisksAreInSync()
    {
        QFETCH(QString, printed);
        QList<bool> found;
        for (const DrbdadmState &volume : parseDrbdadmStates(printed))
            found << volume.isInSync();
        QTEST(found, "inSync");
    }
};

BINOME_TEST(TstDrbdadmState)
#include "tst_drbdadmstate.moc"
