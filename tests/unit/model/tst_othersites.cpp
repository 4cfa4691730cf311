// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemrows.h"
#include "core/parse/proxmoxveha.h"
#include "core/stack/pve/harules.h"
#include "tests/testmain.h"
#include "tests/unit/cablepair.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Layouts and settings that the reference clusters do not have.
class TstOtherSites : public QObject
{
    Q_OBJECT
    static Prediction powerLossOf(const NodeName &node, const ClusterSnapshot &snapshot)
    {
        const QList<Prediction> failures = healthOf(snapshot).failures;
        const QList<Failure> loss{{FailureKind::PowerLoss, node}};
        const Prediction *found = firstWith(failures, &Prediction::failures, loss);
        return found ? *found : Prediction();
    }

    static QByteArray fateOf(int guest, const Prediction &prediction)
    {
        const GuestFate *fate = firstWith(prediction.guests, &GuestFate::id, guest);
        return fate ? word(fate->fate) : "";
    }

private slots:
    void aRuleThatAvoidsOneNodeEqualsOneThatPrefersTheOther()
    {
        const auto statusWith = [](const QByteArray &options) {
            PveHaStatus status;
            status.rules = parsePveHaRules("node-affinity: r\n\tresources vm:100\n" + options);
            return status;
        };
        const ServiceName guest(u"vm:100"_s);
        for (const QByteArray strict : {"\tstrict 0\n", "\tstrict 1\n"}) {
            const PveHaStatus avoiding = statusWith("\taffinity negative\n\tnodes pve2\n" + strict);
            const PveHaStatus preferring = statusWith("\tnodes pve1\n" + strict);
            for (const auto &[to, from] : {std::pair(pve1, pve2), std::pair(pve2, pve1)}) {
                QCOMPARE(!findBanningRule(guest, to, avoiding),
                         !findBanningRule(guest, to, preferring));
                QCOMPARE(!findFailbackRule(guest, to, from, avoiding),
                         !findFailbackRule(guest, to, from, preferring));
            }
            QVERIFY(findFailbackRule(guest, pve1, pve2, avoiding));
        }
    }
};

BINOME_TEST(TstOtherSites)
#include "tst_othersites.moc"
