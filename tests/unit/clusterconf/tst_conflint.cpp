// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/edit.h"
#include "tests/testmain.h"
#include "tests/unit/lintsample.h"

#include <QStringEncoder>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace LintTests;

namespace
{
QByteArray inUtf16(const QByteArray &text)
{
    QStringEncoder encoder(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom);
    return encoder(QString::fromUtf8(text));
}

QByteArray without(const QByteArray &from)
{
    return with(from, {});
}

// Sets the token timeout, and the quorum_dev_poll that a short timeout requires.
QByteArray withToken(const QByteArray &token)
{
    return with("54000", token).replace("30000", QByteArray::number(token.toInt() * 3 / 4));
}

QByteArray twoNode(const QByteArray &cman)
{
    return QByteArray(good)
        .replace("<cman expected_votes=\"3\"", "<cman " + cman)
        .replace("  <quorumd label=\"ballot\" interval=\"1\" tko=\"10\" votes=\"1\" "
                 "master_wins=\"1\"/>\n",
                 "");
}

const Finding *finding(const LintResult &result, const QString &id)
{
    const auto found = std::find_if(result.findings.begin(), result.findings.end(),
                                    [&](const Finding &f) { return f.id == id; });
    return found == result.findings.end() ? nullptr : &*found;
}
} // namespace

class TstConflint : public QObject
{
    Q_OBJECT
private slots:
    void goodConfigurationHasNoFinding();
    void theHowToConfigurationPassesWithWarnings();
    void eachMistakeHasItsFinding_data();
    void eachMistakeHasItsFinding();
    void severityFollowsTheRule_data();
    void severityFollowsTheRule();
    void fixesResolveTheirFindings_data();
    void fixesResolveTheirFindings();
    void everyFindingHasPositionAndSource_data() { eachMistakeHasItsFinding_data(); }
    void everyFindingHasPositionAndSource();
    void theSingleFenceMethodWarningDependsOnTheDevice();
    void unequalVotesAreReportedWithTheNodeNames();
};

void TstConflint::goodConfigurationHasNoFinding()
{
    const LintResult result = lint(good);
    QVERIFY(result.wellFormed);
    QVERIFY(result.schemaValid);
    QVERIFY2(result.findings.isEmpty(), qPrintable(allFindingTexts(result)));
}

void TstConflint::theHowToConfigurationPassesWithWarnings()
{
    const LintResult result = lint(howTo);
    QVERIFY(result.schemaValid);
    QCOMPARE(worst(result), Severity::Warning);
    QVERIFY(finding(result, QStringLiteral("C11")));
    QVERIFY(finding(result, QStringLiteral("C11"))->fix);
}

