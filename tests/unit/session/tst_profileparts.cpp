// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/profileparts.h"
#include "tests/testmain.h"
#include "tests/unit/sampleprofile.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstProfileParts : public QObject
{
    Q_OBJECT
private slots:
    void typedPartNamesAreParsed()
    {
        ProfileMachine machine = Sample::machine("node1");
        machine.supply = u" UPS  A ,, UPS B, UPS A"_s;
        QCOMPARE(partsOf(machine), (PartConnections{{u"UPS A"_s, u"UPS B"_s}, {}, {}, {}}));
    }

    void partsRoundTripThroughTheProfile()
    {
        ClusterProfile profile = Sample::full();
        const PartConnections configuredParts{{u"A"_s, u"B"_s}, {u"SW 1"_s}, {u"B"_s}, {u"SW 2"_s}};
        const ClusterProfile before = profile;
        setParts(
            profile,
            {{profile.machines[0].name, configuredParts}, {NodeName(u"gone"_s), configuredParts}});
        const auto readBack = profileFromJson(toJson(profile));
        QVERIFY(readBack);
        QCOMPARE(partsOf(readBack->machines[0]), configuredParts);
        QCOMPARE(readBack->machines.mid(1), before.machines.mid(1));
    }
};

BINOME_TEST(TstProfileParts)
#include "tst_profileparts.moc"
