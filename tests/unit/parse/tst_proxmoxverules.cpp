// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/proxmoxve.h"
#include "core/parse/proxmoxveha.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;

class TstProxmoxVeRules : public QObject
{
    Q_OBJECT
private slots:
    void booleanRuleOptionsAreParsedAsInProxmox_data();
    void booleanRuleOptionsAreParsedAsInProxmox();
};

void TstProxmoxVeRules::booleanRuleOptionsAreParsedAsInProxmox_data()
{
    QTest::addColumn<QByteArray>("switches");
    QTest::addColumn<bool>("holds");
    QTest::newRow("strict") << QByteArray("\tstrict 1\n") << true;
    QTest::newRow("strict, the word alone") << QByteArray("\tstrict\n") << true;
    QTest::newRow("not strict") << QByteArray("\tstrict 0\n") << false;
    QTest::newRow("disabled") << QByteArray("\tstrict 1\n\tdisable 1\n") << false;
    QTest::newRow("disabled, the word alone") << QByteArray("\tstrict 1\n\tdisable\n") << false;
    // The manager only tests whether the key exists; the API deletes it to enable a rule.
    QTest::newRow("disabled, whatever the value")
        << QByteArray("\tstrict 1\n\tdisable 0\n") << false;
}

void TstProxmoxVeRules::booleanRuleOptionsAreParsedAsInProxmox()
{
    QFETCH(QByteArray, switches);
    QFETCH(bool, holds);
    const QByteArray rule = "node-affinity: here\n\tnodes pve1\n\tresources vm:100\n" + switches;
    QCOMPARE(parsePveHaRules(rule).value(0).strict, holds);
}

BINOME_TEST(TstProxmoxVeRules)
#include "tst_proxmoxverules.moc"
