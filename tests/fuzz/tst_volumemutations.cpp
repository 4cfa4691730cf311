// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/resourcefileedit.h"
#include "tests/failedvolumes.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QByteArray damagedVolumeText(QByteArray text, QRandomGenerator &random)
{
    static const QByteArrayList pieces{"\n", " ", "{",    "}", ";",
                                       "\"", "/", "\xFF", "",  "-9999999999"};
    for (int edits = random.bounded(3); edits > 0; --edits)
        text.replace(random.bounded(int(text.size()) + 1), random.bounded(8),
                     pieces.at(random.bounded(int(pieces.size()))));
    return text;
}
} // namespace

class TstVolumeMutations : public QObject
{
    Q_OBJECT
private slots:
    void noPlanCopiesFromAnUnprovenPeer()
    {
        QRandomGenerator random(20'261'227);
        int runnable = 0;
        for (int round = 0; round < 300; ++round) {
            const QByteArray peer = damagedVolumeText(FailedVolumes::good, random);
            const SetupState state
                = FailedVolumes::state(damagedVolumeText(FailedVolumes::missing, random), peer,
                                       damagedVolumeText(FailedVolumes::blankDisk, random));
            const ActionPlan plan = StagePlans::planOf(u"replace-disk"_s, state);
            QVERIFY(plan.blocked() || (peer.contains("UpToDate") && plan.steps.back().verify));
            runnable += int(!plan.blocked());
        }
        QVERIFY(runnable > 0);
    }

    void anEditedFileNeedsNoSecondEdit()
    {
        QRandomGenerator random(20'261'227);
        const BackingChange change{u"r1"_s, 0, u"n2"_s, u"/dev/disk/by-id/a:b"_s};
        int edited = 0;
        for (int round = 0; round < 3000; ++round) {
            const QByteArray text = damagedVolumeText(FailedVolumes::resourceFile, random);
            if (const Expected<QByteArray> once = withBackingDevice(text, change)) {
                QCOMPARE(withBackingDevice(*once, change).value_or(QByteArray()), *once);
                ++edited;
            }
        }
        QVERIFY(edited > 0);
    }
};

BINOME_TEST(TstVolumeMutations)
#include "tst_volumemutations.moc"
