// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/corosyncrecipes.h"
#include "core/clusterconf/meaning.h"
#include "tests/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The file that pvecm writes.
const QByteArray ofProxmoxVe = R"(logging {
  debug: off
  to_syslog: yes
}

nodelist {
  node {
    name: pve1
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 10.77.0.11
  }
  node {
    name: pve2
    nodeid: 2
    quorum_votes: 1
    ring0_addr: 10.77.0.12
  }
}

quorum {
  provider: corosync_votequorum
}

totem {
  cluster_name: duo
  config_version: 2
  interface {
    linknumber: 0
  }
  ip_version: ipv4-6
  link_mode: passive
  secauth: on
  version: 2
}

)";

// A hand-written file with tabs and comments.
const QByteArray ofPacemaker = "# the pair of the cellar\n"
                               "totem {\n"
                               "\tversion: 2\n"
                               "\tcluster_name: cellar\n"
                               "\tconsensus: 4000 \n"
                               "\t# token: 1000 was too nervous\n"
                               "}\n"
                               "nodelist {\n"
                               "\tnode {\n"
                               "\t\tring0_addr: 10.0.0.1\n"
                               "\t\tname: n1\n"
                               "\t\tnodeid: 1\n"
                               "\t}\n"
                               "\tnode {\n"
                               "\t\tring0_addr: 10.0.0.2 \n"
                               "\t\tname: n2\n"
                               "\t\tnodeid: 2\n"
                               "\t}\n"
                               "}\n"
                               "quorum {\n"
                               "\tprovider: corosync_votequorum\n"
                               "\texpected_votes: 2\n"
                               "\ttwo_node: 1\n"
                               "\t# asked for by the auditor\n"
                               "}";

LintContext makeLintContext(bool pacemaker, QByteArray running = {}, quint32 version = 2)
{
    LintContext context;
    context.byPacemaker = pacemaker;
    context.runningCorosync = std::move(running);
    context.knownVersions = {version};
    return context;
}
const LintContext pacemaker = makeLintContext(true, ofPacemaker, 0);
const LintContext proxmoxVe = makeLintContext(false, ofProxmoxVe);
const QStringList addresses{u"10.78.0.11"_s, u"10.78.0.12"_s};

bool hasErrors(const QByteArray &text, const LintContext &context)
{
    const LintResult result = lintCorosync(text, context);
    return std::any_of(result.findings.cbegin(), result.findings.cend(),
                       [](const Finding &one) { return one.severity >= Severity::Error; });
}

QByteArray withReplacements(QByteArray text,
                            const QList<std::pair<QByteArray, QByteArray>> &changes)
{
    for (const auto &[from, to] : changes)
        text.replace(text.indexOf(from), from.size(), to);
    return text;
}

QString recipeErrorText(const Expected<Recipe> &recipe)
{
    return recipe ? u"not refused"_s : logText(recipe.error().what);
}

QByteArray textOf(const Expected<Recipe> &recipe)
{
    return recipe ? recipe->text : recipeErrorText(recipe).toUtf8();
}

QByteArray withServer()
{
    return textOf(withQuorumServer(ofPacemaker, u"10.0.0.9"_s, pacemaker));
}
} // namespace

class TstCorosyncRecipes : public QObject
{
    Q_OBJECT
private slots:
    void aSecondLinkIsAddedAfterTheFirst();
    void lineEndingsAndEncodingAreKept();
    void aLinkGetsItsNewAddressInTwoVersions();
    void theQuorumServerReplacesTwoNode();
    void removingTheQuorumServerRestoresTwoNode();
    void theTieBreakerIsWrittenAsANodeId();
    void aLongerTokenRaisesConsensus();
    void severalRecipesIncrementTheVersionOnce();
    void qdeviceChangesAreLeftToPvecm();
    void inapplicableRecipesAreRefused_data();
    void inapplicableRecipesAreRefused();
    void anExistingErrorDoesNotBlockARecipe();
};

