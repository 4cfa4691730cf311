// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "core/base/wholefile.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/toolsinpath.h"

#include <QDir>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// A machine whose files are in a temporary folder, and whose tools only print their calls.
class LoginMachine
{
public:
    LoginMachine()
    {
        for (const char *tool : {"useradd", "usermod", "userdel", "groupadd", "groupdel", "chage",
                                 "pkill", "install", "ln", "restorecon"})
            tools.add(tool, "echo \"${0##*/} $*\"");
        for (const char *tool : {"id", "sudo", "visudo", "getent"})
            tools.add(tool, "true");
        tools.add("sshd", "cat >/dev/null");
        runUnits("ssh");
        write("etc/ssh/sshd_config", "Include /etc/ssh/sshd_config.d/*.conf\n");
        write("etc/sudoers", "@includedir /etc/sudoers.d\n");
    }

    QString path(const char *name) const { return m_root.filePath(QString::fromLatin1(name)); }
    void write(const char *name, const QByteArray &text) const
    {
        QVERIFY(QDir().mkpath(QFileInfo(path(name)).path()));
        QVERIFY(writeAtomically(path(name), moved(QString::fromUtf8(text)).toUtf8()));
    }
    void runUnits(const QByteArray &units) const
    {
        tools.add("systemctl",
                  "for unit; do :; done\ncase ' " + units
                      + " ' in *\" $unit \"*) ;; *) exit 5 ;; esac\n"
                        "[ $1 = is-active ] || echo \"systemctl $*\"");
    }
    QByteArray survey() const
    {
        return outputOf(u"fact() { echo \"$*\"; }\nholds() { n=$1; shift; "
                        "if \"$@\" >/dev/null; then fact $n yes; fi; }\n"_s
                            + nodeScript(u"survey-monitor-login.sh"_s),
                        {})
            .replace("monitor-account yes\n", "");
    }
    QByteArray run(const QString &action) const
    {
        return outputOf(nodeScript(u"monitor-login.sh"_s), action);
    }

    const ToolsInPath tools;

private:
    QString moved(QString text) const
    {
        static const QRegularExpression folder(uR"(/(usr/etc|etc|var/lib|usr/local/lib)/)"_s);
        return text.replace(folder, m_root.path() + u"/\\1/"_s);
    }
    QByteArray outputOf(const QString &script, const QString &argument) const
    {
        QProcess process;
        process.start(u"/bin/sh"_s, {u"-c"_s, moved(script), u"sh"_s, argument});
        const bool succeeded = process.waitForFinished() && process.exitCode() == 0;
        return process.readAllStandardOutput().replace(m_root.path().toUtf8(), "")
            + (succeeded ? "" : "failed");
    }

    QTemporaryDir m_root;
};

SetupState stateWithLoginKey()
{
    SetupState state = SetupSample::state("complete");
    state.spec.settings.given[u"monitorKey"_s] = u"ssh-ed25519 AAAA1"_s;
    state.spec.profile.watcher = u"monitor.example.org"_s;
    state.watcher = parseWatcherState({.out = "systemd 252\ninstalled 1\npid 0\nend 1\n"});
    return state;
}
} // namespace

// The read-only login on Debian, RHEL and SUSE, and on machines with password ageing or sudo-rs.
class TstMonitorLogin : public QObject
{
    Q_OBJECT
private slots:
    void theSurveyFindsALoginThatExpires()
    {
        const LoginMachine machine;
        const auto surveyWith = [&machine](const QByteArray &ageing) {
            machine.tools.add("getent", "echo 'binome-monitor:*:" + ageing + '\'');
            return machine.survey();
        };
        for (const char *ageing : {"20000:0:365:7:::", "0::::::", "20000:::::21000:"})
            QCOMPARE(surveyWith(ageing), "monitor-expires yes\n");
        for (const char *ageing : {"20000:0:99999:7:::", "::::::"})
            QCOMPARE(surveyWith(ageing), "");
    }

    void theSurveyFindsTheSettingsThatSudoLacks()
    {
        const LoginMachine machine;
        machine.tools.add("visudo", "! grep pam_session");
        QCOMPARE(machine.survey(), "sudo-lacks pam_session\n");
    }

