// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/updaterecord.h"
#include "core/stack/corosync/packagechecks.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstPackageMutations : public QObject
{
    Q_OBJECT
private slots:
    void aSurveyIsParsedCompletelyOrRejected()
    {
        const NodeName node(u"n1"_s);
        const UpdateRecord record{node, node, UpdatePhase::Returning, {{100, {node, true}}}};
        const QByteArray original
            = "running 6.1.0-9\nboot 6.1.0-10\nmodule drbd 9.2.5\nloaded drbd "
              "9.2.4\nmanager apt-get\nfree /boot 900\nlists-age 7\nrecord "
            + updateRecordText(record)
            + "\nInst libc6 [2.36-9] (2.36-10 Debian:12/stable [amd64])\nRemv old [1:1.0]\nend\n";
        const QByteArrayList pieces{"\n", " ", "[", "(", "-", "\xFF", "9223372036854775807", ""};
        QRandomGenerator random(20'261'227);
        int accepted = 0;
        for (int round = 0; round < 5000; ++round) {
            QByteArray text = original;
            for (int edits = random.bounded(1, 4); edits > 0; --edits)
                text.replace(random.bounded(int(text.size()) + 1), random.bounded(12),
                             pieces.at(random.bounded(int(pieces.size()))));
            const Expected<PackageSurvey> survey = parsePackageSurvey(text);
            if (!survey) {
                QCOMPARE(survey.error().kind, ErrorKind::ParseFailed);
                continue;
            }
            ++accepted;
            ActionPlan plan;
            checkPackageChanges(plan, node, *survey);
            QVERIFY(packageTable({{node, *survey}}).rows.size() <= survey->changes.size());
            if (const std::optional<UpdateRecord> read = parseUpdateRecord(survey->record))
                QVERIFY(parseUpdateRecord(updateRecordText(*read)) == read);
        }
        QVERIFY(accepted > 0);
        for (qsizetype size = 0; size < original.size() - 1; ++size)
            QVERIFY(!parsePackageSurvey(original.first(size)));
    }
};

BINOME_TEST(TstPackageMutations)
#include "tst_packagemutations.moc"
