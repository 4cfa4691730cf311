// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/sshclient.h"
#include "core/session/endpoints.h"
#include "core/session/sshaliases.h"
#include "core/transport/sshlookup.h"
#include "tests/fake/loginfixture.h"
#include "tests/fake/sshsite.h"
#include "tests/testmain.h"

#include <QScopeGuard>
#include <QTcpServer>
#include <QTest>

using namespace Core;
using namespace LoginTests;
using namespace Qt::StringLiterals;

namespace
{
const QString lyon = u"Host lyon\n HostName 127.0.0.1\n Port @node.port\n"_s;
const QString lyonWithKey = lyon + u" IdentityFile @node.key\n"_s;
const QString printMachine = u"echo $MACHINE"_s;

// Hides the OpenSSH client until the returned object is destroyed.
auto withoutOpenSsh(bool hide = true)
{
    const QByteArray path = qgetenv("PATH");
    if (hide)
        qputenv("PATH", qgetenv("HOME"));
    return qScopeGuard([path] { qputenv("PATH", path); });
}

Expected<SshEndpoint> lookUpAndWait(const SshEndpoint &endpoint)
{
    QObject context;
    std::optional<Expected<SshEndpoint>> result;
    lookUpSshEndpoint(endpoint, &context, [&](const auto &found) { result = found; });
    if (!QTest::qWaitFor([&] { return result.has_value(); }, deadline))
        return tl::unexpected(Error());
    return result.value_or(SshEndpoint());
}

SshEndpoint endpointFromInput(const QString &address, const QString &key = {})
{
    return enteredEndpoint({.name = NodeName(address), .address = address, .identityFile = key});
}

// The endpoint of the machine that "Add cluster" stores for this address.
SshEndpoint storedEndpointFor(const QString &address)
{
    const ProfileMachine machine{.name = NodeName(address), .address = address};
    return endpointOf(resolvedMachine(machine, lookUpAndWait(endpointFromInput(address)).value()),
                      {});
}

QString routeOf(const SshEndpoint &endpoint)
{
    const QString hop = u"%1@%2:%3"_s.arg(endpoint.user, endpoint.host).arg(endpoint.port);
    return endpoint.jump ? routeOf(*endpoint.jump) + u' ' + hop : hop;
}
} // namespace

// Binôme reaches the same machine as `ssh ALIAS`, through the same jump hosts.
class TstSshAliases : public LoginFixture
{
    Q_OBJECT
private slots:
    void initTestCase();
    void cleanupTestCase();

    void theRouteMatchesOpenSsh_data();
    void theRouteMatchesOpenSsh();
    void eachHopHasItsOwnLogin();
    void enteredValuesOverrideTheSshConfiguration();
    void theUserIsFoundWithoutATemporaryFolder();
    void aProfileWithoutAliasIgnoresTheConfiguration();
    void withoutOpenSshAJumpHostGetsTheMachinesKey();
    void aFailedProxyIsNeverBypassed_data();
    void aFailedProxyIsNeverBypassed();
    void aSlowMatchCommandTimesOut();
    void aChangedHostKeyNamesTheFile_data();
    void aChangedHostKeyNamesTheFile();
    void aNewHostKeyIsStoredUnderItsAlias();
    void shellCharactersNeverReachSsh();
    void aWrongKeyFormatIsExplained_data();
    void aWrongKeyFormatIsExplained();
    void aStoredProfileWithAWrongKeyStillUsesItsPassword();

private:
    void verifyRoute(const QString &logins);

    SshSite m_site;
    QProcess m_agent;
};

