// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/machines/bmcview.h"
#include "gui/machines/bundledialog.h"
#include "gui/machines/logview.h"
#include "gui/machines/terminal.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/faketools.h"
#include "tests/testmain.h"

#include <QAction>
#include <QCheckBox>
#include <QClipboard>
#include <QDesktopServices>
#include <QFile>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
void writeProgram(const QString &path, const QByteArray &line)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return;
    file.write("#!/bin/sh\n" + line + '\n');
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

// Node 2 is fenced by a BMC.
ClusterSnapshot withBmc(ClusterSnapshot snapshot)
{
    if (!snapshot.configuration)
        snapshot.configuration.emplace();
    FenceDevice device;
    device.name = u"bmc2"_s;
    device.agent = u"fence_ipmilan"_s;
    device.address = u"10.10.6.2"_s;
    device.login = u"fencer"_s;
    ConfiguredNode node;
    node.name = SampleCluster::node(2);
    node.methods = {{u"1"_s, {{device.name, {}}}}};
    snapshot.configuration->nodes = {node};
    snapshot.configuration->fenceDevices = {device};
    return snapshot;
}

// An action engine that simulates a read-only user or a locked program.
class RoleSource : public FakeAction::Source
{
public:
    UserRole role() const override { return now; }
    UserRole now = UserRole::Viewer;
};

struct Desk {
    explicit Desk(MachineTools *hand, const ClusterSnapshot &snapshot = SampleCluster::healthy(),
                  ActionSource *actions = nullptr)
        : source(snapshot), window(theme)
    {
        source.hand = hand;
        window.addCluster(u"pve-ha"_s, source, actions);
        window.show();
    }
    // The entries of the subject's machine tools menu.
    QList<QAction *> offered(const Subject &subject)
    {
        window.selection().select(subject);
        for (const QAction *action : window.actions().actionMenu()->actions()) {
            if (!action->menu())
                continue;
            emit action->menu()->aboutToShow();
            if (const auto *menu = action->menu()->findChild<QMenu *>(u"machineTools"_s))
                return menu->actions();
        }
        return {};
    }
    QAction *offer(const Subject &subject, const QString &begin)
    {
        const QList<QAction *> all = offered(subject);
        const auto found = std::find_if(all.cbegin(), all.cend(), [&](const QAction *action) {
            return action->text().startsWith(begin);
        });
        return found == all.cend() ? nullptr : *found;
    }
    Gui::Theme theme;
    FakeTools::Source source;
    MainWindow window;
};
} // namespace

// Tests the machine tools in the window.
class TstMachineTools : public QObject
{
    Q_OBJECT
private slots:
    void everyMachineOffersItsLogs();
    void aGuestOffersTheLogsOfItsNode();
    void toolsAreDisabledInARecording();
    void closingAClusterClosesItsViews();
    void aBmcShowsItsSensorsTheWorstFirst();
    void anUnreachableBmcIsReported();
    void theBundleIsShownBeforeItIsSaved();
    void aBundleThatCannotBeSavedIsReported();
    void pagesOpenInTheBrowser();
    void theSshCommandLineIsCopied();
    void theSerialConsoleIsReachedFromTheOtherNode();
    void anUnavailableSerialConsoleShowsWhy();
    void theSerialConsoleUsesTheBmcOfTheProfile();
    void aReadOnlyUserGetsNoShellOrConsole();
    void aTerminalGetsEveryArgumentUnchanged_data();
    void aTerminalGetsEveryArgumentUnchanged();
    void aMissingTerminalOrSshIsReported();

public slots:
    void openPage(const QUrl &url) { m_pages << url; }

private:
    QList<QUrl> m_pages;
};

void TstMachineTools::everyMachineOffersItsLogs()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    const QList<QAction *> ofNode = desk.offered(machineSubject(SampleCluster::node(2)));
    QStringList titles;
    for (const QAction *action : ofNode)
        titles << action->text();
    for (const QString &title : {u"Cluster log"_s, u"System log"_s, u"Kernel log"_s})
        QVERIFY2(titles.contains(title), qPrintable(titles.join(u'|')));
    ofNode[titles.indexOf(u"Kernel log"_s)]->trigger();
    QCOMPARE(hand.asked.last(), std::pair(SampleCluster::node(2), NodeLog::Kernel));
    ofNode[titles.indexOf(u"Cluster log"_s)]->trigger(); // in the same view
    QCOMPARE(hand.open(), 1);
    QCOMPARE(desk.window.findChildren<LogView *>().size(), 1);
    QStringList server;
    for (const QAction *action : desk.offered(machineSubject(SampleCluster::quorumServer().name)))
        server << action->text();
    QVERIFY(!server.join(u'|').contains(u"Cluster log"_s));
    QVERIFY(server.join(u'|').contains(u"System log"_s));
}

