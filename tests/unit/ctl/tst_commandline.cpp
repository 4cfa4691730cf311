// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/actionoptions.h"
#include "core/ctl/commandhelp.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/completion.h"
#include "core/ctl/language.h"
#include "core/ctl/operandpattern.h"
#include "core/plan/verbs.h"
#include "tests/testmain.h"

#include <QProcess>
#include <QScopeGuard>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Ctl;
using namespace Qt::StringLiterals;

namespace
{
Subcommand commandOf(const QString &text)
{
    return subcommandNamed(text.section(u' ', 0, 0)).value_or(Subcommand());
}

CommandLine parsed(const QString &text)
{
    return {commandOf(text), QProcess::splitCommand(text).mid(1)};
}

bool matchesAForm(const QString &text)
{
    const Subcommand command = commandOf(text);
    return std::ranges::any_of(command.forms, [&](const Form &form) {
        return OperandPattern(form, command).matches(parsed(text).operands());
    });
}
} // namespace

class TstCommandLine : public QObject
{
    Q_OBJECT
private slots:
    void everyOptionAcceptsBothValueSyntaxes()
    {
        for (const Subcommand &command : subcommands()) {
            for (const Option &option : allOptions(command)) {
                const QString name = QString::fromLatin1(option.name);
                QVERIFY(CommandLine(command, {name, u"a"_s}).has(option));
                QCOMPARE(CommandLine(command, {u"--"_s, name}).operands(), QStringList{name});
                if (!option.takesValue())
                    continue;
                for (const QString &value : {u"a=b"_s, u"-h"_s, u"--json"_s, u"--"_s, u""_s}) {
                    QCOMPARE(CommandLine(command, {name, value}).value(option), value);
                    QCOMPARE(CommandLine(command, {name + u'=' + value}).value(option), value);
                }
            }
        }
        QCOMPARE(parsed(u"migrate --empty=node1 duo"_s).operands(),
                 QStringList({u"duo"_s, u"node1"_s}));
    }

    // The forms come from the usage lines of version 0.1.0.
    void releasedFormsStillParse()
    {
        const QString action = u" --plan --yes --confirm a --reason b --json"_s;
        const QStringList lines{
            u"parse proc-drbd -"_s,
            u"add n a b --identity f --host-key x --host-key y --role operator"_s,
            u"trust c x y"_s,
            u"jobs c resume setup-second-fencing --pdu-password-file g"_s + action,
            u"setup c apply storage --bmc-password-file f --pdu-password-file g --quorum-server q --new-disk n:d --host-key x"_s
                + action,
            u"status c --json --watch"_s,
            u"guests c --json"_s,
            u"tasks c --failed --guest 1 --json"_s,
            u"tasks c log u --json"_s,
            u"check c --checkmk --only data --timeout 5 --timeout=6"_s,
            u"watch f --validate"_s,
            u"watch --test f mail"_s,
            u"risk c accept r"_s,
            u"lint - --against r --corosync 3.1 --stack pve --json"_s,
            u"lint f --against="_s,
            u"conf diff - b --json"_s,
            u"conf diff c 1 2 --json"_s,
            u"conf history c --offline --json"_s,
            u"conf activate c f"_s + action,
            u"conf rescue c f"_s + action,
            u"conf rollback c 1"_s + action,
            u"fence c n --acknowledge"_s + action,
            u"bmc c import"_s,
            u"bmc c n show --json"_s,
            u"bmc c n set a"_s,
            u"bmc c n trust x"_s,
            u"power c n status --json"_s,
            u"power c n cycle"_s + action,
            u"power-failure c --deadline 60 --first n --reason r --yes"_s,
            u"migrate c --empty n"_s + action,
            u"migrate c 100 n"_s + action,
            u"ha c status --json"_s,
            u"ha c enable 100 n"_s + action,
            u"replication c --json"_s,
            u"replicate c 100"_s + action,
            u"drbd c rate r n 5"_s + action,
            u"split-brain c r --discard n --folder f --save a --give-up b --leave-copies"_s
                + action,
            u"split-brain c r --finish --folder f"_s + action,
            u"split-brain c --restore 1 --from n --folder f --force"_s + action,
            u"incidents c --offline --json"_s,
            u"incidents c note latest -- --text"_s,
            u"incidents c export latest - --format md"_s,
            u"incidents c watcher m --data d --host-key x"_s,
            u"journal c --json"_s,
            u"bundle c f"_s};
        for (const QString &line : lines)
            QVERIFY2(parsed(line).error().isEmpty() && matchesAForm(line), qPrintable(line));
        QVERIFY(parsed(u"incidents c exchange"_s).error().isEmpty());
    }

