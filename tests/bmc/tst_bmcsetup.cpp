// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/fencedevicebmcs.h"
#include "core/session/bmcaddress.h"
#include "core/session/session.h"
#include "core/transport/certificatefingerprint.h"
#include "tests/bmc/redfishrig.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// A session with one node, which is down and whose BMC supports only Redfish.
struct BmcSessionFixture {
    explicit BmcSessionFixture(const QString &scheme)
        : session(ClusterProfile{.name = u"pair"_s,
                                 .machines = {{.name = node,
                                               .address = u"127.0.0.1"_s,
                                               .port = 1,
                                               .bmc = scheme + u"oper@127.0.0.1:"_s
                                                   + QString::number(bmc.address().port)}}})
    {
        QObject::connect(&session, &Session::hostKeyAsked, &session,
                         [this](const HostKeyQuestion &question) { questions << question; });
        QObject::connect(&session, &Session::secretAsked, &session,
                         [this](const SecretQuestion &question) {
                             session.answerSecret(
                                 question.id, QString::fromUtf8(ScriptedRedfish::password), false);
                         });
        session.open();
    }
    Observed<BmcState> view()
    {
        return session.store().current()->machines.value(node).bmc.value(Workstation());
    }

    const NodeName node{u"n1"_s};
    ScriptedRedfish bmc;
    QList<HostKeyQuestion> questions;
    Session session;
};

StonithDevice bmcDevice(const QString &agent, const QString &hosts, const QString &ip)
{
    return {
        u"id"_s, agent, {{u"pcmk_host_list"_s, hosts}, {u"ip"_s, ip}, {u"username"_s, u"op"_s}}};
}
} // namespace

class TstBmcSetup : public QObject
{
    Q_OBJECT
private slots:
    void init() { QFile::remove(knownBmcsPath()); }

    void thePasswordIsSentOnlyAfterTheCertificateIsAccepted_data()
    {
        QTest::addColumn<QString>("scheme");
        QTest::newRow("in the profile") << u"redfish://"_s;
        QTest::newRow("detected") << QString();
    }
    void thePasswordIsSentOnlyAfterTheCertificateIsAccepted()
    {
        QFETCH(QString, scheme);
        BmcSessionFixture desk(scheme);
        QTRY_COMPARE_WITH_TIMEOUT(desk.questions.size(), 1, 30'000);
        const HostKeyQuestion question = desk.questions.first();
        QCOMPARE(question.machine, desk.node);
        QCOMPARE(question.sha256, certificateFingerprint(desk.bmc.certificate()));
        QVERIFY(failsWith(awaitRedfishResult(desk.session.power(desk.node)),
                          ErrorKind::HostKeyChanged, "not trusted yet"));
        QCOMPARE(desk.bmc.logins(), 0);

        desk.session.answerHostKey(question.id, true);
        QTRY_VERIFY_WITH_TIMEOUT(desk.view().value == BmcState{PowerState::On}, 30'000);

        desk.bmc.replaceCertificate();
        QVERIFY(failsWith(awaitRedfishResult(desk.session.power(desk.node)),
                          ErrorKind::HostKeyChanged, "has changed"));
        QCOMPARE(desk.questions.size(), 1);
        const QString renewed = certificateFingerprint(desk.bmc.certificate());
        QVERIFY(pinCertificate(knownBmcsPath(), desk.bmc.address(), renewed).has_value());
        QVERIFY(awaitRedfishResult(desk.session.power(desk.node)) == PowerState::On);
    }

    void aDeclinedCertificateCausesNoSecondPrompt()
    {
        BmcSessionFixture desk(u"redfish://"_s);
        QTRY_COMPARE_WITH_TIMEOUT(desk.questions.size(), 1, 30'000);
        desk.session.answerHostKey(desk.questions.first().id, false);
        QVERIFY(!awaitRedfishResult(desk.session.power(desk.node)));
        QCOMPARE(desk.questions.size(), 1);
        QVERIFY(desk.bmc.received().isEmpty());
    }

    void readsAddresses()
    {
        QCOMPARE(bmcAddressOf(u"op@bmc"_s),
                 (BmcAddress{u"bmc"_s, 623, u"op"_s, BmcProtocol::Unspecified}));
        QCOMPARE(toRedfishAddress(bmcAddressOf(u"op@bmc"_s)), bmcAddressOf(u"redfish://op@bmc"_s));
        QCOMPARE(bmcAddressOf(u"redfish://op@[fe80::1]:8443/redfish/v1/Systems/2"_s),
                 (BmcAddress{u"fe80::1"_s, 8443, u"op"_s, BmcProtocol::Redfish,
                             u"/redfish/v1/Systems/2"_s}));
    }

    void readsBothFormsOfAFingerprint()
    {
        const QString fingerprint = certificateFingerprint("certificate");
        QCOMPARE(parseFingerprint(fingerprint), fingerprint);
        QCOMPARE(parseFingerprint(hexFingerprint(fingerprint)), fingerprint);
        QVERIFY(parseFingerprint(hexFingerprint(fingerprint).chopped(3)).isEmpty());
    }

    void usesOnlyUnambiguousFenceDevices()
    {
        const QString ipmi = u"fence_ipmilan"_s;
        const QMap<NodeName, QString> expected{{NodeName(u"a"_s), u"op@bmc-a"_s},
                                               {NodeName(u"b"_s), u"redfish://op@[fe80::1]"_s}};
        QCOMPARE(bmcsOfFenceDevices(
                     {bmcDevice(ipmi, u"a"_s, u"bmc-a"_s),
                      bmcDevice(u"fence_redfish"_s, u"b"_s, u"fe80::1"_s),
                      bmcDevice(u"fence_apc"_s, u"c"_s, u"pdu"_s),
                      bmcDevice(ipmi, u"d e"_s, u"both"_s), bmcDevice(ipmi, u"f"_s, u"-oops"_s),
                      bmcDevice(ipmi, u"g"_s, u"one"_s), bmcDevice(ipmi, u"g"_s, u"other"_s),
                      bmcDevice(ipmi, u"h"_s, u"shared"_s), bmcDevice(ipmi, u"i"_s, u"shared"_s)}),
                 expected);
    }
};

BINOME_TEST(TstBmcSetup)
#include "tst_bmcsetup.moc"