void TstSshAliases::initTestCase()
{
    qputenv("SHELL", "/bin/sh");
    QVERIFY(m_site.start());
    const OpenSshServer &node = m_site.node();
    for (const QString &type : {u"ed25519"_s, u"rsa"_s}) {
        QVERIFY(node.makeKey(type, type, type == u"rsa" ? 2048 : 0));
        QVERIFY(SshSite::run(u"ssh-keygen"_s,
                             {u"-q"_s, u"-s"_s, node.path(u"ca"_s), u"-I"_s, type, u"-n"_s,
                              OpenSshServer::user(), node.path(type + u".pub"_s)}));
    }
    QVERIFY(QFile::rename(node.path(u"rsa-cert.pub"_s), node.path(u"certificate"_s)));
    QVERIFY(QFile::copy(node.identity(), node.path(u"key of 127.0.0.1"_s)));
    QVERIFY(QFile::copy(node.identity() + u".pub"_s, node.path(u"only.pub"_s)));
    QVERIFY(fill(node.path(u"by alias"_s), "invalid line\nsite " + node.hostKeyLine().toLatin1()));
    node.trustHostKey(node.path(u"hashed"_s));
    QVERIFY(SshSite::run(u"ssh-keygen"_s, {u"-q"_s, u"-H"_s, u"-f"_s, node.path(u"hashed"_s)}));
    QVERIFY(fill(node.path(u"included"_s), m_site.expanded(lyonWithKey).toUtf8()));
    QVERIFY(QFile::setPermissions(node.path(u"included"_s), QFile::ReadOwner));

    m_agent.start(u"ssh-agent"_s, {u"-D"_s, u"-a"_s, node.path(u"agent"_s)});
    QVERIFY(m_agent.waitForReadyRead(deadline));
    qputenv("SSH_AUTH_SOCK", QFile::encodeName(node.path(u"agent"_s)));
    QVERIFY(SshSite::run(u"ssh-add"_s, {u"-q"_s, node.identity()}));
}

void TstSshAliases::cleanupTestCase()
{
    m_agent.kill();
    m_agent.waitForFinished();
}

void TstSshAliases::theRouteMatchesOpenSsh_data()
{
    QTest::addColumn<QString>("config");
    QTest::addColumn<QString>("logins");
    const auto row = [](const char *name, const QString &config, const char *logins) {
        QTest::newRow(name) << config << QString::fromLatin1(logins);
    };
    row("direct", lyonWithKey, "node");
    row("Include", u"Include @node.dir/included\n"_s, "node");
    row("second key", lyon + u" IdentityFile @gate.key\n IdentityFile @node.key\n"_s, "node");
    row("key with tokens", lyon + u" IdentityFile \"@node.dir/key of %h\"\n"_s, "node");
    row("jump host", lyonWithKey + u" ProxyJump gate\n"_s, "gate node");
    row("jump host with login and port", lyonWithKey + u" ProxyJump @user@gate:@gate.port\n"_s,
        "gate node");
    row("jump chain", lyonWithKey + u" ProxyJump gate,inner\n"_s, "gate inner node");
    row("nested jump hosts", lyonWithKey + u" ProxyJump inner\nHost inner\n ProxyJump gate\n"_s,
        "gate inner node");
    row("ProxyJump none", lyonWithKey + u" ProxyJump none\nHost l*\n ProxyJump gate\n"_s, "node");
    row("ProxyCommand", lyonWithKey + u" ProxyCommand @ssh -W %h:%p gate\n"_s, "gate node");
    row("ProxyCommand with a fixed target",
        u"Host lyon\n IdentityFile @node.key\n HostKeyAlias site\n UserKnownHostsFile "
        "\"@node.dir/by alias\"\n ProxyCommand @ssh -W 127.0.0.1:@node.port gate\n"_s,
        "gate node");
    row("ProxyCommand of a jump host",
        lyonWithKey + u" ProxyJump inner\nHost inner\n ProxyCommand @ssh -W %h:%p gate\n"_s,
        "gate inner node");
    row("Match", lyonWithKey + u"Match originalhost lyon exec true\n ProxyJump gate\n"_s,
        "gate node");
    row("Match that fails", lyonWithKey + u"Match exec false\n ProxyJump gate\n"_s, "node");
    row("certificate beside its key", lyon + u" IdentityFile @node.dir/ed25519\n"_s, "node");
    row("CertificateFile",
        lyon + u" IdentityFile @node.dir/rsa\n CertificateFile @node.dir/certificate\n"_s, "node");
    row("IdentityAgent", lyon + u" IdentityAgent @node.dir/agent\n"_s, "node");
    row("agent key selected by its public file",
        lyon + u" IdentityAgent @node.dir/agent\n IdentitiesOnly yes\n"_s
            + u" IdentityFile @node.dir/only.pub\n"_s,
        "node");
    row("HostKeyAlias",
        lyonWithKey + u" HostKeyAlias site\n UserKnownHostsFile \"@node.dir/by alias\"\n"_s,
        "node");
    row("hashed known hosts",
        lyonWithKey + u" UserKnownHostsFile @node.dir/missing @node.dir/hashed\n"_s, "node");
}