    void theSurveyReadsTheConfiguration_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("facts");
        const auto row
            = [](const char *name, const char *file, const char *text, const char *facts) {
                  QTest::newRow(name) << QByteArray(file) << QByteArray(text) << QByteArray(facts);
              };
        const char *sshd = "etc/ssh/sshd_config";
        const char *lacks = "sshd-lacks-include /etc/ssh/sshd_config\n";
        row("RHEL 8", sshd, "PermitRootLogin yes\n#Include /etc/ssh/sshd_config.d/*.conf\n", lacks);
        row("relative", sshd, " include=\"other.conf\" sshd_config.d/*\n", "");
        row("another pattern", sshd, "Include /etc/ssh/sshd_config.d/50-*.conf\n", lacks);
        row("in a block", sshd, "Match User git\nInclude /etc/ssh/sshd_config.d/*.conf\n", lacks);
        row("old spelling", "etc/sudoers", "Defaults !requiretty\n#includedir /etc/sudoers.d\n",
            "");
        row("no sudoers.d", "etc/sudoers", "## includedir /etc/sudoers.d\n",
            "sudo-lacks-include /etc/sudoers\n");
        row("terminal", "etc/sudoers.d/cis", "Defaults use_pty, requiretty\n",
            "sudo-requires-tty yes\n");
    }
    void theSurveyReadsTheConfiguration()
    {
        QFETCH(const QByteArray, file);
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, facts);
        const LoginMachine machine;
        machine.write(file.constData(), text);
        QCOMPARE(machine.survey(), facts);
    }

    void theDefaultsOfSuseAreInUsr()
    {
        const LoginMachine machine;
        QVERIFY(QDir().mkpath(machine.path("usr")));
        QVERIFY(QDir().rename(machine.path("etc"), machine.path("usr/etc")));
        QCOMPARE(machine.survey(), "");
    }

    void theSurveyFindsAnOldOrUnmanagedSshd()
    {
        const LoginMachine machine;
        machine.tools.add("sshd", "echo 'line 1: Bad configuration option: Include' >&2; exit 255");
        QCOMPARE(machine.survey(), "sshd-too-old yes\n");
        machine.tools.add("sshd", "echo 'sshd: no hostkeys available -- exiting.' >&2; exit 1");
        machine.runUnits("sshd.socket");
        QCOMPARE(machine.survey(), "");
        machine.runUnits("");
        QCOMPARE(machine.survey(), "sshd-lacks-unit yes\n");
    }

    void anUnsuitableMachineBlocksBeforeTheFirstChange_data()
    {
        QTest::addColumn<QString>("fact");
        QTest::addColumn<QString>("blocker");
        QTest::newRow("old") << u"sshd-too-old"_s << u"setup.monitor.sshd"_s;
        QTest::newRow("Include") << u"sshd-lacks-include"_s << u"setup.monitor.sshdInclude"_s;
        QTest::newRow("unit") << u"sshd-lacks-unit"_s << u"setup.monitor.sshdUnit"_s;
        QTest::newRow("sudoers.d") << u"sudo-lacks-include"_s << u"setup.monitor.sudoInclude"_s;
        QTest::newRow("neither sudo nor apt") << u"program"_s << u"setup.monitor.sudo"_s;
    }
    void anUnsuitableMachineBlocksBeforeTheFirstChange()
    {
        QFETCH(const QString, fact);
        QFETCH(const QString, blocker);
        SetupState state = stateWithLoginKey();
        state.surveys[state.spec.quorumServer].facts[fact] = {u"yes"_s};
        for (const QString &stage : {u"monitor-login"_s, u"alerts"_s}) {
            QVERIFY(!StagePlans::planOf(stage, stateWithLoginKey()).blocked());
            const ActionPlan plan = StagePlans::planOf(stage, state);
            QCOMPARE(StagePlans::blockersOf(plan), blocker);
            QVERIFY(plan.steps.empty());
        }
    }

    void aWatcherWithoutAptIsNotAskedForAPackage()
    {
        SetupState state = stateWithLoginKey();
        state.watcher = parseWatcherState({.out = "systemd 252\nno-apt 1\npid 0\nend 1\n"});
        QCOMPARE(StagePlans::blockersOf(StagePlans::planOf(u"alerts"_s, state)),
                 u"setup.alerts.apt"_s);
        state.watcher->value().isInstalled = true;
        QVERIFY(!StagePlans::planOf(u"alerts"_s, state).blocked());
    }

    void theAccountGetsItsOwnGroupAndLabel()
    {
        const LoginMachine machine;
        machine.tools.add("id", "false");
        machine.tools.add("getent", "false");
        const QByteArray calls = machine.run(u"create"_s);
        QVERIFY2(
            calls.startsWith("groupadd --system binome-monitor\nuseradd --system --gid binome-"),
            calls.constData());
        QVERIFY(calls.contains("restorecon -R /var/lib/binome-monitor\n"));
        QVERIFY(!calls.endsWith("failed"));
    }

    void anExistingAccountLosesItsExpiry()
    {
        const QByteArray calls = LoginMachine().run(u"create"_s);
        QVERIFY2(calls.contains("--maxdays -1") && calls.contains("--expiredate -1"),
                 calls.constData());
    }

    void theUnitThatRunsIsReloaded()
    {
        const LoginMachine machine;
        const auto reloadWith = [&machine](const QByteArray &units) {
            machine.runUnits(units);
            return machine.run(u"reload"_s);
        };
        QCOMPARE(reloadWith("ssh sshd"), "systemctl try-reload-or-restart ssh\n");
        QCOMPARE(reloadWith("sshd"), "systemctl try-reload-or-restart sshd\n");
        QCOMPARE(reloadWith("ssh ssh.socket"), "systemctl try-restart ssh\n");
        QCOMPARE(reloadWith("sshd.socket"), "");
    }

    // The account is what makes a failed undo available again.
    void theUndoReloadsSshdBeforeItDeletesTheAccount()
    {
        SetupState state = stateWithLoginKey();
        state.surveys[state.spec.quorumServer].facts[u"monitor-account"_s] = {u"yes"_s};
        const ActionPlan plan = StagePlans::planOf(u"monitor-login"_s, state, StageDirection::Undo);
        QCOMPARE(plan.steps.size(), 2U);
        QVERIFY(plan.steps.front().info.preview.endsWith(u"# systemctl reload sshd"));
        QVERIFY(plan.steps.back().info.preview.contains(u"userdel"));

        const LoginMachine machine;
        machine.runUnits("");
        const char *rules = "etc/ssh/sshd_config.d/binome-monitor.conf";
        machine.write(rules, "Match User binome-monitor\n");
        machine.write("var/lib/binome-monitor/.ssh/watcher_keys", "key\n");
        QCOMPARE(machine.run(u"revoke"_s), "");
        QVERIFY(!QFileInfo::exists(machine.path(rules)));
        QVERIFY(machine.run(u"remove"_s)
                    .endsWith("userdel --force binome-monitor\ngroupdel binome-monitor\n"));
        QVERIFY(!QFileInfo::exists(machine.path("var/lib/binome-monitor")));
    }
};

BINOME_TEST(TstMonitorLogin)
#include "tst_monitorlogin.moc"
