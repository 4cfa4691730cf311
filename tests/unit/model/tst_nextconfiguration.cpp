// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/nextconfiguration.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

// The effect of a configuration that is not yet active on the failover prediction.
class TstNextConfiguration : public QObject
{
    Q_OBJECT
private slots:
    void anUnchangedConfigurationDoesNotAffectFailover()
    {
        const ClusterSnapshot s = proven();
        QCOMPARE(failoverChangeText(*s.configuration, s), QString());
    }

    void changedFailoverOutcomesAreReported_data()
    {
        QTest::addColumn<std::function<void(ClusterConfig &)>>("change");
        QTest::addColumn<QString>("readout");
        const auto row = [](const char *name, const std::function<void(ClusterConfig &)> &change,
                            const QString &readout) { QTest::newRow(name) << change << readout; };
        row(
            "more votes than the survivor has", [](ClusterConfig &next) { next.expectedVotes = 4; },
            u"warning Failover with this file (node1 hangs): 100, 101 and 102 would stay down. Currently: 100 and 101 would restart"_s);
        row(
            "no fence device for node1", [](ClusterConfig &next) { next.nodes[0].methods.clear(); },
            u"warning Failover with this file (node1 hangs): 100 and 101 would stay down. Currently: 100 and 101 would restart"_s);
        row(
            "another BMC, which nobody tried",
            [](ClusterConfig &next) { next.fenceDevices[0].address = u"10.0.0.9"_s; },
            u"warning Failover with this file (node1 hangs): unknown: access from node2 to the BMC of node1 is not verified. Currently: 100 and 101 would restart"_s);
        row(
            "guest taken out of HA", [](ClusterConfig &next) { next.haGuests.removeFirst(); },
            u"warning Failover with this file (node1 hangs): 101 would restart. Currently: 100 and 101 would restart"_s);
    }
    void changedFailoverOutcomesAreReported()
    {
        QFETCH(const std::function<void(ClusterConfig &)>, change);
        QFETCH(const QString, readout);
        const ClusterSnapshot s = proven();
        ClusterConfig next = *s.configuration;
        change(next);
        const QString all = failoverChangeText(next, s);
        QVERIFY2(all.contains(readout), qPrintable(all));
    }

    void anImprovementIsANote()
    {
        ClusterSnapshot s = proven();
        const ClusterConfig next = *s.configuration;
        s.configuration->nodes[0].methods.clear();
        const QString all = failoverChangeText(next, s);
        QVERIFY2(all.startsWith(u"note Failover with this file (node1 hangs): "), qPrintable(all));
    }

private:
    static QString failoverChangeText(const ClusterConfig &next, const ClusterSnapshot &s)
    {
        QStringList lines;
        for (const Finding &finding : failoverChangeFindings(next, s)) {
            const QString text = rendered(finding.text, QLocale::c());
            lines << (finding.severity == Severity::Warning ? u"warning "_s : u"note "_s) + text;
        }
        return lines.join(u'\n');
    }
};

BINOME_TEST(TstNextConfiguration)
#include "tst_nextconfiguration.moc"
