// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/clusterfinder.h"
#include "core/session/endpoints.h"
#include "tests/fake/loginfixture.h"
#include "tests/fake/sshsite.h"
#include "tests/testmain.h"

#include <QDir>
#include <QTest>

using namespace Core;
using namespace LoginTests;
using namespace Qt::StringLiterals;

// How the second node is reached after the first was entered. One server acts as both nodes, at
// 127.0.0.1 and 127.0.0.2. Nothing listens at 127.0.0.3.
class TstSshPeers : public LoginFixture
{
    Q_OBJECT
private slots:
    void connectsToTheDiscoveredSecondNode_data();
    void connectsToTheDiscoveredSecondNode();
    void nodesNamedAfterTheirPrivateLinkAreReached_data();
    void nodesNamedAfterTheirPrivateLinkAreReached();

private:
    bool writeTool(const QString &name, const QByteArray &script) const;
    bool writeNodeFiles(const QString &peerName, const QString &peerAddress) const;
    Expected<Discovery> discover() const;
};

bool TstSshPeers::writeTool(const QString &name, const QByteArray &script) const
{
    const QString path = m_folder->filePath(name);
    return fill(path, "#!/bin/sh\n" + script + '\n')
        && QFile::setPermissions(path, QFile::ReadOwner | QFile::ExeOwner);
}

bool TstSshPeers::writeNodeFiles(const QString &peerName, const QString &peerAddress) const
{
    const QString conf = u"totem {\nversion: 2\ncluster_name: pair\n}\nnodelist {\n"
                         "node {\nname: n1\nnodeid: 1\nring0_addr: 127.0.0.1\n}\n"
                         "node {\nname: %1\nnodeid: 2\nring0_addr: %2\n}\n}\n"_s;
    return QDir(m_folder->path()).mkpath(u"etc/corosync"_s)
        && fill(m_folder->filePath(u"etc/corosync/corosync.conf"_s),
                conf.arg(peerName, peerAddress).toUtf8())
        && writeTool(u"uname"_s, "echo n1");
}

Expected<Discovery> TstSshPeers::discover() const
{
    ClusterFinder finder;
    std::optional<Expected<Discovery>> result;
    connect(&finder, &ClusterFinder::hostKeyAsked, &finder,
            [&](const HostKeyQuestion &asked) { finder.answerHostKey(asked.id, true); });
    connect(&finder, &ClusterFinder::found, &finder,
            [&](const Expected<Discovery> &found) { result = found; });
    finder.start({.name = NodeName(u"lyon"_s),
                  .address = u"lyon"_s,
                  .user = OpenSshServer::user(),
                  .rootPrefix = m_folder->path()});
    if (!QTest::qWaitFor([&] { return result.has_value(); }, deadline))
        return tl::unexpected(Error());
    return result.value_or(Discovery());
}

void TstSshPeers::connectsToTheDiscoveredSecondNode_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("clusterAddress");
    QTest::addColumn<QString>("config");
    QTest::addColumn<QString>("address");
    QTest::addColumn<QString>("jumpHost");
    const QString second = u"127.0.0.2"_s;
    const QString closed = u"127.0.0.3"_s;
    const QString login = u" Port %1\n IdentityFile %2\n"_s;
    QTest::newRow("at its cluster address") << second << second << QString() << second << QString();
    QTest::newRow("by name") << u"localhost"_s << closed << QString() << u"localhost"_s
                             << QString();
    QTest::newRow("by its own alias")
        << u"n2"_s << closed << u"Host n2\n HostName 127.0.0.2\n"_s + login << second << QString();
    QTest::newRow("by an entry without HostName")
        << second << second << u" ProxyJump gate\nHost 127.0.0.2\n"_s + login << second
        << QString();
    QTest::newRow("through the first node")
        << u"n2"_s << second << u" ProxyJump gate\n"_s << second << u"n1"_s;
    QTest::newRow("through the first node, whose proxy has a fixed target")
        << u"n2"_s << second << u" ProxyCommand @ssh -W 127.0.0.1:%1 gate\n"_s << second << u"n1"_s;
}

