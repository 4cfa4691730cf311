// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/alertmanagertarget.h"
#include "core/watch/announcer.h"
#include "core/watch/clustermetrics.h"
#include "core/watch/commandtarget.h"
#include "tests/testmain.h"
#include "tests/unit/fulldisk.h"
#include "tests/watch/watchsample.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;

// Tests which alerts an incident causes, and that they survive a restart.
class TstAnnouncer : public QObject
{
    Q_OBJECT
    QString file() const { return m_folder->filePath(u"alerts.db"_s); }
    void restart()
    {
        m_announcer.reset();
        m_outbox = std::make_unique<Outbox>(file(), QStringList{u"mail"_s, u"chat"_s});
        QVERIFY(m_outbox->open());
        m_announcer = std::make_unique<Announcer>(u"duo"_s, *m_outbox, m_now);
    }
    void updateIncidents(const QList<IncidentRecord> &records)
    {
        m_announcer->update(records, m_now);
    }
    QString queuedAlertsText(const QString &target = u"mail"_s) const
    {
        QStringList words;
        for (const Alert &alert : m_outbox->queue(target))
            words << toJson(alert).value(u"event").toString() + u':' + alert.incident;
        return words.join(u' ');
    }

    QDateTime m_now;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Outbox> m_outbox;
    std::unique_ptr<Announcer> m_announcer;

private slots:
    void init()
    {
        m_now = nightAt(0);
        m_folder = std::make_unique<QTemporaryDir>();
        restart();
        m_now = nightAt(100);
    }

    void aLossIsInTheTitleOfItsAlerts()
    {
        IncidentRecord record{.id = u"a"_s,
                              .severity = VerdictState::Bad,
                              .from = m_now,
                              .title = message("Node n1 lost")};
        updateIncidents({record});
        record.dataLoss = DataLoss::Some;
        record.dataLossIsObserved = true;
        record.announcedLosses << u"100"_s;
        updateIncidents({record});
        restart();
        updateIncidents({record});
        record.until = m_now;
        updateIncidents({record});
        QStringList titles;
        for (const Alert &alert : m_outbox->queue(u"mail"_s))
            titles << alert.title;
        QCOMPARE(titles.join(u'|'),
                 u"[duo] Critical: Node n1 lost|[duo] Data loss: Node n1 lost|"
                 "[duo] Resolved with data loss: Node n1 lost"_s);
    }

    void aLoggedFailureIsNotResolvedWhileItsProblemLasts()
    {
        IncidentRecord record{.id = u"first"_s,
                              .type = IncidentType::GuestFailure,
                              .subject = u"fence-n2"_s,
                              .origin = IncidentOrigin::Logs,
                              .from = nightAt(10),
                              .until = nightAt(11)};
        IncidentRecord other = record;
        other.id = other.subject = u"other"_s;
        m_announcer->leaveToProblems({record, other}, {{.subject = record.subject}}, m_now);
        updateIncidents({record, other});
        QCOMPARE(queuedAlertsText(), u"ended:other"_s);
    }

    void eachStageIsAnnouncedOnceAcrossRestarts()
    {
        IncidentRecord record = nodeFailure();
        const auto seeAndRestart = [&] {
            updateIncidents({record});
            updateIncidents({record});
            restart();
            updateIncidents({record});
        };
        seeAndRestart();
        record.notes << IncidentNote{m_now, u"root"_s, u"looking"_s};
        seeAndRestart();
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
        record.severity = VerdictState::Bad;
        record.outages << IncidentOutage{u"100 web"_s, nightAt(10)};
        seeAndRestart();
        record.until = record.outages[0].until = nightAt(55);
        seeAndRestart();
        QCOMPARE(queuedAlertsText(), u"opened:first worsened:first ended:first"_s);
        const QList<Alert> alerts = m_outbox->queue(u"chat"_s);
        QCOMPARE(alerts, m_outbox->queue(u"mail"_s));
        QCOMPARE(alerts[1].previousSeverity, u"warning"_s);
        QCOMPARE(alerts[1].severity, u"critical"_s);
        QVERIFY2(alerts[2].message.contains(u"100 web: was down for 45"),
                 qPrintable(alerts[2].message));
        QVERIFY(m_announcer->openAlerts(m_now).isEmpty());
    }

