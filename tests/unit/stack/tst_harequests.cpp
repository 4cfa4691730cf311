// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/harequests.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/slowclock.h"

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QString stoppedList = u"/etc/pve/binome-stopped-guests"_s;
const QString resourcesFile = u"/etc/pve/ha/resources.cfg"_s;
const QString haModule = u"/lib/PVE/CLI/ha_manager.pm"_s;

// A node whose stub ha-manager and Perl module print each request, and refuse vm:666.
class HaNode : public Testing::Box
{
public:
    HaNode()
    {
        write(resourcesFile, "vm: 100\n\nct: 101\n\nvm: 666\n\nvm: 700\n");
        write(haModule, R"(sub PVE::CLI::ha_manager::setup_environment {}
sub PVE::Cluster::cfs_update {}
sub PVE::API2::HA::Resources::update {
    my (undef, $request) = @_;
    die if $request->{sid} eq 'vm:666';
    print LOG "$request->{sid} $request->{state}\n";
}
open LOG, ">&=3";
print LOG "loaded\n";)");
        command(u"logged"_s, R"(exec "$@" 3>&1)"); // the script captures Perl's standard output
        command(u"ha-manager"_s,
                R"([ "$2" != vm:666 ] || { echo 'in error state' >&2; exit 255; }; echo "$@")");
    }

    Testing::Run execute(const Command &request) const
    {
        QProcess process;
        process.start(u"env"_s,
                      QStringList{u"PATH=%1/bin:/usr/bin:/bin"_s.arg(root()),
                                  u"PERL5LIB=%1/lib"_s.arg(root()), u"BINOME_ROOT="_s + root(),
                                  u"logged"_s, request.program}
                          + request.arguments);
        if (!process.waitForFinished())
            return {};
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

    bool hasList() const { return QFile::exists(root() + stoppedList); }
};
} // namespace

class TstHaRequests : public QObject
{
    Q_OBJECT
private slots:
    void oneProcessHandlesAllServices()
    {
        const HaNode node;
        QCOMPARE(node.execute(stopHaServicesCommand({u"vm:100"_s, u"ct:101"_s})).output,
                 "loaded\nvm:100 stopped\nct:101 stopped\n");
        QCOMPARE(node.execute(restoreHaServicesCommand()).output,
                 "loaded\nct:101 started\nvm:100 started\n");
        QVERIFY(!node.hasList());
    }

    void anotherPerlInterfaceFallsBackToHaManager()
    {
        const HaNode node;
        node.write(haModule, "1;");
        const Testing::Run run = node.execute(stopHaServicesCommand({u"vm:100"_s, u"ct:101"_s}));
        QCOMPARE(run.exitCode, 0);
        QCOMPARE(run.output, "set vm:100 --state stopped\nset ct:101 --state stopped\n");
    }

    void aRefusalIsReportedAndTheStopListIsKept()
    {
        const HaNode node;
        node.write(stoppedList, "vm:666\n");
        const Testing::Run run = node.execute(restoreHaServicesCommand());
        QCOMPARE(run.exitCode, 255);
        QCOMPARE(run.errors, "in error state\n");
        QVERIFY(node.hasList());
    }

    void aRefusalDoesNotKeepTheOtherServicesStopped()
    {
        const HaNode node;
        node.write(stoppedList, "vm:666\nvm:700\n");
        QCOMPARE(node.execute(restoreHaServicesCommand()).output, "loaded\nvm:700 started\n");
        node.write(haModule, "1;");
        QCOMPARE(node.execute(restoreHaServicesCommand()).output, "set vm:700 --state started\n");
    }

    void repeatedAndRemovedServicesAreSkipped()
    {
        const HaNode node;
        node.write(stoppedList, "vm:100\nvm:10\nvm:100\n");
        QCOMPARE(node.execute(restoreHaServicesCommand()).output, "loaded\nvm:100 started\n");
    }

    void theStopListIsKeptIfTheConfigurationIsUnreadable()
    {
        const HaNode node;
        node.write(stoppedList, "vm:100\n");
        QVERIFY(QFile::remove(node.root() + resourcesFile));
        QCOMPARE(node.execute(restoreHaServicesCommand()).exitCode, 1);
        QVERIFY(node.hasList());
    }

    void theErrorOfAFailedStopIsCleared()
    {
        const HaNode node;
        node.write(haModule, "1;");
        node.write(stoppedList, "vm:100\nct:101\n");
        node.write(u"/etc/pve/ha/manager_status"_s,
                   R"({"service_status":{"vm:100":{"node":"n1","state":"error"},)"
                   R"("ct:101":{"state":"stopped"},"vm:700":{"state":"error"}}})");
        node.command(u"ha-manager"_s, R"(echo "$2 $4"
[ "$4" != disabled ] || sed -i s/error/stopped/ "$BINOME_ROOT/etc/pve/ha/manager_status")");
        QCOMPARE(node.execute(restoreHaServicesCommand()).output,
                 "ct:101 started\nvm:100 disabled\nvm:100 started\n");
        QVERIFY(!node.hasList());
    }

    void theWaitForAStopEndsByTheClock()
    {
        const HaNode node;
        node.write(stoppedList, "vm:100\n");
        node.write(u"/etc/pve/ha/manager_status"_s, R"({"vm:100":{"state":"request_stop"}})");
        Testing::installSlowClock(node);
        QCOMPARE(node.execute(restoreHaServicesCommand()).exitCode, 1);
        QCOMPARE(Testing::slowClockSeconds(node), 180);
    }

    void nothingIsRestoredWithoutAStopList()
    {
        const Testing::Run run = HaNode().execute(restoreHaServicesCommand());
        QCOMPARE(run.exitCode, 0);
        QCOMPARE(run.output, "");
    }
};

BINOME_TEST(TstHaRequests)
#include "tst_harequests.moc"