void TstMachineTools::aGuestOffersTheLogsOfItsNode()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    const QList<QAction *> offered = desk.offered(guestSubject(100));
    QVERIFY(offered.size() > 1);
    QCOMPARE(offered[0]->text(), u"Console"_s);
    QVERIFY(offered[1]->isEnabled());
    QVERIFY(offered[1]->text().contains(u"node"_s));
}

void TstMachineTools::toolsAreDisabledInARecording()
{
    Desk desk(nullptr);
    const QList<QAction *> offered = desk.offered(machineSubject(SampleCluster::node(1)));
    QVERIFY(!offered.isEmpty());
    QVERIFY(!offered.first()->isEnabled());
    QVERIFY(offered.first()->toolTip().contains(u"recording"_s));
}

void TstMachineTools::closingAClusterClosesItsViews()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    desk.offered(machineSubject(SampleCluster::node(1))).first()->trigger();
    QCOMPARE(hand.open(), 1);
    desk.window.removeCluster(u"pve-ha"_s);
    QCOMPARE(hand.open(), 0);
}

// The BMC has two sensors, of which the second reports a fault, and one log entry.
void TstMachineTools::aBmcShowsItsSensorsTheWorstFirst()
{
    FakeTools::FakeMachineTools hand;
    hand.bmc = [](quint8 function, quint8 command, const QByteArray &data) {
        QByteArray answer;
        if (function == 0x04) {
            answer = data[0] == 1 ? QByteArray("\0\x18\xc0\0", 4) : QByteArray("\0\x5a\xc0\x10", 4);
        } else if (command == 0x22) {
            answer = QByteArray("\0\1\0", 3);
        } else if (command == 0x23) {
            const bool first = data[2] == 0;
            QByteArray record(47, '\0');
            record[3] = 1;
            record[7] = first ? 1 : 2;
            record[12] = record[13] = record[21] = record[24] = 1;
            record += first ? "\xc5Inlet"
                            : "\xc3"
                              "CPU";
            record[4] = char(record.size() - 5);
            answer = first ? QByteArray("\0\1\0", 3) : QByteArray("\0\xff\xff", 3);
            answer += record.mid(quint8(data[4]), quint8(data[5]));
        } else if (command == 0x40) {
            answer = QByteArray("\0\x51\1\0", 4);
        } else {
            answer = QByteArray("\0\xff\xff"
                                "\1\0\2\0\0\0\x52\0\0\0\1\2\1\x59\0\0",
                                19);
        }
        return QtFuture::makeReadyFuture(Expected<QByteArray>(answer));
    };
    Desk desk(&hand);
    for (QAction *action : desk.offered(machineSubject(SampleCluster::node(1)))) {
        if (action->text().startsWith(u"Sensors and event log"_s))
            action->trigger();
    }
    const auto *view = desk.window.findChild<BmcView *>();
    QVERIFY(view);
    QVERIFY(QTest::qWaitFor([&] { return view->asText().contains(u"Inlet"_s); }));
    const QStringList lines = view->asText().split(u'\n');
    QCOMPARE(lines[1], u"CPU\ttemperature\t90\u00a0°C\tcritical"_s);
    QCOMPARE(lines[2], u"Inlet\ttemperature\t24\u00a0°C\tnormal"_s);
    QVERIFY(lines[4].startsWith(u"2013-"_s));
    QVERIFY(lines[4].endsWith(u"CPU\tabove the upper critical threshold"_s));
}

void TstMachineTools::anUnreachableBmcIsReported()
{
    FakeTools::FakeMachineTools hand;
    Gui::Theme theme;
    BmcView view(theme, hand, NodeName(u"node1"_s));
    view.read();
    view.show();
    const auto hasVisibleText = [&view](const QString &words) {
        const auto labels = view.findChildren<QLabel *>();
        return std::any_of(labels.cbegin(), labels.cend(),
                           [&](const QLabel *label) { return label->text().contains(words); });
    };
    QVERIFY(QTest::qWaitFor([&] { return hasVisibleText(u"no BMC here"_s); }));
}

