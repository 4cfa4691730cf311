// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confchanges.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confrecipes.h"
#include "tests/corelab/guestping.h"
#include "tests/testmain.h"
#include "tests/windowlab/actingwindow.h"

#include <QSpinBox>

using namespace Gui;
using namespace Testing;
using namespace Qt::StringLiterals;

// The first tests that a team runs on a new cluster, in order and from one window: a node is fenced
// and returns, a guest migrates to the other node and back, another is put under HA, and then its
// node loses power.
class TstCommissioning : public QObject
{
    Q_OBJECT
private slots:
    void fencesMigratesEnablesHaAndFailsOver();

private:
    static bool bothReplicasConnected(OpenLab &lab);
    static bool isUnderHa(OpenLab &lab, int vmid);
    static void fence(ActingWindow &acting);
    static void migrateThereAndBack(ActingWindow &acting);
    static void putUnderHa(ActingWindow &acting, int vmid);
    static void verifyFailover(ActingWindow &acting, int vmid);
};

bool TstCommissioning::bothReplicasConnected(OpenLab &lab)
{
    return OpenLab::within([&] {
        return lab.replication(u"node1"_s) == Core::DrbdConnection::Connected
            && lab.replication(u"node2"_s) == Core::DrbdConnection::Connected
            && Core::healthOf(*lab.snapshot()).data.state == Core::VerdictState::Ok;
    });
}

bool TstCommissioning::isUnderHa(OpenLab &lab, int vmid)
{
    const auto reportedHa = lab.machine(u"node1"_s).ha.value.value_or(Core::HaStatus());
    return std::any_of(reportedHa.services.cbegin(), reportedHa.services.cend(),
                       [vmid](const Core::HaService &service) {
                           return service.name.text() == u"pvevm:%1"_s.arg(vmid)
                               && service.state == Core::ServiceState::Started;
                       });
}

void TstCommissioning::fence(ActingWindow &acting)
{
    acting.window().selection().select(machineSubject(Core::NodeName(u"node2"_s)));
    ActionSheet *sheet = acting.choose(ActionId::Fence);
    QVERIFY2(sheet, qPrintable(acting.why()));
    QVERIFY2(acting.confirm(*sheet, u"to see that it works"_s), qPrintable(acting.why()));
    QVERIFY(ActingWindow::closed(sheet));
    QVERIFY(bothReplicasConnected(acting.lab()));
}

void TstCommissioning::migrateThereAndBack(ActingWindow &acting)
{
    GuestPing ping(acting.lab(), 100);
    QVERIFY(ping.answers());
    for (const QString &node : {u"node2"_s, u"node1"_s}) {
        acting.drag(100, node);
        ActionSheet *sheet = acting.sheet();
        QVERIFY(sheet);
        QVERIFY2(acting.confirm(*sheet, {}), qPrintable(acting.why()));
        QCOMPARE(acting.hostsOf(100), QStringList{node});
        QVERIFY(ActingWindow::closed(sheet));
    }
    QVERIFY(ping.answers());
    qInfo("longest ping outage of guest 100, both ways: %lld ms", ping.longestSilence());
}

void TstCommissioning::putUnderHa(ActingWindow &acting, int vmid)
{
    QVERIFY(!isUnderHa(acting.lab(), vmid));
    acting.window().showPanel(u"configuration"_s);
    ConfPanel &panel = *acting.window().configuration();
    QVERIFY(OpenLab::within([&] { return panel.isOpen() && panel.isValidated(); }));
    auto *recipe
        = static_cast<ConfRecipeDialog *>(panel.openRecipe(ConfRecipeId::GuestUnderHa, vmid));
    QVERIFY(recipe);
    QVERIFY2(recipe->recipe().has_value(), qPrintable(recipe->refusal()));
    recipe->accept();
    QVERIFY(OpenLab::within([&] { return panel.isValidated(); }));
    panel.activate();
    QVERIFY2(panel.activationDisabledReason().isEmpty(),
             qPrintable(panel.activationDisabledReason()));
    ActionSheet *sheet = acting.sheet();
    QVERIFY(sheet);
    QVERIFY2(acting.confirm(*sheet, u"it is to survive its node"_s), qPrintable(acting.why()));
    QVERIFY(ActingWindow::closed(sheet));
    QVERIFY(OpenLab::within([&] { return isUnderHa(acting.lab(), vmid); }));
}

void TstCommissioning::verifyFailover(ActingWindow &acting, int vmid)
{
    QCOMPARE(acting.hostsOf(vmid), QStringList{u"node2"_s});
    QVERIFY2(acting.lab().lab({u"do"_s, u"power-cut"_s, u"node2"_s}),
             acting.lab().lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return acting.hostsOf(vmid).contains(u"node1"_s); }));
    GuestPing ping(acting.lab(), vmid);
    QVERIFY(ping.answers());
}

void TstCommissioning::fencesMigratesEnablesHaAndFailsOver()
{
    ActingWindow acting;
    QVERIFY2(acting.up(5), acting.lab().lastOutput().constData());
    fence(acting);
    if (QTest::currentTestFailed())
        return;
    migrateThereAndBack(acting);
    if (QTest::currentTestFailed())
        return;
    const int outsideHa = 103;
    putUnderHa(acting, outsideHa);
    if (QTest::currentTestFailed())
        return;
    verifyFailover(acting, outsideHa);
}

BINOME_TEST(TstCommissioning)
#include "tst_commissioning.moc"
