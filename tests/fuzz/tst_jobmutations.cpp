// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/jobjson.h"
#include "core/model/health/jobs.h"
#include "core/parse/nodejobs.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstJobMutations : public QObject
{
    Q_OBJECT
private slots:
    void aDamagedRecordIsStillListed()
    {
        const Job drill{.intent
                        = {.kind = JobKind::Drill, .effects = {clusterStopEffect()}, .run = u"a"_s},
                        .state = JobState::Running,
                        .title = message("Fence %1", {u"n1"_s})};
        const QByteArrayList pieces{"\"", " ", "[", "{", "-", "\t", "\xFF", "9223372036854775807",
                                    ""};
        QRandomGenerator random(20'270'102);
        const auto mutated = [&](QByteArray text) -> QByteArray {
            return text.replace(random.bounded(int(text.size()) + 1), random.bounded(6),
                                pieces.at(random.bounded(int(pieces.size()))));
        };
        QSet<int> states;
        for (int round = 0; round < 2000; ++round) {
            const QByteArray text = mutated(jobText(drill));
            const NodeJobs jobs
                = parseNodeJobs(QByteArray(mutated("lease b-a 1700000000 ann@desk") + "\naction "
                                           + text + "\nrecord /var/lib/binome/jobs/drill.json\t"
                                           + text))
                      .value();
            QCOMPARE(jobs.records.size(), 1);
            QCOMPARE(jobs.records.first().id(), u"drill"_s);
            states << int(jobs.records.first().state);
            if (jobs.action)
                QVERIFY(!rendered(runningJobText(*jobs.action)).isEmpty());
        }
        QCOMPARE(states, (QSet{int(JobState::Unfinished), int(JobState::Unreadable)}));
    }
};

BINOME_TEST(TstJobMutations)
#include "tst_jobmutations.moc"
