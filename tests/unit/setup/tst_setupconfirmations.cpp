// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/actionoptions.h"
#include "core/ctl/commands/setup.h"
#include "core/ctl/setupconfirmations.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/setup/drbdpairsample.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QString lackingConfirmations(const SetupState &state, const QStringList &given = {})
{
    QList<StageStatus> stages;
    for (const Stage &stage : platformOf(state).stages)
        stages << StageStatus{.stage = &stage, .report = checkStage(stage, state)};
    return Ctl::missingConfirmationsText(stages, state, given).section(u'\n', 1).simplified();
}

Expected<Approval> approvalOfNewGuest(const QString &options)
{
    const Ctl::CommandLine line(Ctl::setupSubcommand(), (u"c apply "_s + options).split(u' '));
    return Ctl::obtainApproval(StagePlans::planOf(u"guest"_s, SetupSample::drbdPair("storage")),
                               Ctl::actionOptionsOf(line));
}
} // namespace

class TstSetupConfirmations : public QObject
{
    Q_OBJECT
private slots:
    void everyLaterConfirmationIsKnownBeforeTheClusterExists()
    {
        SetupState state = SetupSample::drbdPair("disks");
        for (const NodeName &node : state.spec.nodeNames()) {
            state.surveys[node].corosyncConf.clear();
            StagePlans::setFact(state, node, "fence-test", {});
            StagePlans::setFact(state, node, "disk-serial", u"S"_s + node.text());
        }
        QCOMPARE(
            lackingConfirmations(state),
            u"fencing --confirm n1 --confirm n2 storage --confirm 'Sn1 Sn2' guest --confirm vm1 drill --confirm n1 --confirm n2"_s);
        QCOMPARE(lackingConfirmations(state, {u"n1"_s, u"n2"_s, u"Sn1 Sn2"_s}),
                 u"guest --confirm vm1"_s);
        QCOMPARE(lackingConfirmations(state, {u"n1"_s, u"n2"_s, u"Sn1 Sn2"_s, u"vm1"_s}),
                 QString());
    }

    void fenceTestsNeedTheirTextOnlyBesideAnotherOne()
    {
        QCOMPARE(lackingConfirmations(SetupSample::state("bare")), QString());
        QCOMPARE(lackingConfirmations(SetupSample::state("bare"), {u"n2"_s}),
                 u"fencing --confirm n1"_s);
    }

    void proxmoxListsItsJoinDisksAndDrill()
    {
        const QString disks = PveSample::Pair("cluster").plan("storage").confirmation.expected;
        QCOMPARE(
            lackingConfirmations(PveSample::Pair("bare")),
            u"cluster --confirm pve2 storage --confirm '%1' drill --confirm pve1 --confirm pve2"_s
                .arg(disks));
        QCOMPARE(lackingConfirmations(PveSample::Pair("complete")), QString());
    }

    void eachPlanTakesItsOwnText()
    {
        QCOMPARE(approvalOfNewGuest(u"--yes --confirm a --confirm vm1 --confirm b"_s).value().typed,
                 u"vm1"_s);
        QCOMPARE(approvalOfNewGuest(u"--yes --confirm a --confirm b"_s).value().typed, u"b"_s);
    }

    void aNewGuestOverridesNoSafeguard()
    {
        const Expected<Approval> approval = approvalOfNewGuest(u"--yes"_s);
        QVERIFY(!approval);
        QCOMPARE(approval.error().kind, ErrorKind::Refused);
        QVERIFY(logText(approval.error().what).contains(u"requires a typed confirmation"));
    }
};

BINOME_TEST(TstSetupConfirmations)
#include "tst_setupconfirmations.moc"