namespace
{
void mistake(const char *name, const QByteArray &text, const char *ids)
{
    QTest::newRow(name) << text << QString::fromLatin1(ids);
}

void addDaemonAndFormatMistakes()
{
    mistake("C11 nobody wins", without(" master_wins=\"1\""), "C11");
    mistake("C11 qdiskd turns it on", with("votes=\"1\" master_wins=\"1\"", "master_wins=\"0\""),
            "");
    mistake("C11 with a heuristic",
            with("master_wins=\"1\"/>", "master_wins=\"1\"><heuristic program=\"/x\"/></quorumd>"),
            "C11");
    mistake("C12 ping without end",
            with(" master_wins=\"1\"/>", "><heuristic program=\"ping -c1 a\"/></quorumd>"), "C12");
    mistake("C12 one answer",
            with(" master_wins=\"1\"/>",
                 "><heuristic program=\"ping -c1 -w1 a\" tko=\"1\"/></quorumd>"),
            "C12");
    mistake("C13 label and device", with("<quorumd ", "<quorumd device=\"/dev/x\" "), "C13");
    mistake("C13 status_file", with("<quorumd ", "<quorumd status_file=\"/t\" "), "C13");
    mistake("C13 reboot", with("<quorumd ", "<quorumd reboot=\"0\" "), "C13");
    mistake("C13 allow_kill", with("<quorumd ", "<quorumd allow_kill=\"0\" "), "C13");
    mistake("C14 clean_start", with("<fence_daemon ", "<fence_daemon clean_start=\"1\" "), "C14");
    mistake("C14 post_fail_delay", with("<fence_daemon ", "<fence_daemon post_fail_delay=\"5\" "),
            "C14");
    mistake("C14 post_join_delay", with("\"60\"", "\"3\""), "C14");
    mistake("C14 for ever", with("\"60\"", "\"-1\""), "");
    mistake("C26 on DRBD", with("label=\"ballot\"", "device=\"/dev/drbd5\""), "C26");
    mistake("C27 a password",
            with("agent=\"fence_apc_snmp\"", "agent=\"fence_apc_snmp\" passwd=\"x\""), "C27");
    mistake("large", with("</cluster>", "<!--" + QByteArray(130'000, ' ') + "--></cluster>"),
            "conf.comments conf.size");
    mistake("latin 1",
            QByteArray(good)
                .replace("version=\"1.0\"", "version=\"1.0\" encoding=\"ISO-8859-1\"")
                .replace("login=\"f\"", "login=\"\xE9\""),
            "conf.encoding");
    mistake("UTF-16", inUtf16(good), "conf.encoding");
    mistake("an encoding of another name", with("\"?>", "\" encoding=\"UTF8\"?>"), "");
    mistake("an encoding that nobody knows", with("\"?>", "\" encoding=\"UFT-8\"?>"), "C01");
    mistake("a value over two lines", with("name=\"beta\" nodeid", "name=\"be\nta\" nodeid"),
            "conf.break");
    mistake("indented by no-break spaces", with("  <rm>", "\xC2\xA0 <rm>"), "C01 conf.space");
    mistake("byte order mark", "\xEF\xBB\xBF" + good, "conf.mark");
    mistake("CR LF", QByteArray(good).replace("\n", "\r\n"), "conf.lineends");
    mistake("document type",
            with("?>\n", "?>\n<!DOCTYPE cluster SYSTEM \"http://127.0.0.1:1/x.dtd\">\n"),
            "conf.doctype");
    mistake("a comment", with("<rm>", "<rm><!-- x -->"), "conf.comments");
    mistake("an ampersand", with("label=\"", "label=\"&amp;"), "conf.escape");
    mistake("a name of PVE's", with("<pvevm ", "<pvevm text=\"1\" "), "C01 conf.reserved");
}

void addNodeAndVoteMistakes()
{
    mistake("a node twice", with("name=\"beta\"", "name=\"alpha\""), "conf.node.name");
    mistake("an id twice", with("nodeid=\"2\"", "nodeid=\"1\""), "conf.node.id");
    mistake("ids in gaps", with("nodeid=\"2\"", "nodeid=\"9\""), "conf.node.gap");
    mistake("an id beyond the disk", with("nodeid=\"2\"", "nodeid=\"17\""),
            "conf.node.disk conf.node.gap");
    mistake("localhost", with("name=\"beta\" nodeid", "name=\"localhost\" nodeid"),
            "conf.node.loopback");
    mistake("votes beyond 255", with("nodeid=\"2\" votes=\"1\"", "nodeid=\"2\" votes=\"256\""),
            "C09 C09 conf.votes");
    mistake("no margin", twoNode("expected_votes=\"2\""), "conf.margin");
    mistake("no margin for one",
            twoNode("").replace("nodeid=\"2\" votes=\"1\"", "nodeid=\"2\" votes=\"2\""),
            "conf.margin");
    mistake("expected votes of nobody", twoNode("expected_votes=\"5\""),
            "conf.expected conf.margin");
    mistake("transport of totem", with("<totem ", "<totem transport=\"udpu\" "),
            "C01 conf.transport");
    mistake("a token of words",
            twoNode("two_node=\"1\" expected_votes=\"1\"").replace("54000", "long"), "conf.token");
    mistake("three rings",
            with("<totem token=\"54000\"/>",
                 "<totem token=\"54000\"><interface/><interface/><interface/></totem>"),
            "conf.rings conf.startup conf.startup conf.startup");
    mistake("broadcast", with("<cman ", "<cman broadcast=\"yes\" transport=\"udpu\" "),
            "conf.broadcast");
    mistake(
        "ttl",
        with("<totem token=\"54000\"/>", "<totem token=\"54000\"><interface ttl=\"256\"/></totem>"),
        "conf.startup conf.ttl");
    mistake("no label", without("label=\"ballot\" "), "qdisk.place");
    mistake("a device name", with("label=\"ballot\"", "device=\"/dev/sdc1\""), "qdisk.device");
    mistake("poll shorter than an election", with("\"30000\"", "\"10000\""), "qdisk.poll");
    mistake("poll as long as the token", without(" quorum_dev_poll=\"30000\""), "qdisk.poll");
    mistake("a number in words", with("interval=\"1\"", "interval=\"one\""), "qdisk.number");
    mistake("a tko of 0", with("tko=\"10\"", "tko=\"0\""), "qdisk.number");
    mistake("a short tko", with("tko=\"10\"", "tko=\"3\""), "qdisk.tko");
    mistake("a score out of reach",
            with("master_wins=\"1\"/>",
                 "min_score=\"3\"><heuristic program=\"/x\" score=\"2\"/></quorumd>"),
            "qdisk.score");
    mistake("a slow heuristic",
            with(" master_wins=\"1\"/>",
                 "><heuristic program=\"/x\" interval=\"5\" tko=\"2\"/></quorumd>"),
            "qdisk.heuristic");
    mistake("an agent of no package", with("agent=\"fence_apc_snmp\"", "agent=\"fence_mine\""),
            "fence.agent");
    mistake("methods of one name",
            with("<method name=\"pdu\"><device name=\"pdu\" port=\"2\"/>",
                 "<method name=\"bmc\"><device name=\"pdu\" port=\"2\"/>"),
            "fence.method");
}

void addFencingAndHaMistakes()
{
    mistake("one BMC for both", with("<device name=\"bmc2\"/>", "<device name=\"bmc1\"/>"),
            "C07 fence.same fence.unused");
    mistake("both supplies in turn",
            with("<device name=\"pdu\" port=\"2\"/>",
                 "<device name=\"pdu\" port=\"2\"/><device name=\"pdu\" port=\"3\"/>"),
            "fence.supplies");
    mistake("only on",
            with("<device name=\"pdu\" port=\"2\"/>",
                 "<device name=\"pdu\" port=\"2\" action=\"on\"/>"),
            "fence.on");
    mistake("no effect", with("<device name=\"bmc2\"/>", "<device name=\"bmc2\" login=\"g\"/>"),
            "fence.override");
    mistake("long arguments",
            with("<device name=\"bmc2\"/>",
                 "<device name=\"bmc2\" ssh_options=\"" + QByteArray(4'200, 'x') + "\"/>"),
            "fence.arguments");
    mistake("not IPMI 2", without(" lanplus=\"1\" delay=\"15\""), "C07 fence.lanplus");
    mistake("IPMI 2 for one release only",
            with("lanplus=\"1\" delay=\"15\"", "lanplus=\"0\" delay=\"15\""), "fence.lanplus");
    mistake("IPMI 2 by suite 0", with("cipher=\"3\" ipaddr=\"10.9.8.1\"", "ipaddr=\"10.9.8.1\""),
            "fence.cipher");
    mistake("an iLO by suite 0",
            with("agent=\"fence_ipmilan\" cipher=\"3\" ipaddr=\"10.9.8.2\"",
                 "agent=\"fence_ilo4\" ipaddr=\"10.9.8.2\""),
            "fence.cipher");
    mistake("a device for nobody",
            with("</fencedevices>", "<fencedevice name=\"z\" agent=\"fence_apc\"/></fencedevices>"),
            "fence.unused");
    mistake(
        "a device twice",
        with("</fencedevices>", "<fencedevice name=\"pdu\" agent=\"fence_apc\"/></fencedevices>"),
        "C01");
    mistake("no rgmanager",
            QByteArray(good).replace(good.indexOf("  <rm>"),
                                     good.indexOf("</rm>") + 6 - good.indexOf("  <rm>"), ""),
            "rm.missing");
    mistake("rgmanager off", with("<rm>", "<rm disabled=\"1\">"), "rm.disabled");
    mistake("a guest twice", with("</rm>", "<pvevm vmid=\"100\"/></rm>"), "rm.vmid");
    mistake("a guest without number", with("vmid=\"100\"", "vmid=\"web\""), "rm.vmid");
    mistake("no such domain", with("domain=\"left\"", "domain=\"right\""), "rm.domain");
    mistake("no such node", with("node name=\"alpha\" priority", "node name=\"gamma\" priority"),
            "rm.domainnode");
    mistake("priority 0", with("priority=\"1\"", "priority=\"200\""), "rm.priority");
}
} // namespace

void TstConflint::eachMistakeHasItsFinding_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("ids");
    mistake("C01 malformed", without("</rm>"), "C01");
    mistake("C01 unknown element", with("<rm>", "<rm><dependencies/>"), "C01");
    mistake("C01 unknown attribute", with("<rm>", "<rm color=\"1\">"), "C01");
    mistake("C02 a word", with("\"14\"", "\"Next\""), "C02");
    mistake("C02 zero", with("\"14\"", "\"0\""), "C02");
    mistake("C02 beyond 2^31", with("\"14\"", "\"2147483648\""), "C02");
    mistake("C02 a number and more", with("\"14\"", "\"14a\""), "C02");
    mistake("C03 sixteen characters", with("\"pair\"", "\"pairpairpairpair\""), "C03");
    mistake("C04 no method",
            without("<method name=\"bmc\"><device name=\"bmc2\"/></method>\n        "
                    "<method name=\"pdu\"><device name=\"pdu\" port=\"2\"/></method>"),
            "C04 fence.unused");
    mistake("C04 no such device", with("<device name=\"bmc1\"/>", "<device name=\"bmc9\"/>"),
            "C04 C05 C07 fence.unused");
    mistake("C04 a method without devices", with("<device name=\"bmc1\"/>", ""),
            "C04 C05 fence.unused");
    mistake("C05 one way only",
            without("<method name=\"pdu\"><device name=\"pdu\" port=\"2\"/></method>"), "C05");
    mistake("C06 fence_manual", with("agent=\"fence_apc_snmp\"", "agent=\"fence_manual\""), "C06");
    mistake("C06 cycle", with("delay=\"15\"", "delay=\"15\" method=\"cycle\""), "C06");
    mistake("C07 no delay", without(" delay=\"15\""), "C07");
    mistake("C07 the same delay", with("lanplus=\"1\"/>", "lanplus=\"1\" delay=\"15\"/>"), "C07");
    mistake("C08 with a disk", with("<cman ", "<cman two_node=\"1\" "), "C08");
    mistake("C08 expected votes", twoNode("two_node=\"1\" expected_votes=\"2\""), "C08");
    mistake("C08 no expected votes", twoNode("two_node=\"1\""), "C08");
    mistake("C08 votes",
            QByteArray(twoNode("two_node=\"1\" expected_votes=\"1\""))
                .replace("nodeid=\"2\" votes=\"1\"", "nodeid=\"2\" votes=\"2\""),
            "C08");
    mistake("C09 expected votes", with("expected_votes=\"3\"", "expected_votes=\"2\""), "C09");
    mistake("C09 missing", without(" expected_votes=\"3\""), "C09");
    mistake("C09 votes of the disk", with("votes=\"1\" master", "votes=\"2\" master"), "C09 C09");
    mistake("C10 below 10 s", withToken("9000"), "C10");
    mistake("C10 as long as the disk", withToken("17000"), "C10");
    mistake("C10 below the laxer rule", withToken("17999"), "C10");
    mistake("C10 between both rules", withToken("18000"), "C10");
    mistake("C10 at the stricter rule", withToken("20000"), "C10");
    mistake("C10 above both rules", withToken("20001"), "");
    addDaemonAndFormatMistakes();
    addNodeAndVoteMistakes();
    addFencingAndHaMistakes();
}

void TstConflint::eachMistakeHasItsFinding()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, ids);
    const LintResult result = lint(text);
    QVERIFY2(idsOf(result) == ids, qPrintable(idsOf(result) + u'\n' + allFindingTexts(result)));
}

void TstConflint::severityFollowsTheRule_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("severity");
    const auto row = [](const char *name, const QByteArray &text, Severity severity) {
        QTest::newRow(name) << text << int(severity);
    };
    row("as long as the disk", withToken("17000"), Severity::Blocker);
    row("longer than the disk", withToken("17001"), Severity::Warning);
    row("two_node with two votes", twoNode("two_node=\"1\" expected_votes=\"2\""),
        Severity::Warning);
    row("a disk more than expected", with("expected_votes=\"3\"", "expected_votes=\"2\""),
        Severity::Warning); // 2 votes are still required
    row("one vote is enough", with("expected_votes=\"3\"", "expected_votes=\"1\""),
        Severity::Error);
    row("UTF-16", inUtf16(good), Severity::Warning);
    row("below the stricter rule", withToken("18000"), Severity::Warning);
    row("no winner", without(" master_wins=\"1\""), Severity::Warning);
    row("allow_kill off", with("<quorumd ", "<quorumd allow_kill=\"0\" "), Severity::Note);
    row("not fenceable", with("<device name=\"bmc1\"/>", "<device name=\"bmc9\"/>"),
        Severity::Blocker);
    row("two_node with a disk", with("<cman ", "<cman two_node=\"1\" "), Severity::Error);
    row("no schema", with("<rm>", "<rm color=\"1\">"), Severity::Blocker);
}

