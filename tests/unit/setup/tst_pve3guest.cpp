// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/setup/pve3sample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Pve3Sample;

class TstPve3Guest : public QObject
{
    Q_OBJECT

private slots:
    void anotherGuestIsNeverTouched()
    {
        SetupState state = replicated();
        QVERIFY(commandsOf("guest", state).contains(u"--virtio0 drbd1:32 "));
        setBoth(state, "guest 100");
        QCOMPARE(commandsOf("guest", state), u"setup.guest.taken"_s);
    }

    void haWaitsUntilTheCdIsRemoved()
    {
        SetupState state = replicated();
        setBoth(state,
                "guest 100\nrecord-guest-100 created\nguest-conf ide2: "
                "local:iso/a.iso,media=cdrom");
        QCOMPARE(commandsOf("guest", state), u"setup.guest.cdrom"_s);
        setBoth(state, "guest-conf ide2: none,media=cdrom");
        QVERIFY(commandsOf("guest", state).contains(u"<pvevm "));
    }

    void aGuestWaitsForReplicatedStorage()
    {
        SetupState state = replicated();
        setBoth(state, "r1-state StandAlone Primary/Unknown UpToDate/DUnknown");
        QCOMPARE(stateOf("guest", state), StageState::Waiting);
    }

    void aResumedImportIsConfirmedAndFindsItsOwnVolume()
    {
        SetupState state = replicated();
        state.spec.settings.given[u"guestImage"_s] = u"/srv/a.qcow2"_s;
        setBoth(state,
                "guest-image yes\nimage-compare yes\nguest 100\nrecord-guest-100 yes\nguest-conf "
                "name: vm1");
        QCOMPARE(planOf("guest", state).confirmation.expected, u"100"_s);
        const QString commands = commandsOf("guest", state);
        QVERIFY(commands.contains(u"qemu-img convert") && !commands.contains(u"disk-1"));
        setBoth(state, "guest-conf name: mail");
        QCOMPARE(commandsOf("guest", state), u"setup.guest.taken"_s);
    }

    void rgmanagerStartsFirstWhereTheGuestRuns()
    {
        for (const NodeName &host : {n1, n2}) {
            SetupState state = stateWithGuestUnderHa();
            setBoth(state, "rgmanager\nrunning");
            set(state, host, "running 100");
            const ActionPlan plan = planOf("guest", state);
            QCOMPARE(blockersOf(plan), QString());
            QCOMPARE(plan.steps.front().info.preview, host.text() + u"# service rgmanager start"_s);
            QCOMPARE(plan.steps.front().info.starts, (GuestStarts{.haGuests = true, .on = host}));
        }
    }

    void rgmanagerNeverRunsBesideAnUnsupervisedGuest()
    {
        SetupState onBoth
            = Pve3::stateAfterConfEdit(stateWithGuestUnderHa(), [](const Document &conf) {
                  return withGuestUnderHa(conf, 101);
              });
        setBoth(onBoth, "rgmanager");
        set(onBoth, n1, "running 101");
        QCOMPARE(commandsOf("guest", onBoth), u"setup.guest.twice"_s);

        SetupState notYetUnderHa = replicated();
        setBoth(notYetUnderHa, "guest 100\nrecord-guest-100 created");
        set(notYetUnderHa, n1, "rgmanager yes");
        set(notYetUnderHa, n2, "running 100");
        QCOMPARE(commandsOf("guest", notYetUnderHa), u"setup.guest.twice"_s);
    }

    void aStoppedGuestIsNotGreen()
    {
        SetupState state = stateWithGuestUnderHa();
        QCOMPARE(stateOf("guest", state), StageState::Done);
        set(state, n2, "running");
        QCOMPARE(stateOf("guest", state), StageState::Waiting);
    }

    void undoKeepsTheGuest()
    {
        SetupState state = stateWithGuestUnderHa();
        const QString commands = commandsOf("guest", state, StageDirection::Undo);
        QVERIFY2(commands.startsWith(u"n2# clusvcadm -d pvevm:100")
                     && commands.endsWith(u"n2# qm start 100\n"),
                 qPrintable(commands));
        QVERIFY(!commands.contains(u"destroy"));
        setBoth(state, "record-guest-100");
        QCOMPARE(commandsOf("guest", state, StageDirection::Undo), u"setup.nothing"_s);
    }

private:
    static SetupState stateWithGuestUnderHa()
    {
        SetupState state = Pve3::stateAfterConfEdit(
            replicated(), [](const Document &conf) { return withGuestUnderHa(conf, 100); });
        setBoth(state, "guest 100\nrecord-guest-100 created\nrgmanager yes");
        set(state, n2, "running 100");
        return state;
    }
};

BINOME_TEST(TstPve3Guest)
#include "tst_pve3guest.moc"