void TstSshAliases::verifyRoute(const QString &logins)
{
    connectTo(storedEndpointFor(u"lyon"_s));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QVERIFY(m_hostKeys.isEmpty());
    const auto output = m_session->run({u"sh"_s, {u"-c"_s, printMachine}});
    QTRY_VERIFY_WITH_TIMEOUT(output.isFinished(), deadline);
    QCOMPARE(output.result().value().out, "node\n");
    QCOMPARE(m_site.takeLogins(), logins);
}

void TstSshAliases::theRouteMatchesOpenSsh()
{
    QFETCH(QString, config);
    QFETCH(QString, logins);
    QVERIFY(m_site.configure(config));
    m_site.takeLogins();
    QCOMPARE(m_site.runSsh({u"lyon"_s, printMachine}), "node");
    QCOMPARE(m_site.takeLogins(), logins);

    verifyRoute(logins);
    const Expected<QStringList> terminal
        = sshArguments(storedEndpointFor(u"lyon"_s), m_knownHosts, printMachine);
    QVERIFY(terminal);
    QCOMPARE(m_site.runSsh(*terminal), "node");
    QCOMPARE(m_site.takeLogins(), logins);

    const auto hidden = withoutOpenSsh();
    if (config.contains(u"Match"))
        QVERIFY(rendered(lookUpAndWait(endpointFromInput(u"lyon"_s)).error().what)
                    .contains(u"Install the OpenSSH"));
    else
        verifyRoute(logins);
}

void TstSshAliases::eachHopHasItsOwnLogin()
{
    QVERIFY(m_site.configure(u"Host lyon\n HostName 127.0.0.2\n User ops\n ProxyJump "
                             "ann@gate:23,inner\nHost inner\n User bob\n Port 24\n"_s));
    const SshEndpoint found = lookUpAndWait(endpointFromInput(u"lyon"_s)).value();
    QCOMPARE(routeOf(found), u"ann@127.0.0.1:23 bob@127.0.0.1:24 ops@127.0.0.2:22"_s);
    QCOMPARE(resolvedMachine({.address = u"lyon"_s}, found).elevation, Elevation::Sudo);
}

void TstSshAliases::enteredValuesOverrideTheSshConfiguration()
{
    QVERIFY(m_site.configure({}));
    QVERIFY(fill(SshSite::homePath(u"config"_s),
                 "Host lyon\n HostName 127.0.0.2\n User ops\n Port 23\n ProxyJump gate\n"));
    const ProfileMachine machine{
        .address = u"lyon"_s, .port = 24, .user = u"ann"_s, .jumpHost = u"bob@127.0.0.3"_s};
    for (const bool hide : {false, true}) {
        const auto hidden = withoutOpenSsh(hide);
        QCOMPARE(routeOf(lookUpAndWait(enteredEndpoint(machine)).value()),
                 u"bob@127.0.0.3:22 ann@127.0.0.2:24"_s);
        QCOMPARE(routeOf(lookUpAndWait(endpointFromInput(u"127.0.0.4"_s)).value()),
                 u"root@127.0.0.4:22"_s);
    }
}

void TstSshAliases::theUserIsFoundWithoutATemporaryFolder()
{
    QVERIFY(m_site.configure({}));
    QVERIFY(fill(SshSite::homePath(u"config"_s), "Host lyon\n HostName 127.0.0.2\n User ops\n"));
    const auto restore = qScopeGuard([folder = qgetenv("TMPDIR")] { qputenv("TMPDIR", folder); });
    qputenv("TMPDIR", "/dev/null");
    QCOMPARE(lookUpAndWait(endpointFromInput(u"lyon"_s)).value().user, u"ops"_s);
    QCOMPARE(lookUpAndWait(endpointFromInput(u"127.0.0.4"_s)).value().user, u"root"_s);
}

