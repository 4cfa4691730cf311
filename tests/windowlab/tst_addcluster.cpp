// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "gui/app/application.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/machinetable.h"
#include "gui/settings/prompts.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/welcomepage.h"
#include "tests/corelab/openlab.h"
#include "tests/fake/sshserver.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QFile>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QString password = u"right"_s; // accepted by the servers

// A lab machine behind a server that accepts passwords, which sshd cannot do unless it runs as
// root.
std::unique_ptr<SshServer> passwordServer(const QString &lab, const QString &machine)
{
    SshServerBehaviour behaviour;
    behaviour.program = lab + u"/machines/"_s + machine + u"/bin/lab-shell"_s;
    behaviour.environment.insert(u"BINOME_LAB_DIR"_s, lab);
    behaviour.environment.insert(u"BINOME_LAB_CHILD"_s, lab);
    behaviour.environment.insert(u"BINOME_LAB_NODE"_s, machine);
    return std::make_unique<SshServer>(behaviour);
}

template <typename Widget> Widget *findVisibleChild(const QWidget &window)
{
    for (Widget *one : window.findChildren<Widget *>()) {
        if (one->isVisible())
            return one;
    }
    return nullptr;
}

QPushButton *button(const QWidget &dialog, const QString &text)
{
    for (QPushButton *one : dialog.findChildren<QPushButton *>()) {
        if (one->text().remove(u'&').contains(text))
            return one;
    }
    return nullptr;
}

QLineEdit *field(const QWidget &dialog, const QString &name)
{
    for (QLineEdit *one : dialog.findChildren<QLineEdit *>()) {
        if (one->accessibleName() == name)
            return one;
    }
    return nullptr;
}
} // namespace

// Tests adding a cluster through the dialogs, from an empty window to the topology.
class TstAddCluster : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void cleanup();
    void addsAClusterFromOneNodeAddress();

private:
    bool within(const std::function<bool()> &so) const { return Testing::OpenLab::within(so); }
    void typeFirstNode();
    void reviewAddresses();
    void answerOpenPrompt();
    bool nodeIsGood(const QString &name) const;

    Testing::OpenLab m_lab;
    QTemporaryDir m_home;
    std::map<QString, std::unique_ptr<SshServer>> m_servers;
    std::unique_ptr<Application> m_application;
    MainWindow *m_window = nullptr;
    QList<int> m_keysTrusted; // servers, identified by port
    QList<int> m_passwordsTyped;
};

void TstAddCluster::init()
{
    qunsetenv("SSH_AUTH_SOCK"); // ignore the user's SSH agent
    qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // ignore the user's keychain
    qputenv("HOME", QFile::encodeName(m_home.path()));
    QVERIFY2(m_lab.lab({u"up"_s, u"--speed"_s, u"10"_s}), m_lab.lastOutput().constData());
    for (const QString &name : {u"node1"_s, u"node2"_s, u"quorum"_s})
        m_servers[name] = passwordServer(m_lab.folder(), name);
    Options options;
    options.language = Core::Language::English;
    m_application = std::make_unique<Application>(options);
    m_application->start();
    for (QWidget *widget : QApplication::topLevelWidgets()) {
        if (auto *window = qobject_cast<MainWindow *>(widget))
            m_window = window;
    }
    QVERIFY(m_window);
}

void TstAddCluster::cleanup()
{
    m_application.reset();
    m_servers.clear();
}

void TstAddCluster::typeFirstNode()
{
    QLineEdit *address = field(m_window->welcome(), u"Address or SSH alias of one node"_s);
    QTRY_VERIFY(address->hasFocus());
    QTest::keyClicks(address, u"127.0.0.1:%1"_s.arg(m_servers[u"node1"_s]->port()));
    QTest::keyClick(address, Qt::Key_Return);
}

void TstAddCluster::reviewAddresses()
{
    auto *dialog = findVisibleChild<ClusterDialog>(*m_window);
    auto *table = dialog->findChild<MachineTable *>();
    QCOMPARE(table->columnCount(), 3);
    for (int column = 0; column < table->columnCount(); ++column) {
        const QString name = table->horizontalHeaderItem(column)->text();
        QVERIFY2(m_servers.contains(name), qPrintable(name));
        table->item(MachineTable::Address, column)->setText(u"127.0.0.1"_s);
        table->item(MachineTable::Port, column)->setText(QString::number(m_servers[name]->port()));
    }
    button(*dialog, u"Save and open"_s)->click();
}

void TstAddCluster::answerOpenPrompt()
{
    QVERIFY(std::ranges::count_if(m_window->findChildren<QDialog *>(),
                                  [](QDialog *dialog) {
                                      return dialog->isVisible()
                                          && !qobject_cast<ClusterDialog *>(dialog);
                                  })
            <= 1);
    if (auto *asked = findVisibleChild<HostKeyPrompt>(*m_window)) {
        m_keysTrusted << asked->question().port;
        button(*asked, u"Trust and connect"_s)->click();
    } else if (auto *secret = findVisibleChild<SecretPrompt>(*m_window)) {
        m_passwordsTyped << secret->question().port;
        auto *edit = secret->findChild<QLineEdit *>();
        QTest::keyClicks(edit, password);
        QTest::keyClick(edit, Qt::Key_Return);
    }
}

bool TstAddCluster::nodeIsGood(const QString &name) const
{
    const QList<CardFacts> &cards = m_window->topology().scene().cards();
    return std::any_of(cards.cbegin(), cards.cend(), [&name](const CardFacts &card) {
        return card.name.text() == name && !card.stale && card.tone == Tone::Ok;
    });
}

void TstAddCluster::addsAClusterFromOneNodeAddress()
{
    typeFirstNode();
    QVERIFY(within([this] { return findVisibleChild<HostKeyPrompt>(*m_window) != nullptr; }));
    QCOMPARE(findVisibleChild<HostKeyPrompt>(*m_window)->question().port,
             m_servers[u"node1"_s]->port());
    answerOpenPrompt();
    QVERIFY(within([this] { return findVisibleChild<SecretPrompt>(*m_window) != nullptr; }));
    QCOMPARE(findVisibleChild<SecretPrompt>(*m_window)->question().user, u"root"_s);
    answerOpenPrompt();
    QVERIFY(within([this] { // the names reported by the cluster
        const auto *dialog = findVisibleChild<ClusterDialog>(*m_window);
        return dialog && button(*dialog, u"Save and open"_s)
            && dialog->findChild<QTableWidget *>()->isVisible();
    }));
    const int first = m_servers[u"node1"_s]->port();
    QCOMPARE(m_keysTrusted, QList<int>{first});
    QCOMPARE(m_passwordsTyped, QList<int>{first});
    reviewAddresses();
    QVERIFY(within([this] {
        answerOpenPrompt();
        return m_passwordsTyped.contains(m_servers[u"quorum"_s]->port()) && nodeIsGood(u"node1"_s)
            && nodeIsGood(u"node2"_s);
    }));
    QCOMPARE(m_keysTrusted.size(), 3); // the first node's key is already known
    QCOMPARE(m_passwordsTyped.size(), 3); // so is its password

    QFile profile(Core::profilePath(m_window->currentCluster()));
    QVERIFY(profile.open(QIODevice::ReadOnly));
    const QByteArray saved = profile.readAll();
    QVERIFY(saved.contains(QByteArray::number(m_servers[u"node2"_s]->port())));
    QVERIFY(!saved.contains(password.toUtf8()));
}

BINOME_TEST(TstAddCluster)
#include "tst_addcluster.moc"