void TstCorosyncRecipes::aSecondLinkIsAddedAfterTheFirst()
{
    const auto recipe = withSecondLink(ofProxmoxVe, addresses, proxmoxVe);
    QCOMPARE(textOf(recipe),
             withReplacements(
                 ofProxmoxVe,
                 {{"addr: 10.77.0.11\n", "addr: 10.77.0.11\n    ring1_addr: 10.78.0.11\n"},
                  {"addr: 10.77.0.12\n", "addr: 10.77.0.12\n    ring1_addr: 10.78.0.12\n"},
                  {"config_version: 2", "config_version: 3"},
                  {"  version: 2\n", "  version: 2\n  interface {\n    linknumber: 1\n  }\n"}}));
    QVERIFY(!hasErrors(recipe->text, proxmoxVe));
    QCOMPARE(recipe->steps.size(), 3);
    // If no link has a section, none is added.
    QCOMPARE(
        textOf(withSecondLink(ofPacemaker, addresses, pacemaker)),
        withReplacements(ofPacemaker,
                         {{"addr: 10.0.0.1\n", "addr: 10.0.0.1\n\t\tring1_addr: 10.78.0.11\n"},
                          {"addr: 10.0.0.2 \n", "addr: 10.0.0.2 \n\t\tring1_addr: 10.78.0.12\n"},
                          {"totem {\n", "totem {\n\tconfig_version: 1\n"}}));
}

void TstCorosyncRecipes::lineEndingsAndEncodingAreKept()
{
    QByteArray file = ofPacemaker;
    file.replace("\n", "\r\n").replace("cellar\r", "caf\xE9\r"); // ISO 8859-1
    const QByteArray text = textOf(withQuorumServer(file, u"10.0.0.9"_s, pacemaker));
    QVERIFY2(text.contains("# the pair of the caf\xE9\r\n"), text.constData());
    QVERIFY2(text.contains("\t\tnet {\r\n\t\t\thost: 10.0.0.9\r\n"), text.constData());
    QCOMPARE(text.count('\n'), text.count("\r\n"));
}

void TstCorosyncRecipes::aLinkGetsItsNewAddressInTwoVersions()
{
    const QByteArray two = textOf(withSecondLink(ofProxmoxVe, addresses, proxmoxVe));
    const auto gone = withoutLink(two, 0, makeLintContext(false, two, 3));
    QVERIFY2(gone, qPrintable(recipeErrorText(gone)));
    QVERIFY(!gone->text.contains("ring0_addr") && !gone->text.contains("linknumber: 0"));
    QVERIFY(!hasErrors(gone->text, makeLintContext(false, two, 3)));
    // Corosync would refuse to reload this as a single version.
    const QStringList others{u"10.79.0.11"_s, u"10.79.0.12"_s};
    QCOMPARE(recipeErrorText(withSecondLink(gone->text, others, makeLintContext(false, two, 3))),
             u"ring0_addr of node pve1 cannot be changed on a running link"_s);
    const auto again = withSecondLink(gone->text, others, makeLintContext(false, gone->text, 4));
    QVERIFY2(textOf(again).contains("    ring0_addr: 10.79.0.12\n"), textOf(again).constData());
    QCOMPARE(recipeErrorText(withoutLink(ofProxmoxVe, 0, proxmoxVe)),
             u"the nodes have no other link: add one first"_s);
}

