// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandhelp.h"

#include "core/ctl/commandline.h"

#include <algorithm>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype helpWidth = 79;

// `start` begins the first line, and the others are indented by `indent`.
QString wrappedHelp(const QString &start, const QString &text, qsizetype indent)
{
    QStringList lines{start};
    bool hasWord = false;
    for (const QString &word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (hasWord && lines.last().size() + 1 + word.size() > helpWidth)
            lines << QString(indent, u' ') + word;
        else
            lines.last() += hasWord ? u' ' + word : word;
        hasWord = true;
    }
    return lines.join(u'\n') + u'\n';
}

QString helpParagraph(const Message &text)
{
    return u'\n' + wrappedHelp({}, rendered(text), 0);
}

using HelpRows = QList<std::pair<QString, const char *>>;

QString helpColumns(const HelpRows &rows, qsizetype width = 0)
{
    for (const auto &[name, help] : rows)
        width = std::max(width, name.size() + 4);
    QString text;
    for (const auto &[name, help] : rows)
        text += wrappedHelp(QString(u"  "_s + name).leftJustified(width), rendered(message(help)),
                            width);
    return text;
}

QString optionsHelp(const Subcommand &command)
{
    const bool takesCluster = std::ranges::any_of(command.forms, [](const Form &form) {
        return QByteArrayView(form.usage).contains("CLUSTER");
    });
    HelpRows rows;
    for (const Option &option : allOptions(command)) {
        if (takesCluster || QByteArrayView(option.name) != bmcPasswordOption.name)
            rows.emplace_back(optionUsage(option), option.help);
    }
    return helpParagraph(Message::tr("Options:")) + helpColumns(rows);
}

// Consecutive forms with the same help share it.
QString formsHelp(const Subcommand &command)
{
    QList<Form> forms = command.forms;
    forms.removeIf([](const Form &form) { return !form.help; });
    QString text;
    for (qsizetype i = 0; i < forms.size(); ++i) {
        const Form &form = forms.at(i);
        text += wrappedHelp(u"  "_s, formUsage(command, form), 4);
        if (i + 1 == forms.size() || qstrcmp(form.help, forms.at(i + 1).help) != 0)
            text += wrappedHelp(QString(6, u' '), rendered(message(form.help)), 6);
    }
    return text;
}
} // namespace

QString optionUsage(const Option &option)
{
    return u"%1 %2"_s.arg(QLatin1StringView(option.name), QLatin1StringView(option.value))
        .trimmed();
}

QString formUsage(const Subcommand &command, const Form &form)
{
    QString text
        = u"binomectl %1 %2"_s.arg(QLatin1StringView(command.name), QLatin1StringView(form.usage));
    QList<Option> options = form.only.value_or(command.options);
    options.removeIf(
        [&text](const Option &option) { return text.contains(QLatin1StringView(option.name)); });
    if (options.size() > 2)
        return text + u" [OPTION...]"_s;
    for (const Option &option : std::as_const(options))
        text += u" [%1]"_s.arg(optionUsage(option));
    return text;
}

QStringList aliasUsages(const Subcommand &command, const Form &form)
{
    const QByteArray usage = QByteArray(command.name) + ' ' + form.usage;
    QStringList usages;
    for (const QByteArray &alias : form.aliases) {
        if (!alias.startsWith(usage))
            usages << u"binomectl "_s + QLatin1StringView(alias);
    }
    return usages;
}

QString commandHelp(const Subcommand &command)
{
    QString text = rendered(Message::tr("Usage:")) + u'\n' + formsHelp(command);
    if (*command.notes != '\0')
        text += helpParagraph(message(command.notes));
    if (command.choices)
        text += helpParagraph(Message::tr(
            "%1 is one of: %2",
            {QString::fromLatin1(command.choicePlaceholder), command.choices().join(u", "_s)}));
    return text + optionsHelp(command) + helpParagraph(Message::tr("Example:")) + u"  binomectl "_s
        + QLatin1StringView(command.example) + u'\n'
        + helpParagraph(
               Message::tr("See %1(1) for details.", {QString::fromLatin1(command.manual)}));
}

QString aliasHelp(const QString &name, const QList<Spelling> &spellings)
{
    QString text = rendered(Message::tr("Usage:")) + u'\n';
    QList<Option> options;
    for (const Spelling &spelling : spellings) {
        Subcommand command = spelling.command;
        command.forms = {spelling.form};
        for (const QString &alias : aliasUsages(command, spelling.form)) {
            if (alias.section(u' ', 1, 1) == name)
                text += wrappedHelp(u"  "_s, alias, 4);
        }
        text += formsHelp(command);
        for (const Option &option : spelling.options()) {
            if (!optionNamed(QString::fromLatin1(option.name), options))
                options << option;
        }
    }
    Subcommand shown = spellings.constFirst().command;
    shown.options = options;
    return text + optionsHelp(shown)
        + helpParagraph(Message::tr("%1 is an alias. Run binomectl %2 --help for related actions.",
                                    {name, QString::fromLatin1(shown.name)}));
}

QString programHelp(const QList<CommandGroup> &groups)
{
    constexpr qsizetype summaryColumn = 15;
    QString text = rendered(Message::tr("Usage:"))
        + u" binomectl [--lang en|fr] COMMAND CLUSTER [ACTION [OBJECT]]\n"_s
        + helpParagraph(Message::tr(
            "Command-line interface of Binôme, the console for two-node clusters."));
    for (const CommandGroup &group : groups) {
        HelpRows rows;
        for (const Subcommand &command : group.commands)
            rows.emplace_back(QString::fromLatin1(command.name), command.summary);
        text += helpParagraph(message(group.title)) + helpColumns(rows, summaryColumn);
    }
    return text
        + helpParagraph(
               Message::tr("CLUSTER is the name of a saved cluster or the path of its profile."))
        + helpParagraph(Message::tr("Without an action, a command lists its objects and changes "
                                    "nothing. The commands of earlier releases work as aliases."))
        + helpParagraph(Message::tr("Run binomectl COMMAND --help for details."));
}
} // namespace Ctl
