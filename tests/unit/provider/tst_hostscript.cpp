// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "core/model/health/hostfindings.h"
#include "core/parse/hostreport.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// A node whose tools print the output that a test sets.
class CheckedHost : public Testing::Box
{
public:
    CheckedHost()
    {
        for (const char *tool : {"ip", "systemctl", "drbdadm", "cibadmin", "corosync-cfgtool"})
            stubToolOutput(tool, {});
    }
    void stubToolOutput(const char *tool, const QByteArray &output) const
    {
        command(QString::fromLatin1(tool), "cat <<'END'\n" + output + "\nEND\n");
    }
    HostSettings settings() const
    {
        return parseHostSettings(run(u"host-settings"_s, u"dash"_s).output).value();
    }
    void addDrbdOnPartition(const QByteArray &sectorSize) const
    {
        write(u"/dev/sdb"_s, {});
        write(u"/proc/drbd"_s, {});
        write(u"/sys/block/sdb/queue/logical_block_size"_s, sectorSize + '\n');
        write(u"/sys/block/sdb/sdb1/partition"_s, "1\n");
        for (const QString &folder : {u"/sys/block/drbd1/slaves"_s, u"/sys/class/block"_s}) {
            QDir().mkpath(root() + folder);
            QFile::link(root() + u"/sys/block/sdb/sdb1"_s, root() + folder + u"/sdb1"_s);
        }
    }
};
} // namespace

class TstHostScript : public QObject
{
    Q_OBJECT
private slots:
    void aHandlerIsOutdatedOnlyIfItCannotReadTheCib()
    {
        const CheckedHost host;
        const QString handler = u"/usr/lib/drbd/crm-fence-peer.sh"_s;
        const QByteArray policy = "  fencing  resource-only;\n  fence-peer  ";
        host.write(handler, "test $in_ccm = false\n");
        host.stubToolOutput("drbdadm", policy + handler.toUtf8() + ';');
        const QMap<QByteArray, int> counts{{"1.1.24", 0}, {"2.1.5", 0},  {"2.1.6-9.el9", 0},
                                           {"2.1.7", 1},  {"2.1.10", 1}, {"3.0.0", 1}};
        for (const auto &[version, count] : counts.asKeyValueRange()) {
            host.stubToolOutput("pacemakerd", "Pacemaker " + version + "\nWritten by");
            QCOMPARE(host.settings().outdatedFenceHandlers.size(), count);
        }
        host.write(handler, "[[ $in_ccm =~ [0-9] ]]\n");
        QCOMPARE(host.settings(), HostSettings());
        host.stubToolOutput("drbdadm",
                            policy + "\"/bin/binome-crm-handler " + handler.toUtf8() + "\";");
        QCOMPARE(host.settings().missingFenceHandlers.size(), 1);
        host.stubToolOutput("binome-crm-handler", {});
        QCOMPARE(host.settings(), HostSettings());
    }

    void dualPrimaryGuestsNeedAHandlerThatPrefersTheirNode()
    {
        const CheckedHost host;
        host.stubToolOutput("pacemakerd", "Pacemaker 3.0.0");
        host.stubToolOutput("drbdadm",
                            "fencing resource-only;\nfence-peer /bin/binome-crm-handler;");
        host.stubToolOutput("cibadmin",
                            "<nvpair name=\"promoted-max\" value=\"2\"/>\n<nvpair "
                            "value=\"/etc/binome/guests/vm1.xml\"/>");
        host.stubToolOutput("binome-crm-handler", {});
        QCOMPARE(host.settings().outdatedFenceHandlers.size(), 1);
        host.write(u"/bin/binome-crm-handler"_s, nodeScript(u"crm-handler.sh"_s).toUtf8());
        QCOMPARE(host.settings(), HostSettings());
    }

    void onlyLeasedClusterAddressesAreReported()
    {
        const CheckedHost host;
        host.stubToolOutput(
            "ip", "2: a inet 10.0.0.1/24 brd 10.0.0.255 dynamic\n3: b inet 10.0.0.11/24 dynamic");
        host.write(u"/etc/corosync/corosync.conf"_s, "ring0_addr: 10.0.0.11\n# 10.0.0.1\n");
        QCOMPARE(host.settings().leasedAddresses, QStringList{u"10.0.0.11"_s});
    }

    void onlyEnabledUnattendedUpgradesAreReported()
    {
        const CheckedHost host;
        host.stubToolOutput("../usr/bin/unattended-upgrade", {});
        host.stubToolOutput("dpkg", "corosync\tinstall\npacemaker\thold");
        const auto upgraded = [&host](const QByteArray &settings) {
            host.stubToolOutput("apt-config", settings);
            return host.settings().unattendedPackages.join(u' ');
        };
        const QByteArray daily = "APT::Periodic::Unattended-Upgrade \"1\";\nUnattended-Upgrade::";
        QCOMPARE(upgraded("APT::Periodic::Unattended-Upgrade \"0\";"), QString());
        QCOMPARE(upgraded(daily + "Package-Blacklist \"\";"), u"corosync"_s);
        QCOMPARE(upgraded(daily + "Package-Blacklist:: \"coro.*\";"), QString());
        QCOMPARE(upgraded(daily + "Package-Blacklist:: \"^corosync$\";"), QString());
        QCOMPARE(upgraded(daily + "Package-Whitelist:: \"openssh\";"), QString());
        host.write(u"/etc/pve/.members"_s, {});
        QCOMPARE(upgraded(daily + "Origins-Pattern:: \"origin=Debian\";"), QString());
        QCOMPARE(upgraded(daily + "Origins-Pattern:: \"origin=Proxmox\";"), u"corosync"_s);
        QCOMPARE(upgraded(daily + "Automatic-Reboot \"true\";"), u"linux-image"_s);
    }

    void theDiskWithLargerSectorsIsReported()
    {
        const CheckedHost host;
        const NodeName peer(u"peer"_s);
        host.addDrbdOnPartition("4096");
        HostsByNode hosts{{Testing::machine, host.settings()}, {peer, host.settings()}};
        QVERIFY(hostFindings(hosts).isEmpty());
        host.addDrbdOnPartition("512");
        hosts[peer] = host.settings();
        const QList<Finding> findings = hostFindings(hosts);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().about, Testing::machine);
    }

    void onlyAWriterBelowDrbdIsReported()
    {
        const CheckedHost host;
        host.addDrbdOnPartition("512");
        const QString self = u"/proc/%1"_s.arg(QCoreApplication::applicationPid());
        QVERIFY(QFile::link(self, host.root() + self));
        QFile disk(host.root() + u"/dev/sdb"_s);
        QVERIFY(disk.open(QIODevice::ReadOnly));
        QVERIFY(host.settings().openDisks.isEmpty());
        disk.close();
        QVERIFY(disk.open(QIODevice::ReadWrite));
        QCOMPARE(host.settings().openDisks.value(0).device, u"/dev/sdb"_s);
    }

    void incompleteOutputIsAnError() { QVERIFY(!parseHostSettings("backing 1 512 /dev/sdb1\n")); }
};

BINOME_TEST(TstHostScript)
#include "tst_hostscript.moc"
