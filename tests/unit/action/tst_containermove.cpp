// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/stacks.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// 105 is a container that runs on pve1.
ClusterSnapshot withContainer105(const QByteArray &disks, bool managed = false)
{
    PvePair pair;
    pair.running[0] = "100\n105\n";
    pair.storage = disks;
    ClusterSnapshot now = pair.snapshot();
    for (const NodeName &node : {pve1, pve2}) {
        Machine &machine = now.machines[node];
        *machine.placements.value << VmPlacement{105, pve1, true};
        for (qsizetype i = 0; managed && i < machine.ha.value->services.size(); ++i) {
            HaService &service = machine.ha.value->services[i];
            if (service.name == ServiceName(u"vm:100"_s)) {
                service.name = ServiceName(u"ct:105"_s);
                service.guest = 105;
            }
        }
    }
    return now;
}
const QByteArray shared = "storage.cfg:nfs: shared\n"
                          "nodes/pve1/lxc/105.conf:rootfs: shared:vm-105-disk-0,size=8G\n";

ActionPlan planForContainer(VerbKind kind, const ClusterSnapshot &now)
{
    Verb verb;
    verb.kind = kind;
    verb.vmid = 105;
    return planVerb(verb, now);
}

QStringList previews(const ActionPlan &plan)
{
    QStringList all;
    for (const Step &step : plan.steps)
        all << step.info.preview;
    return all;
}

const Finding *findPlanFinding(const ActionPlan &plan, const char *id)
{
    for (const Finding &finding : plan.findings) {
        if (finding.id == QLatin1StringView(id))
            return &finding;
    }
    return nullptr;
}
const QString question
    = u"pvesh get /nodes/pve1/lxc/105/migrate --target pve2 --output-format json"_s;
} // namespace

// LXC cannot migrate a running container.
class TstContainerMove : public QObject
{
    Q_OBJECT
private slots:
    void thePlanAnnouncesTheContainerOutage();
    void anHaContainerIsRelocatedWithAnOutage();
    void localDisksLengthenTheOutage();
    void aMissingStorageBlocksTheMove();
    void aContainerCannotBeReset();
};

void TstContainerMove::thePlanAnnouncesTheContainerOutage()
{
    const ActionPlan plan = planForContainer(VerbKind::Migrate, withContainer105(shared));
    QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
    QCOMPARE(previews(plan), QStringList({question, u"pct migrate 105 pve2 --restart"_s}));
    QCOMPARE(plan.impact().harm, Harm::Outage);
    QCOMPARE(plan.confirmation.kind, ConfirmationKind::TypeName);
    QVERIFY(!findPlanFinding(plan, "migrate.copied"));
    FakeShell shell(withContainer105(shared));
    shell.answers[question] = {255, {}, "no 'get' handler for it\n", {}}; // before 9.0
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
}

void TstContainerMove::anHaContainerIsRelocatedWithAnOutage()
{
    const ActionPlan plan = planForContainer(VerbKind::Migrate, withContainer105(shared, true));
    QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
    QCOMPARE(previews(plan), QStringList({question, u"ha-manager relocate ct:105 pve2"_s}));
    QCOMPARE(plan.impact().harm, Harm::Outage);
}

void TstContainerMove::localDisksLengthenTheOutage()
{
    const ActionPlan plan = planForContainer(
        VerbKind::Migrate,
        withContainer105("storage.cfg:zfspool: local-zfs\n"
                         "nodes/pve1/lxc/105.conf:rootfs: local-zfs:subvol-105-disk-0,size=8G\n"));
    QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
    const Finding *copied = findPlanFinding(plan, "migrate.copied");
    QVERIFY(copied && copied->severity == Severity::Warning);
    QVERIFY(logText(copied->text).endsWith(u"local-zfs"_s));
}

void TstContainerMove::aMissingStorageBlocksTheMove()
{
    const ActionPlan plan = planForContainer(
        VerbKind::Migrate,
        withContainer105("storage.cfg:zfspool: fast\nstorage.cfg:\tnodes pve1\n"
                         "nodes/pve1/lxc/105.conf:rootfs: fast:subvol-105-disk-0,size=8G\n"));
    QVERIFY(plan.blocked() && plan.steps.empty());
    QVERIFY2(findPlanFinding(plan, "migrate.storage"), PvePair::planSummaryText(plan).constData());
}

void TstContainerMove::aContainerCannotBeReset()
{
    const ActionPlan plan = planForContainer(VerbKind::ResetGuest, withContainer105(shared));
    QVERIFY2(findPlanFinding(plan, "guest.container"), PvePair::planSummaryText(plan).constData());
    QVERIFY(plan.steps.empty());
}

BINOME_TEST(TstContainerMove)
#include "tst_containermove.moc"