    void aMistakeIsExplained_data()
    {
        QTest::addColumn<QString>("error");
        QTest::newRow("fence c n --paln") << u"unknown option --paln; did you mean --plan?"_s;
        QTest::newRow("fence c n -yes") << u"unknown option -yes; did you mean --yes?"_s;
        QTest::newRow("fence c n --key=hunter2") << u"unknown option --key"_s;
        QTest::newRow("fence c n --yes=no") << u"--yes takes no value"_s;
        QTest::newRow("fence c n --reason") << u"--reason requires a value"_s;
        QTest::newRow("fence c n --yes --reason --help") << u"--reason requires a value"_s;
        QTest::newRow("status c --bmc-password-file=")
            << u"--bmc-password-file requires a file name"_s;
        QTest::newRow("add n a --identity=") << u"--identity requires a file name"_s;
        QTest::newRow("split-brain c r --discard a --discard b")
            << u"--discard can be given only once"_s;
        QTest::newRow("node c maintainance n")
            << u"unknown action maintainance; did you mean maintenance?"_s;
        QTest::newRow("conf diff a b --yes") << u"--yes does not apply to this action"_s;
        QTest::newRow("bundle c -") << u"unknown option -"_s;
    }
    void aMistakeIsExplained()
    {
        QFETCH(QString, error);
        QCOMPARE(logText(parsed(QString::fromLatin1(QTest::currentDataTag())).error()), error);
    }

    void anEmptyFileOperandIsAUsageError()
    {
        const CommandLine line(commandOf(u"parse"_s), {u"proc-drbd"_s, u""_s});
        QCOMPARE(logText(line.error()), u"missing FILE"_s);
    }

    void shellCompletionOffersEveryVerb()
    {
        for (const VerbEntry &verb : allVerbs()) {
            const QStringList words = verb.command().split(u' ');
            QStringList typed{words.first(), u"duo"_s, u""_s};
            if (words.first() == u"power")
                typed.insert(2, u"node1"_s);
            else if (words.first() == u"conf")
                typed.removeAt(1);
            QVERIFY2(words.size() == 1 || completionsFor(typed).contains(words.last()), verb.usage);
        }
    }

    void fixedValuesAreCompleted()
    {
        QCOMPARE(completionsFor({u"add"_s, u"--role"_s, u""_s}).join(u' '),
                 u"observer operator administrator"_s);
        QCOMPARE(completionsFor({u"check"_s, u"duo"_s, u"--only"_s, u""_s}).join(u' '),
                 u"service data failover machines other"_s);
    }

    void everyExampleIsValid()
    {
        for (const Subcommand &command : subcommands()) {
            const QString example = QString::fromLatin1(command.example);
            QCOMPARE(commandOf(example).name, command.name);
            QVERIFY2(parsed(example).error().isEmpty() && matchesAForm(example), command.example);
        }
    }

    void theHelpFitsATerminalInBothLanguages()
    {
        const auto restore = qScopeGuard([] { setLanguage(u"en"_s); });
        for (const QString &language : {u"en"_s, u"fr"_s}) {
            QVERIFY(setLanguage(language));
            QString text = programHelp(subcommands());
            for (const Subcommand &command : subcommands())
                text += commandHelp(command);
            for (const QString &line : text.split(u'\n'))
                QVERIFY2(line.size() <= 80, qPrintable(line));
        }
    }
};

BINOME_TEST(TstCommandLine)
#include "tst_commandline.moc"
