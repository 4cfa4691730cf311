// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/powerstrips.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstPowerStrips : public QObject
{
    Q_OBJECT
private slots:
    void powerStripsAreDerivedFromFenceOutlets()
    {
        ClusterConfig config;
        for (const auto &[name, agent] :
             {std::pair(u"apc1"_s, u"fence_apc"_s), std::pair(u"apc2"_s, u"fence_apc_snmp"_s),
              std::pair(u"ipmi1"_s, u"fence_ipmilan"_s)}) {
            FenceDevice device;
            device.name = name;
            device.agent = agent;
            config.fenceDevices << device;
        }
        const NodeName one(u"node1"_s);
        const NodeName two(u"node2"_s);
        const FenceMethod power{u"2"_s,
                                {{u"apc1"_s, u"off"_s},
                                 {u"apc2"_s, u"off"_s},
                                 {u"apc1"_s, u"on"_s},
                                 {u"apc2"_s, u"on"_s}}};
        config.nodes = {{one, 1, 1, {{u"1"_s, {{u"ipmi1"_s, {}}}}, power}},
                        {two, 2, 1, {{u"1"_s, {{u"ipmi2"_s, {}}}}}}};
        const QMap<NodeName, QStringList> strips = powerStripsOf(config);
        QCOMPARE(strips.keys(), QList{one});
        QCOMPARE(strips[one], (QStringList{u"apc1"_s, u"apc2"_s}));
    }
};

BINOME_TEST(TstPowerStrips)
#include "tst_powerstrips.moc"
