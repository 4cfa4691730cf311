// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/lint.h"
#include "core/clusterconf/meaning.h"
#include "core/clusterconf/redactedconf.h"
#include "core/clusterconf/rollback.h"
#include "core/model/facts/firstof.h"
#include "core/parse/corosync.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The file that Proxmox VE writes for two nodes and a quorum server.
const QByteArray whole = R"(totem {
    version: 2
    cluster_name: duo
    config_version: 3
    transport: knet
    crypto_cipher: aes256
    crypto_hash: sha256
    token: 3000
}
nodelist {
    node {
        name: pve1
        nodeid: 1
        ring0_addr: 10.77.0.11
        ring1_addr: 10.78.0.11
    }
    node {
        name: pve2
        nodeid: 2
        ring0_addr: 10.77.0.12
        ring1_addr: 10.78.0.12
    }
}
quorum {
    provider: corosync_votequorum
    device {
        model: net
        votes: 1
        net {
            host: qs
            algorithm: ffsplit
        }
    }
}
)";

QByteArray with(const QByteArray &old, const QByteArray &now)
{
    return QByteArray(whole).replace(old, now);
}

QString idsOf(const LintResult &result)
{
    QStringList ids;
    for (const Finding &finding : result.findings) {
        if (!ids.contains(finding.id))
            ids << finding.id;
    }
    ids.sort();
    return ids.join(u' ');
}

ActivationRequest activationRequestFor(const QByteArray &text, const ClusterSnapshot &now)
{
    ActivationRequest userRequest;
    userRequest.text = text;
    userRequest.openedSha256 = now.machines[pve1].configFile.value->sha256;
    userRequest.running = whole;
    return userRequest;
}
} // namespace

// Parsing, checking, storing, editing and activating corosync.conf.
class TstCorosyncConf : public QObject
{
    Q_OBJECT
private slots:
    void syntaxErrorsMatchCorosync_data();
    void syntaxErrorsMatchCorosync();
    void mistakesAreFound_data();
    void mistakesAreFound();
    void theSuggestedFixCorrectsTheMistake_data();
    void theSuggestedFixCorrectsTheMistake();
    void changesThatCannotBeReloadedAreReported();
    void aLonePacemakerNodeIsNotSaidToStop();
    void theVersionIsRaisedInPlace();
    void rollbackRestoresTheRedactedKey();
    void changesAreListedPerSetting();
    void aDifferentRunningVersionIsReported();
    void proxmoxVeActivatesTheFileOnceForBothNodes();
    void addingAQuorumServerMustKeepQuorum();
};

void TstCorosyncConf::syntaxErrorsMatchCorosync_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("line"); // 0 if the text is accepted
    const auto row = [](const char *name, const QByteArray &text, int line) {
        QTest::newRow(name) << text << line;
    };
    row("whole", whole, 0);
    row("pages' blanks", "totem {\r\n\xc2\xa0 version: 2\r\n # not: this\r\n}\r\n", 0);
    row("a colon in a value", "totem {\n ring0_addr: fe80::1\n}", 0);
    row("a brace in a value", "totem {\n name: a{b\n}\n", 2);
    row("nothing before a brace", "{\n}\n", 1);
    row("one line", "totem { version: 2 }\n", 1);
    row("no name of a setting", "totem {\n : 2\n}\n", 2);
    row("no colon", "quorum\n provider: corosync_votequorum\n}\n", 1);
    row("behind the end", "totem {\n} # done\n", 2);
    row("one end too many", "totem {\n}\n}\n", 3);
    row("never closed", "totem {\n token: 1\n", 1);
    row("longer than its buffer", "totem {\n name: " + QByteArray(600, 'x') + "\n}\n", 2);
}

void TstCorosyncConf::syntaxErrorsMatchCorosync()
{
    QFETCH(QByteArray, text);
    QFETCH(int, line);
    const CorosyncText conf(QString::fromUtf8(text));
    QCOMPARE(conf.fault().has_value(), line > 0);
    if (line > 0)
        QCOMPARE(conf.span(conf.fault()->at).line, line);
}

void TstCorosyncConf::mistakesAreFound_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("ids");
    const auto row = [](const char *name, const QByteArray &text, const char *ids) {
        QTest::newRow(name) << text << QString::fromLatin1(ids);
    };
    row("nothing", whole, "");
    row("no number", with("token: 3000", "token: 3s"), "C30");
    row("a number that is too large", with("token: 3000", "token: 5000000000"), "C30");
    row("no such cipher", with("aes256", "3des"), "C30");
    row("no version of the format", with("    version: 2\n", ""), "C31");
    row("a cipher without a hash", with("sha256", "none"), "C31");
    row("udpu encrypts nothing", with("knet", "udpu"), "C31");
    row("udpu has one link",
        with("knet", "udpu").replace("aes256", "none").replace("sha256", "none"), "C31");
    row("a nervous token", with("token: 3000", "token: 200"), "C32");
    row("agreed too soon", with("token: 3000", "token: 3000\n consensus: 3000"), "C32");
    row("the same number twice", with("nodeid: 2", "nodeid: 1"), "C33");
    row("the same address twice", with("10.78.0.12", "10.78.0.11"), "C33");
    row("a link less", with("        ring1_addr: 10.78.0.12\n", ""), "C33");
    row("no name beside two links", with("        name: pve2\n", ""), "C33");
    row("two_node beside the device", with("    device {", "    two_node: 1\n    device {"),
        "C17 C18");
    row("device votes unknown",
        with("        votes: 1\n", "").replace("nodeid: 2", "nodeid: 2\n quorum_votes: 2"), "C34");
    row("no quorum server", with("            host: qs\n", ""), "C34");
    row("a cluster without a name", with("    cluster_name: duo\n", ""), "C34");
    row("no quorum provider", with("    provider: corosync_votequorum\n", ""), "C35");
    row("no quorum device", whole.first(whole.indexOf("    device {")) + "}\n", "C35");
}

