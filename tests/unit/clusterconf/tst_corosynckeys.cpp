// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lint.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QString warningsFor(const QByteArray &line)
{
    QStringList texts;
    for (const Finding &finding :
         lintCorosync("totem {\n version: 2\n" + line + "\n}\n", {}).findings) {
        if (finding.id == u"C30" && finding.severity == Severity::Warning)
            texts << logText(finding.text);
    }
    return texts.join(u'\n');
}
} // namespace

class TstCorosyncKeys : public QObject
{
    Q_OBJECT
private slots:
    void aMisspeltNameGetsTheNearestOne()
    {
        QVERIFY(warningsFor("tokn: 10000").contains(u"“token”"));
        QVERIFY(warningsFor("interfce {\nlinknumber: 0\n}").contains(u"“totem.interface”"));
        QVERIFY(warningsFor("two_node: 1").contains(u"unknown"));
    }

    void aValueThatMeansOffIsReported()
    {
        QVERIFY(warningsFor("secauth: on  # encrypt").contains(u"comment"));
        QVERIFY(warningsFor("secauth: yes").contains(u"on, off"));
        QCOMPARE(warningsFor("secauth: on\ntoken: 10000"), QString());
    }
};

BINOME_TEST(TstCorosyncKeys)
#include "tst_corosynckeys.moc"
