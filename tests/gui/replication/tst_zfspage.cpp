// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "core/incidents/replicarestarts.h"
#include "core/monitor/clustermonitor.h"
#include "gui/base/languages.h"
#include "gui/base/tablepanel.h"
#include "gui/replication/curveaxis.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/dataagemodel.h"
#include "gui/replication/jobmodel.h"
#include "gui/replication/poolmodel.h"
#include "gui/replication/replicationpanel.h"
#include "gui/replication/volumemodel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/zfslisting.h"
#include "tests/unit/zfspair.h"

#include <QApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QScopeGuard>

using namespace Gui;
using namespace Qt::StringLiterals;
using Testing::pve1;
using Testing::PvePair;
using Testing::ZfsPair;

namespace
{
// Adds jobs for guests 101 to 300; the job of 250 fails. Guest 100 has a local disk and no job.
Core::ClusterSnapshot withManyJobs()
{
    ZfsPair pair;
    pair.pools[0] = ZfsPair::pool("ONLINE", 50) + ZfsPair::pool("ONLINE", 900, "rpool");
    pair.pools[1] += ZfsPair::pool("ONLINE", 900, "rpool");
    pair.pve.storage.replace("nas:100/vm-100-disk-0.raw", "tank:vm-100-disk-0");
    QByteArrayList states{ZfsPair::stateFile(300).mid(1).chopped(1)};
    for (int guest = 102; guest <= 300; ++guest) {
        const QByteArray id = QByteArray::number(guest);
        pair.pve.storage += "nodes/pve2/lxc/" + id + ".conf:rootfs: tank:subvol-" + id
            + "-disk-0\nreplication.cfg:local: " + id + "-0\nreplication.cfg:\ttarget pve1\n";
        const QByteArray error = ",\"fail_count\":1,\"error\":\"command 'set -o pipefail && pvesm "
                                 "export tank:subvol-250-disk-0 zfs -' failed: exit code 255\"";
        states << ZfsPair::stateFile(guest, guest == 250 ? error : QByteArray())
                      .replace("\"101\"", '"' + id + '"')
                      .mid(1)
                      .chopped(1);
    }
    pair.pve.copies = '{' + states.join(',') + '}';
    return ZfsPair::withOutput(pair.snapshot(), Testing::pve2, "zfs-status",
                               "  pool: rpool\nconfig:\n\trpool ONLINE 0 0 0\n\t  sda ONLINE 0 0 "
                               "0\n\t  sdb ONLINE 0 0 1.50K\n");
}

Core::IncidentRecord failoverOf101()
{
    const QDateTime down = PvePair::at().addDays(-1);
    Core::IncidentRecord record{.id = u"a-1"_s,
                                .subject = u"pve1"_s,
                                .from = down,
                                .until = down.addSecs(600),
                                .title = Core::message("Node pve1 lost"),
                                .outages = {{.guest = u"101"_s,
                                             .from = down,
                                             .until = down.addSecs(130),
                                             .replicaAt = down.addSecs(-720)}}};
    Core::noteReplicaRestarts(record);
    return record;
}

// A source with half an hour of history for a job that runs every 15 minutes.
class ReplicaHistorySource : public SampleCluster::Source
{
public:
    ReplicaHistorySource() : Source(withManyJobs()), m_history(m_folder.filePath(u"history.db"_s))
    {
        pass(std::chrono::milliseconds(Source::now().msecsTo(PvePair::at())));
        m_history.open().waitForFinished();
        QFuture<Core::Expected<void>> added;
        for (qint64 second = ZfsPair::now() - 1800; second <= ZfsPair::now(); ++second) {
            const auto age = double(second % 900);
            added = m_history.add(second,
                                  {{{pve1, u"101"_s, Core::Quantity::ReplicaAge}, age},
                                   {{pve1, u"*"_s, Core::Quantity::OldestReplicaAge}, age + 60}});
        }
        added.waitForFinished();
    }
    Core::History *history() const override { return &m_history; }
    Core::PathState path(const Core::NodeName &) const override { return {}; }

private:
    QTemporaryDir m_folder;
    mutable Core::History m_history;
};

struct ZfsPage {
    ZfsPage()
    {
        panel.resize(1070, 590);
        panel.show(viewOf(source.snapshot()), source, nullptr, {failoverOf101()});
        panel.QWidget::show();
    }
    static QString cell(const TablePanel &table, int row, int column)
    {
        return table.model()->index(row, column).data().toString();
    }

    ReplicaHistorySource source;
    Theme theme;
    Selection selection;
    ReplicationPanel panel{theme, selection};
};
} // namespace

