// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/session.h"
#include "tests/testmain.h"
#include "tests/unit/sampleprofile.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// The state of a session before any machine has responded.
class TstSession : public QObject
{
    Q_OBJECT
private slots:
    void disabledLocalBmcAccessIsReported_data()
    {
        QTest::addColumn<bool>("used");
        QTest::addColumn<QString>("words");
        QTest::newRow("not used") << false << u"This computer has no access to the BMC of node2"_s;
        QTest::newRow("used") << true << u"Cannot reach the BMC of node2 yet"_s;
    }
    void disabledLocalBmcAccessIsReported()
    {
        QFETCH(const bool, used);
        QFETCH(const QString, words);
        ClusterProfile profile = Sample::full();
        profile.ipmiFromWorkstation = used;
        Session session(profile);
        const auto power = session.power(NodeName(u"node2"_s));
        QVERIFY(power.isFinished());
        const QString text = rendered(power.result().error().what);
        QVERIFY2(text.startsWith(words), qPrintable(text));
    }

    void aBmcWithoutItsPasswordIsNotReportedAsAbsent()
    {
        const NodeName node(u"n1"_s);
        Session session(ClusterProfile{
            .name = u"pair"_s,
            .machines = {{.name = node, .address = u"127.0.0.1"_s, .bmc = u"oper@127.0.0.1"_s}}});
        QCOMPARE(rendered(session.power(node).result().error().what),
                 u"The BMC password of n1 is required."_s);
        const BmcRoute throughPeer(node, NodeName(u"n2"_s));
        QCOMPARE(rendered(session.power(throughPeer).result().error().what),
                 u"The BMC password of n1 is required."_s);
    }
};

BINOME_TEST(TstSession)
#include "tst_session.moc"
