// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/powerfailure.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// pve1 goes down when it receives the shutdown command.
class BatteryPair : public FakeShell
{
public:
    BatteryPair() : FakeShell({}) { }

    PvePair pair;
    std::function<void()> afterSleep = [] {};
    QList<Command> commands;
    std::optional<PowerState> bmc;
    int sleepsLeft = 10;

    Expected<void> shutDownPve1(const PowerDeadline &deadline)
    {
        const Step step = planImmediateShutdown(pair.snapshot(), {pve1}, deadline).steps.at(0);
        return step.execute(*this).and_then([&] { return step.verify(*this); });
    }
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        commands << command;
        pair.dead = on;
        return CommandOutput{.exitCode = 0};
    }
    Expected<PowerState> power(const BmcRoute &) override { return bmc.value_or(PowerState::On); }
    Expected<void> setPower(const BmcRoute &, PowerState wanted) override
    {
        bmc = wanted;
        return {};
    }
    SnapshotPtr freshSnapshot() override
    {
        ClusterSnapshot now = pair.snapshot();
        if (bmc)
            now.machines[pve1].bmc[Workstation()].value = BmcState{*bmc};
        return std::make_shared<const ClusterSnapshot>(now);
    }
    bool sleepFor(std::chrono::milliseconds) override
    {
        afterSleep();
        return --sleepsLeft > 0;
    }
};

