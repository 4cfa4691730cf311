// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/theme.h"
#include "gui/training/training.h"

#include "core/collect/recording.h"
#include "core/collect/replay.h"
#include "core/incidents/incidentstore.h"
#include "core/incidents/incidentsummary.h"
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "core/monitor/clustermonitor.h"
#include "gui/window/welcomepage.h"
#include "tests/testmain.h"

#include <QFile>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TstTraining : public QObject
{
    Q_OBJECT

private slots:
    void parsesTheProfilePathFromTheLabOutput()
    {
        QCOMPARE(profileLine(u"node1 up\nprofile /a b/profile.json\n"_s), u"/a b/profile.json"_s);
        QCOMPARE(profileLine(u"binome-lab: a laboratory runs already\n"_s), QString());
    }

    void theShippedRecordingIsAFailover()
    {
        QFile file(Training::trainingRecordingPath(Training::failover));
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(file.errorString()));
        const auto recording = Core::readRecording(file);
        QVERIFY(recording && recording->complete);
        QCOMPARE(recording->header.machines.size(), 3);
        bool fenced = false;
        bool moved = false;
        for (const Core::Record &record : recording->records) {
            const auto *seen = std::get_if<Core::ProbeResult>(&record.what);
            if (!seen)
                continue;
            fenced = fenced || seen->output.contains("victim count  1");
            moved = moved || (fenced && seen->output.contains("pvevm:100"));
            QVERIFY(!seen->output.contains("/home/"));
            // Passwords are masked, and cluster.conf is still valid XML.
            QCOMPARE(seen->output.count("passwd="), seen->output.count("passwd=\"***\""));
        }
        QVERIFY(fenced && moved);
    }

    // Replays the output of a real pair and evaluates it as if it were live.
    void theRealRecordingShowsItsEvents()
    {
        QFile file(Training::trainingRecordingPath(Training::pacemaker));
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(file.errorString()));
        const auto read = Core::readRecording(file);
        QVERIFY(read && read->complete);
        Core::Replay replay(std::make_shared<Core::Recording>(*read));
        const Core::NodeName n2(u"n2"_s);
        bool moved = false; // by live migration
        bool emptied = false; // by an administrator
        bool alone = false; // without its quorum server, the pair cannot survive a failure
        bool fenced = false;
        Core::ClusterMonitor monitor(replay.store(), replay.clock());
        while (replay.position() < replay.duration()) {
            replay.advance(500ms);
            const Core::ClusterSnapshot now = *replay.store().current();
            const Core::Health health = Core::healthOf(now);
            const auto incident = Core::urgentProblem(now, replay.clock().now());
            QVERIFY(!incident || incident->kind != Core::ProblemKind::RunsTwice);
            for (const Core::GuestView &guest : Core::guestsOf(now))
                moved = moved || guest.movingTo == n2;
            emptied = emptied
                || std::ranges::any_of(Core::statusFindingsOf(health, now), [](const auto &one) {
                          return one.id == u"pacemaker.maintenance";
                      });
            alone = alone
                || (!incident && health.service.state == Core::VerdictState::Ok
                    && health.nextFailure.state == Core::VerdictState::Warning && emptied);
            fenced = fenced || (incident && incident->kind == Core::ProblemKind::Fencing);
        }
        QVERIFY(moved);
        QVERIFY(emptied);
        QVERIFY(alone);
        QVERIFY(fenced);
        QList<Core::IncidentRecord> outages = monitor.incidents().records();
        outages.removeIf([](const auto &record) { return !Core::deservesSummary(record); });
        QCOMPARE(outages.size(), 1);
        const QString outageSummary = Core::logText(Core::summaryOf(outages.first()));
        QVERIFY2(outageSummary.contains(u"Downtime: vm-101 for"_s), qPrintable(outageSummary));
        const Core::ClusterSnapshot last = *replay.store().current();
        QCOMPARE(last.machines.value(n2).contact.state, Core::ContactState::Connected);
        QCOMPARE(Core::healthOf(last).service.state, Core::VerdictState::Ok);
    }

    void anOrphanedTrainingClusterIsTakenOver()
    {
        const QTemporaryDir folder;
        const QString profile = u"/lab/profile.json"_s;
        {
            TrainingOwner first(folder.path());
            first.begin(profile);
            QVERIFY(!TrainingOwner(folder.path()).takeOver(profile)); // the owner is still running
        } // destroyed without end()
        QVERIFY(!TrainingOwner(folder.path()).takeOver(u"/another/profile.json"_s));
        TrainingOwner next(folder.path());
        QVERIFY(next.takeOver(profile));
        next.end();
        QVERIFY(!TrainingOwner(folder.path()).takeOver(profile));
    }

    void theTrainingButtonDescribesWhatItOpens()
    {
        const Theme theme;
        WelcomePage page(theme);
        const QStringList live = captions(page);
        page.setTrainingFallback(u"A recording plays."_s, u"Another one plays."_s);
        QCOMPARE(captions(page).last(2),
                 (QStringList{u"Another one plays."_s, u"A recording plays."_s}));
        page.setTrainingFallback({}, {});
        QCOMPARE(captions(page), live);
    }

private:
    static QStringList captions(const WelcomePage &page)
    {
        QStringList texts;
        for (const QPushButton *button : page.findChildren<QPushButton *>()) {
            if (button->isEnabled())
                texts << button->accessibleDescription();
        }
        return texts;
    }
};

BINOME_TEST(TstTraining)
#include "tst_training.moc"
