// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/watch/outboxrig.h"

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;

class TstSelfCheck : public QObject
{
    Q_OBJECT
    const NamedTarget m_mail = idleTarget("mail");
    const NamedTarget m_chat = idleTarget("chat");
    const NamedTarget m_pager = criticalOnly(idleTarget("pager"));
    const Error m_refusal{ErrorKind::Refused, message("channel_not_found"), {}};

private slots:
    void anAlertIsStuckUntilAnyTargetHasIt()
    {
        OutboxRig rig;
        rig.start({m_mail, m_chat, m_pager});
        rig.begin("a");
        QVERIFY(!rig.check->hasStuckAlert(nightAt(319)));
        QVERIFY(rig.check->hasStuckAlert(nightAt(320)));
        QVERIFY(rig.check->hasStuckAlert(nightAt(-3600)));
        rig.deliver("chat");
        rig.start({m_mail, m_chat, m_pager});
        QVERIFY(!rig.check->hasStuckAlert(nightAt(999)));
    }

    void aSummaryCountsForItsIncidents()
    {
        OutboxRig rig;
        rig.start({m_mail});
        Alert part = alertAbout(nodeFailure());
        part.audience = AlertAudience::Tracking;
        rig.outbox->enqueueFor(u"alertmanager"_s, {part});
        rig.outbox->enqueue(summaryAlert(part.cluster, {nodeFailure()}, part.at));
        rig.start({m_mail});
        QCOMPARE(rig.outbox->unreachedAlerts().size(), 2);
        rig.deliver("mail");
        QVERIFY(rig.outbox->unreachedAlerts().isEmpty());
    }

    void aFailingTargetIsReportedOnceThroughTheOthers()
    {
        OutboxRig rig;
        rig.start({m_mail, m_chat, m_pager});
        rig.begin("a");
        rig.check->checkTargets({{m_chat.name, m_refusal}}, nightAt(139));
        QCOMPARE(rig.deliver("mail"), "opened:a");
        rig.check->checkTargets({{m_chat.name, m_refusal}}, nightAt(140));
        rig.start({m_mail, m_chat, m_pager});
        rig.check->checkTargets({}, nightAt(150));
        rig.check->checkTargets({{m_chat.name, m_refusal}}, nightAt(160));
        QVERIFY(rig.outbox->queue(m_mail.name).value(0).message.contains(u"channel_not_found"));
        QCOMPARE(rig.deliver("mail"), "opened:chat");
        QCOMPARE(rig.deliver("chat"), "opened:a");
        rig.check->checkTargets({}, nightAt(170));
        QCOMPARE(rig.deliver("mail"), "ended:chat");
        QCOMPARE(rig.deliver("chat"), "");
        QCOMPARE(rig.deliver("pager"), "");
    }

    void losingTheLastTargetForWarningsIsCritical()
    {
        OutboxRig rig;
        rig.start({m_mail, m_chat, m_pager});
        rig.begin("a");
        const QMap<QString, Error> errors{
            {m_mail.name, {ErrorKind::AuthRefused, message("535"), {}}}, {m_chat.name, m_refusal}};
        rig.check->checkTargets(errors, nightAt(21));
        QCOMPARE(rig.check->openAlerts(nightAt(21)).size(), 1);
        rig.check->checkTargets(errors, nightAt(140));
        QCOMPARE(rig.deliver("pager"), "opened:chat worsened:mail");
        QVERIFY(rig.check->hasStuckAlert(nightAt(320)));
    }

    void aReportAboutARecoveredTargetIsNotStuck()
    {
        OutboxRig rig;
        rig.start({m_mail, m_chat});
        rig.begin("a");
        rig.check->checkTargets({{m_mail.name, m_refusal}, {m_chat.name, m_refusal}}, nightAt(140));
        QCOMPARE(rig.deliver("mail"), "opened:a opened:chat");
        rig.check->checkTargets({{m_chat.name, m_refusal}}, nightAt(150));
        QVERIFY(!rig.check->hasStuckAlert(nightAt(999)));
    }

    void removingAFailingTargetEndsItsFault()
    {
        OutboxRig rig;
        rig.start({m_mail, m_chat});
        rig.begin("a");
        rig.check->checkTargets({{m_chat.name, m_refusal}}, nightAt(140));
        rig.start({m_mail});
        rig.check->checkTargets({}, nightAt(150));
        QCOMPARE(rig.deliver("mail"), "opened:a opened:chat ended:chat");
    }

    void aDiskThatFillsRepeatedlyIsOneFault()
    {
        OutboxRig rig;
        rig.start({m_mail});
        for (int second = 0; second < 100; second += 5)
            rig.check->checkStorage(u"state"_s, second % 20 < 10 ? message("full") : Message(),
                                    nightAt(second));
        QCOMPARE(rig.deliver("mail"), "opened:state");
        rig.check->checkStorage(u"state"_s, {}, nightAt(150));
        QCOMPARE(rig.deliver("mail"), "ended:state");
    }
};

BINOME_TEST(TstSelfCheck)
#include "tst_selfcheck.moc"
