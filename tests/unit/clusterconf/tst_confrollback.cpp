// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/edit.h"
#include "core/clusterconf/lintfacts.h"
#include "core/clusterconf/reader.h"
#include "core/clusterconf/redactedconf.h"
#include "core/clusterconf/rollback.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// Each secret is named after the place where it occurs.
const QByteArray former = R"(<?xml version="1.0"?>
<!-- in the cellar -->
<cluster name="pair" config_version="7">
  <fencedevices>
    <fencedevice  name="bmc1" agent="fence_ipmilan" passwd="one"/>
    <fencedevice passwd='two' agent="fence_ipmilan" name="bmc2"/>
    <!-- <fencedevice name="strip" agent="fence_apc" passwd="old"/> -->
  </fencedevices>
  <clusternodes/>
</cluster>
)";

Expected<Rollback> rollBackFormer(const QByteArray &current, quint32 highest = 12,
                                  const QHash<SecretPlace, QString> &given = {})
{
    return buildRollback(redactedConf(former).text, {current}, highest, given);
}

QByteArray withConfigVersion(const QByteArray &text, int version)
{
    return QByteArray(text).replace("config_version=\"7\"",
                                    "config_version=\"" + QByteArray::number(version) + '"');
}
} // namespace

// Restoring an earlier cluster.conf as the next version, and the lint context of a snapshot.
class TstConfrollback : public QObject
{
    Q_OBJECT
private slots:
    void formerTextIsRestoredWithTheNextVersion();
    void currentPasswordsAreUsed();
    void brokenFileStillGivesItsPasswords();
    void truncatedPasswordIsNotUsed();
    void missingPasswordsAreNamedAndBlockTheRollback();
    void enteredPasswordIsXmlEscaped();
    void quotesOfTheSourceDoNotBreakTheText();
    void passwordMayBeOnTheDeviceReference();
    void commentedOutDeviceDoesNotBlock();
    void firstFileWithThePasswordWins();
    void brokenVersionCannotBeRestored();
    void versionOverflowIsRefused();
    void latin1EncodingIsPreserved();
    void highestVersionSkipsFilesThatNeverRan();
    void lintFactsAreDerivedFromTheSnapshot();
    void distantBootTimesGiveNoJoinGap_data();
    void distantBootTimesGiveNoJoinGap();
    void joinTimesOfOneNodeGiveNoJoinGap();
};

void TstConfrollback::formerTextIsRestoredWithTheNextVersion()
{
    const Expected<Rollback> made = rollBackFormer(former);
    QVERIFY(made);
    QCOMPARE(made->text, withConfigVersion(former, 13));
    QCOMPARE(made->number, 13u);
    QVERIFY(made->missing.isEmpty());
}

void TstConfrollback::currentPasswordsAreUsed()
{
    const QByteArray now = QByteArray(former).replace("\"one\"", "\"new\"");
    QCOMPARE(rollBackFormer(now)->text, withConfigVersion(now, 13));
}

void TstConfrollback::brokenFileStillGivesItsPasswords()
{
    const QByteArray broken = QByteArray(former).replace("</fencedevices>", "</fence");
    QVERIFY(!readClusterConfig(broken));
    QCOMPARE(rollBackFormer(broken)->text, withConfigVersion(former, 13));
}

void TstConfrollback::truncatedPasswordIsNotUsed()
{
    const QByteArray torn = QByteArray(former).replace("passwd=\"one\"/>", "passwd=\"one/>");
    const Expected<Rollback> made = rollBackFormer(torn);
    QVERIFY(made);
    QVERIFY(made->missing.contains({u"fencedevice"_s, u"bmc1"_s, u"passwd"_s}));
    QVERIFY(made->text.isEmpty());
}

void TstConfrollback::missingPasswordsAreNamedAndBlockTheRollback()
{
    const Expected<Rollback> made = rollBackFormer("<cluster/>");
    QVERIFY(made);
    QCOMPARE(made->text, QByteArray());
    QCOMPARE(made->missing.size(), 2); // the commented one is not requested
    QCOMPARE(rendered(placeText(made->missing[0])), u"passwd of bmc1"_s);
    QCOMPARE(rendered(placeText(made->missing[1])), u"passwd of bmc2"_s);
}

