// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionshell.h"
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// How a step's commands reach their machine, and how their output is returned.
class TstActionShell : public QObject
{
    Q_OBJECT
private slots:
    void powerCommandsUseTheBmc();
    void argumentsReachTheShellUnchanged();
    void absolutePathsResolveBelowTheRoot();
    void secretsStayOutOfTheOutput();
    void outputIsReportedWhileTheCommandRuns();
    void stepProgressIsReportedWhenItChanges();
};

void TstActionShell::powerCommandsUseTheBmc()
{
    Rig rig;
    rig.plan.steps = {step(
        u"off"_s, [](Shell &sh) { return sh.setPower(node2, PowerState::Off); },
        [](Shell &sh) -> Expected<void> {
            const auto power = sh.power(node2);
            if (power && *power == PowerState::Off)
                return {};
            return failure(ErrorKind::Timeout, message("still on"));
        })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QCOMPARE(*rig.reach.bmcStates[node2]->power, PowerState::Off);
    QCOMPARE(*rig.reach.bmcStates[node1]->power, PowerState::On);
}

void TstActionShell::argumentsReachTheShellUnchanged()
{
    Rig rig;
    const QStringList words{u"it's"_s, u"two words"_s, u"$(touch /nowhere/x)"_s,
                            u"a\nb"_s, u"`id`"_s,      u"\"q\" \\ $HOME"_s,
                            u""_s,     u"-n"_s,        u"été ☂"_s,
                            u"*?[a]"_s};
    QByteArray out;
    rig.plan.steps = {step(u"x"_s, [&](Shell &sh) {
        const auto output = sh.run(node1, shell(u"printf '<%s>' \"$@\""_s, words));
        if (output)
            out = output->out;
        return doneBy(output);
    })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QCOMPARE(QString::fromUtf8(out), u'<' + words.join(u"><"_s) + u'>');
}

void TstActionShell::absolutePathsResolveBelowTheRoot()
{
    QTemporaryDir folder;
    const QString root = folder.filePath(u"the root"_s);
    QVERIFY(QDir().mkpath(root + u"/sbin"_s));
    QFile tool(root + u"/sbin/tool"_s);
    QVERIFY(tool.open(QIODevice::WriteOnly));
    tool.write("#!/bin/sh\nprintf '%s' \"$LC_ALL:$1\"\n");
    tool.close();
    tool.setPermissions(QFile::ReadOwner | QFile::ExeOwner);
    Rig rig;
    rig.reach.roots[node1] = root;
    QByteArray out;
    rig.plan.steps = {step(u"x"_s, [&](Shell &sh) {
        const auto output = sh.run(node1, {u"/sbin/tool"_s, {u"/sbin"_s}});
        if (output)
            out = output->out;
        return doneBy(output);
    })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(out, QByteArray("C:/sbin"));
    const Command sudo = wrappedForTransport({u"drbdadm"_s, {u"up"_s}}, {}, true);
    QCOMPARE(sudo.program, u"sudo"_s);
    QCOMPARE(sudo.arguments.mid(0, 2), QStringList({u"-n"_s, u"sh"_s}));
    QCOMPARE(sudo.arguments.last(), u"up"_s);
}

void TstActionShell::secretsStayOutOfTheOutput()
{
    Rig rig;
    rig.plan.steps
        = {shellScriptStep(u"echo 'shared-secret \"geheim\";'; echo passwd=geheim >&2"_s)};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QVERIFY(rig.lines.size() >= 3);
    QVERIFY(!rig.lines.join(u' ').contains(u"geheim"_s));
}

void TstActionShell::outputIsReportedWhileTheCommandRuns()
{
    Rig rig;
    QTemporaryDir folder;
    const QString file = folder.filePath(u"go"_s);
    rig.plan.steps = {step(u"x"_s, [file](Shell &sh) {
        return doneBy(
            sh.run(node1,
                   shell(u"echo early; while ! test -e \"$1\"; do sleep 0.01; done; printf late"_s,
                         {file})));
    })};
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return rig.lines.contains(u"early"_s); }, patience));
    QVERIFY(!run->outcome());
    QFile go(file);
    QVERIFY(go.open(QIODevice::WriteOnly));
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(rig.lines.last(), u"late"_s);
    QVERIFY(rig.lines.first().startsWith(u"node1# sh -c"_s));
}

void TstActionShell::stepProgressIsReportedWhenItChanges()
{
    Rig rig;
    const auto poll = [](Shell &sh) {
        sh.reportProgress({message("a step"), {}}); // its own title
        for (const double share : {0.5, 0.5, 0.75, 0.75, 0.5})
            sh.reportProgress({message("copying"), share});
        sh.reportProgress({message("stalled"), 0.5});
        sh.reportProgress({message("copying"), 0.5});
        return Expected<void>();
    };
    rig.plan.steps = {step(u"x"_s, poll), step(u"y"_s, poll)};
    const ActionRunPtr run = rig.start();
    QList<double> reportedShares;
    QObject::connect(
        run.get(), &ActionRun::progressed, &rig.runner,
        [&](int, const StepProgress &now) { reportedShares << now.fraction.value_or(-1); });
    QVERIFY(rig.waitForRunEnd(run));
    const QList<double> ofOneStep{0.5, 0.75, 0.5, 0.5, 0.5};
    QCOMPARE(reportedShares, ofOneStep + ofOneStep);
}

BINOME_TEST(TstActionShell)
#include "tst_actionshell.moc"
