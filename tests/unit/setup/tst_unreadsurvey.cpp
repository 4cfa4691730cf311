// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/stages.h"
#include "core/setup/surveyscript.h"
#include "core/setup/trainingroot.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// A folder on which the whole survey runs. Every query that has a time limit succeeds silently,
// except for the one that a test names, and crm_mon, which reports both nodes online.
class SurveyedFolder
{
public:
    explicit SurveyedFolder(const QString &platform = u"debian"_s)
    {
        tool("id", "echo 0");
        tool("pidof", ":");
        tool("lvcreate", ":");
        tool("timeout", R"sh(shift
echo "$*" | head -n 1 >>"$TMPDIR/queries"
case $* in
  "${faultyQuery:-none}"*) echo "$faultyMessage" >&2; exit "$faultyStatus";;
  crm_mon*) cat "$TMPDIR/crm_mon.xml";;
  'drbdadm sh-resources') echo r1;;
  'drbdadm cstate'*) echo Connected;;
  'drbdadm dstate'*) [ ! -e "$TMPDIR/dstate" ] || cat "$TMPDIR/dstate";;
esac)sh");
        for (const QString &name :
             u"awk base64 cat cut date grep head ls readlink sed sh sort tr"_s.split(u' '))
            QFile::link(QStandardPaths::findExecutable(name), pathOf("usr/bin/" + name.toUtf8()));
        write("crm_mon.xml",
              QByteArray::fromBase64(
                  parseSurveyFacts(SetupSample::captured("complete", SetupSample::n1))
                      .value(u"pacemaker"_s)
                      .value(0)
                      .toLatin1()));
        if (platform == u"pve" || platform == u"pve3") {
            write("etc/pve/.members", {});
            tool(platform == u"pve" ? "ha-manager" : "cman_tool", ":");
        }
        m_machine = platform == u"quorum server" ? SetupSample::qs : SetupSample::n1;
    }

    QString pathOf(const QByteArray &name) const
    {
        return m_root.filePath(QString::fromUtf8(name));
    }
    void write(const QByteArray &name, const QByteArray &text) const
    {
        QVERIFY(QDir().mkpath(QFileInfo(pathOf(name)).path()));
        QVERIFY(writeAtomically(pathOf(name), text,
                                QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }

    Expected<MachineSurvey> survey(const QString &faultyQuery = {}, int status = 0,
                                   const QString &message = {}) const
    {
        SetupSpec spec = setupSpecOf(SetupSample::profile()).value();
        spec.settings.given[u"guestName"_s] = u"vm1"_s;
        spec.settings.given[u"guestImage"_s] = u"local:import/vm1.qcow2"_s;
        spec.nodes[0].settings.given[u"disk"_s] = u"/dev/sdb"_s;
        return parseSurvey(run(surveyCommand(spec, m_machine), faultyQuery, status, message), {});
    }

    CommandOutput run(const Command &unconfined, const QString &faultyQuery, int status,
                      const QString &message = {}) const
    {
        const Command command = confinedCommand(m_root.path(), unconfined);
        QProcess process;
        process.setWorkingDirectory(m_root.path());
        process.start(command.program,
                      QStringList{u"faultyQuery="_s + faultyQuery, u"faultyStatus=%1"_s.arg(status),
                                  u"faultyMessage="_s + message}
                          + command.arguments);
        process.waitForFinished();
        return withoutRoot(m_root.path(), {.out = process.readAll()});
    }

    // The first line of each query that has a time limit.
    QStringList queries() const
    {
        static_cast<void>(survey());
        QFile log(pathOf("queries"));
        QStringList lines = log.open(QIODevice::ReadOnly)
            ? QString::fromUtf8(log.readAll()).split(u'\n', Qt::SkipEmptyParts)
            : QStringList();
        lines.removeDuplicates();
        return lines;
    }

private:
    void tool(const QByteArray &name, const QByteArray &script) const
    {
        write("usr/bin/" + name, "#!/bin/sh\n" + script + '\n');
    }

    QTemporaryDir m_root;
    NodeName m_machine;
};

QString errorOf(const Expected<MachineSurvey> &survey)
{
    return survey ? QString() : logText(survey.error().what);
}
} // namespace

