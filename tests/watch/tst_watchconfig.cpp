// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/watch/watchconfig.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Watch;
using namespace Qt::StringLiterals;

class TstWatchConfig : public QObject
{
    Q_OBJECT
    // `json` is written with single quotes.
    Expected<WatchConfig> parse(QByteArray json, const QString &credentials = {}) const
    {
        return parseWatchConfig(json.replace('\'', '"'), {m_folder.path(), credentials});
    }
    void put(const QString &name, const QByteArray &content)
    {
        QVERIFY(writeAtomically(m_folder.filePath(name), content));
    }
    QTemporaryDir m_folder;

private slots:
    void initTestCase()
    {
        ClusterProfile profile;
        profile.name = u"duo"_s;
        profile.role = UserRole::Administrator;
        profile.watcher = u"node1"_s;
        profile.machines.resize(1);
        profile.machines[0].name = NodeName(u"node1"_s);
        profile.machines[0].address = u"127.0.0.1"_s;
        put(u"production.json"_s, toJson(profile));
        put(u"ssh-key"_s, "key");
        put(u"smtp-password"_s, "hunter2\n");
        put(u"two-lines"_s, "hunter2\nX-Header: 1\n");
        put(u"slack-url"_s, "https://chat.example.org/hunter2\n");
        put(u"heartbeat-url"_s, "https://status.example.org/hunter2\n");
    }

    void theShippedExampleIsValidAndReadOnly()
    {
        QVERIFY(QFile::copy(Testing::source(u"resources/watch/watch.example.json"_s),
                            m_folder.filePath(u"watch.json"_s)));
        const Expected<WatchConfig> config = loadWatchConfig(m_folder.filePath(u"watch.json"_s));
        QVERIFY2(config, qPrintable(config ? QString() : logText(config.error().what)));
        const ClusterProfile &profile = config->clusters.first().profile;
        QCOMPARE(profile.role, UserRole::Viewer);
        QCOMPARE(profile.watcher, QString());
        QCOMPARE(profile.machines.first().identityFile, m_folder.filePath(u"ssh-key"_s));
        QCOMPARE(config->targets.size(), 2);
        QCOMPARE(config->heartbeat.value_or(HeartbeatConfig()).server.url,
                 u"https://status.example.org/hunter2"_s);
    }

    void metricsAreOnLoopbackUnlessConfigured()
    {
        const auto address = [this](const QByteArray &metrics) {
            const auto config
                = parse("{'clusters': [{'profile': 'production.json'}]" + metrics + '}');
            return config ? config->metrics.address.toString() : u"invalid"_s;
        };
        QCOMPARE(address(""), u"127.0.0.1"_s);
        QCOMPARE(address(", 'metrics': {'listen': '[::1]:80'}"), u"::1"_s);
        QCOMPARE(address(", 'metrics': {'file': '/run/binome.prom'}"), QString());
    }

    void systemdCredentialsComeFirst()
    {
        QVERIFY(QDir(m_folder.path()).mkdir(u"credentials"_s));
        put(u"credentials/binome_smtp-password"_s, "from the folder");
        put(u"credentials/bmc"_s, "encrypted");
        const auto config = parse("{'clusters': [{'profile': 'production.json', 'passwordFile': "
                                  "'smtp-password', 'bmcPasswordFile': 'bmc'}]}",
                                  m_folder.filePath(u"credentials"_s));
        QVERIFY(config);
        QCOMPARE(config->clusters.first().password, u"from the folder"_s);
        QCOMPARE(config->clusters.first().bmcPasswords.first(), u"encrypted"_s);
    }

