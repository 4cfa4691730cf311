// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/reader.h"
#include "core/model/prediction/isolatedvote.h"
#include "tests/testmain.h"
#include "tests/unit/wholeconf.h"

#include <QTest>

using namespace Core;
using namespace WholeConf;
using namespace std::chrono_literals;

class TstClusterconf : public QObject
{
    Q_OBJECT
private slots:

    void parsesACompleteConfiguration();
    void parsesTwoNodeModeWithoutQuorumDisk();
    void failoverDomainsAreRead();
    void aNonNumericVersionIsTolerated_data();
    void aNonNumericVersionIsTolerated();
    void missingValuesGetDefaults();
    void attributesCommonToAllUsesApplyToTheDevice();
    void deviceAttributesThatDifferStayUnknown();
    void fenceDeviceAttributesOverrideThoseOfTheMethod();
    void aSharedDeviceHasADelayPerNode();
    void lanplusIsParsedAsABoolean();
    void secretsAreReadSeparately();
    void aWrongRootElementIsAnError();
};

void TstClusterconf::parsesACompleteConfiguration()
{
    const Expected<ClusterConfig> config = readClusterConfig(whole);
    QVERIFY(config);
    const auto text = [](const char *latin) { return QString::fromLatin1(latin); };
    ClusterConfig wanted;
    wanted.name = text("alpine");
    wanted.version = 7;
    wanted.expectedVotes = 3;
    wanted.totemToken = 54'000ms;
    wanted.quorumDisk = QuorumDisk{text("ballot"), {}, 1, 10, 1, false, true, 1};
    wanted.nodes = {
        {NodeName(text("hautbois")),
         1,
         1,
         {{text("1"), {{text("bmc1"), text("off")}}},
          {text("2"), {{text("pdu"), text("reboot")}, {text("pdu"), {}}}}}},
        {NodeName(text("basson")), 2, 1, {{text("1"), {{text("bmc2"), {}}}}}},
    };
    wanted.fenceDevices = {
        {text("bmc1"),
         text("fence_ipmilan"),
         text("10.7.0.11"),
         6230,
         text("console"),
         true,
         text("operator"),
         15,
         text("onoff"),
         {}},
        {text("bmc2"),
         text("fence_ipmilan"),
         text("10.7.0.12"),
         {},
         text("console"),
         false,
         {},
         {},
         {},
         {}},
    };
    wanted.haGuests = {{100, true}, {101, true}, {102, false}};
    QVERIFY(*config == wanted);
}

void TstClusterconf::parsesTwoNodeModeWithoutQuorumDisk()
{
    const Expected<ClusterConfig> config
        = readClusterConfig(cluster("<cman two_node=\"1\" expected_votes=\"1\"/>"));
    QVERIFY(config);
    QVERIFY(config->twoNode);
    QCOMPARE(config->expectedVotes, 1);
    QVERIFY(!config->quorumDisk);
    QVERIFY(!config->haManager);
}

// As in rgmanager, `restricted` and `exclusive` are parsed with atoi(), and `exclusive` also
// accepts "yes".
void TstClusterconf::failoverDomainsAreRead()
{
    const Expected<ClusterConfig> config = readClusterConfig(
        cluster("<rm><failoverdomains>"
                "<failoverdomain name=\"wall\" restricted=\"1\"><failoverdomainnode name=\"a\"/>"
                "</failoverdomain><failoverdomain name=\"wish\" restricted=\"yes\">"
                "<failoverdomainnode name=\"a\"/></failoverdomain></failoverdomains>"
                "<pvevm vmid=\"1\" domain=\"wall\"/><pvevm vmid=\"2\" domain=\"wish\"/>"
                "<pvevm vmid=\"3\" domain=\"gone\" exclusive=\"yes\"/></rm>"));
    QVERIFY(config);
    const QList<HaGuest> guests{
        {1, true, QList{NodeName(QStringLiteral("a"))}}, {2, true}, {3, true, std::nullopt, true}};
    QVERIFY(config->haGuests == guests);
}

void TstClusterconf::aNonNumericVersionIsTolerated_data()
{
    QTest::addColumn<QByteArray>("version");
    QTest::addColumn<quint32>("wanted"); // 0 if no version is expected
    QTest::newRow("word") << QByteArray("NextVersion") << 0U;
    QTest::newRow("empty") << QByteArray() << 0U;
    QTest::newRow("zero") << QByteArray("0") << 0U;
    QTest::newRow("negative") << QByteArray("-3") << 0U;
    QTest::newRow("beyond int") << QByteArray("99999999999") << 0U;
    QTest::newRow("as atoi reads it") << QByteArray(" 12b") << 12U;
}

void TstClusterconf::aNonNumericVersionIsTolerated()
{
    QFETCH(QByteArray, version);
    QFETCH(quint32, wanted);
    const Expected<ClusterConfig> config = readClusterConfig(cluster("", version));
    QVERIFY(config);
    QCOMPARE(config->version.value_or(0), wanted);
}