void TstMachineTools::theBundleIsShownBeforeItIsSaved()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    desk.window.actions().action(ActionId::SaveBundle)->trigger();
    auto *dialog = desk.window.findChild<BundleDialog *>();
    QVERIFY(dialog && dialog->isVisible());
    QPushButton *save = dialog->findChildren<QPushButton *>().last();
    QVERIFY(!save->isEnabled());
    dialog->findChild<QCheckBox *>()->click();
    dialog->findChild<QCheckBox *>()->click();
    QCOMPARE(hand.bundles.size(), 3);
    QCOMPARE(hand.bundles[1].first, BundleKind::Complete);
    QCOMPARE(hand.bundles[2].first, BundleKind::Anonymized);

    // The complete bundle arrives last, and must not replace the anonymized one.
    const auto *preview = dialog->findChild<QPlainTextEdit *>();
    hand.finishBundle(2, {u"b/shared.txt"_s, "zqab1"});
    QTRY_COMPARE(preview->toPlainText(), u"zqab1"_s);
    hand.finishBundle(1, {u"b/private.txt"_s, "node1"});
    QCoreApplication::processEvents();
    QCOMPARE(preview->toPlainText(), u"zqab1"_s);

    const QTemporaryDir folder;
    QFile archive(folder.filePath(u"b.zip"_s));
    save->click();
    emit dialog->findChild<QFileDialog *>()->fileSelected(archive.fileName());
    QTRY_VERIFY(archive.exists());
    QVERIFY(archive.open(QIODevice::ReadOnly));
    QVERIFY(archive.readAll().contains("b/shared.txt"));
}

void TstMachineTools::aBundleThatCannotBeSavedIsReported()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    QAction *save = desk.window.actions().action(ActionId::SaveBundle);
    save->trigger();
    hand.finishBundle(0, {u"b/shared.txt"_s, "zqab1"});
    auto *dialog = desk.window.findChild<BundleDialog *>();
    QPushButton *button = dialog->findChildren<QPushButton *>().last();
    QTRY_VERIFY(button->isEnabled());
    button->click();
    const QTemporaryDir folder;
    emit dialog->findChild<QFileDialog *>()->fileSelected(folder.filePath(u"missing/b.zip"_s));
    QTRY_VERIFY(dialog->findChild<QMessageBox *>());
    QVERIFY(dialog->findChild<QMessageBox *>()->text().contains(u"b.zip"_s));
    Desk recording(nullptr);
    save = recording.window.actions().action(ActionId::SaveBundle);
    QVERIFY(!save->isEnabled());
    QVERIFY(save->toolTip().contains(u"recording"_s));
}

void TstMachineTools::pagesOpenInTheBrowser()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    QDesktopServices::setUrlHandler(u"https"_s, this, "openPage");
    int pages = 0;
    for (QAction *action : desk.offered(machineSubject(SampleCluster::node(1)))) {
        if (!action->text().contains(u"web interface"_s, Qt::CaseInsensitive))
            continue;
        action->trigger();
        ++pages;
    }
    QDesktopServices::unsetUrlHandler(u"https"_s);
    QVERIFY(pages >= 1);
    QCOMPARE(m_pages.size(), pages);
    QCOMPARE(m_pages.first().port(), 8006);
}

void TstMachineTools::theSshCommandLineIsCopied()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand);
    for (QAction *action : desk.offered(machineSubject(SampleCluster::node(1)))) {
        if (action->text().startsWith(u"Copy the ssh"_s))
            action->trigger();
    }
    QCOMPARE(QGuiApplication::clipboard()->text(), u"ssh -p 22 node1"_s);
}

void TstMachineTools::theSerialConsoleIsReachedFromTheOtherNode()
{
    FakeTools::FakeMachineTools hand;
    Desk desk(&hand, withBmc(SampleCluster::healthy()));
    QAction *serial = desk.offer(machineSubject(SampleCluster::node(2)), u"Serial console"_s);
    QVERIFY(serial);
    QCOMPARE(serial->text(), u"Serial console (BMC 10.10.6.2)"_s);
    QVERIFY(serial->isEnabled());
    const QByteArray path = qgetenv("PATH");
    qputenv("PATH", "/nowhere"); // prevents a real terminal from opening
    serial->trigger();
    qputenv("PATH", path);
    QCOMPARE(hand.commands.size(), 1);
    QVERIFY(hand.commands.first().contains(u"-H 10.10.6.2 -U fencer -a sol activate"_s));
    QCOMPARE(hand.reached, QList<NodeName>{SampleCluster::node(1)});
    const auto *box = desk.window.findChild<QMessageBox *>();
    QVERIFY(box && box->text().contains(u"ssh"_s));
}

void TstMachineTools::theSerialConsoleUsesTheBmcOfTheProfile()
{
    FakeTools::FakeMachineTools hand;
    hand.enteredBmc = FenceDevice{.address = u"192.0.2.12"_s, .login = u"admin"_s};
    Desk desk(&hand);
    const QAction *serial = desk.offer(machineSubject(SampleCluster::node(2)), u"Serial console"_s);
    QVERIFY(serial && serial->isEnabled());
    QCOMPARE(serial->text(), u"Serial console (BMC 192.0.2.12)"_s);
}

