// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/runbook.h"
#include "core/setup/setupspec.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstSetupSpec : public QObject
{
    Q_OBJECT
private slots:
    void addressesDefaultToTheSshAddress()
    {
        const SetupSpec spec = setupSpecOf(SetupSample::profile()).value();
        QCOMPARE(spec.nodes[0].clusterAddress, u"192.0.2.1"_s);
        QCOMPARE(spec.nodes[1].replicationAddress, u"198.51.100.2"_s);
        QCOMPARE(spec.quorumAddress, u"192.0.2.3"_s);
        QCOMPARE(spec.peerOf(SetupSample::n2).bmcUser, u"fence"_s);
    }

    void aWrongValueIsRefusedWithItsKey_data()
    {
        QTest::addColumn<QByteArray>("right");
        QTest::addColumn<QByteArray>("wrong");
        QTest::addColumn<QString>("error");
        const auto row = [](const char *right, const char *wrong, const char *error) {
            QTest::newRow(wrong) << QByteArray(right) << QByteArray(wrong)
                                 << QString::fromUtf8(error);
        };
        row("198.51.100.2/24", "198.51.100.2/99", "machines[1].setup.replicationAddress");
        row("198.51.100.2/24", "198.51.100.300", "machines[1].setup.replicationAddress");
        row("\"cross\"", "\"eth1; reboot\"", "machines[0].setup.replicationInterface");
        row("\"cross\"", "\"-x\"", "machines[0].setup.replicationInterface");
        row("replicationInterface", "replicationInterfase", "Did you mean “replicationInterface”");
        row("\"role\"", "\"setup\": {\"clusterName\": \"a }\"}, \"role\"", "setup.clusterName");
        row("\"role\"", "\"setup\": {\"ipmiCipher\": 0}, \"role\"", "setup.ipmiCipher");
        row("\"role\"", "\"setup\": [], \"role\"", "“setup” must be an object");
        row("quorumServer", "node", "two nodes");
        row("\"bmc\"", "\"rootPrefix\": \"/lab\", \"bmc\"", "training cluster");
    }

    void aWrongValueIsRefusedWithItsKey()
    {
        QFETCH(QByteArray, right);
        QFETCH(QByteArray, wrong);
        QFETCH(QString, error);
        const Expected<SetupSpec> spec
            = profileFromJson(SetupSample::profileText().replace(right, wrong))
                  .and_then(setupSpecOf);
        QVERIFY(!spec);
        QVERIFY2(logText(spec.error().what).contains(error),
                 qPrintable(logText(spec.error().what)));
    }

    void aQuorumServerIsOneAddress()
    {
        ClusterProfile profile = SetupSample::profile();
        setQuorumServer(profile, {});
        QVERIFY(setupSpecOf(profile)->quorumServer.isEmpty());
        setQuorumServer(profile, u"admin@nas:2222"_s);
        QCOMPARE(setupSpecOf(profile)->quorumAddress, u"nas"_s);
        QCOMPARE(profile.machines[2].port, 2222);
        QCOMPARE(profile.machines[2].elevation, Elevation::Sudo);
        QCOMPARE(profile.machines[2].identityFile, u"/keys/admin"_s);
    }

    void anExportBuildsTheSameClusterWithoutLocalPaths()
    {
        const QByteArray file = toJson(exportedSetup(SetupSample::profile()));
        QVERIFY(!file.contains("/keys/admin"));
        QCOMPARE(setupRunbook({profileFromJson(file).and_then(setupSpecOf).value()}),
                 setupRunbook({setupSpecOf(SetupSample::profile()).value()}));
    }

    void theRunbookHasEveryStage()
    {
        const QString runbook = setupRunbook({setupSpecOf(SetupSample::profile()).value()});
        for (const char *line :
             {"apt-get", "+ iface cross inet static", "ring1_addr: 198.51.100.2",
              "n1# stonith_admin --reboot n2", "n2# stonith_admin --reboot n1", "host: 192.0.2.3"})
            QVERIFY2(runbook.contains(QLatin1StringView(line)), line);
    }
};

BINOME_TEST(TstSetupSpec)
#include "tst_setupspec.moc"
