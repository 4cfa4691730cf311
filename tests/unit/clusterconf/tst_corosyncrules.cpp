// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintfacts.h"
#include "core/clusterconf/meaning.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
struct CorosyncFile {
    QByteArray totem;
    QByteArray quorum = "two_node: 1";
    QByteArray first = "name: n1;nodeid: 1;ring0_addr: 192.0.2.1";
    QByteArray second = "name: n2;nodeid: 2;ring0_addr: 192.0.2.2";
    QByteArray rest;

    QByteArray text() const
    {
        QByteArray all = "totem {;version: 2;cluster_name: pair;" + totem + ";};nodelist {;node {;"
            + first + ";};node {;" + second + ";};};quorum {;provider: corosync_votequorum;"
            + quorum + ";};" + rest;
        return all.replace(';', '\n');
    }
};

QByteArray deviceWith(const QByteArray &net)
{
    return "device {;model: net;votes: 1;net {;host: qs;" + net + ";};}";
}

// Returns the errors and warnings in the form "E31 W38".
QString verdictOf(const QByteArray &text, const LintContext &context = {})
{
    QStringList all;
    for (const Finding &finding : lintCorosync(text, context).findings) {
        if (finding.severity > Severity::Note)
            all << (finding.severity == Severity::Warning ? u'W' : u'E') + finding.id.mid(1);
    }
    all.removeDuplicates();
    all.sort();
    return all.join(u' ');
}
} // namespace

