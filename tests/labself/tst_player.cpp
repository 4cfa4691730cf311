// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "livelab.h"
#include "scenario/player.h"
#include "scenario/virtualstage.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Lab;

// Tests the scenario format, and that the player reports unmet expectations.
class TstPlayer : public QObject
{
    Q_OBJECT

private slots:
    void anInvalidLineIsReported_data();
    void anInvalidLineIsReported();
    void anUnmetConditionFails();
    void anUnexpectedRefusalFails();
    void anExpectedRefusalPasses();
    void endConditionsAreChecked();
    void anOutageIsMeasuredFromOutside();
    void timingsDependOnlyOnTheSeed();
    void aBlockingCommandIsAwaited();
    void theProgramRunsWithoutALiveLab();
    void theProgramRejectsInvalidRequests();
    void theProgramIgnoresNoArgument();
    void theProgramHelpsWithAMistake();

private:
    static ScenarioResult playScript(const std::string &steps, std::uint64_t seed = 1);
};

namespace
{

const std::string head = "title: a test\nrule: none: of its own\n";

} // namespace

ScenarioResult TstPlayer::playScript(const std::string &steps, std::uint64_t seed)
{
    Script script;
    if (const auto wrong = parseScript(head + steps, script))
        qFatal("%s", wrong->c_str());
    VirtualStage stage(seed);
    return Player(stage).play(script);
}

void TstPlayer::anInvalidLineIsReported_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("error");
    const QString top = QString::fromStdString(head);
    QTest::newRow("until without a limit") << top + QStringLiteral("until node1 up\nend node1\n")
                                           << QStringLiteral("line 3: until node1 up");
    QTest::newRow("a wait without seconds") << top + QStringLiteral("\nwait a bit\nend node1\n")
                                            << QStringLiteral("line 4: wait a bit");
    QTest::newRow("a negative time") << top + QStringLiteral("at -1 cut lan\nend node1\n")
                                     << QStringLiteral("line 3: at -1 cut lan");
    QTest::newRow("no command") << top + QStringLiteral("node1$\nend node1\n")
                                << QStringLiteral("line 3: node1$");
    QTest::newRow("no end") << top + QStringLiteral("wait 1\n")
                            << QStringLiteral("a scenario says how it ends");
    QTest::newRow("no rule") << QStringLiteral("title: a\nend node1\n")
                             << QStringLiteral("a scenario has a title and a rule");
}

void TstPlayer::anInvalidLineIsReported()
{
    QFETCH(QString, text);
    QFETCH(QString, error);
    Script script;
    const auto wrong = parseScript(text.toStdString(), script);
    QVERIFY(wrong.has_value());
    QCOMPARE(QString::fromStdString(*wrong), error);
}

void TstPlayer::anUnmetConditionFails()
{
    const ScenarioResult performance = playScript("until node1 off limit 30\nend node1 up\n");
    QCOMPARE(performance.failures, std::vector<std::string>{"line 3: not within 30.0 s"});
    QCOMPARE(performance.lasted, Time{30000});
}

void TstPlayer::anUnexpectedRefusalFails()
{
    QCOMPARE(playScript("cut moon\nend node1 up\n").failures,
             std::vector<std::string>{"line 3: was refused"});
}

void TstPlayer::anExpectedRefusalPasses()
{
    QVERIFY(playScript("refused cut moon\nend node1 up\n").failures.empty());
    QCOMPARE(playScript("refused cut lan\nend node1 up\n").failures,
             std::vector<std::string>{"line 3: was not refused"});
}

void TstPlayer::endConditionsAreChecked()
{
    QCOMPARE(playScript("end node1 off\n").failures, std::vector<std::string>{"end: node1 off"});
    QVERIFY(playScript("end not node1 off and node2 up quorate\n").failures.empty());
}

void TstPlayer::anOutageIsMeasuredFromOutside()
{
    const std::string cut = "at 5 cut lan:node1\nafter 20 heal lan:node1\nwait 5\n";
    QVERIFY(playScript(cut + "end outage 100 20..20\nend outage 102 none\n").failures.empty());
    QCOMPARE(playScript(cut + "end outage 100 none\n").failures,
             std::vector<std::string>{"end: outage 100 none"});
    // An outage that has not ended cannot be measured.
    QCOMPARE(playScript("cut lan:node1\nend outage 100 0..900\n").failures,
             std::vector<std::string>{"end: outage 100 0..900"});
}