void TstSshAliases::aProfileWithoutAliasIgnoresTheConfiguration()
{
    QVERIFY(m_site.configure(u"Host *\n Port 1\n ProxyCommand false\n NoSuchOption\n"_s));
    const ProfileMachine stored{.name = NodeName(u"n1"_s),
                                .address = u"127.0.0.1"_s,
                                .port = m_site.node().port(),
                                .user = OpenSshServer::user(),
                                .identityFile = m_site.node().identity(),
                                .knownHostsFile = m_knownHosts};
    connectTo(Core::endpointOf(stored, {}));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_hostKeys.size(), 1);
}

void TstSshAliases::withoutOpenSshAJumpHostGetsTheMachinesKey()
{
    QVERIFY(m_site.configure(lyonWithKey + u" ProxyJump 127.0.0.1:@node.port\n"_s));
    const auto hidden = withoutOpenSsh();
    connectTo(storedEndpointFor(u"lyon"_s));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QVERIFY(m_session->endpoint().jump);
}

void TstSshAliases::aFailedProxyIsNeverBypassed_data()
{
    QTest::addColumn<QString>("config");
    QTest::addColumn<QString>("cause");
    QTest::addColumn<bool>("retried");
    QTest::newRow("jump host down")
        << u"ProxyJump down"_s << u"The jump host of 127.0.0.1 is unreachable"_s << true;
    QTest::newRow("jump host refuses the key")
        << u"ProxyJump 127.0.0.1:@gate.port\nHost 127.0.0.1\n IdentityFile @node.key"_s
        << u"authorized_keys"_s << false;
    QTest::newRow("jump host down, by command")
        << u"ProxyCommand @ssh -W %h:%p down"_s << u"Connection refused"_s << true;
    QTest::newRow("login refused, by command")
        << u"ProxyCommand @ssh -W %h:%p -p @gate.port 127.0.0.1"_s << u"Permission denied"_s
        << false;
    QTest::newRow("command fails") << u"ProxyCommand false"_s << u"exited with status 1"_s << true;
    QTest::newRow("command missing") << u"ProxyCommand ./missing"_s << u"./missing"_s << true;
    QTest::newRow("descriptor passing")
        << u"ProxyCommand true\n ProxyUseFdpass yes"_s << u"ProxyUseFdpass"_s << false;
    QTest::newRow("loop") << u"ProxyJump gate\nHost gate\n ProxyJump lyon"_s << u"loop"_s << false;
    QTest::newRow("invalid configuration") << u"ProxyJunp gate"_s << u"proxyjunp"_s << false;
}

void TstSshAliases::aFailedProxyIsNeverBypassed()
{
    QFETCH(QString, config);
    QFETCH(QString, cause);
    QFETCH(bool, retried);
    QTcpServer target;
    QVERIFY(target.listen(QHostAddress::LocalHost));
    // The target's port is closed on the other loopback address.
    const QString hosts
        = u"Host down\n HostName 127.0.0.2\n Port %1\nHost lyon\n HostName 127.0.0.1\n Port %1\n"_s;
    QVERIFY(m_site.configure(hosts.arg(target.serverPort()) + config));
    connectTo(endpointFromInput(u"lyon"_s));
    QCOMPARE(m_session->state(), retried ? TransportState::Lost : TransportState::Refused);
    QVERIFY2(errorText().contains(cause), qPrintable(errorText()));
    QVERIFY(!target.waitForNewConnection(0) && !target.hasPendingConnections());
    const Expected<QStringList> terminal = sshArguments(m_session->endpoint(), m_knownHosts);
    QVERIFY(!terminal
            || (terminal->join(u' ').contains(u"ProxyCommand=")
                && !terminal->contains(u"ProxyCommand=none")));
}

void TstSshAliases::aSlowMatchCommandTimesOut()
{
    QVERIFY(m_site.configure(lyonWithKey + u"Match exec \"sleep 2\"\n ProxyJump gate\n"_s));
    SshEndpoint endpoint = endpointFromInput(u"lyon"_s);
    endpoint.times.connect = std::chrono::milliseconds(100);
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Lost);
    QVERIFY2(errorText().contains(u"Match exec"), qPrintable(errorText()));
}

void TstSshAliases::aChangedHostKeyNamesTheFile_data()
{
    QTest::addColumn<QString>("lines");
    QTest::addColumn<QString>("cause");
    const QString other = m_site.gate().hostKeyLine();
    const QString own = m_site.node().hostKeyLine();
    QTest::newRow("changed") << u"site %1\n"_s.arg(other) << u"does not match"_s;
    QTest::newRow("revoked") << u"site %1\n@revoked * %1\n"_s.arg(own) << u"revoked"_s;
}

