// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/verbcommand.h"
#include "core/base/wholefile.h"
#include "core/config/profilefile.h"
#include "core/config/safefile.h"
#include "core/ctl/actionoptions.h"
#include "core/ctl/commandhelp.h"
#include "core/ctl/commands/verbs.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/completion.h"
#include "core/ctl/language.h"
#include "core/plan/verbs.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/ctl/programrun.h"

#include <QDirIterator>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Ctl;
using namespace Qt::StringLiterals;

namespace
{
CommandLine parsed(const QString &text)
{
    return {text.section(u' ', 0, 0), subcommands(), QProcess::splitCommand(text).mid(1)};
}

bool isValid(const QString &text)
{
    const CommandLine line = parsed(text);
    return line.error().isEmpty() && line.form();
}

// "migrate 101 to=n2"; empty unless the form has a verb.
QString requestOf(const CommandLine &line)
{
    const auto verb = verbOf(line);
    if (!verb)
        return {};
    QStringList words{QString::fromLatin1(entryOf(verb->kind).word), verb->resource.text(),
                      verb->node.text()};
    for (const int guest : verb->vmid == 0 ? QList<int>() : verb->guests())
        words << QString::number(guest);
    if (!verb->target.isEmpty())
        words << u"to="_s + verb->target.text();
    if (verb->rate.bytesPerSecond > 0)
        words << u"rate=%1"_s.arg(verb->rate.bytesPerSecond);
    return words.join(u' ').simplified();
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
                QCOMPARE(CommandLine(command, {u"--"_s, name}).typedOperands(), QStringList{name});
                if (!option.takesValue())
                    continue;
                for (const QString &value : {u"a=b"_s, u"-h"_s, u"--json"_s, u"--"_s, u""_s}) {
                    QCOMPARE(CommandLine(command, {name, value}).value(option), value);
                    QCOMPARE(CommandLine(command, {name + u'=' + value}).value(option), value);
                }
            }
        }
        QCOMPARE(parsed(u"migrate --empty=node1 duo"_s).operands(),
                 QStringList({u"duo"_s, u"evacuate"_s, u"node1"_s}));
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
            QVERIFY2(isValid(line), qPrintable(line));
        QVERIFY(isValid(u"incidents c exchange"_s));
    }

    void everyReleasedFormRuns_data()
    {
        QTest::addColumn<QStringList>("fields");
        const auto list = readSmallFile(Testing::source(u"tests/unit/ctl/releasedforms.txt"_s));
        QVERIFY(list);
        for (const QString &row : QString::fromUtf8(*list).split(u'\n', Qt::SkipEmptyParts)) {
            if (!row.startsWith(u'#'))
                QTest::newRow(qPrintable(row.section(u" | "_s, 0, 0))) << row.split(u" | "_s);
        }
    }
    void everyReleasedFormRuns()
    {
        QFETCH(const QStringList, fields);
        QVERIFY(isValid(fields.at(0)));
        QCOMPARE(requestOf(parsed(fields.at(0))), fields.value(3));
        if (QSysInfo::productType() == u"windows")
            QSKIP("the expected errors are those of Linux");
        const Testing::UnreachableCluster cluster;
        const Testing::ProgramRun run = cluster.run(fields.at(0));
        QVERIFY2(run.output.simplified().contains(fields.at(2)), qPrintable(run.output));
        QCOMPARE(run.exit, fields.at(1).toInt());
    }

    void aSpellingSelectsItsAction_data()
    {
        QTest::addColumn<QString>("request");
        QTest::newRow("cluster c stop n1") << u"stopBoth n1"_s;
        QTest::newRow("node c standby n1") << u"maintenance n1"_s;
        QTest::newRow("node c unstandby n1") << u"endMaintenance n1"_s;
        QTest::newRow("node c fence n1") << u"fence n1"_s;
        QTest::newRow("node c confirm-fence n1") << u"ackFence n1"_s;
        QTest::newRow("power c off n1") << u"powerOff n1"_s;
        QTest::newRow("power c reset on") << u"powerOn reset"_s; // as released
        QTest::newRow("guest c migrate 101 n2") << u"migrate 101 to=n2"_s;
        QTest::newRow("guest c protect 102 101 102") << u"protectGuest 102 101"_s;
        QTest::newRow("ha c disarm") << u"disarmHa"_s;
        QTest::newRow("update c apply n2") << u"updateNodes n2"_s;
        QTest::newRow("drill c network-loss n2") << u"drillNetworkLoss n2"_s;
    }
    void aSpellingSelectsItsAction()
    {
        QFETCH(const QString, request);
        const CommandLine line = parsed(QString::fromLatin1(QTest::currentDataTag()));
        QVERIFY(line.error().isEmpty());
        QCOMPARE(requestOf(line), request);
    }

    void adviceInTheSourcesIsSpelledAsInTheHelp()
    {
        static const QRegularExpression lineBreak(u"\"\\s+u?\""_s);
        static const QRegularExpression advice(
            u"binomectl ((?:[a-z-]+ )+CLUSTER(?: %\\d(?= [a-z]+ %)| [a-z][a-z-]+(?=[ ”\"]))?)"_s);
        QStringList inHelp;
        for (const Subcommand &command : subcommands()) {
            for (const Form &form : command.forms)
                inHelp << QString::fromLatin1(QByteArray(command.name) + ' ' + form.usage);
        }
        inHelp << u"problems CLUSTER shows"_s; // the start of a sentence
        int found = 0;
        QDirIterator files(Testing::source(u"core"_s), {u"*.cpp"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QString text = QString::fromUtf8(file.readAll()).remove(lineBreak);
            for (const QRegularExpressionMatch &match : advice.globalMatch(text)) {
                const QString start = match.captured(1);
                const auto matches
                    = [&start](const QString &form) { return form.startsWith(start); };
                QVERIFY2(std::ranges::any_of(inHelp, matches),
                         qPrintable(file.fileName() + u": "_s + start));
                ++found;
            }
        }
        QVERIFY(found > 20);
    }

    void everyVerbHasOneFormAndItsSuggestedCommandRunsIt()
    {
        QList<Form> forms;
        QByteArrayList inHelp;
        for (const Subcommand &command : subcommands()) {
            forms << command.forms;
            for (const Form &form : command.forms)
                inHelp << QByteArray(command.name) + ' ' + form.usage;
        }
        for (const VerbEntry &entry : allVerbs()) {
            QVERIFY2(inHelp.contains(entry.usage), entry.usage);
            if (entry.place == VerbPlace::Nowhere && entry.kind != VerbKind::DiscardWrites)
                continue;
            QVERIFY2(std::ranges::count(forms, entry.kind, &Form::verb) == 1, entry.usage);
            const Verb verb{.kind = entry.kind,
                            .node = NodeName(u"n1"_s),
                            .vmid = QByteArrayView(entry.usage).contains("VMID") ? 101 : 0,
                            .resource = ResourceName(u"r0"_s)};
            const CommandLine line = parsed(commandFor(verb, {}).section(u' ', 1));
            QVERIFY2(line.error().isEmpty() && line.form().value_or(Form()).verb == entry.kind,
                     entry.usage);
        }
    }

    void everyActionFollowsTheClusterAndEveryNounHasAListing()
    {
        for (const Subcommand &command : subcommands()) {
            bool hasActions = false;
            for (const Form &form : command.forms) {
                const OperandPattern pattern(QString::fromLatin1(form.usage), command);
                if (!QByteArrayView(form.usage).contains("CLUSTER"))
                    continue;
                QVERIFY2(pattern.placeholderAt(0) == u"CLUSTER", form.usage);
                QVERIFY2(pattern.wordsAt(2).isEmpty() || !pattern.wordsAt(1).isEmpty(), form.usage);
                hasActions = hasActions || !pattern.wordsAt(1).isEmpty();
            }
            QVERIFY2(!hasActions || isValid(QLatin1StringView(command.name) + u" c --json"_s),
                     command.name);
        }
    }

    void aWrongActionGetsTheRightOnes()
    {
        QCOMPARE(logText(parsed(u"update c now"_s).hint()),
                 u"the actions after CLUSTER are: list, refresh, apply, abandon"_s);
        QVERIFY(logText(parsed(u"power c kill n1"_s).hint()).contains(u"on, off, cycle"));
        QVERIFY(!logText(parsed(u"incidents c erase"_s).hint()).contains(u"exchange"));
        QVERIFY(
            logText(parsed(u"node c stop-both"_s).hint()).contains(u"cluster CLUSTER stop NODE"));
    }

    void theHelpLeadsToEachTask_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("usage");
        QTest::newRow("node that is down") << u"node"_s << u"problems CLUSTER"_s;
        QTest::newRow("split brain") << u"split-brain"_s << u"CLUSTER repair RESOURCE"_s;
        QTest::newRow("replace a node") << u"setup"_s << u"To replace a node"_s;
        QTest::newRow("disk") << u"setup"_s << u"CLUSTER apply replace-disk"_s;
        QTest::newRow("migrate") << u"guest"_s << u"CLUSTER migrate VMID"_s;
        QTest::newRow("update both nodes") << u"update"_s << u"CLUSTER apply"_s;
        QTest::newRow("on battery") << u"cluster"_s << u"CLUSTER power-failure"_s;
        QTest::newRow("alerts") << u"setup"_s << u"CLUSTER apply alerts"_s;
        QTest::newRow("drill") << u"drill"_s << u"CLUSTER power-loss NODE"_s;
        QTest::newRow("configuration") << u"conf"_s << u"CLUSTER activate FILE"_s;
    }
    void theHelpLeadsToEachTask()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, usage);
        const Subcommand command = parsed(name).command();
        QVERIFY(QByteArrayView(command.summary).contains(QTest::currentDataTag()));
        QVERIFY(programHelp(commandGroups())
                    .simplified()
                    .contains(name + u' ' + QLatin1StringView(command.summary)));
        QVERIFY(commandHelp(command).simplified().contains(usage));
    }

    void aSavedClusterIsRemovedOnlyAfterItsNameIsGiven()
    {
        const Testing::UnreachableCluster cluster;
        QVERIFY(cluster.run(u"cluster --json"_s).output.contains(u"\"name\": \"c\""));
        QCOMPARE(cluster.run(u"cluster c remove --yes"_s).exit, 77);
        QCOMPARE(cluster.run(u"cluster c remove --confirm d"_s).exit, 77);
        QVERIFY(QFile::exists(profilePath(u"c"_s)));
        const Testing::ProgramRun removal = cluster.run(u"cluster c remove --confirm c"_s);
        QCOMPARE(removal.exit, 0);
        QVERIFY2(removal.output.contains(u"are kept"), qPrintable(removal.output));
        QVERIFY(!cluster.run(u"cluster --json"_s).output.contains(u"\"name\": \"c\""));
    }

    void aFileWithAMaskedPasswordIsNotActivated()
    {
        const Testing::UnreachableCluster cluster;
        const QByteArray device = "<fencedevice name='a' passwd='***'/>";
        QVERIFY(writeAtomically(u"shown.conf"_s, "<cluster>" + device + "</cluster>"));
        QCOMPARE(cluster.run(u"conf c activate shown.conf --plan"_s).exit, 65);
        QVERIFY(writeAtomically(u"comment.conf"_s, "<cluster><!--" + device + "--></cluster>"));
        QCOMPARE(cluster.run(u"conf c activate comment.conf --plan"_s).exit, 77);
    }

    void unreachableNodesAreListedAsUnknown()
    {
        const Testing::ProgramRun run = Testing::UnreachableCluster().run(u"node c --json"_s);
        QCOMPARE(run.exit, 69);
        for (const QString &key : {u"member"_s, u"maintenance"_s, u"runningGuests"_s, u"power"_s})
            QCOMPARE(run.output.count(u"\"%1\": null"_s.arg(key)), 2);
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
        QTest::newRow("node c fence n --acknowledge") << u"unknown option --acknowledge"_s;
        QTest::newRow("power c n offf") << u"unknown action offf; did you mean off?"_s;
        QTest::newRow("bundle c -") << u"unknown option -"_s;
    }
    void aMistakeIsExplained()
    {
        QFETCH(QString, error);
        QCOMPARE(logText(parsed(QString::fromLatin1(QTest::currentDataTag())).error()), error);
    }

    void anEmptyFileOperandIsAUsageError()
    {
        const CommandLine line(u"parse"_s, subcommands(), {u"proc-drbd"_s, u""_s});
        QCOMPARE(logText(line.error()), u"missing FILE"_s);
    }

    void shellCompletionOffersEveryAction()
    {
        for (const Subcommand &command : subcommands()) {
            const QStringList offers
                = completionsFor({QString::fromLatin1(command.name), u"duo"_s, u""_s});
            for (const Form &form : command.forms) {
                const OperandPattern pattern(QString::fromLatin1(form.usage), command);
                for (const QString &action : pattern.wordsAt(1))
                    QVERIFY2(offers.contains(action) == (form.help != nullptr), form.usage);
            }
        }
        QVERIFY(!completionsFor({u"node"_s, u"duo"_s, u""_s}).contains(u"standby"));
        QVERIFY(completionsFor({u"node"_s, u"duo"_s, u"s"_s}).contains(u"standby"));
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
            QCOMPARE(parsed(example).command().name, command.name);
            QVERIFY2(isValid(example), command.example);
        }
    }

    void theHelpFitsATerminalInBothLanguages()
    {
        const auto restore = qScopeGuard([] { setLanguage(u"en"_s); });
        for (const QString &language : {u"en"_s, u"fr"_s}) {
            QVERIFY(setLanguage(language));
            QString text = programHelp(commandGroups());
            for (const QString &name : aliasNames())
                text += aliasHelp(name, parsed(name).spellings());
            for (const Subcommand &command : subcommands())
                text += commandHelp(command);
            for (const QString &line : text.split(u'\n'))
                QVERIFY2(line.size() <= 80, qPrintable(line));
        }
    }
};

BINOME_TEST(TstCommandLine)
#include "tst_commandline.moc"
