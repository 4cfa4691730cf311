// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "gui/app/application.h"
#include "gui/window/allclusterspage.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QApplication>
#include <QLineEdit>
#include <QListWidget>
#include <QTest>
#include <QTreeWidget>

#include <memory>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QStringList sites{u"brest"_s, u"lyon"_s, u"metz"_s};

// Three saved clusters, whose only machine is unreachable.
struct Sites {
    Sites()
    {
        Core::ProfileMachine machine;
        machine.name = Core::NodeName(u"node1"_s);
        machine.address = u"127.0.0.1"_s;
        machine.port = 1; // a closed port
        for (const QString &name : sites)
            static_cast<void>(Core::saveProfile({name, {machine}}, Core::profilePath(name)));
    }
    ~Sites()
    {
        application.reset();
        for (const QString &name : sites)
            static_cast<void>(Core::removeProfile(Core::profilePath(name)));
        Core::Settings settings(Core::settingsPath());
        for (const QString &name : sites)
            settings.forgetProfile(name);
        settings.set<Core::SettingKey::LastCluster>({});
    }
    void start(const QStringList &arguments)
    {
        application.reset();
        application = std::make_unique<Application>(
            parseStartupOptions(QStringList{u"binome"_s, u"--lang=en"_s} + arguments));
        application->start();
        for (QWidget *widget : QApplication::topLevelWidgets()) {
            if (auto *one = qobject_cast<MainWindow *>(widget))
                window = one;
        }
    }
    QStringList openNames() const
    {
        QStringList names = window->clusters().names();
        names.sort();
        return names;
    }
    QListWidget &sidebar() const { return *window->findChild<QListWidget *>(u"clusters"_s); }

    std::unique_ptr<Application> application;
    MainWindow *window = nullptr;
};
} // namespace

class TstAllClusters : public QObject
{
    Q_OBJECT

private slots:
    void aSavedClusterOpensFromTheSidebarAndThePalette()
    {
        Sites desk;
        desk.start({u"brest"_s});
        QCOMPARE(desk.sidebar().count(), 4);
        desk.sidebar().setCurrentRow(2);
        QCOMPARE(desk.window->currentCluster(), u"lyon"_s);

        desk.window->actions().run(ActionId::Palette);
        auto *input = desk.window->findChild<CommandPalette *>()->findChild<QLineEdit *>();
        input->setText(u"metz"_s);
        QTest::keyClick(input, Qt::Key_Return);
        QCOMPARE(desk.window->currentCluster(), u"metz"_s);
    }

    void theHomePageConnectsToAllButNotToOneThatWasClosed()
    {
        Sites desk;
        desk.start({u"brest"_s});
        desk.window->closeCurrent();
        QVERIFY(desk.window->allClusters().isVisible());
        QTRY_COMPARE(desk.openNames(), sites.mid(1));
        QCOMPARE(desk.window->currentCluster(), QString());
    }

    void severalClustersOpenTogetherAndAgainAtTheNextStart()
    {
        Sites desk;
        desk.start({u"metz"_s, u"brest"_s});
        const QStringList both{u"brest"_s, u"metz"_s};
        QCOMPARE(desk.openNames(), both);
        QCOMPARE(desk.window->currentCluster(), u"metz"_s);
        desk.application->saveSession();
        desk.start({});
        QCoreApplication::processEvents();
        QCOMPARE(desk.openNames(), both);
        QCOMPARE(desk.window->currentCluster(), u"metz"_s);
    }

    void theWorstClusterComesFirstAndALoginWaitsInItsRow()
    {
        Theme theme;
        Core::ClusterSnapshot detected = Sample::proven();
        detected.machines[SampleCluster::node(1)].providers << u"cman"_s;
        SampleCluster::Source good(detected);
        SampleCluster::Source locked(SampleCluster::unpolled());
        SampleCluster::Source split(SampleCluster::provenSplit());
        MainWindow window(theme);
        window.addBackgroundCluster(u"brest"_s, good, nullptr);
        window.addBackgroundCluster(u"lyon"_s, locked, nullptr);
        window.addBackgroundCluster(u"metz"_s, split, nullptr);
        window.allClusters().setAwaitsLogin(u"lyon"_s, true);
        window.show();
        const auto *table = window.allClusters().findChild<QTreeWidget *>();
        QVERIFY(table->topLevelItem(0)->text(AllClustersPage::Name).startsWith(u"metz"));
        QVERIFY(table->topLevelItem(0)->text(AllClustersPage::Data).contains(u"r1"));
        QVERIFY(table->topLevelItem(1)->text(AllClustersPage::Service).startsWith(u"Login req"));
        QCOMPARE(table->topLevelItem(1)->text(AllClustersPage::Name), u"lyon"_s);
        QCOMPARE(table->topLevelItem(2)->text(AllClustersPage::Name), u"brest\nProxmox VE 3"_s);
        QCOMPARE(table->topLevelItem(2)->text(AllClustersPage::LastTest), u"None recorded"_s);
    }
};

BINOME_TEST(TstAllClusters)
#include "tst_allclusters.moc"
