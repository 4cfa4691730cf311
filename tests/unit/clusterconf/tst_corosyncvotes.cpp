// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/lint.h"
#include "tests/testmain.h"
#include "tests/unit/lintsample.h"

#include <QTest>

using namespace Core;
using namespace LintTests;

// The vote settings in corosync.conf, including unreadable ones.
class TstCorosyncVotes : public QObject
{
    Q_OBJECT
private slots:
    void voteSettingsProduceTheExpectedFindings_data();
    void voteSettingsProduceTheExpectedFindings();
    void theSuggestedFixDisablesTwoNode();
};

void TstCorosyncVotes::voteSettingsProduceTheExpectedFindings_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("ids");
    const auto row = [](const char *name, const QByteArray &text, const char *ids) {
        QTest::newRow(name) << "totem {\n  config_version: 3\n}\n" + text
                            << QString::fromLatin1(ids);
    };
    row("good", "quorum {\n # two_node: 1\n device {\n  model: net\n }\n}\n", "");
    row("C17 tie breaker", "quorum {\n device {\n }\n auto_tie_breaker: 1\n}\n", "C17");
    row("C17 last man", "quorum {\n device {\n }\n last_man_standing: 1\n}\n", "C17");
    row("without a device", "quorum {\n auto_tie_breaker: 1\n}\n", "");
    row("C18 two_node", "quorum {\n two_node: 1\n}\n", "C18");
    row("C19 wait_for_all off", "quorum {\n two_node: 1\n wait_for_all: 0\n}\n", "C18 C19");
    row("C19 without two_node", "quorum {\n wait_for_all: 0\n}\n", "");
    row("never closed", "quorum {\n", "C01");
    row("neither nor", "quorum {\n two_node\n}\n", "C01");
    row("closed twice", "}\n", "C01");
}

void TstCorosyncVotes::voteSettingsProduceTheExpectedFindings()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, ids);
    QVERIFY(looksLikeCorosync(text));
    QVERIFY(!looksLikeCorosync(good));
    const LintResult result = lintCorosync(text);
    QCOMPARE(idsOf(result), ids);
    QCOMPARE(result.wellFormed, ids != QStringLiteral("C01"));
}

void TstCorosyncVotes::theSuggestedFixDisablesTwoNode()
{
    const QByteArray text = "totem {\n  config_version: 3\n}\nquorum {\n  two_node: 1\n}\n";
    const LintResult wrong = lintCorosync(text);
    QCOMPARE(idsOf(wrong), QStringLiteral("C18"));
    QVERIFY(wrong.findings.first().fix);
    QCOMPARE(applied(QString::fromUtf8(text), wrong.findings.first().fix->edits).toUtf8(),
             QByteArray(text).replace("two_node: 1", "two_node: 0"));
}

BINOME_TEST(TstCorosyncVotes)
#include "tst_corosyncvotes.moc"