void TstConfrollback::enteredPasswordIsXmlEscaped()
{
    const QHash<SecretPlace, QString> given{
        {{u"fencedevice"_s, u"bmc1"_s, u"passwd"_s}, u"a<\"&'b"_s},
        {{u"fencedevice"_s, u"bmc2"_s, u"passwd"_s}, u"plain"_s}};
    const Expected<Rollback> made = rollBackFormer("<cluster/>", 12, given);
    QVERIFY(made);
    const Expected<QList<FenceSecret>> secrets = fenceSecrets(made->text);
    QVERIFY(secrets);
    QCOMPARE(secrets->at(0).password, u"a<\"&'b"_s);
    QCOMPARE(secrets->at(1).password, u"plain"_s);
}

void TstConfrollback::quotesOfTheSourceDoNotBreakTheText()
{
    const QByteArray now = QByteArray(former).replace("\"one\"", "'o\"ne'");
    const Expected<Rollback> made = rollBackFormer(now);
    QVERIFY(made);
    QCOMPARE(fenceSecrets(made->text)->at(0).password, u"o\"ne"_s);
}

void TstConfrollback::passwordMayBeOnTheDeviceReference()
{
    const QByteArray now
        = "<cluster><device name=\"bmc1\" passwd=\"x\"/><device passwd=\"y\" name=\"bmc2\"/>";
    QCOMPARE(rollBackFormer(now)->text,
             withConfigVersion(
                 QByteArray(former).replace("\"one\"", "\"x\"").replace("'two'", "'y'"), 13)
                 .replace("\"old\"", "\"***\""));
}

void TstConfrollback::commentedOutDeviceDoesNotBlock()
{
    const QByteArray now = QByteArray(former).replace("<fencedevice name=\"strip\"", "<other");
    const Expected<Rollback> made = rollBackFormer(now);
    QVERIFY(made && made->missing.isEmpty());
    QVERIFY(made->text.contains("name=\"strip\" agent=\"fence_apc\" passwd=\"***\""));
}

void TstConfrollback::firstFileWithThePasswordWins()
{
    const QByteArray without = QByteArray(former).replace(" passwd=\"one\"", "");
    const QByteArray second
        = QByteArray(former).replace("\"one\"", "\"second\"").replace("two", "no");
    const Expected<Rollback> made = buildRollback(redactedConf(former).text, {without, second}, 12);
    QVERIFY(made);
    QVERIFY(made->text.contains("passwd=\"second\""));
    QVERIFY(made->text.contains("passwd='two'"));
}

void TstConfrollback::brokenVersionCannotBeRestored()
{
    const Expected<Rollback> made = buildRollback("<cluster", {former}, 12);
    QVERIFY(!made);
    QCOMPARE(made.error().kind, ErrorKind::ParseFailed);
}

void TstConfrollback::versionOverflowIsRefused()
{
    QCOMPARE(rollBackFormer(former, highestVersion).error().kind, ErrorKind::Refused);
}

void TstConfrollback::latin1EncodingIsPreserved()
{
    const QByteArray latin = QByteArray(former).replace(
        "<?xml version=\"1.0\"?>", "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?><!-- \xe9 -->");
    const Expected<Rollback> made = buildRollback(redactedConf(latin).text, {former}, 12);
    QVERIFY(made);
    QCOMPARE(made->text, withConfigVersion(latin, 13));
}

void TstConfrollback::highestVersionSkipsFilesThatNeverRan()
{
    ConfVersion run;
    run.number = 7;
    run.stays = {{NodeName(u"a"_s), ConfPlace::Local, {}, {}}};
    ConfVersion typo;
    typo.number = 70'000;
    typo.stays = {{NodeName(u"a"_s), ConfPlace::Pending, {}, {}}};
    QCOMPARE(highestNumber({typo, run}), 7u);
    QCOMPARE(highestNumber({}), 0u);
}

