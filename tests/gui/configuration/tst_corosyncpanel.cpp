// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/stacks.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/confform.h"
#include "gui/configuration/confpanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/formkeys.h"
#include "tests/testmain.h"

#include <QLineEdit>
#include <QMenu>
#include <QRadioButton>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray file = R"(totem {
    version: 2
    cluster_name: pair
    config_version: 4
    transport: knet
}
nodelist {
    node {
        name: node1
        nodeid: 1
        ring0_addr: 10.9.0.1
    }
    node {
        # the one by the door
        name: node2
        nodeid: 2
        ring0_addr: 10.9.0.2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
)";

// The panel with a corosync.conf loaded and validated.
struct Desk {
    explicit Desk(const QString &stack) : source(file), window(theme)
    {
        source.hold(file, 4);
        ClusterSnapshot now = *source.snapshot();
        for (const int id : {1, 2})
            now.machines[SampleCluster::node(id)].providers = {u"corosync"_s, stack};
        ++now.revision;
        source.publish(withDetectedStack(now));
        window.addCluster(u"pair"_s, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"configuration"_s);
    }
    ConfPanel &panel() { return *window.configuration(); }
    bool waitForValidation()
    {
        return QTest::qWaitFor([this] { return panel().isOpen() && panel().isValidated(); },
                               10'000);
    }
    // Opens a recipe's dialog and enters `answer` in its first field.
    ConfRecipeDialog *asked(ConfRecipeId recipe, const QString &answer)
    {
        auto *dialog = static_cast<ConfRecipeDialog *>(panel().openRecipe(recipe));
        dialog->findChild<QLineEdit *>()->setText(answer);
        return dialog;
    }

    Gui::Theme theme;
    ConfSample::Source source;
    MainWindow window;
};
} // namespace

// Tests the recipes and the form for a corosync.conf.
class TstCorosyncPanel : public QObject
{
    Q_OBJECT
private slots:
    void theMenuListsCorosyncRecipes();
    void aRecipeIsAppliedToTheDraft();
    void aRecipeManagedByProxmoxVeIsRefused();
    void aFieldChangesItsLineOnly();
    void choosingAQuorumServerOpensItsRecipe();
};

void TstCorosyncPanel::theMenuListsCorosyncRecipes()
{
    Desk desk(u"pacemaker"_s);
    QVERIFY(desk.waitForValidation());
    QStringList entries;
    for (const QMenu *menu : desk.panel().findChildren<QMenu *>()) {
        for (const QAction *action : menu->actions())
            entries << action->text();
    }
    for (int i = 0; i <= int(lastRecipe); ++i) {
        const auto recipe = ConfRecipeId(i);
        QVERIFY2(entries.contains(nameOf(recipe)) == isForCorosync(recipe),
                 qPrintable(nameOf(recipe)));
        if (!isForCorosync(recipe))
            continue;
        auto *dialog = static_cast<ConfRecipeDialog *>(desk.panel().openRecipe(recipe));
        QVERIFY(dialog && (dialog->recipe() || !dialog->refusal().isEmpty()));
        dialog->reject();
    }
}

void TstCorosyncPanel::aRecipeIsAppliedToTheDraft()
{
    Desk desk(u"pacemaker"_s);
    QVERIFY(desk.waitForValidation());
    ConfRecipeDialog *dialog = desk.asked(ConfRecipeId::QuorumServer, u"10.9.0.9"_s);
    QVERIFY2(dialog->recipe(), qPrintable(dialog->refusal()));
    dialog->accept();
    QVERIFY(desk.waitForValidation());
    QVERIFY2(desk.panel().text().contains("            host: 10.9.0.9\n"),
             desk.panel().text().constData());
    QCOMPARE(desk.panel().verdict().version, std::optional<quint32>(5));
    while (desk.panel().editor().isUndoAvailable())
        desk.panel().editor().undo();
    QCOMPARE(desk.panel().text(), file);
}

void TstCorosyncPanel::aRecipeManagedByProxmoxVeIsRefused()
{
    Desk desk(u"proxmoxve"_s);
    QVERIFY(desk.waitForValidation());
    const ConfRecipeDialog *dialog = desk.asked(ConfRecipeId::QuorumServer, u"10.9.0.9"_s);
    QVERIFY(!dialog->recipe());
    QVERIFY2(dialog->refusal().contains(u"Proxmox VE"_s), qPrintable(dialog->refusal()));
}

void TstCorosyncPanel::aFieldChangesItsLineOnly()
{
    Desk desk(u"pacemaker"_s);
    QVERIFY(desk.waitForValidation());
    FormKeys keys(desk.window);
    QVERIFY(keys.type(u"token"_s, u"4.5"_s));
    QVERIFY(keys.type(u"node/1/quorum_votes"_s, u"1"_s));
    QVERIFY(desk.waitForValidation());
    QCOMPARE(desk.panel().text(),
             QByteArray(file)
                 .replace("10.9.0.2\n", "10.9.0.2\n        quorum_votes: 1\n")
                 .replace("knet\n", "knet\n    token: 4500\n")
                 .replace("config_version: 4", "config_version: 5"));
}

void TstCorosyncPanel::choosingAQuorumServerOpensItsRecipe()
{
    Desk desk(u"pacemaker"_s);
    QVERIFY(desk.waitForValidation());
    auto *server = desk.panel().findChild<QRadioButton *>(u"quorum/qdevice"_s);
    server->click();
    auto *dialog = desk.window.findChild<ConfRecipeDialog *>();
    QVERIFY(dialog && !server->isChecked() && !desk.panel().isChanged());
    dialog->findChild<QLineEdit *>()->setText(u"10.9.0.9"_s);
    dialog->accept();
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.panel().form().findChild<QRadioButton *>(u"quorum/qdevice"_s)->isChecked());
    QCOMPARE(desk.panel().form().findChild<QLineEdit *>(u"host"_s)->text(), u"10.9.0.9"_s);
}

BINOME_TEST(TstCorosyncPanel)
#include "tst_corosyncpanel.moc"