void TstMachineTools::aReadOnlyUserGetsNoShellOrConsole()
{
    FakeTools::FakeMachineTools hand;
    RoleSource actions;
    Desk desk(&hand, withBmc(SampleCluster::healthy()), &actions);
    const Subject node = machineSubject(SampleCluster::node(2));
    const QList<std::pair<Subject, QString>> shells{{node, u"Terminal"_s},
                                                    {node, u"Copy the ssh"_s},
                                                    {node, u"Serial console"_s},
                                                    {guestSubject(100), u"Console"_s}};
    for (const auto &[subject, begin] : shells) {
        const QAction *offer = desk.offer(subject, begin);
        QVERIFY2(offer && !offer->isEnabled(), qPrintable(begin));
        QVERIFY2(offer->toolTip().contains(u"read-only"_s), qPrintable(offer->toolTip()));
    }
    QVERIFY(desk.offer(node, u"System log"_s)->isEnabled()); // read-only users may view logs
    actions.now = UserRole::Operator;
    for (const auto &[subject, begin] : shells)
        QVERIFY2(desk.offer(subject, begin)->isEnabled(), qPrintable(begin));
}

void TstMachineTools::anUnavailableSerialConsoleShowsWhy()
{
    FakeTools::FakeMachineTools hand;
    Desk unknown(&hand);
    QAction *serial = unknown.offer(machineSubject(SampleCluster::node(2)), u"Serial console"_s);
    QVERIFY(serial && !serial->isEnabled());
    QVERIFY(serial->toolTip().contains(u"No IPMI address"_s));
    ClusterSnapshot snapshot = withBmc(SampleCluster::healthy());
    snapshot.machines[SampleCluster::node(1)].contact.state = ContactState::Lost;
    Desk silent(&hand, snapshot);
    serial = silent.offer(machineSubject(SampleCluster::node(2)), u"Serial console"_s);
    QVERIFY(serial && !serial->isEnabled());
    QVERIFY(serial->toolTip().contains(u"node1"_s));
    Desk recording(nullptr, withBmc(SampleCluster::healthy()));
    serial = recording.offer(machineSubject(SampleCluster::node(2)), u"Serial console"_s);
    QVERIFY(serial && !serial->isEnabled());
    QVERIFY(serial->toolTip().contains(u"recording"_s));
    QVERIFY(!unknown.offer(machineSubject(SampleCluster::quorumServer().name), u"Serial"_s));
}

void TstMachineTools::aTerminalGetsEveryArgumentUnchanged_data()
{
    QTest::addColumn<QString>("terminal");
    for (const char *name :
         {"x-terminal-emulator", "gnome-terminal", "konsole", "xfce4-terminal", "xterm"})
        QTest::newRow(name) << QString::fromLatin1(name);
}

// The fake terminal runs its command like a real one, and the fake ssh records its arguments.
void TstMachineTools::aTerminalGetsEveryArgumentUnchanged()
{
#ifdef Q_OS_WIN
    QSKIP("the programs of this test are shell scripts");
#endif
    QFETCH(QString, terminal);
    const QTemporaryDir folder;
    const QString argumentsFile = folder.filePath(u"told"_s);
    writeProgram(folder.filePath(terminal), "shift; exec \"$@\"");
    writeProgram(folder.filePath(u"ssh"_s),
                 "printf '%s\\n' \"$@\" >'" + argumentsFile.toUtf8() + ".new'; mv '"
                     + argumentsFile.toUtf8() + ".new' '" + argumentsFile.toUtf8() + "'");
    const QStringList words{u"-o"_s, uR"(IdentityFile="/a b/$(reboot)'s")"_s, u"node1"_s};
    QVERIFY(openTerminal(words, {folder.path()}));
    QVERIFY(QTest::qWaitFor([&] { return QFile::exists(argumentsFile); }, 20'000));
    QFile file(argumentsFile);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(QString::fromUtf8(file.readAll()), words.join(u'\n') + u'\n');
}

void TstMachineTools::aMissingTerminalOrSshIsReported()
{
    const QTemporaryDir folder;
    const auto noSsh = openTerminal({u"node1"_s}, {folder.path()});
    QVERIFY(!noSsh);
    QVERIFY(rendered(noSsh.error().what).contains(u"ssh"_s));
    writeProgram(folder.filePath(u"ssh"_s), "exit 0");
#ifndef Q_OS_WIN
    const auto noTerminal = openTerminal({u"node1"_s}, {folder.path()});
    QVERIFY(!noTerminal);
    QCOMPARE(noTerminal.error().kind, ErrorKind::Refused);
#endif
}

BINOME_TEST(TstMachineTools)
#include "tst_machinetools.moc"
