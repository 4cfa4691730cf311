// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/watcherlink.h"

#include "core/incidents/incidentstore.h"
#include "core/session/endpoints.h"
#include "core/transport/sshsession.h"
#include "tests/fake/opensshserver.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/incidentsample.h"

#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using IncidentSample::nodeFailure;

namespace
{
// Each page of incidents starts a binomectl. Beside the live tests, that takes seven times longer
// than alone. The limit only ends a test that hangs.
constexpr int exchangeLimit = 120'000;
} // namespace

// Consoles and the real binomectl of a watcher machine, through OpenSSH.
class TstWatcherLink : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        m_server = std::make_unique<OpenSshServer>();
        const QString programs = QFileInfo(Testing::program("binomectl")).path();
        QVERIFY2(m_server->start({u"SetEnv PATH=%1:/usr/bin:/bin"_s.arg(programs)}),
                 m_server->log().constData());
        m_server->trustHostKey(m_server->knownHosts());
        m_profile
            = {.name = u"it's a $pair"_s,
               .machines = {{.name = NodeName(u"node1"_s),
                             .identityFile = m_server->identity(),
                             .knownHostsFile = m_server->knownHosts()}},
               .watcher = u"%1@127.0.0.1:%2"_s.arg(OpenSshServer::user()).arg(m_server->port()),
               .watcherData = m_server->path(u"watcher data"_s)};
    }

    void aConsoleReadsEverythingAndThenOnlyChanges()
    {
        QList<IncidentChange> year;
        for (qint64 day = 0; day < 120; ++day)
            year << IncidentChange{
                IncidentChange::Kind::Observe,
                nodeFailure(QByteArray::number(day).constData(), day * 86'400, day * 86'400 + 90)};
        QVERIFY(IncidentFile(watcherFile()).write(year));
        IncidentStore console;
        QVERIFY(synchronize(console));
        QCOMPARE(console.records().size(), 120);
        QCOMPARE(console.records().first().origin, IncidentOrigin::Watcher);

        IncidentStore later;
        later.setMarker(u"watcher-cursor"_s, console.marker(u"watcher-cursor"_s));
        QVERIFY(record(nodeFailure("new", -900, -1)));
        QVERIFY(synchronize(later));
        QCOMPARE(later.records().size(), 1);
    }

    void aNoteReachesAnotherConsole()
    {
        QVERIFY(record(nodeFailure("watched", 0, 90)));
        IncidentStore first;
        first.update({nodeFailure("own", 1, 91)});
        const std::unique_ptr<WatcherLink> link = linkOf(first);
        QSignalSpy synchronized(link.get(), &WatcherLink::synchronized);
        QVERIFY(synchronized.wait(exchangeLimit));
        QCOMPARE(first.records().size(), 1);
        const IncidentNote note{IncidentSample::at(100), u"root"_s, u"new power supply"_s};
        QVERIFY(first.addNote(u"own"_s, note) && first.acknowledge(u"own"_s, note));
        QVERIFY(synchronized.wait(exchangeLimit));

        IncidentStore second;
        QVERIFY(synchronize(second));
        QCOMPARE(second.records().first().notes, QList{note});
        QCOMPARE(second.records().first().acknowledgement, note);
    }

    void aMachineWithoutAWatcherIsLeftUntouched()
    {
        QVERIFY(failureOfExchange().contains(u"watcher data/state"));
        QVERIFY(!QFileInfo::exists(m_profile.watcherData));
    }

    void aDamagedWatcherFileIsReportedAndNotModified()
    {
        QVERIFY(record(nodeFailure("watched", 0, 90)));
        QFile file(watcherFile());
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray(5000, 'x')) > 0);
        file.close();
        QVERIFY(failureOfExchange().contains(u"not a database"));
        QCOMPARE(QFileInfo(file).dir().entryList(QDir::Files).size(), 1);
        QCOMPARE(file.size(), 5000);
    }

    void onlyTheFolderOfTheServiceNeedsSudo()
    {
        QVERIFY(!shellLine(exchangeCommand(m_profile, u"admin"_s)).contains("sudo"));
        m_profile.watcherData.clear();
        QVERIFY(shellLine(exchangeCommand(m_profile, u"admin"_s)).startsWith("sudo"));
        QVERIFY(!shellLine(exchangeCommand(m_profile, u"root"_s)).contains("sudo"));
    }

private:
    QString watcherFile() const
    {
        return m_profile.watcherData + u"/state/incidents/it%27s%20a%20%24pair.db"_s;
    }

    bool record(const IncidentRecord &incident) const
    {
        return IncidentFile(watcherFile())
            .write({{IncidentChange::Kind::Observe, incident}})
            .has_value();
    }

    std::unique_ptr<WatcherLink> linkOf(IncidentStore &store) const
    {
        const SshEndpoint endpoint = watcherEndpointOf(m_profile);
        return std::make_unique<WatcherLink>(std::make_unique<SshSession>(endpoint),
                                             exchangeCommand(m_profile, endpoint.user), store);
    }

    bool synchronize(IncidentStore &store) const
    {
        const std::unique_ptr<WatcherLink> link = linkOf(store);
        connect(link.get(), &WatcherLink::failed,
                [](const Error &error) { qWarning().noquote() << logText(error.what); });
        return QSignalSpy(link.get(), &WatcherLink::synchronized).wait(exchangeLimit);
    }

    QString failureOfExchange() const
    {
        IncidentStore store;
        const std::unique_ptr<WatcherLink> link = linkOf(store);
        QSignalSpy failed(link.get(), &WatcherLink::failed);
        return failed.wait(exchangeLimit) ? logText(failed.first().first().value<Error>().what)
                                          : QString();
    }

    std::unique_ptr<OpenSshServer> m_server;
    ClusterProfile m_profile;
};

BINOME_TEST(TstWatcherLink)
#include "tst_watcherlink.moc"