void TstPlayer::timingsDependOnlyOnTheSeed()
{
    const std::string steps
        = "at 5 power-cut node1\nuntil 100 running node2 limit 150\nend node2\n";
    QVERIFY(playScript(steps, 1).lasted != playScript(steps, 2).lasted);
    QCOMPARE(playScript(steps, 2).log, playScript(steps, 2).log);
}

void TstPlayer::aBlockingCommandIsAwaited()
{
    const ScenarioResult performance
        = playScript("node1$ fence_node node2\nuntil node2 booting limit 1\nend node2 booting\n");
    QVERIFY2(performance.failures.empty(), performance.log.c_str());
    QVERIFY(performance.lasted > Time{3000});
    QVERIFY(performance.log.find("! fence node2 success") != std::string::npos);
}

void TstPlayer::theProgramRunsWithoutALiveLab()
{
    LiveLab lab;
    QCOMPARE(lab.run({QStringLiteral("run"), QStringLiteral("migration"),
                      QStringLiteral("--virtual"), QStringLiteral("--seed"), QStringLiteral("3")}),
             0);
    const QByteArray log = lab.lastOutput();
    QVERIFY(log.contains("rule: "));
    lab.run({QStringLiteral("run"), QStringLiteral("migration"), QStringLiteral("--virtual"),
             QStringLiteral("--seed"), QStringLiteral("3")});
    QCOMPARE(lab.lastOutput(), log);
    QCOMPARE(lab.run({QStringLiteral("scenarios")}), 0);
    QVERIFY(lab.lastOutput().contains("\nmigration "));
}

void TstPlayer::theProgramRejectsInvalidRequests()
{
    LiveLab lab;
    const QString run = QStringLiteral("run");
    QCOMPARE(lab.run({run, QStringLiteral("nothing"), QStringLiteral("--virtual")}), 64);
    QVERIFY(lab.lastOutput().contains("no such scenario: nothing"));
    QCOMPARE(lab.run({run, QStringLiteral("migration")}), 1); // no lab is running there
    QVERIFY(lab.lastOutput().contains("no laboratory runs"));
    QCOMPARE(lab.run({run}), 64);
}

void TstPlayer::theProgramIgnoresNoArgument()
{
    LiveLab lab;
    const QString down = QStringLiteral("down");
    QCOMPARE(lab.run({down, QStringLiteral("--help")}), 0);
    QVERIFY(lab.lastOutput().startsWith("usage: binome-lab"));
    QCOMPARE(lab.run({down, QStringLiteral("--folder")}), 64);
    QVERIFY(lab.lastOutput().contains("unknown argument --folder"));
    QCOMPARE(lab.run({down, QStringLiteral("--speed=11")}), 64);
    QCOMPARE(lab.run({down, QStringLiteral("--speed=10")}), 0);
    QCOMPARE(
        QProcess::execute(Testing::program("binome-lab"),
                          {QStringLiteral("--dir=") + lab.folder(), QStringLiteral("--"), down}),
        0);
}

void TstPlayer::theProgramHelpsWithAMistake()
{
    LiveLab lab;
    const auto outputOf = [&lab](const char *words) {
        lab.run(QString::fromLatin1(words).split(u' '));
        return lab.lastOutput();
    };
    QVERIFY(outputOf("stauts").contains("unknown command stauts; did you mean status?"));
    QVERIFY(outputOf("do clokc node1 5").contains("no such event: clokc; did you mean clock?"));
    QVERIFY(outputOf("kill node1 --dri=x").contains("did you mean --dir?"));
    for (const char *valid : {"clock node1 -30", "power-cut --with-bmc node1", "do heal lan"})
        QVERIFY2(outputOf(valid).contains("no laboratory runs"), valid);
    const QByteArray help = outputOf("--help");
    QVERIFY(help.contains("\n  --boot-time SECONDS  up: "));
    QVERIFY(help.contains("\nexample:\n  binome-lab up"));
}

BINOME_TEST(TstPlayer)
#include "tst_player.moc"
