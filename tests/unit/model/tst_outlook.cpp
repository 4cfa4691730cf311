// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/outlook.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

class TstOutlook : public QObject
{
    Q_OBJECT
private slots:
    void losingAndRegainingFailoverAreEvents()
    {
        Outlook outlook;
        const auto record = [&outlook](const ClusterSnapshot &snapshot) {
            return outlook.record(healthOf(snapshot).failures);
        };
        QVERIFY(!record(ClusterSnapshot()));
        QVERIFY(!record(proven())); // the initial state
        ClusterSnapshot s = proven();
        s.machines[NodeName(u"quorum"_s)].contact.state = ContactState::Silent;
        QVERIFY(!record(s)); // still unknown
        loseThirdVote(s);
        const auto lost = record(s);
        QVERIFY(lost);
        QCOMPARE(lost->severity, VerdictState::Warning);
        QCOMPARE(
            rendered(lost->text, QLocale::c()),
            u"if node1 fails now, 100, 101 and 102 would stay down, because node2 loses quorum (votes left: 1, needed: 2)"_s);
        QVERIFY(!record(s));
        const auto back = record(proven());
        QVERIFY(back);
        QCOMPARE(back->severity, VerdictState::Ok);
    }
};

BINOME_TEST(TstOutlook)
#include "tst_outlook.moc"
