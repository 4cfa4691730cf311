// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/problemfix.h"
#include "core/setup/replace/noderecordfiles.h"
#include "gui/actions/mainoffers.h"
#include "gui/replication/replicationpanel.h"
#include "gui/setup/noderecordview.h"
#include "gui/setup/setuppage.h"
#include "gui/window/actionmenus.h"
#include "gui/window/mainwindow.h"
#include "tests/failedvolumes.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QDir>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
class MachinesWithFailedDisk : public SetupSample::Machines
{
public:
    MachinesWithFailedDisk() : Machines("complete") { }

    QFuture<Core::Expected<Core::CommandOutput>> answer(const Core::PlanQuery &query) override
    {
        const QByteArray &volume
            = query.on == SetupSample::n1 ? FailedVolumes::good : FailedVolumes::missing;
        const QByteArray survey
            = "drbd-volume " + volume.toBase64() + '\n' + SetupSample::captured(moment, query.on);
        return QtFuture::makeReadyFuture(
            Core::Expected<Core::CommandOutput>(Core::CommandOutput{.exitCode = 0, .out = survey}));
    }
};

Core::ClusterSnapshot withFailedHardware()
{
    Core::ClusterSnapshot snapshot = SampleCluster::healthy();
    SampleCluster::drbd(snapshot, 2, 1).disk = Core::DiskState::Diskless;
    for (const int id : {1, 2}) {
        Core::Machine &node = snapshot.machines[SampleCluster::node(id)];
        node.providers << u"network"_s;
        node.quorum.value->quorumDeviceVotes.reset();
    }
    return snapshot;
}

struct ReplaceDesk {
    explicit ReplaceDesk(const Core::ClusterSnapshot &snapshot) : source(snapshot)
    {
        window.addCluster(u"bare"_s, source, &machines);
        window.setSetupChecks(u"bare"_s, checks);
        window.resize(1280, 800);
        window.show();
    }
    bool offers(ActionId id, const Subject &subject)
    {
        QMenu menu;
        window.menus().fill(menu, subject);
        return menu.actions().contains(window.actions().action(id));
    }
    QString selectedStage() const
    {
        const QListWidgetItem *item = window.findChild<QListWidget *>(u"stages"_s)->currentItem();
        return item ? item->text() : QString();
    }

    Theme theme;
    SampleCluster::Source source;
    MachinesWithFailedDisk machines;
    Core::SetupChecks checks{SetupSample::profile(), machines};
    MainWindow window{theme};
};
} // namespace

class TstReplaceOffers : public QObject
{
    Q_OBJECT
private slots:
    void onlyFailedHardwareOffersReplacement()
    {
        const Subject server = machineSubject(SampleCluster::quorumServer().name);
        ReplaceDesk desk(withFailedHardware());
        QVERIFY(desk.offers(ActionId::ReplaceDisk, resourceSubject(SampleCluster::r1)));
        QVERIFY(!desk.offers(ActionId::ReplaceDisk, resourceSubject(Core::ResourceName(u"r2"_s))));
        QVERIFY(desk.offers(ActionId::ReplaceQuorumServer, server));
        desk.source.publish(SampleCluster::healthy());
        QTRY_VERIFY(!desk.offers(ActionId::ReplaceDisk, resourceSubject(SampleCluster::r1)));
        QVERIFY(!desk.offers(ActionId::ReplaceQuorumServer, server));
    }

    void eachActionOpensItsStage()
    {
        ReplaceDesk desk(withFailedHardware());
        desk.window.showPanel(u"replication"_s);
        const auto replaceButton = [&desk]() -> QPushButton * {
            const auto buttons = desk.window.replication().findChildren<QPushButton *>();
            const auto found = std::ranges::find(buttons, u"Replace disk…"_s, &QPushButton::text);
            return found == buttons.end() ? nullptr : *found;
        };
        QTRY_VERIFY(replaceButton());
        replaceButton()->click();
        QTRY_COMPARE(desk.selectedStage(), u"Disk replacement\nFailed disk on n2"_s);
        QCOMPARE(desk.window.currentPanel(), u"setup"_s);
        desk.window.actions().action(ActionId::ReplaceQuorumServer)->trigger();
        QTRY_VERIFY(desk.selectedStage().startsWith(u"Quorum server"));
    }

    void theRecordOfALostNodeIsShownAsText()
    {
        const Core::NodeName &lost = SetupSample::n2;
        const QDir folder(Core::nodeRecordsPath(u"recorded"_s) + u'/' + lost.text());
        QVERIFY(folder.mkpath(u"."_s));
        for (const QString &day : {u"2026-12-30"_s, u"2026-12-31"_s}) {
            QFile file(folder.filePath(day + u".ab12.txt"_s));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write("file /etc/hosts\n\t<b>" + day.toUtf8() + "</b>\nend\n");
        }
        const Theme theme;
        QWidget page;
        auto *view = new NodeRecordView(theme, &page);
        view->load(u"recorded"_s, lost);
        QTRY_VERIFY(!view->isHidden());
        QCOMPARE(view->findChild<QToolButton *>(u"showNodeRecord"_s)->text(),
                 u"Configuration of n2 on 2026-12-31"_s);
        QVERIFY(view->findChild<QPlainTextEdit *>()->toPlainText().contains(u"<b>2026-12-31</b>"));
        view->load(u"recorded"_s, {});
        QVERIFY(view->isHidden());
    }

    void aColdStartBeginsWithTheNodeThatStoppedLast()
    {
        for (const int last : {1, 2}) {
            Core::ClusterSnapshot snapshot = SampleCluster::healthy();
            for (const int id : {1, 2})
                snapshot.machines[SampleCluster::node(id)].contact
                    = {Core::ContactState::Lost,
                       QDateTime::fromSecsSinceEpoch(id == last ? 1060 : 1000),
                       {}};
            const auto fix = Core::fixOf({.remedy = Core::VerbKind::ColdStart}, snapshot);
            QCOMPARE(fix.value_or(Core::Verb()).node, SampleCluster::node(last));
        }
    }

    void theStageStaysSelectedWhenItsDiskIsSaved()
    {
        ReplaceDesk desk(withFailedHardware());
        desk.window.actions().action(ActionId::ReplaceDisk)->trigger();
        QTRY_VERIFY(desk.window.findChild<QLineEdit *>(u"newDisk-n2"_s));
        desk.window.findChild<QLineEdit *>(u"newDisk-n2"_s)->setText(u"/dev/sdc"_s);
        desk.window.findChild<QPushButton *>(u"applyStage"_s)->click();
        Core::ClusterProfile profile = SetupSample::profile();
        desk.window.page().setup().applySettingsTo(profile);
        QVERIFY(!Core::toJson(Core::exportedSetup(profile)).contains("/dev/sdc"));

        Core::SetupChecks reopened(profile, desk.machines);
        desk.window.setSetupChecks(u"bare"_s, reopened);
        reopened.check();
        QVERIFY(QSignalSpy(&reopened, &Core::SetupChecks::finished).wait());
        QVERIFY(desk.selectedStage().startsWith(u"Disk replacement"));
        QCOMPARE(desk.window.findChild<QLineEdit *>(u"newDisk-n2"_s)->text(), u"/dev/sdc"_s);
        desk.window.removeCluster(u"bare"_s);
    }
};

BINOME_TEST(TstReplaceOffers)
#include "tst_replaceoffers.moc"