void TstConflint::severityFollowsTheRule()
{
    QFETCH(QByteArray, text);
    QFETCH(int, severity);
    QCOMPARE(int(worst(lint(text))), severity);
}

void TstConflint::fixesResolveTheirFindings_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("id");
    const auto row = [](const char *id, const QByteArray &text) {
        QTest::newRow(id) << text << QString::fromLatin1(id).section(u' ', 0, 0);
    };
    row("C06", with("delay=\"15\"", "delay=\"15\" method=\"cycle\""));
    row("C07", without(" delay=\"15\""));
    row("C08 disk", with("<cman ", "<cman two_node=\"1\" "));
    row("C08 votes", twoNode("two_node=\"1\""));
    row("C09", with("expected_votes=\"3\"", "expected_votes=\"2\""));
    row("C09 no cman",
        without("  <cman expected_votes=\"3\" keyfile=\"/var/lib/pve-cluster/corosync.authkey\" "
                "quorum_dev_poll=\"30000\"/>\n"));
    row("C10", with("54000", "12000").replace("30000", "15500"));
    row("qdisk.poll", without(" quorum_dev_poll=\"30000\""));
    row("C10 no totem", without("  <totem token=\"54000\"/>\n").replace("30000", "15500"));
    row("C11", without(" master_wins=\"1\""));
    row("C13", with("<quorumd ", "<quorumd device=\"/dev/x\" "));
    row("C14", with("<fence_daemon ", "<fence_daemon clean_start=\"1\" "));
    row("C14 none", without("  <fence_daemon post_join_delay=\"60\"/>\n"));
    row("fence.cipher", with("cipher=\"3\" ipaddr=\"10.9.8.1\"", "ipaddr=\"10.9.8.1\""));
    row("fence.lanplus",
        with("cipher=\"3\" ipaddr=\"10.9.8.1\" login=\"f\" passwd_script=\"/s\" lanplus=\"1\"",
             "ipaddr=\"10.9.8.1\" login=\"f\" passwd_script=\"/s\""));
    row("fence.method",
        with("<method name=\"pdu\"><device name=\"pdu\" port=\"2\"/>",
             "<method name=\"bmc\"><device name=\"pdu\" port=\"2\"/>"));
    row("fence.override", with("<device name=\"bmc2\"/>", "<device name=\"bmc2\" login=\"g\"/>"));
    row("rm.vmid", with("</rm>", "<pvevm vmid=\"100\"/></rm>"));
}