class TstUnreadSurvey : public QObject
{
    Q_OBJECT
private slots:
    void aFailedQueryFailsTheSurvey_data()
    {
        QTest::addColumn<QString>("platform");
        QTest::addColumn<QString>("query");
        QTest::addColumn<int>("status");
        const auto row = [](const char *platform, const char *query, int status) {
            QTest::addRow("%s: %s exits with %d", platform, query, status)
                << QString::fromLatin1(platform) << QString::fromLatin1(query) << status;
        };
        for (const char *query : {"cibadmin --query --xpath",
                                  "cibadmin --query --scope fencing-topology", "crm_attribute"})
            row("debian", query, 102);
        for (const char *query : {"zpool list -H -o name,health", "zfs list -H -t filesystem",
                                  "zfs list -H -t snapshot"})
            row("pve", query, 1);
        row("quorum server", "corosync-qnetd-tool -l", 1);
    }
    void aFailedQueryFailsTheSurvey()
    {
        QFETCH(const QString, platform);
        QFETCH(const QString, query);
        QFETCH(const int, status);
        const QString error = errorOf(SurveyedFolder(platform).survey(query, status));
        QVERIFY2(error.contains(query.section(u' ', 0, 0)), qPrintable(error));
        QVERIFY(!error.contains(u"did not reply"));
    }

    void everyQueryThatTimesOutFailsTheSurvey_data()
    {
        QTest::addColumn<QString>("platform");
        for (const char *platform : {"debian", "pve", "pve3", "quorum server"})
            QTest::newRow(platform) << QString::fromLatin1(platform);
    }
    void everyQueryThatTimesOutFailsTheSurvey()
    {
        // A stage reports that these did not answer, and the others must remain usable. dd and
        // get-gi read a disk, whose silence is the reason to replace it.
        static const QRegularExpression reportedByItsStage(
            u"^(ipmitool|stonith_admin|ssh|virsh|getent|perl|sh -c|zpool list$|dd|drbdadm get-gi)"_s);
        QFETCH(const QString, platform);
        const SurveyedFolder node(platform);
        static const QStringList onDebian = SurveyedFolder().queries();
        QStringList queries = node.queries();
        if (platform != u"debian")
            queries.removeIf([](const QString &query) { return onDebian.contains(query); });
        QVERIFY(!queries.isEmpty());
        QStringList unnoticed;
        for (const QString &query : std::as_const(queries)) {
            if (!query.contains(reportedByItsStage)
                && !errorOf(node.survey(query, 124)).contains(u"did not reply"))
                unnoticed << query;
        }
        QCOMPARE(unnoticed.join(u'\n'), QString());
    }

    void aSilentDrbdIsNotDownForAStepThatIsAboutToWrite()
    {
        const SurveyedFolder node;
        const auto volumeWithout = [&node](const QString &query) {
            return parseVolumeQuery(node.run(volumeQuery(u"r1"_s), query, 124).out);
        };
        QVERIFY(volumeWithout({}).value().isUp);
        for (const QString &query : u"cstate dstate role status"_s.split(u' ')) {
            const Expected<SurveyedVolume> volume = volumeWithout(u"drbdadm "_s + query);
            QVERIFY2(!volume, qPrintable(query));
            QVERIFY(logText(volume.error().what).startsWith(u"drbdadm did not reply"));
        }
    }

    void aGoodDiskWhoseLabelCannotBeReadMayHoldLvm()
    {
        const SurveyedFolder node;
        node.write("dstate", "UpToDate/Diskless\n");
        const auto holdsLvm = [&node](int statusOfDd) {
            return parseVolumeQuery(node.run(volumeQuery(u"r1"_s), u"dd"_s, statusOfDd).out)
                .value()
                .holdsLvm;
        };
        QVERIFY(!holdsLvm(0));
        QVERIFY(holdsLvm(1));
        QVERIFY(holdsLvm(124));
    }

