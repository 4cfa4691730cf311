// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionsheet.h"
#include "gui/tables/comparisontable.h"
#include "gui/window/machineheading.h"
#include "gui/window/mainwindow.h"
#include "gui/window/nodespage.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/pveworkdaysource.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/pvepair.h"

#include <QAbstractItemModelTester>
#include <QPushButton>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// A source in which every probe took the same time.
class TimedSource : public SampleCluster::Source
{
public:
    using SampleCluster::Source::Source;
    Core::ProbeResult evidence(const Core::EvidenceRef &ref) const override
    {
        Core::ProbeResult result = SampleCluster::Source::evidence(ref);
        result.duration = std::chrono::milliseconds(240);
        return result;
    }
};

struct Comparison {
    explicit Comparison(const Core::ClusterSnapshot &snapshot)
        : source(snapshot), page(theme, selection)
    {
        update();
    }
    void update()
    {
        const ClusterView view = viewOf(source.snapshot());
        page.show(allCards(view, source), view, source);
    }
    QModelIndex cell(const QString &title, int node) const
    {
        const QAbstractItemModel &model = *page.table().model();
        const QModelIndex row
            = model.match(model.index(0, 0), Qt::DisplayRole, title, 1, Qt::MatchExactly).value(0);
        return row.siblingAtColumn(node);
    }
    QString text(const QString &title, int node) const
    {
        return cell(title, node).data(Qt::ToolTipRole).toString();
    }
    Tone tone(const QString &title, int node) const
    {
        return Tone(cell(title, node).data(ToneRole).toInt());
    }
    QString heading(int node) const
    {
        return page.findChildren<QToolButton *>().at(node - 1)->accessibleName();
    }

    Theme theme;
    Selection selection;
    TimedSource source;
    NodesPage page;
};

struct NodesWindow {
    explicit NodesWindow(SampleCluster::Source &source) : window(theme)
    {
        window.addCluster(u"pair"_s, source, &actions);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"nodes"_s);
    }
    QPushButton *button(const Core::NodeName &machine, const QString &text) const
    {
        for (const MachineHeading *heading : window.findChildren<MachineHeading *>()) {
            for (QPushButton *one : heading->findChildren<QPushButton *>()) {
                if (heading->subject() == machineSubject(machine) && one->text() == text
                    && one->isVisible())
                    return one;
            }
        }
        return nullptr;
    }

    Theme theme;
    FakeAction::Source actions;
    MainWindow window;
};

void install(Core::Machine &node, const QString &corosync, const QStringList &bridges)
{
    Core::NodeConfiguration installed;
    installed.items[Core::ConfigurationKind::Package] = {{u"corosync"_s, corosync}};
    for (const QString &bridge : bridges)
        installed.items[Core::ConfigurationKind::Bridge].insert(bridge, u"mtu 1500"_s);
    node.nodeConfiguration
        = SampleCluster::observedValue(node.name, "node-configuration", installed);
}
} // namespace