void TstCorosyncRecipes::theQuorumServerReplacesTwoNode()
{
    const auto recipe = withQuorumServer(ofPacemaker, u"10.0.0.9"_s, pacemaker);
    QCOMPARE(textOf(recipe),
             withReplacements(ofPacemaker,
                              {{"totem {\n", "totem {\n\tconfig_version: 1\n"},
                               {"\texpected_votes: 2\n\ttwo_node: 1\n",
                                "\tdevice {\n\t\tmodel: net\n\t\tvotes: 1\n\t\tnet {\n"
                                "\t\t\thost: 10.0.0.9\n\t\t\talgorithm: ffsplit\n\t\t}\n\t}\n"}}));
    QVERIFY(!hasErrors(recipe->text, pacemaker));
    QStringList steps;
    for (const Message &step : recipe->steps)
        steps << logText(step);
    QVERIFY(steps[2].endsWith(u"corosync-qdevice-net-certutil -Q -n cellar 10.0.0.9 n1 n2"_s));
    QVERIFY(steps[3].contains(u"SBD_WATCHDOG_TIMEOUT"_s));
    const auto changes = changesBetween(ofPacemaker, recipe->text);
    QVERIFY(changes);
    QVERIFY(std::any_of(changes->cbegin(), changes->cend(), [](const ConfChange &change) {
        return change.effect == Effect::QuorumServer;
    }));
}

void TstCorosyncRecipes::removingTheQuorumServerRestoresTwoNode()
{
    // The daemon fails when its section is removed, so it is stopped before the activation.
    const QList<Message> steps
        = withoutQuorumServer(withServer(), makeLintContext(true)).value().steps;
    QVERIFY(logText(steps[2]).contains(u"disable --now"_s));
    QVERIFY(logText(steps[3]).startsWith(u"activate"_s));
    const LintContext now = makeLintContext(true, withServer(), 1);
    const auto back = withoutQuorumServer(withServer(), now);
    QCOMPARE(textOf(back),
             withReplacements(
                 ofPacemaker,
                 {{"totem {\n", "totem {\n\tconfig_version: 2\n"}, {"\texpected_votes: 2\n", ""}}));
    QVERIFY(!hasErrors(back->text, now));
    // A node that boots alone would fence its peer.
    const QByteArray alone
        = withReplacements(withServer(), {{"\tdevice {", "\twait_for_all: 0\n\tdevice {"}});
    const QByteArray text = textOf(withoutQuorumServer(alone, now));
    QVERIFY2(text.contains("\twait_for_all: 1\n\ttwo_node: 1\n"), text.constData());
}

void TstCorosyncRecipes::theTieBreakerIsWrittenAsANodeId()
{
    const auto recipe
        = withTieBreaker(withServer(), u"n2"_s, makeLintContext(true, withServer(), 1));
    QVERIFY2(textOf(recipe).contains("\t\t\talgorithm: ffsplit\n\t\t\ttie_breaker: 2\n"),
             textOf(recipe).constData());
}

void TstCorosyncRecipes::aLongerTokenRaisesConsensus()
{
    const auto recipe = withLongerToken(ofPacemaker, 10s, pacemaker);
    QCOMPARE(textOf(recipe),
             withReplacements(ofPacemaker,
                              {{"totem {\n", "totem {\n\tconfig_version: 1\n"},
                               {"4000 \n", "12000 \n\ttoken: 10000\n"}}));
    QVERIFY(!hasErrors(recipe->text, pacemaker));
    QVERIFY(rendered(recipe->steps.last()).contains(u"10000"_s)); // as the tool prints it
}

void TstCorosyncRecipes::severalRecipesIncrementTheVersionOnce()
{
    const QByteArray first = textOf(withLongerToken(ofProxmoxVe, 10s, proxmoxVe));
    const QByteArray second = textOf(withSecondLink(first, addresses, proxmoxVe));
    QVERIFY2(second.contains("config_version: 3\n"), second.constData());
}

void TstCorosyncRecipes::qdeviceChangesAreLeftToPvecm()
{
    QVERIFY(recipeErrorText(withQuorumServer(ofProxmoxVe, u"10.0.0.9"_s, proxmoxVe))
                .contains(u"“pvecm qdevice setup 10.0.0.9”"_s));
    const QByteArray alone
        = withReplacements(ofProxmoxVe, {{"  provider", "  two_node: 1\n  provider"}});
    QVERIFY(
        recipeErrorText(withQuorumServer(alone, u"10.0.0.9"_s, proxmoxVe)).contains(u"two_node"_s));
    QVERIFY(recipeErrorText(withoutQuorumServer(withServer(), proxmoxVe))
                .contains(u"“pvecm qdevice remove”"_s));
}

