// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandtable.h"

#include "core/ctl/commandhelp.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/bmccommand.h"
#include "core/ctl/commands/bundle.h"
#include "core/ctl/commands/check.h"
#include "core/ctl/commands/clustercommand.h"
#include "core/ctl/commands/conf.h"
#include "core/ctl/commands/incidents.h"
#include "core/ctl/commands/jobs.h"
#include "core/ctl/commands/journal.h"
#include "core/ctl/commands/lint.h"
#include "core/ctl/commands/parse.h"
#include "core/ctl/commands/problems.h"
#include "core/ctl/commands/replication.h"
#include "core/ctl/commands/risk.h"
#include "core/ctl/commands/setup.h"
#include "core/ctl/commands/splitbrain.h"
#include "core/ctl/commands/status.h"
#include "core/ctl/commands/tasks.h"
#include "core/ctl/commands/verbcommands.h"
#include "core/ctl/commands/watch.h"
#include "core/ctl/completion.h"
#include "core/ctl/console.h"
#include "core/ctl/language.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/quietlog.h"

#include <QCoreApplication>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
int runWithoutCommand(const QString &name, const CommandLine &line)
{
    if (line.has(helpOption) || name == u"-h") {
        printToStdout(programHelp(commandGroups()));
        return Done;
    }
    if (name == u"--version") {
        printToStdout(u"binomectl "_s + QCoreApplication::applicationVersion() + u'\n');
        return Done;
    }
    if (name.isEmpty())
        return wrongUsage(line.error().isEmpty() ? Message::tr("missing COMMAND") : line.error());
    QStringList names{u"--help"_s, u"--version"_s};
    for (const Subcommand &command : subcommands())
        names << QString::fromLatin1(command.name);
    names << aliasNames();
    return wrongUsage(withSuggestion(Message::tr("unknown command %1", {name}), name, names));
}

int reportUsageError(const QString &name, const CommandLine &line)
{
    const Subcommand &command = line.command();
    if (command.reportUsageError)
        return command.reportUsageError(line.error());
    const QByteArray topic = command.name ? QByteArray(command.name) : name.toLatin1();
    if (line.hint().isEmpty())
        return wrongUsage(line.error(), topic.constData());
    printErrorLine(line.error());
    return wrongUsage(line.hint(), topic.constData());
}
} // namespace

QList<CommandGroup> commandGroups()
{
    return {{QT_TRANSLATE_NOOP("Core", "Inspect a cluster:"),
             {statusSubcommand(), problemsSubcommand(), incidentsSubcommand(), jobsSubcommand(),
              riskSubcommand(), replicationSubcommand(), tasksSubcommand(), journalSubcommand(),
              bundleSubcommand()}},
            {QT_TRANSLATE_NOOP("Core", "Maintain and repair nodes:"),
             {nodeSubcommand(), powerSubcommand(), splitBrainSubcommand(), drbdSubcommand()}},
            {QT_TRANSLATE_NOOP("Core", "Routine work:"),
             {guestSubcommand(), haSubcommand(), updateSubcommand(), drillSubcommand(),
              confSubcommand()}},
            {QT_TRANSLATE_NOOP("Core", "Set up and monitor:"),
             {clusterSubcommand(), setupSubcommand(), bmcSubcommand(), watchSubcommand(),
              checkSubcommand()}},
            {QT_TRANSLATE_NOOP("Core", "Read files, without a cluster:"),
             {lintSubcommand(), parseSubcommand()}}};
}

QList<Subcommand> subcommands()
{
    QList<Subcommand> commands;
    for (const CommandGroup &group : commandGroups())
        commands << group.commands;
    return commands;
}

QStringList aliasNames()
{
    QStringList names;
    const QList<Subcommand> commands = subcommands();
    for (const Subcommand &command : commands) {
        for (const Form &form : command.forms) {
            for (const QByteArray &alias : form.aliases)
                names << QString::fromLatin1(alias).section(u' ', 0, 0);
        }
    }
    names.removeDuplicates();
    for (const Subcommand &command : commands)
        names.removeOne(QString::fromLatin1(command.name));
    return names;
}

QString takeCommandName(QStringList &arguments)
{
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        const QString &word = arguments.at(i);
        const std::optional<Option> global = optionNamed(word.section(u'=', 0, 0), allOptions({}));
        if (!global && word != u"--")
            return arguments.takeAt(i);
        if (global && global->takesValue() && !word.contains(u'='))
            ++i;
    }
    return {};
}

int runProgram(QStringList arguments)
{
    if (arguments.value(0) == u"__complete") { // called by the shell
        for (const QString &word : completionsFor(arguments.mid(1)))
            printToStdout(word + u'\n');
        return Done;
    }
    const QString name = takeCommandName(arguments);
    const CommandLine line(name, subcommands(), arguments);
    const QString language = line.value(languageOption).value_or(QString());
    if (!setLanguage(language))
        return wrongUsage(Message::tr("--lang takes fr or en, not %1", {language}));
    if (line.spellings().isEmpty())
        return runWithoutCommand(name, line);
    if (line.has(helpOption)) {
        printToStdout(aliasNames().contains(name) ? aliasHelp(name, line.spellings())
                                                  : commandHelp(line.command()));
        return Done;
    }
    if (!line.error().isEmpty())
        return reportUsageError(name, line);
    setBmcPasswordFile(line.value(bmcPasswordOption));
    if (name == u"watch") // its standard error is the log of a service
        return line.run();
    const QuietLog quiet;
    return line.run();
}
} // namespace Ctl