void TstConflint::fixesResolveTheirFindings()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, id);
    const Expected<Document> document = Document::fromBytes(text);
    QVERIFY(document);
    const LintResult result = lint(*document);
    const Finding *wrong = finding(result, id);
    QVERIFY2(wrong && wrong->fix, qPrintable(allFindingTexts(result)));
    Expected<Document> fixed = edited(*document, wrong->fix->edits);
    if (fixed && !text.contains("<cman")) // quorum_dev_poll is missing too, and has its own fix
        fixed = edited(*fixed, lint(*fixed).findings.value(0).fix.value_or(Fix()).edits);
    QVERIFY(fixed);
    const LintResult after = lint(*fixed);
    QVERIFY2(after.findings.isEmpty(), qPrintable(allFindingTexts(after)));
}

void TstConflint::everyFindingHasPositionAndSource()
{
    QFETCH(QByteArray, text);
    for (const Finding &one : lint(text).findings) {
        QVERIFY(one.span && one.span->line >= 1 && one.span->column >= 1);
        QVERIFY(!one.source.isEmpty());
        QVERIFY(!one.text.isEmpty());
    }
}

void TstConflint::theSingleFenceMethodWarningDependsOnTheDevice()
{
    const QByteArray byBmc
        = without("<method name=\"pdu\"><device name=\"pdu\" port=\"2\"/></method>");
    const QByteArray byStrip = without("<method name=\"bmc\"><device name=\"bmc2\"/></method>");
    const auto reason = [](const QByteArray &text) {
        const LintResult result = lint(text);
        const Finding *one = finding(result, QStringLiteral("C05"));
        return one ? rendered(one->reason, QLocale::c()) : QString();
    };
    QVERIFY(reason(byBmc).contains(QStringLiteral("loses power, so does its BMC")));
    QVERIFY(reason(byStrip).contains(QStringLiteral("PDU or its network fails")));
}

void TstConflint::unequalVotesAreReportedWithTheNodeNames()
{
    const LintResult result
        = lint(twoNode("").replace("nodeid=\"2\" votes=\"1\"", "nodeid=\"2\" votes=\"2\""));
    const Finding *margin = finding(result, QStringLiteral("conf.margin"));
    QVERIFY(margin);
    QCOMPARE(
        rendered(margin->text, QLocale::c()),
        QStringLiteral(
            "beta has 2 of 3 votes: it keeps quorum without alpha, but alpha stops if beta fails"));
}

BINOME_TEST(TstConflint)
#include "tst_conflint.moc"
