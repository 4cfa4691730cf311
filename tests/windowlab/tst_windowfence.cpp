// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/fenceplan.h"
#include "tests/testmain.h"
#include "tests/windowlab/actingwindow.h"

using namespace Gui;
using namespace Testing;
using namespace Qt::StringLiterals;

// Fences and powers on a node of a running lab from the window.
class TstWindowFence : public QObject
{
    Q_OBJECT
private slots:
    void fencedNodeLeavesAndRejoins();
    void nodeThatStaysOffIsPoweredOn();

private:
    static Core::MemberState stateOfNode2(OpenLab &lab, int *incarnation = nullptr);
};

// The state of node2 as node1 reports it.
Core::MemberState TstWindowFence::stateOfNode2(OpenLab &lab, int *incarnation)
{
    for (const Core::Member &member :
         lab.machine(u"node1"_s).members.value.value_or(Core::Members())) {
        if (member.name.text() != u"node2"_s)
            continue;
        if (incarnation)
            *incarnation = member.incarnation;
        return member.state;
    }
    return Core::MemberState::Unknown;
}

void TstWindowFence::fencedNodeLeavesAndRejoins()
{
    ActingWindow acting;
    QVERIFY2(acting.up(5), acting.lab().lastOutput().constData());
    int before = 0;
    QCOMPARE(stateOfNode2(acting.lab(), &before), Core::MemberState::Member);
    QVERIFY(!acting.choose(ActionId::Fence)); // nothing is selected
    acting.window().selection().select(machineSubject(Core::NodeName(u"node2"_s)));
    ActionSheet *sheet = acting.choose(ActionId::Fence);
    QVERIFY2(sheet, qPrintable(acting.why()));
    bool gone = false; // set when unreachable: it may reboot before the token times out
    const auto watch = QObject::connect(
        &acting.lab().session().store(), &Core::SnapshotStore::published, sheet,
        [&] { gone = gone || acting.lab().contact(u"node2"_s) != Core::ContactState::Connected; });
    QVERIFY2(acting.confirm(*sheet, u"it hangs"_s), qPrintable(acting.why()));
    QObject::disconnect(watch);
    QVERIFY(gone);
    int after = 0;
    QCOMPARE(stateOfNode2(acting.lab(), &after), Core::MemberState::Member);
    QVERIFY(after > before);
    JournalModel &journal = acting.window().journal().model();
    QVERIFY(OpenLab::within([&] {
        return journal.rowCount() > 0
            && journal.index(0, JournalModel::Result).data().toString() == u"done"_s;
    }));
}

void TstWindowFence::nodeThatStaysOffIsPoweredOn()
{
    ActingWindow acting;
    QVERIFY2(acting.up(5), acting.lab().lastOutput().constData());
    acting.window().selection().select(machineSubject(Core::NodeName(u"node2"_s)));
    QVERIFY(!acting.choose(ActionId::PowerOn)); // already running
    QVERIFY(!acting.choose(ActionId::PowerOff)); // it is a member
    QVERIFY2(acting.why().contains(u"node2 is a cluster member"_s), qPrintable(acting.why()));
    QVERIFY(acting.lab().lab({u"set"_s, u"fence-action"_s, u"off"_s}));
    QVERIFY(OpenLab::within([&] {
        return acting.lab().snapshot()->configuration
            && Core::stateAfterFence(Core::NodeName(u"node2"_s), *acting.lab().snapshot())
            == Core::AfterFence::StaysOff;
    }));
    ActionSheet *sheet = acting.choose(ActionId::Fence);
    QVERIFY2(sheet, qPrintable(acting.why()));
    QVERIFY2(acting.confirm(*sheet, u"a test"_s), qPrintable(acting.why()));
    QVERIFY(ActingWindow::closed(sheet));
    QVERIFY(OpenLab::within(
        [&] { return acting.window().actions().action(ActionId::PowerOn)->isEnabled(); }));
    sheet = acting.choose(ActionId::PowerOn);
    QVERIFY2(sheet, qPrintable(acting.why()));
    QVERIFY2(acting.confirm(*sheet, {}), qPrintable(acting.why()));
    QCOMPARE(stateOfNode2(acting.lab()), Core::MemberState::Member);
}

BINOME_TEST(TstWindowFence)
#include "tst_windowfence.moc"
