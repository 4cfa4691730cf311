// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "tests/testmain.h"
#include "tests/unit/toolsinpath.h"

#include <QProcess>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// The setup's scripts on machines with password ageing, sudo-rs or uutils.
class TstToolVariants : public QObject
{
    Q_OBJECT
    static QByteArray outputOf(const QString &script, const QStringList &arguments = {})
    {
        QProcess process;
        process.start(u"/bin/sh"_s, QStringList{u"-c"_s, script, u"sh"_s} + arguments);
        process.waitForFinished();
        return process.readAllStandardOutput();
    }

    static QByteArray loginSurvey(const QByteArray &ageing, const QByteArray &visudo)
    {
        const ToolsInPath tools;
        tools.add("getent", "echo 'binome-monitor:*:" + ageing + '\'');
        tools.add("visudo", visudo);
        return outputOf(u"holds() { :; }; fact() { echo \"$*\"; }\n"_s
                        + nodeScript(u"survey-monitor-login.sh"_s));
    }

private slots:
    void theSurveyFindsALoginThatExpires()
    {
        for (const char *ageing : {"20000:0:365:7:::", "0::::::", "20000:::::21000:"})
            QCOMPARE(loginSurvey(ageing, "true"), "monitor-expires yes\n");
        for (const char *ageing : {"20000:0:99999:7:::", "::::::"})
            QCOMPARE(loginSurvey(ageing, "true"), "");
    }

    void theSurveyFindsTheSettingsThatSudoLacks()
    {
        QCOMPARE(loginSurvey("::::::", "! grep pam_session"), "sudo-lacks pam_session\n");
    }

    void anExistingAccountLosesItsExpiry()
    {
        const ToolsInPath tools;
        for (const char *tool : {"id", "useradd", "usermod", "install", "ln"})
            tools.add(tool, "true");
        tools.add("chage", "echo \"$*\"");
        const QByteArray words = outputOf(nodeScript(u"monitor-login.sh"_s), {u"create"_s});
        QVERIFY2(words.contains("--maxdays -1") && words.contains("--expiredate -1"),
                 words.constData());
    }

    void aDetachedCommandShowsItsOutputEarlyAndInFull()
    {
        const ToolsInPath tools;
        tools.add("tail", "true"); // does not follow
        const Command command = detachedCommand(
            {.program = u"sh"_s, .arguments = {u"-c"_s, u"echo a; cat; exit 3"_s}});
        QProcess process;
        process.start(command.program, command.arguments);
        QVERIFY(process.waitForReadyRead());
        process.write("b\n");
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished());
        QCOMPARE(process.readAllStandardOutput(), "a\nb\n");
        QCOMPARE(process.exitCode(), 3);
    }
};

BINOME_TEST(TstToolVariants)
#include "tst_toolvariants.moc"