void TstCorosyncConf::mistakesAreFound()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, ids);
    QCOMPARE(idsOf(lintCorosync(text)), ids);
}

void TstCorosyncConf::theSuggestedFixCorrectsTheMistake_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("title");
    const auto row = [](const QByteArray &text, const char *title) {
        QTest::newRow(title) << text << QString::fromLatin1(title);
    };
    row(with("    version: 2\n", ""), "set version to 2");
    row(with("sha256", "none"), "set crypto_hash to sha256");
    row(with("token: 3000", "token: 200"), "set token to 3000");
    row(with("token: 3000", "token: 3001\n consensus: 3000"), "set consensus to 3602");
    row(with("    device {", "    auto_tie_breaker: 1\n    device {"), "set auto_tie_breaker to 0");
    row(with("        votes: 1\n", ""), "set votes to 1");
    row(with("    device {", "    expected_votes: 2\n    device {"), "set expected_votes to 3");
    row(with("    provider: corosync_votequorum\n", ""), "set provider to corosync_votequorum");
}

void TstCorosyncConf::theSuggestedFixCorrectsTheMistake()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, title);
    const LintResult wrong = lintCorosync(text);
    QCOMPARE(wrong.findings.size(), 1);
    const std::optional<Fix> fix = wrong.findings.first().fix;
    QVERIFY(fix);
    QCOMPARE(logText(fix->title), title);
    const QByteArray fixed = applied(QString::fromUtf8(text), fix->edits).toUtf8();
    QCOMPARE(idsOf(lintCorosync(fixed)), QString());
}

void TstCorosyncConf::changesThatCannotBeReloadedAreReported()
{
    LintContext context;
    context.runningCorosync = whole;
    context.knownVersions = {3};
    QCOMPARE(idsOf(lintCorosync(whole, context)), u"C36"_s);
    const QByteArray next = with("config_version: 3", "config_version: 4");
    QCOMPARE(idsOf(lintCorosync(next, context)), QString());
    QCOMPARE(idsOf(lintCorosync(QByteArray(next).replace("10.78.0.12", "10.79.0.12"), context)),
             u"C37"_s);
    // A running configuration exists, so the text is not treated as a fragment.
    QCOMPARE(idsOf(lintCorosync(QByteArray(next).replace("totem {", "tote {"), context)),
             u"C30 C31 C38"_s);
    QCOMPARE(idsOf(lintCorosync(QByteArray(next).replace("name: duo", "name: trio"), context)),
             u"C38"_s);
}

void TstCorosyncConf::theVersionIsRaisedInPlace()
{
    const auto raised = [](const QByteArray &text, quint32 known) {
        const QString letters = QString::fromUtf8(text);
        const auto edit = corosyncVersionRaiseEdit(CorosyncText(letters), known);
        return edit ? applied(letters, {*edit}).toUtf8() : QByteArray();
    };
    QCOMPARE(raised(whole, 0), with("config_version: 3", "config_version: 4"));
    QCOMPARE(raised(whole, 11), with("config_version: 3", "config_version: 12"));
    QCOMPARE(raised("totem {\n}\n", 0), QByteArray("totem {\n    config_version: 1\n}\n"));
    QCOMPARE(raised("quorum {\n}\n", 0), QByteArray());
}

void TstCorosyncConf::rollbackRestoresTheRedactedKey()
{
    const QByteArray secret = with("    token: 3000", "    key: hunter2\n    token: 3000");
    const RedactedConf kept = redactedConf(secret);
    QVERIFY(kept.wellFormed);
    QCOMPARE(kept.number, std::optional<quint32>(3));
    QVERIFY(!kept.text.contains("hunter2"));
    const auto back = buildRollback(kept.text, {secret}, 7);
    QVERIFY(back);
    QCOMPARE(back->number, 8U);
    QCOMPARE(back->text, QByteArray(secret).replace("config_version: 3", "config_version: 8"));
    const auto lacking = buildRollback(kept.text, {whole}, 7);
    QCOMPARE(lacking->missing.size(), 1);
    const auto typed
        = buildRollback(kept.text, {whole}, 7, {{lacking->missing.first(), u"hunter2"_s}});
    QCOMPARE(typed->text, back->text);
}