void TstConfrollback::lintFactsAreDerivedFromTheSnapshot()
{
    ClusterSnapshot snap = withDetectedStack({});
    for (const int id : {1, 2}) {
        Machine machine = Sample::machine(id);
        machine.members.value->prepend(
            {NodeName(u"/dev/block/147:3"_s), 0, MemberState::Member, 0, u"2013-10-22 09:59:00"_s});
        snap.machines.insert(machine.name, machine);
    }
    snap.machines[Sample::node(1)].uptime.value = Uptime{std::chrono::seconds(600)};
    snap.machines[Sample::node(2)].uptime.value = Uptime{std::chrono::seconds(590)};
    snap.machines[Sample::node(2)].running = {};
    Machine &bonded = snap.machines[Sample::node(1)];
    bonded.quorum.value->nodeAddresses = {u"10.8.0.11"_s};
    NetInterface bond{u"bond0"_s, true, {}, 1000, 0, 0, u"balance-rr"_s, {u"vmbr0"_s}};
    NetInterface other{u"bond1"_s, true, {u"10.9.0.1"_s}, 1000, 0, 0, u"802.3ad"_s, {}};
    bonded.interfaces = {
        NetInterfaces{bond, other, {u"vmbr0"_s, true, {u"10.8.0.11"_s}, {}, 0, 0, {}, {}}}, {}, {}};
    const LintContext context = lintFacts(snap);
    QCOMPARE(context.bonds.size(), 1); // only the bond under the cluster's bridge
    QCOMPARE(context.bonds.first().interface, u"bond0"_s);
    QCOMPARE(context.bonds.first().mode, u"balance-rr"_s);
    QCOMPARE(context.knownVersions, (QList<quint32>{5, 5}));
    QCOMPARE(context.holders, QList<NodeName>{Sample::node(1)});
    QCOMPARE(context.bootGap, std::optional<std::chrono::seconds>(5));
    QCOMPARE(context.quorumDevice, u"/dev/drbd3"_s);
    QCOMPARE(lintFacts({}).bootGap, std::nullopt);
}

// After months of uptime, the second join time only shows when that node last rebooted.
void TstConfrollback::distantBootTimesGiveNoJoinGap_data()
{
    QTest::addColumn<int>("second"); // uptime of node 2 in s; node 1 has 90 days
    QTest::addColumn<QString>("joined"); // of node 2; node 1 joined at 09:59:55
    QTest::addColumn<int>("gap"); // -1 if there is no join gap
    constexpr int days = 90 * 86'400;
    QTest::newRow("together") << days - 60 << u"2013-10-22 10:00:55"_s << 60;
    QTest::newRow("restarted alone") << 400 << u"2014-01-20 09:50:00"_s << -1;
    QTest::newRow("a quarter of an hour later") << days - 980 << u"2013-10-22 10:16:15"_s << -1;
    QTest::newRow("its cman alone") << days << u"2013-10-22 10:02:50"_s << -1;
}

void TstConfrollback::distantBootTimesGiveNoJoinGap()
{
    QFETCH(int, second);
    QFETCH(QString, joined);
    QFETCH(int, gap);
    ClusterSnapshot snap = withDetectedStack({});
    for (const int id : {1, 2}) {
        Machine machine = Sample::machine(id);
        machine.members.value->first().joined = u"2013-10-22 09:59:55"_s;
        machine.members.value->last().joined = joined;
        machine.uptime.value = Uptime{std::chrono::seconds(id == 1 ? 90 * 86'400 : second)};
        snap.machines.insert(machine.name, machine);
    }
    const std::optional<std::chrono::seconds> found = lintFacts(snap).bootGap;
    QCOMPARE(found ? int(found->count()) : -1, gap);
}

void TstConfrollback::joinTimesOfOneNodeGiveNoJoinGap()
{
    ClusterSnapshot snap = withDetectedStack({});
    Machine machine = Sample::machine(1);
    machine.members.value->last().state = MemberState::Dead;
    snap.machines.insert(machine.name, machine);
    QCOMPARE(lintFacts(snap).bootGap, std::nullopt);
}

BINOME_TEST(TstConfrollback)
#include "tst_confrollback.moc"