    void theWarningsAtStartupAreOneSummary()
    {
        const NamedTarget reading{.target = std::make_shared<CommandTarget>(QStringList())};
        const NamedTarget tracking{.target = std::make_shared<AlertmanagerTarget>(Server())};
        m_outbox->setFilter(u"mail"_s, std::bind_front(&NamedTarget::acceptsAlert, reading));
        m_outbox->setFilter(u"chat"_s, std::bind_front(&NamedTarget::acceptsAlert, tracking));
        QList<IncidentRecord> records{nodeFailure(u"second"_s, u"node2"_s), nodeFailure()};
        updateIncidents(records);
        updateIncidents(records);
        QCOMPARE(queuedAlertsText(), u"opened:"_s);
        QVERIFY(m_outbox->queue(u"mail"_s).first().message.contains(u"node2 failed"_s));
        QCOMPARE(queuedAlertsText(u"chat"_s), u"opened:first opened:second"_s);
        records[0].until = m_now;
        updateIncidents(records);
        QCOMPARE(queuedAlertsText(), u"opened: ended:second"_s);
    }

    void aTargetCanBeLimitedToCriticalAlerts()
    {
        const NamedTarget pager{.target = std::make_shared<CommandTarget>(QStringList()),
                                .onlyCritical = true};
        m_outbox->setFilter(u"mail"_s, std::bind_front(&NamedTarget::acceptsAlert, pager));
        IncidentRecord record = nodeFailure();
        updateIncidents({record});
        QCOMPARE(queuedAlertsText(), QString());
        record.severity = VerdictState::Bad;
        updateIncidents({record});
        record.until = m_now;
        updateIncidents({record});
        QCOMPARE(queuedAlertsText(), u"worsened:first ended:first"_s);
    }

    void anAlertNamesTheGuestsTheCauseAndTheNextStep()
    {
        IncidentRecord record = nodeFailure();
        record.guests = {u"101"_s, u"102"_s};
        record.cause = message("%1", {u"the pool is suspended"_s});
        record.causeIsStated = true;
        record.nextStep = message("%1", {u"check the disks"_s});
        QCOMPARE(alertAbout(record).message.split(u'\n').first(3),
                 (QStringList{u"Cause: the pool is suspended"_s, u"Next step: check the disks"_s,
                              u"Affected guests: 101, 102"_s}));
    }

    void aDeliveredAlertLeavesOnlyTheQueueOfItsTarget()
    {
        updateIncidents({nodeFailure()});
        m_outbox->remove(u"mail"_s, m_outbox->queue(u"mail"_s).first().id);
        restart();
        updateIncidents({nodeFailure()});
        QCOMPARE(queuedAlertsText(), QString());
        QCOMPARE(queuedAlertsText(u"chat"_s), u"opened:first"_s);
        QCOMPARE(m_announcer->openAlerts(m_now).size(), 1);
    }

    void plannedWorkIsSilentUntilItGoesWrong()
    {
        IncidentRecord finished = nodeFailure(u"finished"_s);
        IncidentRecord record = nodeFailure();
        finished.planned = record.planned = true;
        finished.until = nightAt(20);
        updateIncidents({record, finished});
        QCOMPARE(queuedAlertsText(), QString());
        record.planned = false;
        updateIncidents({record, finished});
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
    }

    void anOlderConsoleDelaysOnlyWarningsAndDropsNone()
    {
        IncidentRecord warning = nodeFailure(u"warning"_s);
        IncidentRecord critical = nodeFailure(u"critical"_s, u"node2"_s);
        critical.severity = VerdictState::Bad;
        m_announcer->update({warning, critical}, m_now, ConsoleAction::Undescribed);
        warning.until = nightAt(90);
        m_announcer->update({warning, critical}, m_now, ConsoleAction::Undescribed);
        QCOMPARE(queuedAlertsText(), u"opened:critical"_s);
        restart();
        updateIncidents({warning, critical});
        QCOMPARE(queuedAlertsText(), u"opened:critical ended:warning"_s);
    }

