// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentrecord.h"
#include "core/session/incidentlogreader.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;

class TstIncidentLogReader : public QObject
{
    Q_OBJECT
private slots:
    // A node that reboots within the token timeout is back before its guests are.
    void theLogsAreReadAgainShortlyAfterANodeHasReturned()
    {
        IncidentRecord reboot;
        reboot.type = IncidentType::NodeFailure;
        reboot.from = QDateTime::fromSecsSinceEpoch(1'800'000'000, Qt::UTC);
        reboot.until = reboot.from.addSecs(27);
        QVERIFY(IncidentLogReader::needsAnotherReading(reboot, reboot.until.addSecs(10)));
        QVERIFY(!IncidentLogReader::needsAnotherReading(reboot, reboot.until.addSecs(600)));
    }
};

BINOME_TEST(TstIncidentLogReader)
#include "tst_incidentlogreader.moc"