void TstSshPeers::connectsToTheDiscoveredSecondNode()
{
    QFETCH(QString, name);
    QFETCH(QString, clusterAddress);
    QFETCH(QString, config);
    QFETCH(QString, address);
    QFETCH(QString, jumpHost);
    QVERIFY(writeNodeFiles(name, clusterAddress));
    OpenSshServer gate;
    QVERIFY(gate.start({u"PermitOpen 127.0.0.1:*"_s}));
    OpenSshServer nodes;
    QVERIFY(nodes.start({u"ListenAddress 127.0.0.2"_s,
                         u"SetEnv SHLVL=2 PATH=%1:/usr/bin:/bin"_s.arg(m_folder->path()),
                         jumpHost.isEmpty() ? u"PermitOpen none"_s : u"PermitOpen any"_s}));
    config.prepend(u"Host lyon\n HostName 127.0.0.1\n Port %1\n IdentityFile %2\n"_s);
    config.replace(u"%1"_s, QString::number(nodes.port())).replace(u"%2"_s, nodes.identity());
    config += u"Host gate\n Port %1\n IdentityFile %2\n"_s.arg(gate.port()).arg(gate.identity());
    QVERIFY(SshSite().configure(config));
    gate.trustHostKey(SshSite::homePath(u"known_hosts"_s));

    const Expected<Discovery> found = discover();
    QVERIFY2(found, qPrintable(found ? QString() : rendered(found.error().what)));
    const ProfileMachine peer = found->profile.machines.value(1);
    QCOMPARE(peer.address, address);
    QCOMPARE(peer.jumpHost, jumpHost);
    const bool warned = std::ranges::any_of(found->notes, [](const Message &note) {
        return rendered(note).contains(u"reachable only through n1");
    });
    QCOMPARE(warned, !jumpHost.isEmpty());
    connectTo(Core::endpointOf(peer, found->profile));
    QCOMPARE(m_session->state(), TransportState::Ready);
}

void TstSshPeers::nodesNamedAfterTheirPrivateLinkAreReached_data()
{
    QTest::addColumn<QByteArray>("ownName");
    QTest::addColumn<QByteArray>("hosts");
    QTest::addColumn<QString>("config");
    QTest::addColumn<QString>("routes");
    const QByteArray own = "n1-priv";
    const QString direct = u"n1-priv 127.0.0.1 , n2-priv 127.0.0.2 "_s;
    QTest::newRow("by the hosts file")
        << own << QByteArray("127.0.0.2 n2-priv\n") << QString() << direct;
    QTest::newRow("by the host name")
        << own << QByteArray("127.0.0.2 n2.example.org\n") << QString() << direct;
    QTest::newRow("by the alias of the host name")
        << own << QByteArray() << u"Host n2\n HostName 127.0.0.2\n"_s << direct;
    QTest::newRow("an unidentified machine stays in the profile")
        << QByteArray() << QByteArray() << QString()
        << u"127.0.0.4 127.0.0.4 USER@lyon:PORT, 127.0.0.3 127.0.0.3 USER@lyon:PORT"_s;
}

void TstSshPeers::nodesNamedAfterTheirPrivateLinkAreReached()
{
    QFETCH(QByteArray, ownName);
    QFETCH(QByteArray, hosts);
    QFETCH(QString, config);
    QFETCH(QString, routes);
    QVERIFY(writeNodeFiles({}, {}));
    QByteArray conf = "totem {\ncluster_name: pair\n}\nnodelist {\n"
                      "node {\nname: n1-priv\nnodeid: 1\nring0_addr: 127.0.0.4\n}\n"
                      "node {\nname: n2-priv\nnodeid: 2\nring0_addr: 127.0.0.3\n}\n}\n";
    if (ownName.isEmpty()) // every route is tried, and none may need a name server
        conf.replace("\nname:", "\n#");
    QVERIFY(fill(m_folder->filePath(u"etc/corosync/corosync.conf"_s), conf));
    QVERIFY(fill(m_folder->filePath(u"etc/hosts"_s), hosts));
    QVERIFY(writeTool(u"crm_node"_s, "[ $1 = --name ] && echo " + ownName));
    QVERIFY(writeTool(u"ip"_s, "echo '1: lo inet 127.0.0.1/8'"));
    OpenSshServer nodes;
    QVERIFY(nodes.start({u"ListenAddress 127.0.0.2"_s,
                         u"SetEnv SHLVL=2 PATH=%1:/usr/bin:/bin"_s.arg(m_folder->path())}));
    const QString port = QString::number(nodes.port());
    QVERIFY(SshSite().configure(
        config
        + u"Host lyon\n HostName 127.0.0.1\nHost lyon n2\n Port %1\n IdentityFile %2\n"_s.arg(
            port, nodes.identity())));

    const Expected<Discovery> found = discover();
    QVERIFY2(found, qPrintable(found ? QString() : rendered(found.error().what)));
    QVERIFY(!profileValidationError(found->profile));
    QStringList saved;
    for (const ProfileMachine &machine : found->profile.machines)
        saved << u"%1 %2 %3"_s.arg(machine.name.text(), machine.address, machine.jumpHost);
    QCOMPARE(saved.join(u", "_s),
             routes.replace(u"USER"_s, OpenSshServer::user()).replace(u"PORT"_s, port));
}

BINOME_TEST(TstSshPeers)
#include "tst_sshpeers.moc"
