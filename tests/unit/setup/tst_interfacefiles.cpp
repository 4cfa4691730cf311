// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace StagePlans;
using SetupSample::n1;
using SetupSample::n2;

class TstInterfaceFiles : public QObject
{
    Q_OBJECT

    static SetupState withInterfaces(const QByteArray &text)
    {
        SetupState state = SetupSample::state("installed");
        setFact(state, n1, "interface-file",
                u"600 /etc/network/interfaces "_s + QString::fromLatin1(text.toBase64()));
        return state;
    }

private slots:
    void theAddressIsConfiguredPersistently_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected");
        const QString ownFile = u"n1# install -D -m 644 /dev/stdin /etc/network/interfaces.d/"_s;
        const QString stanza = u"n1# install -D -m 600 /dev/stdin /etc/network/interfaces\n"_s;
        const QString refused = u"setup.interface.configured"_s;
        const QByteArray manual = "iface cross inet manual\n";
        QTest::newRow("no stanza")
            << "#iface cross inet dhcp\niface cross2 inet dhcp\n"_qba << ownFile;
        QTest::newRow("placeholder") << QByteArray(manual + "\nsource interfaces.d/*\n") << ownFile;
        QTest::newRow("bridge") << QByteArray(manual + "# uplink\n\tbridge_ports eno2\n") << stanza;
        QTest::newRow("bond") << QByteArray(manual + "bond-slaves eno2 eno3") << stanza;
        QTest::newRow("not started at boot")
            << QByteArray(manual + " mtu 9000\n")
            << u"+ auto cross\n+ iface cross inet static\n+     #"_s;
        QTest::newRow("dhcp") << "iface cross inet dhcp\n"_qba << refused;
        QTest::newRow("created for IPv6")
            << "iface cross inet6 auto\n bridge_ports eno2\n"_qba << refused;
        QTest::newRow("bridge port")
            << "iface br0 inet manual\n bridge-ports a cross\n"_qba << refused;
        QTest::newRow("bond port") << QByteArray(manual + " bond-master bond0\n") << refused;
    }

    void theAddressIsConfiguredPersistently()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, expected);
        const ActionPlan plan = planOf(u"network"_s, withInterfaces(text));
        const QString result = blockersOf(plan) + commandsOf(plan);
        QVERIFY2(result.contains(expected), qPrintable(result));
    }

    void aBridgeThatNoFileCreatesIsRefused()
    {
        SetupState state = withInterfaces("auto lo\n");
        setFact(state, n1, "virtual-interface", u"cross"_s);
        QCOMPARE(blockersOf(planOf(u"network"_s, state)), u"setup.interface.unsaved"_s);
    }

    void undoRestoresTheStanza()
    {
        const SetupState state
            = withInterfaces("iface cross inet static\n    # Replication address, added by "
                             "Binome\n    address 198.51.100.1/24\n bridge_ports eno2\n");
        const QString commands = commandsOf(planOf(u"network"_s, state, StageDirection::Undo));
        QVERIFY2(commands.endsWith(u"-     address 198.51.100.1/24\n+ iface cross inet manual\n"),
                 qPrintable(commands));
    }

    void onlyALeasedClusterAddressIsAWarning()
    {
        SetupState state = withInterfaces({});
        setFact(state, n1, "dynamic-address", u"203.0.113.9"_s);
        setFact(state, n2, "dynamic-address", u"192.0.2.2"_s);
        const QList<Finding> findings = planOf(u"network"_s, state).findings;
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().id, u"health.host.dhcp"_s);
        QCOMPARE(findings.first().about, n2);
    }
};

BINOME_TEST(TstInterfaceFiles)
#include "tst_interfacefiles.moc"