// A Proxmox VE node whose stub programs only record their calls. HA container 200 is being backed
// up, and an ordered shutdown has asked HA to stop it.
class BatteryNode : public Box
{
public:
    BatteryNode()
    {
        write(u"/run/systemd/system/present"_s, "");
        write(u"/etc/pve/.members"_s, R"({"cluster": {"quorate": 1}})");
        write(u"/etc/pve/ha/resources.cfg"_s, "ct: 200\n");
        write(u"/etc/pve/ha/manager_status"_s, R"({"ct:200":{"state":"stopped"}})");
        write(u"/etc/pve/lxc/200.conf"_s, "lock: backup\n");
        write(u"/etc/pve/binome-stopped-guests"_s, "ct:200\n");
        write(u"/var/run/vzdump.pid"_s, "UPID:n1:000000FF:0:0:vzdump::");
        write(u"/proc/255/comm"_s, "vzdump");
        const QByteArray record = R"(cd "$BINOME_ROOT" && echo "${0##*/} $*" >>calls)";
        for (const char *name : {"shutdown", "poweroff", "pct", "lxc-stop", "ha-manager", "sync"})
            command(QString::fromLatin1(name), record);
        command(u"vzdump"_s, record + " && rm -f var/run/vzdump.pid");
        command(u"systemctl"_s, record + " && sed -i s/stopped/freeze/ etc/pve/ha/manager_status");
        command(u"systemd-run"_s, "exit 1");
        command(u"perl"_s, "exit 1");
        QFile::link(u"bin"_s, root() + u"/sbin"_s);
        BatteryPair console;
        static_cast<void>(console.shutDownPve1(PowerDeadline(1h)));
        write(script, console.commands.value(0).input);
    }

    int call(const QString &words, const QString &file = script) const
    {
        return QProcess::execute(u"env"_s,
                                 QStringList{u"PATH=%1/bin:/usr/bin:/bin"_s.arg(root()),
                                             u"BINOME_ROOT="_s + root(), u"sh"_s, root() + file}
                                     + words.split(u' '));
    }
    QByteArray calls() const
    {
        QFile file(root() + u"/calls"_s);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    bool awaitCall(const char *text) const
    {
        return QTest::qWaitFor([&] { return calls().contains(text); }, 120'000);
    }
    bool hasBootUnit() const
    {
        return QFile::exists(
            root() + u"/etc/systemd/system/multi-user.target.wants/binome-power-return.service"_s);
    }

private:
    static inline const QString script = u"/var/run/binome-poweroff/script"_s;
};
} // namespace

class TstPowerFailure : public QObject
{
    Q_OBJECT
private slots:
    void aRestartedNodeIsShutDownAgain()
    {
        BatteryPair cluster;
        cluster.afterSleep = [&cluster] {
            if (cluster.sleepsLeft == 5)
                cluster.pair.dead = {};
        };
        QVERIFY(!cluster.shutDownPve1(PowerDeadline(1h))); // the node could restart again
        QCOMPARE(cluster.commands.size(), 2);
    }

    void anUnreachableNodeIsNotAssumedOff()
    {
        BatteryPair cluster;
        QVERIFY(cluster.shutDownPve1(PowerDeadline(3s)));
        QVERIFY(!cluster.shutDownPve1(PowerDeadline(3s)));
    }

    void theBmcCutsThePowerOnlyAtTheDeadline()
    {
        BatteryPair cluster;
        cluster.bmc = PowerState::On;
        QVERIFY(!cluster.shutDownPve1(PowerDeadline(1h)));
        QVERIFY(cluster.bmc == PowerState::On);
        cluster.sleepsLeft = 10;
        QVERIFY(cluster.shutDownPve1(PowerDeadline(3s)));
        QVERIFY(cluster.bmc == PowerState::Off);
    }

    void theTimerRestoresTheRequestedHaStatesBeforeShutdown()
    {
        const BatteryNode node;
        QCOMPARE(node.call(u"start 0 3600"_s), 0);
        QVERIFY(node.awaitCall("shutdown -h now"));
        const QByteArray calls = node.calls();
        qsizetype position = 0;
        for (const char *call : {"vzdump -stop", "pct unlock 200", "stop pve-ha-lrm",
                                 "ct:200 --state started", "stop pve-ha-crm", "shutdown"}) {
            position = calls.indexOf(call, position);
            QVERIFY2(position >= 0, calls.constData());
        }
        QVERIFY(calls.first(position).contains("lxc-stop --name 200"));
        QVERIFY(!calls.contains("poweroff"));

        QCOMPARE(node.call(u"start 0 0"_s), 0); // the shutdown hangs until the deadline
        QVERIFY(node.awaitCall("poweroff -f"));
    }

    void theTimerStopsAllGuestsAtTheSameTime_data()
    {
        QTest::addColumn<bool>("usesRgmanager");
        QTest::newRow("Proxmox VE 9") << false;
        QTest::newRow("Proxmox VE 3") << true;
    }

    void theTimerStopsAllGuestsAtTheSameTime()
    {
        QFETCH(bool, usesRgmanager);
        const BatteryNode node;
        if (usesRgmanager) {
            QVERIFY(QDir(node.root() + u"/etc/pve/ha"_s).removeRecursively());
            QVERIFY(QDir(node.root() + u"/run/systemd"_s).removeRecursively());
            node.write(u"/etc/pve/cluster.conf"_s, R"(<pvevm autostart="1" vmid="200"/>)");
        }
        node.write(u"/var/run/qemu-server/20.pid"_s, "");
        node.write(u"/var/run/qemu-server/21.pid"_s, "");
        node.write(u"/etc/pve/qemu-server/21.conf"_s, "startup: order=1,down=400\n");
        // No guest stops until all three have been asked.
        for (const QString &tool : {u"qm"_s, u"lxc-stop"_s, u"service"_s})
            node.command(tool, R"sh(cd "$BINOME_ROOT" && echo "asked $*" >>calls
while [ "$(grep -c ^asked calls)" -lt 3 ]; do sleep 0.05; done)sh");
        QCOMPARE(node.call(u"start 0 3600"_s), 0);
        QVERIFY2(node.awaitCall("shutdown -h now"), node.calls().constData());
        QVERIFY(node.calls().contains("shutdown 20 --timeout 180 --forceStop 1"));
        QVERIFY(node.calls().contains("shutdown 21 --timeout 400 --forceStop 1"));
        QVERIFY(!node.calls().contains("shutdown 200"));
    }

    void theNextBootStartsTheQdevice()
    {
        const BatteryNode node;
        node.command(u"cibadmin"_s, "");
        node.write(u"/etc/corosync/corosync.conf"_s, "quorum {\n device {\n  model: net\n }\n}\n");
        QCOMPARE(node.call(u"resume pacemaker"_s), 0);
        QVERIFY(node.calls().endsWith("start corosync-qdevice\nsystemctl start pacemaker\n"));
    }

    void theNextBootRestoresTheRequestedHaStates()
    {
        const BatteryNode node;
        QCOMPARE(node.call(u"prepare"_s), 0);
        QVERIFY(node.hasBootUnit());
        QVERIFY(QDir(node.root() + u"/var/run"_s).removeRecursively());
        QCOMPARE(node.call(u"resume pve"_s, u"/var/lib/binome/power-return"_s), 0);
        QVERIFY(node.calls().endsWith("pct unlock 200\nha-manager set ct:200 --state started\n"));
        QVERIFY(!node.hasBootUnit());
    }
};

BINOME_TEST(TstPowerFailure)
#include "tst_powerfailure.moc"
