// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "gui/app/application.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/machinetable.h"
#include "gui/window/welcomepage.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTest>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QString cluster = u"cellar"_s;
const Core::NodeName node1(u"node1"_s);

// The program with one cluster, whose only machine is unreachable.
struct Desk {
    Desk()
    {
        Core::ProfileMachine machine;
        machine.name = node1;
        machine.address = u"127.0.0.1"_s;
        machine.port = 1; // a closed port
        static_cast<void>(Core::saveProfile({cluster, {machine}}, file));
        Options options;
        options.language = Core::Language::English;
        options.profile = cluster;
        application = std::make_unique<Application>(options);
        application->start();
        for (QWidget *widget : QApplication::topLevelWidgets()) {
            if (auto *one = qobject_cast<MainWindow *>(widget))
                window = one;
        }
    }
    ~Desk() { static_cast<void>(Core::removeProfile(file)); }
    void trigger(ActionId id) const { window->actions().action(id)->trigger(); }
    void press(const QWidget &dialog, const QString &text) const
    {
        for (QPushButton *button : dialog.findChildren<QPushButton *>()) {
            if (button->text().remove(u'&') == text || button->accessibleName() == text)
                return button->click();
        }
        QFAIL(qPrintable(text));
    }

    const QString file = Core::profilePath(cluster);
    std::unique_ptr<Application> application;
    MainWindow *window = nullptr;
};
} // namespace

// Tests editing and removing a saved cluster.
class TstKnownClusters : public QObject
{
    Q_OBJECT
private slots:
    void anEditedClusterIsSavedAndReopened()
    {
        const Desk desk;
        QCOMPARE(desk.window->currentCluster(), cluster);
        desk.trigger(ActionId::ChangeCluster);
        auto *dialog = desk.window->findChild<ClusterDialog *>();
        QVERIFY(dialog);
        dialog->findChild<MachineTable *>()
            ->item(MachineTable::Address, 0)
            ->setText(u"localhost"_s);
        desk.press(*dialog, u"Save"_s);
        QCOMPARE(Core::loadProfile(desk.file)->profile.machines[0].address, u"localhost"_s);
        QCOMPARE(desk.window->currentCluster(), cluster);
        const Core::SnapshotPtr snapshot = desk.window->source()->snapshot();
        QCOMPARE(snapshot->machines.value(node1).address, u"localhost"_s);
    }

    void theWelcomePageConnectsOnlyToAValidAddress()
    {
        const Desk desk;
        auto *address = desk.window->welcome().findChild<QLineEdit *>();
        const auto isDiscovering = [&](const QString &typed) {
            address->setText(typed);
            QTest::keyClick(address, Qt::Key_Return);
            const std::unique_ptr<ClusterDialog> dialog(desk.window->findChild<ClusterDialog *>());
            return std::ranges::any_of(dialog->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible()
                    && label->text().startsWith(u"Discovering the cluster from 127.0.0.1 (port 1)");
            });
        };
        QVERIFY(!isDiscovering({}));
        QVERIFY(!isDiscovering(u"two words"_s));
        QVERIFY(isDiscovering(u" admin@127.0.0.1:1 "_s));
    }

    void theWelcomePageStartsASetup()
    {
        const Desk desk;
        desk.press(desk.window->welcome(), u"Set up two new servers"_s);
        const auto *dialog = desk.window->findChild<ClusterDialog *>();
        QVERIFY(dialog);
        QVERIFY(std::ranges::any_of(dialog->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->text() == u"Connect to the first server";
        }));
        QCOMPARE(dialog->windowTitle(), u"Set up two new servers"_s);
        QVERIFY(std::ranges::any_of(dialog->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->text() == u"&Address of the server";
        }));
    }

    void savingARoleKeepsOtherProfileChanges()
    {
        const Desk desk;
        Core::ClusterProfile changed = Core::loadProfile(desk.file)->profile;
        changed.machines[0].address = u"localhost"_s;
        QVERIFY(Core::saveProfile(changed, desk.file));
        emit desk.window->roleChosen(cluster, Core::UserRole::Operator);
        changed.role = Core::UserRole::Operator;
        QCOMPARE(Core::loadProfile(desk.file)->profile, changed);
    }

    void aForgottenClusterIsClosedAndDeleted()
    {
        const Desk desk;
        desk.trigger(ActionId::ForgetCluster);
        auto *question = desk.window->findChild<QMessageBox *>();
        QVERIFY(question);
        QVERIFY(QFile::exists(desk.file)); // needs confirmation first
        desk.press(*question, u"Remove"_s);
        QTRY_VERIFY(!QFile::exists(desk.file));
        QVERIFY(desk.window->clusters().names().isEmpty());
    }

    void aDamagedProfileIsReported()
    {
        const Desk desk;
        QVERIFY(QFile::copy(desk.file, desk.file + u".bak"_s));
        QFile damaged(desk.file);
        QVERIFY(damaged.resize(20));
        desk.application->handleSecondLaunch(cluster);
        const auto *box = desk.window->findChild<QMessageBox *>();
        QVERIFY(box && box->text().contains(desk.file));
    }
};

BINOME_TEST(TstKnownClusters)
#include "tst_knownclusters.moc"