    // The messages are those of LVM 2.03, which exits with 5 for each.
    void aFaultOfLvmIsNotAMissingVolume()
    {
        const SurveyedFolder node;
        const QString group = u"vgs --noheadings --units b --nosuffix -o vg_free"_s;
        const QString volume = u"lvs --noheadings --units"_s;
        for (const QString &query : {group, volume}) {
            QCOMPARE(errorOf(node.survey(query, 5, u"  Volume group \"binome\" not found"_s)),
                     QString());
            QCOMPARE(errorOf(node.survey(query, 127)), QString()); // LVM is not installed yet
            QVERIFY(errorOf(node.survey(query, 5, u"  Can't get lock for binome."_s))
                        .contains(query.first(3)));
        }
        QCOMPARE(
            errorOf(node.survey(volume, 5, u"  Failed to find logical volume \"binome/vm1\""_s)),
            QString());
    }

    void aQueryThatFindsNothingIsAnAnswer()
    {
        QCOMPARE(errorOf(SurveyedFolder().survey(u"cibadmin"_s, 105)), QString());
        QCOMPARE(errorOf(SurveyedFolder(u"pve"_s).survey(u"zpool import"_s, 1)), QString());
        QCOMPARE(errorOf(SurveyedFolder(u"pve3"_s).survey(u"vzlist"_s, 1)), QString());
        QCOMPARE(errorOf(SurveyedFolder(u"quorum server"_s).survey(u"corosync-qnetd"_s, 3)),
                 QString());
    }

    void theCibIsNotExpectedWhilePacemakerStarts()
    {
        const SurveyedFolder node;
        node.write("crm_mon.xml", {});
        QCOMPARE(errorOf(node.survey(u"cibadmin"_s, 102)), QString());
    }

    void drbdDevicesWithoutReadableResourcesFailTheSurvey()
    {
        const SurveyedFolder node;
        QCOMPARE(errorOf(node.survey(u"drbdadm"_s, 10)), QString());
        node.write("sys/block/drbd0/size", "8");
        QVERIFY(errorOf(node.survey(u"drbdadm"_s, 10)).contains(u"drbdadm sh-resources"));
    }

    void anUnreadableFileIsNotAMissingOne_data()
    {
        QTest::addColumn<QString>("platform");
        QTest::addColumn<QByteArray>("path");
        QTest::newRow("corosync.conf") << u"debian"_s << "etc/corosync/corosync.conf"_ba;
        QTest::newRow("cib.xml") << u"debian"_s << "var/lib/pacemaker/cib/cib.xml"_ba;
        QTest::newRow("cluster.conf") << u"pve3"_s << "etc/pve/cluster.conf"_ba;
        QTest::newRow("resources.cfg") << u"pve"_s << "etc/pve/ha/resources.cfg"_ba;
    }
    void anUnreadableFileIsNotAMissingOne()
    {
        QFETCH(const QString, platform);
        QFETCH(const QByteArray, path);
        const SurveyedFolder node(platform);
        node.write(path + "/entry", {}); // not even root can read a folder as a file
        QVERIFY(errorOf(node.survey()).contains(QString::fromUtf8(path).section(u'/', -1)));
    }

    void aSilentFencerLeavesOnlyFencingUnknown()
    {
        QVERIFY(!SurveyedFolder().survey().value().has("fences-peer-unread"));
        for (const int status : {102, 124}) {
            const MachineSurvey surveyed
                = SurveyedFolder().survey(u"stonith_admin"_s, status).value();
            SetupState state = SetupSample::state("complete");
            for (const QString &fact : {u"fences-peer"_s, u"fences-peer-unread"_s})
                state.surveys[SetupSample::n1].facts[fact] = surveyed.facts[fact];
            const StageReport fencing = checkStage(*stageNamed(u"fencing"_s), state);
            QCOMPARE(fencing.state, StageState::Unknown);
            QCOMPARE(fencing.findings.value(0).id, u"setup.fence.unread"_s);
            QCOMPARE(checkStage(*stageNamed(u"cluster"_s), state).state, StageState::Done);
        }
    }

    void aMissingOrEmptyLvmConfIsReported()
    {
        const SurveyedFolder node;
        QVERIFY(node.survey().value().has("lvm-conf-unread"));
        node.write("etc/lvm/lvm.conf", {});
        QVERIFY(node.survey().value().has("lvm-conf-unread"));
        node.write("etc/lvm/lvm.conf", "devices {\n}\n");
        QVERIFY(!node.survey().value().has("lvm-conf-unread"));
    }
};

BINOME_TEST(TstUnreadSurvey)
#include "tst_unreadsurvey.moc"