    void metricsAndAlertsSuppressTheSameIncidents()
    {
        const IncidentRecord known = nodeFailure(u"known"_s, u"node2"_s);
        updateIncidents({known});
        IncidentRecord splitBrain = nodeFailure(u"split"_s, u"r1"_s);
        splitBrain.type = IncidentType::SplitBrain;
        splitBrain.severity = VerdictState::Bad;
        const QList<IncidentRecord> records{nodeFailure(u"new"_s), splitBrain, known};
        m_announcer->update(records, m_now, ConsoleAction::Undescribed);
        const auto isAlerting = [&](const QString &incident, const QDateTime &now) {
            MetricSet metrics;
            addProblemMetrics(metrics, u"duo"_s,
                              {{.problem = {}, .incident = incident, .raisesAlert = true}},
                              m_announcer->heldIncidents(records, now));
            return metrics.text().contains("alerting=\"true\"");
        };
        QVERIFY(isAlerting(u"known"_s, m_now));
        QVERIFY(isAlerting(u"split"_s, m_now));
        QVERIFY(!isAlerting(u"new"_s, m_now));
        QVERIFY(isAlerting(u"new"_s, nightAt(16 * 60)));
    }

    void aLongActionDoesNotHideAnIncident()
    {
        m_announcer->update({nodeFailure()}, nightAt(16 * 60), ConsoleAction::Undescribed);
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
    }

    void onlyIncidentsMissedSinceTheFirstStartAreAnnounced()
    {
        IncidentRecord before = nodeFailure(u"before"_s);
        before.until = nightAt(-1);
        IncidentRecord missed = nodeFailure(u"missed"_s);
        missed.origin = IncidentOrigin::Logs;
        missed.until = nightAt(50);
        restart();
        updateIncidents({missed, before});
        QCOMPARE(queuedAlertsText(), u"ended:missed"_s);
        m_now = m_now.addDays(Outbox::keptDays + 1);
        m_outbox->forgetOldAnnouncements(m_now);
        restart();
        QVERIFY(m_outbox->announcements(u"duo"_s).isEmpty());
        updateIncidents({missed, before});
        QCOMPARE(queuedAlertsText(), u"ended:missed"_s);
    }

    void logsDoNotResolveAnIncidentThatIsAboutToOpen()
    {
        IncidentRecord logged = nodeFailure();
        logged.origin = IncidentOrigin::Logs;
        logged.until = m_now.addSecs(-2);
        IncidentRecord neverObserved = logged;
        neverObserved.id = u"brief"_s;
        updateIncidents({logged, neverObserved});
        updateIncidents({nodeFailure(), neverObserved});
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
        m_now = m_now.addSecs(30);
        updateIncidents({nodeFailure(), neverObserved});
        QCOMPARE(queuedAlertsText(), u"opened:first ended:brief"_s);
    }

    void anIncidentDetectedAgainUnderANewIdIsNotRepeated()
    {
        updateIncidents({nodeFailure()});
        restart();
        updateIncidents({});
        IncidentRecord again = nodeFailure(u"again"_s);
        updateIncidents({again});
        QVERIFY(m_announcer->endLostIncidents({again}, m_now).isEmpty());
        again.until = nightAt(90);
        updateIncidents({again});
        QCOMPARE(queuedAlertsText(), u"opened:first ended:first"_s);
    }

    void aVanishedIncidentIsAnnouncedAsEndedOnce()
    {
        updateIncidents({nodeFailure()});
        m_announcer->endLostIncidents({}, m_now);
        m_announcer->endLostIncidents({}, m_now);
        QCOMPARE(queuedAlertsText(), u"opened:first ended:first"_s);
    }

    void alertsAreQueuedOnAFullDiskAndSavedLater()
    {
        {
            const FullDisk full(1);
            updateIncidents({nodeFailure()});
        }
        QVERIFY(!m_outbox->isSaved());
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_outbox->isSaved(), 60'000);
        restart();
        updateIncidents({nodeFailure()});
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
    }

    void aDamagedQueueIsSetAside()
    {
        QFile damaged(file());
        QVERIFY(damaged.open(QIODevice::WriteOnly));
        damaged.write(QByteArray(5000, 'x'));
        damaged.close();
        restart();
        QCOMPARE(QDir(m_folder->path()).entryList({u"alerts.db.bad-*"_s}).size(), 1);
        updateIncidents({nodeFailure()});
        QCOMPARE(queuedAlertsText(), u"opened:first"_s);
    }

    void aQueueOfANewerReleaseIsRefused()
    {
        Sqlite database(file(), "%1");
        QVERIFY(database.open({}));
        QVERIFY(database.run(u"PRAGMA user_version=99"_s));
        QVERIFY(!Outbox(file(), {}).open());
        QCOMPARE(database.number(u"PRAGMA user_version"_s).value_or(0), 99);
    }
};

BINOME_TEST(TstAnnouncer)
#include "tst_announcer.moc"