    void anErrorNamesTheKeyAndNoSecret_data()
    {
        QTest::addColumn<QByteArray>("members");
        const auto row
            = [](const char *key, const QByteArray &members) { QTest::newRow(key) << members; };
        const auto target = [&row](const char *key, const QByteArray &members) {
            row(key, "'targets': [{" + members + "}]");
        };
        const QByteArray mail = "'type': 'mail', 'server': 'mail', 'from': 'a@example.org', ";
        row("Line 1", "'url': 'https://hunter2' oops");
        row("language", "'language': 'de'");
        row("heartbeat", "'heartbeat': 'https://hunter2'");
        row("metrics.listen", "'metrics': {'listen': 'localhost'}");
        row("metrics.file", "'metrics': {'file': 'binome.prom'}");
        row("targets[1].name",
            "'targets': [{'type': 'slack', 'url': 'http://a'}, {'type': 'slack', 'url': "
            "'http://b'}]");
        target("targets[0].type", "'type': 'pager'");
        target("targets[0].url:", "'type': 'webhook', 'url': 'file:///hunter2'");
        target("targets[0].urlFile", "'type': 'webhook', 'urlFile': 'https://hunter2'");
        target("targets[0].tokenFile",
               "'type': 'teams', 'url': 'http://a', 'tokenFile': 'two-lines'");
        target("targets[0].templateFile",
               "'type': 'webhook', 'url': 'http://a', 'templateFile': 'smtp-password'");
        target("targets[0].topic", "'type': 'ntfy', 'url': 'http://a'");
        target("targets[0].command", "'type': 'command', 'command': ['logger']");
        target("targets[0].to", mail + "'to': ['Ops <b@example.org>']");
        const QByteArray oauth = mail + "'to': ['b@example.org'], 'oauthClientId': 'a', ";
        const QByteArray secret = "'oauthClientSecretFile': 'smtp-password', ";
        const QByteArray https = "'oauthTokenUrl': 'https://a'";
        target("targets[0].oauthClientSecretFile", oauth + https);
        target("targets[0].oauthTokenUrl", oauth + secret + "'oauthTokenUrl': 'http://a'");
        target("targets[0].passwordFile", oauth + secret + https + ", 'passwordFile': 'ssh-key'");
        target("requires starttls", oauth + secret + https + ", 'security': 'none'");
        target("Did you mean “urlFile”", "'type': 'slack', 'urlfile': 'hunter2'");
        target("targets[0].security",
               mail + "'security': 'none', 'user': 'a', 'passwordFile': 'smtp-password'");
    }
    void anErrorNamesTheKeyAndNoSecret()
    {
        QFETCH(QByteArray, members);
        const auto config
            = parse("{'clusters': [{'profile': 'production.json'}], " + members + '}');
        QVERIFY(!config);
        const QString text = logText(config.error().what) + config.error().detail;
        QVERIFY2(text.contains(QString::fromUtf8(QTest::currentDataTag())), qPrintable(text));
        QVERIFY2(!text.contains(u"hunter2"), qPrintable(text));
    }

    void unknownAndDuplicateKeysAreWarnings()
    {
        const auto config = parse("{'clusters': [{'profile': 'production.json'}], 'targets': [],\n"
                                  "'targets': [{'type': 'slack', 'url': 'http://a', 'pasword': "
                                  "'hunter2'}], 'hartbeat': {}}");
        QVERIFY(config);
        const QString text = logText(message("%1", {config->warnings}));
        for (const QString &part : {u"Line 2, column 1: “targets” appears twice"_s,
                                    u"Did you mean “heartbeat”"_s, u"“targets[0].pasword”"_s})
            QVERIFY2(text.contains(part), qPrintable(text));
        QVERIFY(!text.contains(u"hunter2"));
    }

    void aJumpHostOutsideTheProfileIsRefused()
    {
        for (const char *json :
             {"{'clusters': [{'profile': 'production.json', 'jumpHost': 'gate'}]}",
              "{'clusters': [{'profile': 'production.json'}], 'ProxyJump': 'gate'}"}) {
            const auto config = parse(json);
            QVERIFY2(!config, json);
            QVERIFY(logText(config.error().what).contains(u"in the machines of the profile"));
        }
    }

    void clustersAreRequiredAndDistinct()
    {
        for (const char *clusters :
             {"", "{}", "{'profile': 'missing.json'}", "{'profile': 'ssh-key'}",
              "{'profile': 'production.json'}, {'profile': 'production.json'}"})
            QVERIFY2(!parse("{'clusters': [" + QByteArray(clusters) + "]}"), clusters);
    }
};

BINOME_TEST(TstWatchConfig)
#include "tst_watchconfig.moc"