void TstClusterconf::missingValuesGetDefaults()
{
    const Expected<ClusterConfig> config = readClusterConfig(
        cluster("<clusternodes><clusternode name=\"n\"><fence/></clusternode></clusternodes>"
                "<rm><pvevm autostart=\"NO\" vmid=\"5\"/><pvevm/></rm>"));
    QVERIFY(config);
    const ConfiguredNode wanted{NodeName(QStringLiteral("n")), 0, 1, {}};
    QVERIFY(config->nodes == QList<ConfiguredNode>{wanted});
    const QList<HaGuest> guests{{5, false}};
    QVERIFY(config->haGuests == guests);
    QCOMPARE(config->totemToken, std::nullopt);
}

namespace
{
// A fence device `d`, and a method using it twice.
QByteArray confWithFenceDevice(const QByteArray &device, const QByteArray &use1,
                               const QByteArray &use2)
{
    return cluster("<fencedevices><fencedevice name=\"d\" " + device
                   + "/></fencedevices>"
                     "<clusternodes><clusternode name=\"n\"><fence><method name=\"1\">"
                     "<device name=\"d\" "
                   + use1 + "/><device name=\"d\" " + use2
                   + "/></method></fence></clusternode></clusternodes>");
}
} // namespace

void TstClusterconf::attributesCommonToAllUsesApplyToTheDevice()
{
    const Expected<ClusterConfig> config = readClusterConfig(confWithFenceDevice(
        "", "ipaddr=\"b\" login=\"l\" delay=\"9\"", "ipaddr=\"b\" login=\"l\" delay=\"9\""));
    QVERIFY(config);
    QCOMPARE(config->fenceDevices.at(0).address, QStringLiteral("b"));
    QCOMPARE(config->fenceDevices.at(0).login, QStringLiteral("l"));
    QCOMPARE(config->fenceDevices.at(0).delay, 9);
}

void TstClusterconf::deviceAttributesThatDifferStayUnknown()
{
    const Expected<ClusterConfig> config
        = readClusterConfig(confWithFenceDevice("", "ipaddr=\"b\" delay=\"9\"", "ipaddr=\"c\""));
    QVERIFY(config);
    QVERIFY(config->fenceDevices.at(0).address.isEmpty());
    QCOMPARE(config->fenceDevices.at(0).delay, std::nullopt);
}

void TstClusterconf::aSharedDeviceHasADelayPerNode()
{
    const auto fencedNode = [](const QByteArray &name, const QByteArray &use) -> QByteArray {
        return "<clusternode name='" + name + "'><fence><method name='1'><device name='pdu' " + use
            + "/></method></fence></clusternode>";
    };
    const Expected<ClusterConfig> config = readClusterConfig(
        cluster("<fencedevices><fencedevice name='pdu'/></fencedevices><clusternodes>"
                + fencedNode("a", "delay='15'") + fencedNode("b", "") + "</clusternodes>"));
    QVERIFY(config);
    QCOMPARE(delayBeforeFencing(NodeName(QStringLiteral("a")), *config), 15);
    QCOMPARE(delayBeforeFencing(NodeName(QStringLiteral("b")), *config), 0);
}

void TstClusterconf::fenceDeviceAttributesOverrideThoseOfTheMethod()
{
    const Expected<ClusterConfig> config
        = readClusterConfig(confWithFenceDevice("ipaddr=\"own\"", "ipaddr=\"b\"", "ipaddr=\"b\""));
    QVERIFY(config);
    QCOMPARE(config->fenceDevices.at(0).address, QStringLiteral("own"));
}

void TstClusterconf::lanplusIsParsedAsABoolean()
{
    QVERIFY(!readClusterConfig(confWithFenceDevice("lanplus=\"0\"", "", ""))
                 ->fenceDevices.at(0)
                 .lanplus);
    QVERIFY(readClusterConfig(confWithFenceDevice("", "lanplus=\"Yes\"", "lanplus=\"Yes\""))
                ->fenceDevices.at(0)
                .lanplus);
    QVERIFY(!readClusterConfig(confWithFenceDevice("", "", ""))->fenceDevices.at(0).lanplus);
}

void TstClusterconf::secretsAreReadSeparately()
{
    const Expected<QList<FenceSecret>> secrets = fenceSecrets(whole);
    QVERIFY(secrets);
    QCOMPARE(secrets->size(), 2);
    QCOMPARE(secrets->at(0).device, QStringLiteral("bmc1"));
    QCOMPARE(secrets->at(0).password, QStringLiteral("oboe&reed"));
    const Expected<QList<FenceSecret>> ofUse
        = fenceSecrets(confWithFenceDevice("", "passwd=\"p\"", "passwd=\"p\""));
    QVERIFY(ofUse);
    QCOMPARE(ofUse->value(0).password, QStringLiteral("p"));
    QVERIFY(fenceSecrets(confWithFenceDevice("passwd_script=\"/s\"", "", ""))->isEmpty());
}

void TstClusterconf::aWrongRootElementIsAnError()
{
    const Expected<ClusterConfig> config = readClusterConfig("<?xml version=\"1.0\"?>\n<clustat/>");
    QVERIFY(!config);
    QCOMPARE(placeText(config.error()), QStringLiteral("2, 1"));
}

BINOME_TEST(TstClusterconf)
#include "tst_clusterconf.moc"
