// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/watch/outboxrig.h"

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;

class TstNewTargets : public QObject
{
    Q_OBJECT
    const NamedTarget m_mail = idleTarget("mail");
    const NamedTarget m_chat = idleTarget("chat");

private slots:
    void aNewTargetGetsTheOpenIncidentsOnce()
    {
        OutboxRig rig;
        rig.start({});
        rig.begin("a");
        rig.start({m_mail});
        QVERIFY(rig.check->hasStuckAlert(nightAt(999)));
        QCOMPARE(rig.deliver("mail"), "opened:a");
        rig.start({m_mail, m_chat});
        rig.start({m_mail, m_chat});
        QVERIFY(!rig.check->hasStuckAlert(nightAt(999)));
        QCOMPARE(rig.deliver("mail"), "");
        QCOMPARE(rig.deliver("chat"), "opened:a");
    }

    void aLowerMinimumSeverityAddsOnlyTheWarnings()
    {
        OutboxRig rig;
        rig.start({criticalOnly(m_mail)});
        rig.begin("a");
        rig.begin("b", VerdictState::Bad);
        QCOMPARE(rig.deliver("mail"), "opened:b");
        rig.start({m_mail});
        QCOMPARE(rig.deliver("mail"), "opened:a");
    }

    void aNewDestinationGetsEachIncidentOnce()
    {
        OutboxRig rig;
        rig.start({m_chat});
        rig.begin("a");
        rig.deliver("chat");
        rig.begin("b");
        rig.start({idleTarget("chat", u"other"_s)});
        QCOMPARE(rig.deliver("chat"), "opened:b opened:a");
    }

    void aNewTargetGetsTheAlertsThatReachedNobody()
    {
        OutboxRig rig;
        rig.start({m_mail});
        rig.begin("a");
        rig.end("a");
        rig.begin("b");
        rig.start({m_mail, m_chat});
        QCOMPARE(rig.deliver("chat"), "opened:a ended:a opened:b");
        QVERIFY(!rig.check->hasStuckAlert(nightAt(999)));
    }

    void aRemovedTargetsQueueReopensNoIncident()
    {
        OutboxRig rig;
        rig.start({m_mail});
        rig.begin("a");
        rig.start({});
        rig.end("a");
        rig.start({m_chat});
        QCOMPARE(rig.deliver("chat"), "");
    }

    void anUpgradeRepeatsNothing()
    {
        OutboxRig rig;
        rig.openOutbox({m_mail, m_chat}); // like release 1.0, it lists no targets
        rig.begin("a");
        rig.outbox->remove(m_mail.name, rig.outbox->queue(m_mail.name).first().id);
        rig.start({m_mail, m_chat});
        QVERIFY(!rig.check->hasStuckAlert(nightAt(999)));
        QCOMPARE(rig.deliver("mail"), "");
        QCOMPARE(rig.deliver("chat"), "opened:a");
    }

    void aTargetAddedDuringAnUpgradeIsNew()
    {
        OutboxRig rig;
        rig.openOutbox({m_mail});
        rig.begin("a");
        rig.deliver("mail");
        rig.start({m_mail, m_chat}, QStringList{m_mail.name});
        QCOMPARE(rig.deliver("mail"), "");
        QCOMPARE(rig.deliver("chat"), "opened:a");
    }
};

BINOME_TEST(TstNewTargets)
#include "tst_newtargets.moc"
