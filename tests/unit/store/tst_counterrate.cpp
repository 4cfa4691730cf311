// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/counterrate.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace std::chrono_literals;

class TstCounterRate : public QObject
{
    Q_OBJECT
private slots:
    void countersBecomeRates_data();
    void countersBecomeRates();
};

void TstCounterRate::countersBecomeRates_data()
{
    QTest::addColumn<quint64>("before");
    QTest::addColumn<quint64>("after");
    QTest::addColumn<int>("milliseconds");
    QTest::addColumn<quint64>("wrap");
    QTest::addColumn<double>("rate"); // negative if unknown
    const quint64 wrap = kibCounterWrap;
    QTest::newRow("grown") << quint64(100) << quint64(600) << 500 << wrap << 1000.0;
    QTest::newRow("as it was") << quint64(100) << quint64(100) << 500 << wrap << 0.0;
    QTest::newRow("wrapped at 2 TiB") << wrap - 300 << quint64(200) << 1000 << wrap << 500.0;
    QTest::newRow("reset") << quint64(1'000'000) << quint64(5) << 1000 << wrap << -1.0;
    QTest::newRow("reset to nothing") << wrap / 2 << quint64(0) << 1000 << wrap << -1.0;
    QTest::newRow("never wraps") << quint64(10) << quint64(5) << 1000 << quint64(0) << -1.0;
    QTest::newRow("above its wrap") << wrap + 10 << quint64(5) << 1000 << wrap << -1.0;
    QTest::newRow("no time passed") << quint64(10) << quint64(15) << 0 << wrap << -1.0;
    QTest::newRow("time went back") << quint64(10) << quint64(15) << -500 << wrap << -1.0;
}

void TstCounterRate::countersBecomeRates()
{
    QFETCH(quint64, before);
    QFETCH(quint64, after);
    QFETCH(int, milliseconds);
    QFETCH(quint64, wrap);
    QFETCH(double, rate);
    const std::chrono::milliseconds later = 10s + std::chrono::milliseconds(milliseconds);
    const auto found = counterRate({10s, before}, {later, after}, wrap, 1e7);
    QCOMPARE(found.value_or(-1), rate);
}

BINOME_TEST(TstCounterRate)
#include "tst_counterrate.moc"
