// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/vm.h"
#include "core/stack/pacemaker/pacemakerrestore.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using PacemakerPair::n1;
using PacemakerPair::n2;
using PacemakerPair::Outputs;

namespace
{
const QByteArray onlineN2 = R"(id="2" online="true" standby="false")";

Outputs withSection(const QByteArray &xml)
{
    return Outputs().replace("<bans>", xml + "<bans>");
}

Outputs withBan(const QByteArray &id)
{
    return Outputs().replace(
        "<bans>", "<bans><ban id='" + id + "' resource='app' node='n2' weight='-1000000'/>");
}

Outputs withN2InStandby()
{
    return Outputs().replace(onlineN2, R"(id="2" online="true" standby="true")");
}

Outputs withoutPacemakerOnN2()
{
    Outputs outputs = Outputs().replace(onlineN2, R"(id="2" online="false" standby="false")");
    outputs.byNode[n2].remove(u"crm-mon"_s);
    return outputs;
}

Outputs withFenceOfN2At(const QByteArray &time)
{
    return withSection("<fence_history><fence_event action='reboot' target='n2' client='c' "
                       "origin='n1' status='success' delegate='n1' completed='2026-12-20 "
                       + time + "Z'/></fence_history>");
}

QByteArray failedStart(const QByteArray &resource, const QByteArray &node)
{
    return "<failure op_key='" + resource + "_start_0' node='" + node
        + "' exitstatus='error' exitreason='' exitcode='1' call='6' status='complete' "
          "interval='0' task='start'/>";
}

Outputs withAllResourcesStopped()
{
    static const QRegularExpression host(u"<node name=.n.. id=... cached=.true./>"_s);
    Outputs outputs;
    for (auto &ofNode : outputs.byNode)
        ofNode[u"crm-mon"_s] = QString::fromUtf8(ofNode[u"crm-mon"_s]).remove(host).toUtf8();
    for (const QByteArray &role : {"Started"_ba, "Promoted"_ba, "Unpromoted"_ba})
        outputs.replace("role=\"" + role + "\" active=\"true\"",
                        R"(role="Stopped" active="false")");
    return outputs;
}

ClusterSnapshot unreachable(ClusterSnapshot snapshot)
{
    for (Machine &machine : snapshot.machines)
        machine.contact.state = ContactState::Silent;
    return snapshot;
}

bool isVerifiedIn(const Step &step, const ClusterSnapshot &snapshot)
{
    Testing::FakeShell shell(snapshot);
    shell.patience = 5;
    return step.verify(shell).has_value();
}

struct Goal {
    Verb verb;
    QString command; // part of the step's preview
    Outputs before;
    Outputs after;
};
} // namespace

class TstPacemakerGoals : public QObject
{
    Q_OBJECT
private slots:
    void aStepIsDoneOnlyOnceItsEffectIsReported_data()
    {
        QTest::addColumn<Goal>("goal");
        const Outputs healthy;
        QTest::newRow("leave") << Goal{
            {VerbKind::LeaveCluster, n2}, u"stop pacemaker"_s, healthy, withoutPacemakerOnN2()};
        const Outputs onlyN2
            = Outputs().replace(R"(id="1" online="true")", R"(id="1" online="false")");
        Outputs neither = onlyN2;
        neither.byNode[n2].remove(u"crm-mon"_s);
        QTest::newRow("leave while the peer has not joined")
            << Goal{{VerbKind::LeaveCluster, n2}, u"stop pacemaker"_s, onlyN2, neither};
        QTest::newRow("join") << Goal{
            {VerbKind::JoinCluster, n2}, u"pacemaker"_s, withoutPacemakerOnN2(), healthy};
        QTest::newRow("end a standby")
            << Goal{{VerbKind::EndMaintenance, n2}, u"n2"_s, withN2InStandby(), healthy};
        QTest::newRow("fence again") << Goal{{VerbKind::Fence, n2},
                                             u"stonith_admin"_s,
                                             withFenceOfN2At("10:00:00"),
                                             withFenceOfN2At("11:00:00")};
        QTest::newRow("stop both nodes")
            << Goal{{VerbKind::StopBoth, n1}, u"--update on"_s, healthy, withAllResourcesStopped()};
        const int app = idFromGuestName(u"app"_s);
        QTest::newRow("clear the bans") << Goal{{.kind = VerbKind::ClearBans, .vmid = app},
                                                u"--clear"_s,
                                                withBan("cli-ban-app-on-n2"),
                                                healthy};
    }
    void aStepIsDoneOnlyOnceItsEffectIsReported()
    {
        QFETCH(const Goal, goal);
        const ActionPlan plan = planVerb(goal.verb, goal.before.snapshot());
        const auto step = std::ranges::find_if(plan.steps, [&goal](const Step &candidate) {
            return candidate.info.preview.contains(goal.command);
        });
        QVERIFY2(step != plan.steps.end(), qPrintable(logText(plan.findings.value(0).text)));
        QVERIFY(!isVerifiedIn(*step, goal.before.snapshot()));
        QVERIFY(!isVerifiedIn(*step, unreachable(goal.before.snapshot())));
        ClusterSnapshot slow = goal.before.snapshot();
        for (Machine &machine : slow.machines)
            machine.pacemaker.error = Error{ErrorKind::Timeout, message("No reply")};
        QVERIFY(!isVerifiedIn(*step, slow));
        QVERIFY(isVerifiedIn(*step, goal.after.snapshot()));
    }

    void anUnfitNodeIsNotAdmitted()
    {
        const auto refusalIn = [](const Outputs &outputs) {
            Testing::FakeShell shell(outputs.snapshot());
            shell.patience = 5;
            const Expected<void> admitted = admitOnceFit(shell, n2);
            return admitted || !shell.sent.isEmpty() ? QString() : logText(admitted.error().what);
        };
        QVERIFY(refusalIn(withN2InStandby()).contains(u"n2 has not joined"));
        QVERIFY(refusalIn(withoutPacemakerOnN2()).contains(u"n2 has not joined"));
        QVERIFY(refusalIn(withBan("drbd-fence-by-handler-r0")).contains(u"forbids promoting"));
    }

    void onlyTheFailuresOfAHeldNodeAndOfFenceDevicesAreCleared()
    {
        const QByteArray failures = "<failures>" + failedStart("app", "n2")
            + failedStart("web", "n1") + failedStart("fence-n2", "n1") + "</failures><bans>";
        Testing::FakeShell free(Outputs().replace("<bans>", failures).snapshot());
        QVERIFY(clearFailuresOfHeldNode(free, n2));
        QCOMPARE(free.sent, QStringList());
        Testing::FakeShell held(withBan("binome-new-app").replace("<bans>", failures).snapshot());
        QVERIFY(clearFailuresOfHeldNode(held, n2));
        QCOMPARE(held.sent,
                 (QStringList{u"n1# crm_resource --cleanup --resource app --node n2"_s,
                              u"n1# crm_resource --cleanup --resource fence-n2 --node n1"_s}));
    }
};

BINOME_TEST(TstPacemakerGoals)
#include "tst_pacemakergoals.moc"
