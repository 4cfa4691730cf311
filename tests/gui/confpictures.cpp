// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/gui/confpictures.h"

#include "core/stack/stacks.h"
#include "gui/actions/actionsheet.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confrecipes.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/formkeys.h"

#include <QLineEdit>
#include <QMessageBox>
#include <QTest>

namespace
{
// A file with lint problems, and a quorum disk with its timings.
QByteArray confWithLintProblems()
{
    QByteArray text = ConfSample::fenced(12);
    text.replace("<cman two_node=\"1\" expected_votes=\"1\"/>",
                 "<cman expected_votes=\"3\" quorum_dev_poll=\"30000\"/>\n  <quorumd "
                 "label=\"pve_quorum\" interval=\"1\" "
                 "tko=\"10\" votes=\"1\"/>\n  <totem token=\"54000\"/>");
    return text.replace("<device name=\"ipmi2\"/>", "<device name=\"ipmi3\"/>");
}

void paint(QWidget &widget, const QDir &folder, const QString &name)
{
    QTest::qWait(50);
    widget.grab().save(folder.filePath(name));
}

// The form with a change, and with a wrong input.
void paintForm(Gui::Theme &theme, ConfSample::Source &source, const QDir &folder,
               const QString &name)
{
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.resize(1280, 800);
    window.show();
    window.showPanel(QStringLiteral("configuration"));
    const Gui::ConfPanel &panel = *window.configuration();
    const auto graded = [&] { return panel.isOpen() && panel.isValidated(); };
    if (!QTest::qWaitFor(graded))
        return;
    FormKeys keys(window);
    keys.type(QStringLiteral("token"), QStringLiteral("15"));
    const QString address = panel.text().startsWith('<')
        ? QStringLiteral("node/1/method/0/0/ipaddr")
        : QStringLiteral("node/1/ring0_addr");
    keys.type(address, QStringLiteral("10.9.0.2/24"));
    if (QTest::qWaitFor(graded))
        paint(window, folder, name);
}

void paintForms(Gui::Theme &theme, const QDir &folder, const QString &ending)
{
    ConfSample::Source cman(confWithLintProblems().replace("ipmi3", "ipmi2"));
    paintForm(theme, cman, folder, QStringLiteral("conf-form-cman-") + ending);
    ConfSample::Source corosync(
        QByteArray(
            "totem {;version: 2;cluster_name: pve-ha;config_version: 12;token: 3000;"
            "consensus: 3600;};nodelist {;node {;name: node1;nodeid: 1;ring0_addr: 10.9.0.1;};"
            "node {;name: node2;nodeid: 2;ring0_addr: 10.9.0.2;};};quorum {;"
            "provider: corosync_votequorum;device {;model: net;votes: 1;net {;host: qs;};};};")
            .replace(';', '\n'));
    Core::ClusterSnapshot now = *corosync.snapshot();
    for (const int id : {1, 2})
        now.machines[SampleCluster::node(id)].providers
            = {QStringLiteral("corosync"), QStringLiteral("proxmoxve")};
    ++now.revision;
    corosync.publish(Core::withDetectedStack(now));
    paintForm(theme, corosync, folder, QStringLiteral("conf-form-corosync-") + ending);
}

void paintWindow(Gui::Theme &theme, const QSize &size, const QDir &folder, const QString &ending)
{
    ConfSample::Source source;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.resize(size);
    window.show();
    window.showPanel(QStringLiteral("configuration"));
    Gui::ConfPanel &panel = *window.configuration();
    const auto graded = [&] { return panel.isOpen() && panel.isValidated(); };
    if (!QTest::qWaitFor(graded))
        return;
    panel.setText(confWithLintProblems());
    QTest::qWait(50);
    if (!QTest::qWaitFor(graded))
        return;
    const QString name = QStringLiteral("conf-%1-%2-") + ending;
    paint(window, folder, name.arg(QStringLiteral("form")).arg(size.width()));
    panel.showPage(Gui::ConfPage::Text);
    paint(window, folder, name.arg(QStringLiteral("text")).arg(size.width()));
    panel.activate();
    paint(window, folder, name.arg(QStringLiteral("review")).arg(size.width()));
    if (Gui::ActionSheet *sheet = window.actionCenter().sheet())
        sheet->close();
    for (const Gui::ConfRecipeId recipe :
         {Gui::ConfRecipeId::ProtectNode, Gui::ConfRecipeId::SecondMethod}) {
        if (QDialog *dialog = panel.openRecipe(recipe))
            paint(*dialog, folder,
                  name.arg(QStringLiteral("recipe%1").arg(int(recipe))).arg(size.width()));
    }
    panel.setText(ConfSample::fenced(12));
    if (!QTest::qWaitFor(graded))
        return;
    if (QDialog *dialog = panel.openRecipe(Gui::ConfRecipeId::QuorumDisk)) {
        dialog->findChild<QLineEdit *>()->setText(QStringLiteral("pve_quorum"));
        paint(*dialog, folder, name.arg(QStringLiteral("disk")).arg(size.width()));
    }
    panel.setText(confWithLintProblems());
    if (!QTest::qWaitFor(graded))
        return;
    source.loseQuorum();
    paint(window, folder, name.arg(QStringLiteral("rescue")).arg(size.width()));
    window.close();
    if (auto *question = window.findChild<QMessageBox *>()) {
        paint(*question, folder, name.arg(QStringLiteral("draft")).arg(size.width()));
        question->reject();
    }
}
} // namespace

void paintConfiguration(Gui::Theme &theme, const QDir &folder, const QString &ending)
{
    paintForms(theme, folder, ending);
    paintWindow(theme, {1280, 800}, folder, ending);
    paintWindow(theme, {1920, 1080}, folder, ending);
}
