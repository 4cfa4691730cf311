// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/edit.h"
#include "tests/testmain.h"
#include "tests/unit/lintsample.h"

#include <QTest>

using namespace Core;
using namespace LintTests;
using namespace std::chrono_literals;

// Findings for a valid cluster.conf that depend on the target cluster.
class TstLintContext : public QObject
{
    Q_OBJECT
private slots:
    void versionMustBeAboveAllKnown();
    void otherNodesFileMustBeTheSame();
    void theFenceDelayMustFavourTheNodeWithGuests();
    void joinDelayIsComparedWithTheMeasuredGap();
    void roundRobinBondingOfTheHeartbeatIsReported();
    void aQuorumDiskOnDrbdIsReported();
    void aChangeThatRequiresARestartIsReported();
    void findingsContainNoPassword();
};

void TstLintContext::versionMustBeAboveAllKnown()
{
    LintContext context;
    context.knownVersions = {13};
    QVERIFY(lint(good, context).findings.isEmpty());
    context.knownVersions = {13, 20, 14};
    const LintResult result = lint(good, context);
    QCOMPARE(idsOf(result), QStringLiteral("C02"));
    QCOMPARE(worst(result), Severity::Blocker);
    const Expected<Document> document = Document::fromBytes(good);
    const Expected<Document> fixed = edited(*document, result.findings.first().fix->edits);
    QCOMPARE(fixed->root().value(u"config_version"), QStringLiteral("21"));
    context.knownVersions = {highestVersion};
    QVERIFY(!lint(good, context).findings.first().fix); // no higher version exists
}

void TstLintContext::otherNodesFileMustBeTheSame()
{
    LintContext context;
    context.otherFile = good;
    QVERIFY(lint(good, context).findings.isEmpty());
    context.otherFile = good + "\n";
    QCOMPARE(idsOf(lint(good, context)), QStringLiteral("C15"));
}

void TstLintContext::theFenceDelayMustFavourTheNodeWithGuests()
{
    LintContext context;
    context.holders = {NodeName(QStringLiteral("alpha"))};
    QVERIFY(lint(good, context).findings.isEmpty());
    context.holders = {NodeName(QStringLiteral("beta"))};
    QCOMPARE(idsOf(lint(good, context)), QStringLiteral("C07"));
    context.holders << NodeName(QStringLiteral("alpha"));
    QVERIFY(lint(good, context).findings.isEmpty()); // both nodes run guests
}

void TstLintContext::joinDelayIsComparedWithTheMeasuredGap()
{
    LintContext context;
    context.bootGap = 61s;
    QCOMPARE(idsOf(lint(good, context)), QStringLiteral("C14"));
    context.bootGap = 2s;
    QVERIFY(lint(with("\"60\"", "\"3\""), context).findings.isEmpty());
}

void TstLintContext::roundRobinBondingOfTheHeartbeatIsReported()
{
    LintContext context;
    context.bonds = {{NodeName(QStringLiteral("alpha")), QStringLiteral("bond0"),
                      QStringLiteral("active-backup")}};
    QVERIFY(lint(good, context).findings.isEmpty());
    context.bonds.first().mode = QStringLiteral("balance-rr");
    QCOMPARE(idsOf(lint(good, context)), QStringLiteral("C25"));
}

void TstLintContext::aQuorumDiskOnDrbdIsReported()
{
    LintContext context;
    context.quorumDevice = QStringLiteral("/dev/sdc");
    QVERIFY(lint(good, context).findings.isEmpty());
    context.quorumDevice = QStringLiteral("/dev/drbd3");
    QCOMPARE(idsOf(lint(good, context)), QStringLiteral("C26"));
}

void TstLintContext::aChangeThatRequiresARestartIsReported()
{
    const Expected<Document> running = Document::fromBytes(with("54000", "10000"));
    LintContext context;
    context.running = &*running;
    const LintResult result = lint(good, context);
    QCOMPARE(idsOf(result), QStringLiteral("C16"));
    QVERIFY(rendered(result.findings.first().text).contains(QStringLiteral("10000 to 54000")));
    QVERIFY(rendered(result.findings.first().reason).contains(QStringLiteral("restart of cman")));
}

void TstLintContext::findingsContainNoPassword()
{
    const Expected<Document> running
        = Document::fromBytes(QByteArray(howTo).replace("hunter2", "former3"));
    LintContext context;
    context.running = &*running;
    const QString words = allFindingTexts(lint(howTo, context));
    QVERIFY(words.contains(QStringLiteral("password changed")));
    QVERIFY(!words.contains(QStringLiteral("hunter2")));
    QVERIFY(!words.contains(QStringLiteral("former3")));
}

BINOME_TEST(TstLintContext)
#include "tst_lintcontext.moc"
