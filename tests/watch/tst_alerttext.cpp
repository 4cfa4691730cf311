// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/watch/watchsample.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

class TstAlertText : public QObject
{
    Q_OBJECT
private slots:
    void guestsHaveTheirNames()
    {
        IncidentRecord record = nodeFailure();
        record.guests = {u"100"_s, u"101"_s, u"102"_s};
        record.outages = {{.guest = u"100"_s, .from = nightAt(10)}};
        record.guestNames = {{u"100"_s, u"web"_s}, {u"101"_s, u"mail"_s}};
        const QString text = alertAbout(record).message;
        QVERIFY2(text.contains(u"Affected guests: 101 mail, 102\n"), qPrintable(text));
        QVERIFY2(text.contains(u"100 web: down since"), qPrintable(text));
    }

    void anIncidentThatLeavesAGuestDownIsNotCalledResolved()
    {
        IncidentRecord record = nodeFailure();
        record.until = nightAt(60);
        record.outages = {{.guest = u"100"_s, .from = nightAt(10)}};
        record.guestNames = {{u"100"_s, u"web"_s}};
        record.after.guests = {{.name = u"100 web"_s, .tone = Tone::Neutral}};
        Watch::Alert alert = Watch::alertOf(Watch::AlertEvent::Ended, u"c"_s, record, nightAt(60));
        QVERIFY2(alert.title.startsWith(u"[c] Ended with a guest still down"),
                 qPrintable(alert.title));
        QVERIFY2(alert.message.contains(u"100 web: down since"), qPrintable(alert.message));

        record.after.guests = {{.name = u"100 web"_s, .tone = Tone::Ok, .node = u"node1"_s}};
        alert = Watch::alertOf(Watch::AlertEvent::Ended, u"c"_s, record, nightAt(60));
        QVERIFY2(alert.title.startsWith(u"[c] Resolved"), qPrintable(alert.title));
        QVERIFY2(!alert.message.contains(u"down since"), qPrintable(alert.message));
    }

    void aGuestThatIsStillDownIsNeverOmitted()
    {
        IncidentRecord record = nodeFailure();
        for (int guest = 100; guest < 120; ++guest)
            record.outages << IncidentOutage{QString::number(guest), nightAt(10), nightAt(15)};
        record.outages.last().until = {};
        const QString text = alertAbout(record).message;
        QVERIFY2(text.contains(u"119: down since"), qPrintable(text));
        QVERIFY2(text.contains(u"Other outages: 8"), qPrintable(text));
    }
};

BINOME_TEST(TstAlertText)
#include "tst_alerttext.moc"