void TstCorosyncRecipes::inapplicableRecipesAreRefused_data()
{
    QTest::addColumn<QString>("said");
    QTest::addColumn<QString>("reason");
    const auto row = [](const Expected<Recipe> &recipe, const char *reason) {
        QTest::newRow(reason) << recipeErrorText(recipe) << QString::fromUtf8(reason);
    };
    const auto link = [](const QByteArray &from, const QByteArray &to,
                         const QStringList &desiredValue = addresses) {
        return withSecondLink(withReplacements(ofPacemaker, {{from, to}}), desiredValue,
                              makeLintContext(true));
    };
    row(link("version: 2", "version: 2\n\ttransport: udpu"),
        "the udpu transport supports only one link, and changing the transport requires stopping "
        "both nodes");
    row(link("ring0_addr: 10.0.0.1", "# none"), "n1 has no address (ring0_addr) yet");
    row(link("\t\tname: n1\n", ""), "with several links each node needs a name");
    row(link("nodelist", "nodes"), "each node in the nodelist requires an address");
    row(link("totem {", "totems {"), "The totem section is missing");
    row(link("", "", {u"10.78.0.11"_s, {}}), "an address is missing");
    row(link("", "", {u"10.78.0.11"_s, u"10.78.0"_s}), "“10.78.0” is not a valid address");
    row(link("", "", {u"10.78.0.11"_s, u"n2 }"_s}), "“n2 }” is not a valid address");
    row(link("", "", {u"10.78.0.11"_s, u"10.0.0.1"_s}), "“10.0.0.1” is used twice");
    row(link("quorum {", "quorum"), "line 20, column 1: expected a section or a setting");
    row(withQuorumServer(withServer(), u"q"_s, pacemaker), "a quorum server is already configured");
    row(withQuorumServer(withReplacements(ofPacemaker, {{"quorum {", "quora {"}}), u"q"_s,
                         pacemaker),
        "the quorum section is missing");
    row(withQuorumServer(withReplacements(ofPacemaker, {{"cluster_name", "# name"}}), u"q"_s,
                         pacemaker),
        "the quorum server identifies a cluster by cluster_name, which is missing from totem");
    // Removing this option requires stopping both nodes.
    row(withQuorumServer(withReplacements(ofPacemaker, {{"two_node", "auto_tie_breaker"}}), u"q"_s,
                         pacemaker),
        "auto_tie_breaker cannot be used with a quorum device");
    row(withoutQuorumServer(ofPacemaker, pacemaker), "no quorum server is configured");
    row(withTieBreaker(withServer(), u"n3"_s, pacemaker), "this file has no node named n3");
    row(withLongerToken(ofProxmoxVe, 3s, proxmoxVe), "the token timeout is already 3000 ms");
    row(withLongerToken(ofProxmoxVe, 30s, proxmoxVe),
        "with a token timeout above 20 s, Proxmox VE nodes may self-fence before a failed node is "
        "detected: they wait only one minute");
}

void TstCorosyncRecipes::inapplicableRecipesAreRefused()
{
    QFETCH(QString, said);
    QFETCH(QString, reason);
    QCOMPARE(said, reason);
}

// The error is shown beside the text, and the next change may be meant to fix it.
void TstCorosyncRecipes::anExistingErrorDoesNotBlockARecipe()
{
    const QByteArray wrong
        = withReplacements(ofPacemaker, {{"two_node: 1", "two_node: 1\n\twait_for_all: 0"}});
    QVERIFY(hasErrors(wrong, pacemaker));
    QVERIFY(withLongerToken(wrong, 10s, pacemaker));
}

BINOME_TEST(TstCorosyncRecipes)
#include "tst_corosyncrecipes.moc"