// The rules for corosync.conf that depend on the release, the stack or the running file.
class TstCorosyncRules : public QObject
{
    Q_OBJECT
private slots:
    void checksAStandaloneFile_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const CorosyncFile &file, const char *expected) {
            QTest::newRow(name) << file.text() << QString::fromLatin1(expected);
        };
        row("valid", {}, "");
        row("corosync 2 with two encrypted rings",
            {.totem = "transport: udpu;rrp_mode: passive;crypto_cipher: 3des",
             .first = "ring0_addr: 192.0.2.1;ring1_addr: 198.51.100.1",
             .second = "ring0_addr: 192.0.2.2;ring1_addr: 198.51.100.2"},
            "");
        row("secauth supplies the hash", {.totem = "secauth: on;crypto_cipher: aes128"}, "");
        row("secauth with udpu", {.totem = "secauth: on;transport: udpu"}, "E31");
        row("udpu derives node IDs", {.totem = "transport: udpu", .first = "ring0_addr: 192.0.2.1"},
            "");
        row("knet does not", {.first = "ring0_addr: 192.0.2.1"}, "E33");
        row("comment after an address", {.first = "nodeid: 1;ring0_addr: 192.0.2.1 # lan"}, "E33");
        row("mixed families", {.first = "nodeid: 1;ring0_addr: 2001:db8::1"}, "E33");
        row("wrong ip_version", {.totem = "ip_version: ipv6"}, "E33");
        row("interface without a link", {.totem = "interface {;linknumber: 1;mcastport: 7;}"},
            "E33");
        row("priority", {.rest = "system {;priority: high;}"}, "E30");
        row("no-break space", {.totem = "\xc2\xa0token: 3000"}, "E30");
        row("each node quorate alone", {.quorum = "expected_votes: 1"}, "E35");
        row("never quorate", {.quorum = "two_node: 1;expected_votes: 3"}, "E35");
        row("device not in expected_votes", {.quorum = "expected_votes: 2;" + deviceWith("")},
            "E34");
        row("device in expected_votes", {.quorum = "expected_votes: 3;" + deviceWith("")}, "");
        row("tls: yes", {.quorum = deviceWith("tls: yes")}, "");
        row("tie_breaker by name", {.quorum = deviceWith("tie_breaker: n1")}, "E30");
        row("test algorithm", {.quorum = deviceWith("algorithm: test")}, "E30");
        row("server on a node", {.quorum = deviceWith("host: 192.0.2.1")}, "W34");
        row("config_version is no proof of the stack", {.totem = "config_version: 2"}, "W18");
    }
    void checksAStandaloneFile()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const QString, expected);
        QCOMPARE(verdictOf(text), expected);
    }

    void findingsNameTheirRelease()
    {
        const QByteArray old
            = CorosyncFile{.totem = "transport: udpu;rrp_mode: none;secauth: on"}.text();
        const QList<Finding> inferred = lintCorosync(old).findings;
        QCOMPARE(inferred.size(), 1);
        QCOMPARE(inferred.first().severity, Severity::Note);
        QVERIFY(logText(inferred.first().text).startsWith(u"on corosync 3"));
        const QList<Finding> on3
            = lintCorosync(old, {.corosyncRelease = CorosyncRelease::V31}).findings;
        QVERIFY(logText(on3.value(0).reason).startsWith(u"corosync 3 does not start"));
        QCOMPARE(verdictOf(CorosyncFile{.totem = "transport: knet"}.text(),
                           {.corosyncRelease = CorosyncRelease::V2}),
                 u"E30"_s);
    }

    void theSnapshotGivesReleaseAndStack()
    {
        const LintContext facts = lintFacts(Testing::PvePair().snapshot());
        QVERIFY(facts.byProxmoxVe && !facts.byPacemaker);
        QVERIFY(facts.corosyncRelease == CorosyncRelease::V31);
    }

    void proxmoxVeHasAStricterGrammar()
    {
        for (const char *line : {"token:5000", "token : 5000", "cluster_name: a b",
                                 "cluster_name:", "interface{;}", "extra {;};extra {;}"}) {
            const QByteArray text = CorosyncFile{.totem = line, .quorum = deviceWith("")}.text();
            QVERIFY2(verdictOf(text, {.byProxmoxVe = true}).contains(u"E39"), line);
            QVERIFY2(!verdictOf(text, {.byPacemaker = true}).contains(u"39"), line);
        }
    }

    void checksChangesAgainstTheRunningFile_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const CorosyncFile &file, const char *expected) {
            QTest::newRow(name) << file.text() << QString::fromLatin1(expected);
        };
        row("token", {.totem = "token: 5000"}, "");
        row("encryption", {.totem = "secauth: on"}, "");
        row("defaults written out", {.totem = "transport: knet;interface {;mcastport: 5405;}"}, "");
        row("new link with its own port",
            {.totem = "interface {;linknumber: 1;mcastport: 6000;}",
             .first = "name: n1;nodeid: 1;ring0_addr: 192.0.2.1;ring1_addr: 198.51.100.1",
             .second = "name: n2;nodeid: 2;ring0_addr: 192.0.2.2;ring1_addr: 198.51.100.2"},
            "");
        row("netmtu", {.totem = "netmtu: 1400"}, "W38");
        row("link_mode", {.totem = "link_mode: active"}, "W38");
        row("ip_version", {.totem = "ip_version: ipv4"}, "W38");
        row("system", {.rest = "system {;sched_rr: no;}"}, "W38");
        row("transport", {.totem = "transport: udpu"}, "E38");
        row("port", {.totem = "interface {;mcastport: 5415;}"}, "E38");
        row("knet_transport", {.totem = "interface {;knet_transport: sctp;}"}, "E37");
        row("nodeid", {.first = "name: n1;nodeid: 7;ring0_addr: 192.0.2.1"}, "E37");
        row("node name", {.first = "name: n7;nodeid: 1;ring0_addr: 192.0.2.1"}, "E37");
    }
    // `lint` and `conf diff` use the same list of settings.
    void checksChangesAgainstTheRunningFile()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const QString, expected);
        const QByteArray running = CorosyncFile().text();
        QCOMPARE(verdictOf(text, {.runningCorosync = running}), expected);
        const QList<ConfChange> changes = changesBetween(running, text).value();
        QCOMPARE(std::ranges::count(changes, Effect::Live, &ConfChange::effect) == changes.size(),
                 expected.isEmpty());
    }

    void oneLinkMustBeKeptOnReload()
    {
        const QByteArray running = CorosyncFile().text();
        QCOMPARE(
            verdictOf(QByteArray(running).replace("ring0", "ring1"), {.runningCorosync = running}),
            u"E37"_s);
    }

    void encryptionReloadsOnlySince31()
    {
        QCOMPARE(verdictOf(CorosyncFile{.totem = "secauth: on"}.text(),
                           {.runningCorosync = CorosyncFile().text(),
                            .corosyncRelease = CorosyncRelease::V30}),
                 u"E38"_s);
    }
};

BINOME_TEST(TstCorosyncRules)
#include "tst_corosyncrules.moc"