void TstSshAliases::aChangedHostKeyNamesTheFile()
{
    QFETCH(QString, lines);
    QFETCH(QString, cause);
    QVERIFY(m_site.configure(lyonWithKey + u" HostKeyAlias site\n"_s));
    const QString file = SshSite::homePath(u"known_hosts"_s);
    QVERIFY(fill(file, lines.toLatin1()));
    m_site.takeLogins();
    QCOMPARE(m_site.runSsh({u"lyon"_s, printMachine}), "");
    connectTo(storedEndpointFor(u"lyon"_s));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::HostKeyChanged);
    QVERIFY2(errorText().contains(cause) && errorText().contains(file), qPrintable(errorText()));
    QVERIFY(m_hostKeys.isEmpty());
    QCOMPARE(m_site.takeLogins(), QString());
}

// Two sites may use the same private address.
void TstSshAliases::aNewHostKeyIsStoredUnderItsAlias()
{
    QVERIFY(m_site.configure(lyonWithKey + u" HostKeyAlias new-site\n"_s));
    const qint64 size = QFileInfo(SshSite::homePath(u"known_hosts"_s)).size();
    for (int connection = 0; connection < 2; ++connection) {
        connectTo(storedEndpointFor(u"lyon"_s));
        QCOMPARE(m_session->state(), TransportState::Ready);
        QCOMPARE(m_hostKeys.size(), 1);
    }
    QFile own(m_session->endpoint().knownHostsFile);
    QVERIFY(own.open(QIODevice::ReadOnly));
    QVERIFY(own.readAll().contains("new-site " + m_site.node().hostKeyLine().toLatin1()));
    QCOMPARE(QFileInfo(SshSite::homePath(u"known_hosts"_s)).size(), size);
}

// The names of the other nodes come from the first node.
void TstSshAliases::shellCharactersNeverReachSsh()
{
    QVERIFY(m_site.configure(u"Match exec \"touch @config.ran\"\n"_s));
    for (const QString &name : {u"a;b"_s, u"$(b)"_s, u"-V"_s, u"a b"_s})
        QVERIFY(!lookUpAndWait(endpointFromInput(name)));
    QVERIFY(!QFile::exists(SshSite::homePath(u"config.ran"_s)));
    QVERIFY(lookUpAndWait(endpointFromInput(u"a"_s)));
    QVERIFY(QFile::exists(SshSite::homePath(u"config.ran"_s)));
}

void TstSshAliases::aWrongKeyFormatIsExplained_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("advice");
    QTest::newRow("PuTTY") << "PuTTY-User-Key-File-3: ssh-ed25519\r\nEncryption: none\r\n"_ba
                           << u"PuTTYgen"_s;
    QTest::newRow("public") << m_site.node().hostKeyLine().toLatin1() << u"is a public key"_s;
    QTest::newRow("public, from PuTTYgen")
        << "---- BEGIN SSH2 PUBLIC KEY ----\r\n"_ba << u"is a public key"_s;
}

void TstSshAliases::aWrongKeyFormatIsExplained()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, advice);
    const SshServer server({.publicKeyOffered = true});
    const QString key = m_folder->filePath(u"key"_s);
    QVERIFY(fill(key, text));
    QVERIFY(m_site.configure(u"Host lyon\n HostName 127.0.0.1\n Port %1\n"_s.arg(server.port())));
    m_answers = {u"right"_s};
    connectTo(endpointFromInput(u"lyon"_s, key));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QVERIFY2(errorText().contains(advice) && errorText().contains(key), qPrintable(errorText()));
    QVERIFY(m_secrets.isEmpty());
}

void TstSshAliases::aStoredProfileWithAWrongKeyStillUsesItsPassword()
{
    const SshServer server({.publicKeyOffered = true});
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile = m_site.node().path(u"only.pub"_s);
    m_answers = {u"right"_s};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 1);
    QCOMPARE(m_secrets.first().kind, SecretKind::Password);
}

BINOME_TEST(TstSshAliases)
#include "tst_sshaliases.moc"
