// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandtable.h"

#include "core/ctl/commandhelp.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/addcluster.h"
#include "core/ctl/commands/bmccommand.h"
#include "core/ctl/commands/bundle.h"
#include "core/ctl/commands/check.h"
#include "core/ctl/commands/conf.h"
#include "core/ctl/commands/guestlist.h"
#include "core/ctl/commands/incidents.h"
#include "core/ctl/commands/jobs.h"
#include "core/ctl/commands/journal.h"
#include "core/ctl/commands/lint.h"
#include "core/ctl/commands/parse.h"
#include "core/ctl/commands/powerfailure.h"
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
        printToStdout(programHelp(subcommands()));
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
    return wrongUsage(withSuggestion(Message::tr("unknown command %1", {name}), name, names));
}
} // namespace

QList<Subcommand> subcommands()
{
    return {addSubcommand(),       trustSubcommand(),        setupSubcommand(),
            statusSubcommand(),    problemsSubcommand(),     jobsSubcommand(),
            guestsSubcommand(),    tasksSubcommand(),        checkSubcommand(),
            watchSubcommand(),     riskSubcommand(),         lintSubcommand(),
            confSubcommand(),      fenceSubcommand(),        bmcSubcommand(),
            powerSubcommand(),     powerFailureSubcommand(), nodeSubcommand(),
            migrateSubcommand(),   haSubcommand(),           replicationSubcommand(),
            replicateSubcommand(), drbdSubcommand(),         splitBrainSubcommand(),
            incidentsSubcommand(), journalSubcommand(),      bundleSubcommand(),
            parseSubcommand()};
}

std::optional<Subcommand> subcommandNamed(const QString &name)
{
    for (const Subcommand &command : subcommands()) {
        if (name == QLatin1StringView(command.name))
            return command;
    }
    return std::nullopt;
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
    const std::optional<Subcommand> command = subcommandNamed(name);
    const CommandLine line(command.value_or(Subcommand()), arguments);
    const QString language = line.value(languageOption).value_or(QString());
    if (!setLanguage(language))
        return wrongUsage(Message::tr("--lang takes fr or en, not %1", {language}));
    if (!command)
        return runWithoutCommand(name, line);
    if (line.has(helpOption)) {
        printToStdout(commandHelp(*command));
        return Done;
    }
    if (!line.error().isEmpty())
        return command->reportUsageError ? command->reportUsageError(line.error())
                                         : wrongUsage(line.error(), command->name);
    setBmcPasswordFile(line.value(bmcPasswordOption));
    return command->run(line);
}
} // namespace Ctl