void TstCorosyncConf::changesAreListedPerSetting()
{
    const auto changes = changesBetween(
        whole,
        with("10.77.0.12", "10.77.0.13").replace("knet", "udpu").replace("    token: 3000\n", ""));
    QVERIFY(changes);
    QStringList reported;
    for (const ConfChange &change : *changes)
        reported << logText(change.text);
    QCOMPARE(
        reported,
        QStringList(
            {u"totem: transport changed from knet to udpu; stop corosync on all nodes first"_s,
             u"node pve2: ring0_addr changed from 10.77.0.12 to 10.77.0.13; stop corosync on all nodes first"_s,
             u"totem: token removed (was 3000)"_s}));
    QCOMPARE(changes->first().effect, Effect::Corosync);
    QVERIFY(!changesBetween(whole, "totem {"));
}

// `pvecm` and `crm_mon` do not show the difference. It would surface at the next restart.
void TstCorosyncConf::aDifferentRunningVersionIsReported()
{
    const auto versions = parseCorosyncVersions(
        "runtime.members.1.config_version (u64) = 2\n"
        "runtime.members.1.ip (str) = r(0) ip(10.77.0.11) r(1) ip(10.78.0.11) \n"
        "runtime.members.2.config_version (u64) = 3\n");
    QVERIFY(versions);
    QCOMPARE(versions->running, (QMap<quint32, quint32>{{1, 2}, {2, 3}}));
    QVERIFY(!parseCorosyncVersions("Cannot initialize CMAP service\n"));
    ClusterSnapshot now = PvePair().snapshot();
    QVERIFY(!PvePair::found(healthOf(now), u"corosync.version"_s));
    Observed<CorosyncVersions> seen;
    seen.value = *versions;
    now = applied(now, {Patch{pve1, Observer(pve1), {seen}}, Patch{pve2, Observer(pve2), {seen}}});
    QCOMPARE(now.machines[pve1].quorum.value->configVersion, 2);
    // pve1 runs version 2, but its file has version 3.
    QVERIFY(PvePair::found(healthOf(now), u"corosync.version"_s));
}

void TstCorosyncConf::proxmoxVeActivatesTheFileOnceForBothNodes()
{
    const ClusterSnapshot now = PvePair().snapshot();
    const QByteArray next
        = with("config_version: 3", "config_version: 4").replace("token: 3000", "token: 5000");
    const ActionPlan plan = planActivation(activationRequestFor(next, now), now);
    QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
    QStringList previews;
    for (const Step &step : plan.steps)
        previews << step.info.preview;
    QCOMPARE(previews,
             QStringList({u"corosync -v"_s, u"sha256sum /etc/pve/corosync.conf"_s,
                          u"corosync -t -c /etc/corosync/corosync.conf.new"_s,
                          u"mv /etc/corosync/corosync.conf.new /etc/pve/corosync.conf"_s,
                          u"corosync-cmapctl runtime.members"_s,
                          u"corosync-cmapctl runtime.members"_s, u"corosync-quorumtool -s"_s}));
    QVERIFY(PvePair::planSummaryText(plan).contains("conf.watchdog"));
    QVERIFY(planActivation(activationRequestFor(whole, now), now).blocked()); // same version as now
    ActivationRequest stale = activationRequestFor(next, now);
    stale.openedSha256 = "other";
    QVERIFY(planActivation(stale, now).blocked());
}

// The quorum server's vote is expected as soon as the file is active, but is cast only once the
// daemon runs.
void TstCorosyncConf::addingAQuorumServerMustKeepQuorum()
{
    PvePair pair;
    pair.dead = pve2;
    const ClusterSnapshot now = pair.snapshot();
    const QByteArray next = with("config_version: 3", "config_version: 4");
    QVERIFY2(
        !planActivation(activationRequestFor(next, now), now).blocked(),
        PvePair::planSummaryText(planActivation(activationRequestFor(next, now), now)).constData());
    const ActionPlan more = planActivation(
        activationRequestFor(QByteArray(next)
                                 .replace("ffsplit", "lms")
                                 .replace("nodeid: 2", "nodeid: 2\n quorum_votes: 3"),
                             now),
        now);
    QVERIFY2(PvePair::planSummaryText(more).contains("conf.votes.present"),
             PvePair::planSummaryText(more).constData());
}

void TstCorosyncConf::aLonePacemakerNodeIsNotSaidToStop()
{
    const QByteArray text = whole.first(whole.indexOf("    device {")) + "}\n";
    for (const bool byPacemaker : {false, true}) {
        const LintResult result = lintCorosync(text, {.byPacemaker = byPacemaker});
        const Finding *advice = firstWith(result.findings, &Finding::id, u"C35"_s);
        QVERIFY(advice);
        QCOMPARE(logText(advice->reason).contains(u"stops"), !byPacemaker);
        QCOMPARE(logText(advice->reason).contains(u"no-quorum-policy"), byPacemaker);
    }
}

BINOME_TEST(TstCorosyncConf)
#include "tst_corosyncconf.moc"
