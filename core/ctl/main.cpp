// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/terminal.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/language.h"
#include "core/transport/homefolder.h"

#include <QCoreApplication>

using namespace Ctl;

namespace
{
using Core::message;
using Core::rendered;

// Takes "--lang fr" or "--lang=fr" out of the arguments, wherever it stands; empty: not given.
QString takeLanguage(QStringList &arguments)
{
    const QString option = QStringLiteral("--lang");
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        if (arguments[i].startsWith(option + u'='))
            return arguments.takeAt(i).mid(option.size() + 1);
        if (arguments[i] != option)
            continue;
        arguments.removeAt(i);
        return i < arguments.size() ? arguments.takeAt(i) : QStringLiteral("?");
    }
    return {};
}

QString programHelp()
{
    QString text = rendered(Core::Message::tr("Usage:"))
        + QStringLiteral(" binomectl [--lang fr|en] COMMAND ...\n")
        + rendered(Core::Message::tr(
            "Command-line interface of Binôme, the console for two-node clusters."))
        + QStringLiteral("\n\n");
    for (const Subcommand &command : subcommands())
        text += QStringLiteral("  %1  %2\n")
                    .arg(QString::fromLatin1(command.name), -11)
                    .arg(rendered(message(command.summary)));
    return text + u'\n' + rendered(Core::Message::tr("Run binomectl COMMAND --help for details."))
        + u'\n';
}

int dispatch(QStringList arguments)
{
    if (arguments.isEmpty())
        return wrongUsage(Core::Message::tr("missing COMMAND"));
    const QString name = arguments.takeFirst();
    const auto asksForHelp = [](const QString &word) {
        return word == QStringLiteral("--help") || word == QStringLiteral("-h");
    };
    if (asksForHelp(name)) {
        say(programHelp());
        return Done;
    }
    if (name == QStringLiteral("--version")) {
        say(QStringLiteral("binomectl ") + QCoreApplication::applicationVersion() + u'\n');
        return Done;
    }
    for (const Subcommand &command : subcommands()) {
        if (name != QLatin1StringView(command.name))
            continue;
        if (std::none_of(arguments.cbegin(), arguments.cend(), asksForHelp))
            return command.run(arguments);
        say(helpText(command));
        return Done;
    }
    return wrongUsage(Core::Message::tr("unknown command %1", {name}));
}
} // namespace

int main(int argc, char **argv)
{
    Core::ensureHomeVariable();
    Core::prepareTerminal();
    QCoreApplication app(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("binome")); // shares the window's files
    QCoreApplication::setApplicationVersion(QStringLiteral(BINOME_VERSION));
    QStringList arguments = QCoreApplication::arguments().mid(1);
    const QString language = takeLanguage(arguments);
    if (!setLanguage(language))
        return wrongUsage(Core::Message::tr("--lang takes fr or en, not %1", {language}));
    return dispatch(arguments);
}
