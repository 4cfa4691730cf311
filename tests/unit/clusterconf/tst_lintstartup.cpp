// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/lintsample.h"

#include <QFile>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstLintStartup : public QObject
{
    Q_OBJECT
private slots:
    void agreesWithTheRealCman_data()
    {
        QTest::addColumn<QByteArrayList>("fields");
        QFile file(Testing::source(u"tests/unit/clusterconf/cmanstarts.txt"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        while (!file.atEnd()) {
            const QByteArray line = file.readLine().trimmed();
            if (!line.startsWith('#'))
                QTest::newRow(line.constData()) << line.split('|');
        }
    }
    void agreesWithTheRealCman()
    {
        QFETCH(const QByteArrayList, fields);
        const QByteArray text = R"(<?xml version="1.0"?>
<cluster name="solo" config_version="1"><cman two_node="1" expected_votes="1" )"
            + fields[1] + '>' + fields[2] + "</cman>" + fields[3]
            + R"(<clusternodes><clusternode name="a" nodeid="1">)" + fields[4]
            + R"(</clusternode><clusternode name="b" nodeid="2"/></clusternodes></cluster>)";
        LintResult result = lint(text);
        // The files have no fencing, which cman does not need in order to start.
        result.findings.removeIf(
            [](const Finding &one) { return one.severity < Severity::Error || one.id == u"C04"; });
        QVERIFY2(result.findings.isEmpty() == (fields[0] == "starts"),
                 qPrintable(LintTests::allFindingTexts(result)));
    }
    void warnsOfPathsThatOnlyANodeCanCheck()
    {
        for (const QByteArray &text :
             {LintTests::with("corosync.authkey", "nokey"),
              LintTests::with("<totem", R"(<logging logfile="/nodir/x.log"/><totem)")})
            QCOMPARE(lint(text).findings.value(0).id, u"conf.path"_s);
    }
};

BINOME_TEST(TstLintStartup)
#include "tst_lintstartup.moc"