class TstZfsPage : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { Theme().applyTo(*qApp); }

    void eachVolumeHasItsState()
    {
        ZfsPage page;
        const SampleCluster::Source source(
            Testing::withListings({}, {.role = "owner"}, {.written = 409600}));
        page.panel.show(viewOf(source.snapshot()), source, nullptr);
        page.panel.showPage(ReplicationPanel::Volumes);
        const TablePanel &volumes = page.panel.volumes();
        QVERIFY(volumes.isVisible());
        QCOMPARE(ZfsPage::cell(volumes, 0, VolumeModel::State), u"Diverged"_s);
        QCOMPARE(ZfsPage::cell(volumes, 0, VolumeModel::OnlyOnTarget),
                 Core::sizeText(Core::Bytes{409600}));
        page.panel.clear();
    }

    void problemsComeFirst()
    {
        ZfsPage page;
        const TablePanel &jobs = page.panel.jobs();
        QCOMPARE(jobs.model()->rowCount(), 200);
        QCOMPARE(ZfsPage::cell(jobs, 0, JobModel::State), u"Failed"_s);
        QVERIFY(ZfsPage::cell(jobs, 0, JobModel::Details).endsWith(u"exit code 255"));
        QCOMPARE(jobs.asText().section(u'\n', 2, 2),
                 u"101\tOn schedule\tpve1\t*/15\t5 min\t4.0 s\tin 5 min\t"_s);
        QVERIFY(page.panel.pools().isVisible());
        QCOMPARE(ZfsPage::cell(page.panel.pools(), 0, PoolModel::State), u"Nearly full"_s);
        QCOMPARE(ZfsPage::cell(page.panel.pools(), 0, PoolModel::Free), u"50.0 GiB"_s);
        QCOMPARE(page.panel.disks().asText().section(u'\n', 1, 1),
                 u"sdb\trpool\tpve2\tONLINE\t0\t0\t1536"_s);
        QCOMPARE(page.panel.unreplicated().asText().section(u'\n', 1),
                 u"100\tpve1\tNo replication job\ttank:vm-100-disk-0"_s);
        QCOMPARE(ZfsPage::cell(page.panel.lastFailover(), 0, DataAgeModel::Age), u"12 min"_s);
    }

    void theButtonRunsTheSelectedJobWhateverTheOrder()
    {
        ZfsPage page;
        QList<Core::Verb> requested;
        connect(&page.panel, &ReplicationPanel::planRequested, this,
                [&requested](const Core::Verb &verb) { requested << verb; });
        auto *button = page.panel.jobs().parentWidget()->findChild<QPushButton *>();
        QVERIFY(button->isVisible() && !button->isEnabled());
        page.panel.jobs().sortByColumn(JobModel::Guest, Qt::DescendingOrder);
        page.panel.jobs().selectRow(0);
        button->click();
        QCOMPARE(
            requested,
            (QList<Core::Verb>{{.kind = Core::VerbKind::Replicate, .target = pve1, .vmid = 300}}));
    }

    void theGraphShowsTheOldestReplicaOrTheSelectedJob()
    {
        ZfsPage page;
        const auto quantity = [&page] {
            const QList<PlottedCurve> curves = page.panel.curves().plot().curves();
            return curves.size() == 1 ? word(curves.first().curve.key.quantity) : QString();
        };
        page.panel.showPage(ReplicationPanel::Curves);
        QTRY_COMPARE(quantity(), u"oldest-replica-age"_s);
        page.selection.select(guestSubject(101));
        QTRY_COMPARE(quantity(), u"replica-age"_s);
        QCOMPARE(page.panel.curves().subjects(), QStringList{u"101"_s});
        QCOMPARE(curveGroupsOf(viewOf(page.source.snapshot())),
                 (QList{CurveGroup::Interfaces, CurveGroup::ReplicaAge, CurveGroup::TransferTime,
                        CurveGroup::Resilver}));
        QCOMPARE(AmountTicker::roundStep(CurveUnit::Seconds, 200), 300.0);
    }

    void twoHundredJobsFitALaptopScreen_data()
    {
        QTest::addColumn<bool>("french");
        QTest::newRow("en") << false;
        QTest::newRow("fr") << true;
    }
    void twoHundredJobsFitALaptopScreen()
    {
        QFETCH(const bool, french);
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        languages.choose(french ? Core::Language::French : Core::Language::English);
        Theme theme;
        ReplicaHistorySource source;
        source.monitor().incidents().merge({failoverOf101()});
        MainWindow window(theme);
        window.addCluster(u"duo"_s, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"replication"_s);
        const TablePanel &jobs = window.replication().jobs();
        QTRY_COMPARE(jobs.model()->rowCount(), 200);
        QTRY_VERIFY(jobs.horizontalHeader()->length() <= jobs.viewport()->width());
        QCOMPARE(window.size(), QSize(1280, 800));
        QVERIFY(jobs.viewport()->height() >= 10 * jobs.rowHeight(0));
        QVERIFY(jobs.columnWidth(JobModel::Details) >= 200);
        QCOMPARE(window.replication().lastFailover().model()->rowCount(), 1);
    }
};

BINOME_TEST(TstZfsPage)
#include "tst_zfspage.moc"