class TstNodesPage : public QObject
{
    Q_OBJECT
private slots:
    void theTableFollowsFailuresAndAThirdNode()
    {
        Comparison nodes(SampleCluster::unpolled());
        const QAbstractItemModelTester tester(
            nodes.page.table().model(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        Core::ClusterSnapshot three = SampleCluster::healthy();
        three.machines.insert(SampleCluster::node(3), SampleCluster::machine(3));
        for (const auto &snapshot : {SampleCluster::healthy(), SampleCluster::silentNode2(), three,
                                     SampleCluster::fencedNode2(), SampleCluster::disagreeing(),
                                     SampleCluster::splitBrain(), SampleCluster::unpolled()}) {
            nodes.source.publish(snapshot);
            nodes.update();
            QCOMPARE(nodes.page.table().model()->columnCount(), snapshot == three ? 4 : 3);
        }
    }

    void differencesAreMarked()
    {
        Core::ClusterSnapshot snapshot = Testing::PvePair().snapshot();
        install(snapshot.machines[Testing::pve1], u"3.1.8"_s, {u"vmbr0"_s});
        install(snapshot.machines[Testing::pve2], u"3.1.9"_s, {u"vmbr0"_s, u"vmbr1"_s});
        const Comparison nodes(snapshot);
        QCOMPARE(nodes.text(u"Bridges"_s, 1), u"vmbr0 · Missing: vmbr1"_s);
        QCOMPARE(nodes.tone(u"Bridges"_s, 1), Tone::Warning);
        QCOMPARE(nodes.tone(u"Bridges"_s, 2), Tone::Neutral);
        QCOMPARE(nodes.text(u"corosync"_s, 2), u"3.1.9"_s);
        QVERIFY(nodes.cell(u"corosync"_s, 2)
                    .data(Qt::AccessibleTextRole)
                    .toString()
                    .contains(toneDisplayName(Tone::Warning)));
    }

    void anUnreachableNodeShowsNoOldValuesAndNoDifference()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::silentNode2();
        install(snapshot.machines[SampleCluster::node(1)], u"1"_s, {u"vmbr0"_s});
        install(snapshot.machines[SampleCluster::node(2)], u"2"_s, {u"vmbr1"_s});
        const Comparison nodes(snapshot);
        for (const QString &title : {u"Membership"_s, u"Uptime"_s, u"Bridges"_s, u"Disks"_s}) {
            QVERIFY2(!nodes.text(title, 1).isEmpty(), qPrintable(title));
            QCOMPARE(nodes.text(title, 2), QString());
        }
        QCOMPARE(nodes.tone(u"Bridges"_s, 1), Tone::Neutral);
        QCOMPARE(nodes.heading(2), u"node2 · Unreachable"_s);
    }

    void aNodeShowsItsMaintenance()
    {
        Testing::PvePair pair;
        pair.maintenanceOf = "pve2";
        QCOMPARE(Comparison(pair.snapshot()).heading(1), u"pve1 · Online"_s);
        QCOMPARE(Comparison(pair.snapshot()).heading(2), u"pve2 · In maintenance"_s);

        const auto withSecondNode = [](const QByteArray &modes) {
            const QByteArray node = R"(name="n2" id="2" online="true" )";
            const QByteArray usual
                = R"(standby="false" standby_onfail="false" maintenance="false")";
            return Comparison(
                       PacemakerPair::Outputs().replace(node + usual, node + modes).snapshot())
                .heading(2);
        };
        QCOMPARE(withSecondNode(R"(standby="true" standby_onfail="false" maintenance="false")"),
                 u"n2 · In standby"_s);
        QCOMPARE(withSecondNode(R"(standby="false" standby_onfail="false" maintenance="true")"),
                 u"n2 · In maintenance"_s);
        const Comparison frozen(
            PacemakerPair::Outputs()
                .replace(R"(maintenance-mode="false")", R"(maintenance-mode="true")")
                .snapshot());
        QCOMPARE(frozen.text(u"HA manager"_s, 2), u"maintenance mode"_s);
    }

    void aBmcShowsItsResponseTimeOrItsError()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        snapshot.machines[SampleCluster::node(2)].bmc[Core::Workstation()].error
            = Core::Error{Core::ErrorKind::Unreachable, Core::message("silent"), {}};
        const Comparison nodes(snapshot);
        const QString row = u"Checked from here"_s;
        QVERIFY(nodes.text(row, 1).contains(u"240 ms"));
        QVERIFY(!nodes.text(row, 2).contains(u"240 ms"));
        QVERIFY(nodes.text(row, 2).endsWith(u"\nsilent"));
        QCOMPARE(nodes.tone(row, 2), Tone::Unknown);
        QVERIFY(nodes.page.table().asText().startsWith(u"\tnode1\tnode2\n"));
    }

    void eachNodeHasItsOwnButtons()
    {
        SampleCluster::Source source(SampleCluster::healthy());
        NodesWindow desk(source);
        const Core::NodeName node2 = SampleCluster::node(2);
        QTRY_VERIFY(desk.button(node2, u"Fence…"_s));
        QTRY_VERIFY(desk.button(SampleCluster::quorumServer().name, u"Terminal"_s));
        desk.button(node2, u"Fence…"_s)->click();
        const Core::Verb planned
            = desk.window.actionCenter().sheet()->plan().verb.value_or(Core::Verb());
        QCOMPARE(planned.kind, Core::VerbKind::Fence);
        QCOMPARE(planned.node, node2);
        source.publish(SampleCluster::fencedNode2());
        QTRY_VERIFY(desk.button(node2, u"More…"_s) && !desk.button(node2, u"Maintenance…"_s));
    }

    void enterOpensTheLogOrTheInspector()
    {
        PveWorkdaySource source;
        NodesWindow desk(source);
        ComparisonTable &table = desk.window.page().nodes().table();
        const auto press = [&table](const QString &title) {
            const QModelIndex row
                = table.model()->match(table.model()->index(0, 0), Qt::DisplayRole, title).value(0);
            table.setCurrentIndex(row.siblingAtColumn(2));
            QTest::keyClick(&table, Qt::Key_Return);
        };
        press(u"Membership"_s);
        QCOMPARE(desk.window.selection().subject(), machineSubject(Testing::pve2));
        press(u"Logs"_s);
        QCOMPARE(source.tools.asked.size(), 1);
        QCOMPARE(source.tools.asked.first().first, Testing::pve2);
    }

    void theFormerPowerTabReopensAsThisPage()
    {
        QCOMPARE(parseWindowState(R"({"panel":"power"})").panel, u"nodes"_s);
    }
};

BINOME_TEST(TstNodesPage)
#include "tst_nodespage.moc"
