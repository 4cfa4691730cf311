// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/takeoverevidence.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;

namespace
{
const QByteArray evidence = "now 1797810030\n"
                            "ha fencing: acknowledged - got agent lock for node 'pve2'\n"
                            "ha node 'pve2': state changed from 'fence' => 'unknown'\n"
                            "replica rpool/data/vm-102-disk-0@__replicate_102-0_1797809430__\n"
                            "ping 10.77.0.12\n"
                            "end";
} // namespace

class TstTakeoverMutations : public QObject
{
    Q_OBJECT
private slots:
    void truncatedOutputIsRejected()
    {
        QVERIFY(parseTakeoverEvidence(evidence));
        for (qsizetype size = 0; size < evidence.size(); ++size)
            QVERIFY2(!parseTakeoverEvidence(evidence.first(size)),
                     evidence.first(size).constData());
    }

    void damagedOutputYieldsValidTimesOrAnError()
    {
        const QByteArrayList pieces{"\n",   "@",     "_", "-1", "99999999999999999999",
                                    "\xFF", "end\n", ""};
        QRandomGenerator random(20261227); // the same mutations on every run
        for (int round = 0; round < 4000; ++round) {
            QByteArray text = evidence;
            for (int edits = random.bounded(1, 5); edits > 0; --edits)
                text.replace(random.bounded(int(text.size())), random.bounded(8),
                             pieces.at(random.bounded(int(pieces.size()))));
            const Expected<TakeoverEvidence> parsed = parseTakeoverEvidence(text);
            const bool isSound = parsed
                ? parsed->now.isValid() && !parsed->replicas.values().contains(QDateTime())
                : parsed.error().kind == ErrorKind::ParseFailed;
            QVERIFY2(isSound, text.constData());
        }
    }
};

BINOME_TEST(TstTakeoverMutations)
#include "tst_takeovermutations.moc"
