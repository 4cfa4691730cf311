// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/healthassessment.h"
#include "core/session/replaysession.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// In the recording, a node fails and returns, and its copies resynchronize.
class TstAdvancedHealth : public QObject
{
    Q_OBJECT
private slots:
    void keptPredictionsEqualFreshOnes()
    {
        ReplaySession session(Testing::source(u"resources/training/failover.binrec"_s));
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(session.past(), 300'000);
        Replay &replay = *session.replay();
        SnapshotPtr before = replay.store().current();
        int advances = 0;
        while (replay.position() < replay.duration()) {
            replay.advance(Replay::step);
            const SnapshotPtr after = replay.store().current();
            if (equalIgnoringProgress(*before, *after) && !equalIgnoringCounters(*before, *after)) {
                HealthAssessment advanced(*before);
                advanced.advance(*before, *after);
                const HealthAssessment fresh(*after);
                QVERIFY(advanced.health(*after, {}) == fresh.health(*after, {}));
                QVERIFY(advanced.guests() == fresh.guests());
                QVERIFY(advanced.replication() == fresh.replication());
                ++advances;
            }
            before = after;
        }
        QCOMPARE_GT(advances, 5);
    }
};

BINOME_TEST(TstAdvancedHealth)
#include "tst_advancedhealth.moc"
