// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/healthassessment.h"
#include "tests/faults/faultycluster.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstAdvancedHealth : public QObject
{
    Q_OBJECT
private slots:
    void keptPredictionsEqualFreshOnes_data()
    {
        QTest::addColumn<QString>("meanwhile");
        QTest::newRow("undisturbed") << u"wait 1"_s;
        QTest::newRow("paused") << u"drbd-pause node2 r1"_s;
        QTest::newRow("link cut") << u"cut drbd"_s;
        QTest::newRow("source lost") << u"power-cut node1"_s;
    }

    void keptPredictionsEqualFreshOnes()
    {
        QFETCH(QString, meanwhile);
        const auto cluster = Faults::makeCluster(u"article"_s, 1);
        QCOMPARE(cluster->play(u"drbd-secondary node2 r1; wait 2; drbd-invalidate node2 r1"_s),
                 QString());
        SnapshotPtr before = cluster->snapshot();
        HealthAssessment advanced(*before);
        int kept = 0;
        for (int poll = 0; poll < 30; ++poll) {
            QCOMPARE(cluster->play(poll == 15 ? meanwhile : u"wait 3"_s), QString());
            const SnapshotPtr after = cluster->snapshot();
            const QList<Prediction> earlier = advanced.health(*before, {}).failures;
            advanced.advance(*before, *after);
            const HealthAssessment fresh(*after);
            QVERIFY(advanced.health(*after, {}) == fresh.health(*after, {}));
            QVERIFY(advanced.guests() == fresh.guests());
            QVERIFY(advanced.replication() == fresh.replication());
            if (!equalIgnoringCounters(*before, *after)
                && advanced.health(*after, {}).failures.isSharedWith(earlier))
                ++kept;
            before = after;
        }
        QCOMPARE_GT(kept, 10);
    }
};

BINOME_TEST(TstAdvancedHealth)
#include "tst_advancedhealth.moc"
