// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/options.h"

#include "gui/tour/tour.h"

#include <QCommandLineParser>
#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct Text {
    Q_DECLARE_TR_FUNCTIONS(Gui::Options)
};
constexpr int wrongUsage = 64;

template <typename E>
bool parseEnumOption(const QString &word, const QStringList &words, std::optional<E> &value)
{
    if (word.isEmpty())
        return true;
    const qsizetype index = words.indexOf(word);
    if (index >= 0)
        value = E(index);
    return index >= 0;
}

Options exitOptions(const QString &output, int exitCode)
{
    Options options;
    options.output = output;
    options.exitCode = exitCode;
    options.done = true;
    return options;
}

QString pagesError(const Options &options)
{
    if (options.tour.isEmpty())
        return Text::tr("--pages requires --tour.");
    const QStringList known = Tour::pageNames();
    const auto isKnown = [&known](const QString &page) { return known.contains(page); };
    if (!options.pages.isEmpty() && std::ranges::all_of(options.pages, isKnown))
        return {};
    return Text::tr("--pages takes a list of these pages: %1").arg(known.join(u','));
}
} // namespace

Options parseStartupOptions(const QStringList &arguments)
{
    const QStringList languages = Core::settingRow(Core::SettingKey::Language).words;
    const QStringList themes = Core::settingRow(Core::SettingKey::Theme).words;
    const QCommandLineOption demo(
        QStringLiteral("demo"),
        Text::tr("Open the Proxmox VE 3 training cluster. With the argument \"office\", open the "
                 "Proxmox VE 9 one. With \"proxmox\" or \"pacemaker\", play a recording of such a "
                 "cluster. With \"setup\", open a training cluster that is not set up yet."));
    const QCommandLineOption tour(
        QStringLiteral("tour"),
        Text::tr("Save a screenshot of every page in each language and theme, then exit."),
        QStringLiteral("folder"));
    const QCommandLineOption pages(
        QStringLiteral("pages"),
        Text::tr("With --tour, save only these pages, in the current language and theme."),
        QStringLiteral("page,..."));
    const QCommandLineOption replay(QStringLiteral("replay"),
                                    Text::tr("Play a recording without connecting to a cluster."),
                                    QStringLiteral("file"));
    const QCommandLineOption language(QStringLiteral("lang"),
                                      Text::tr("Language for this session."), languages.join(u'|'));
    const QCommandLineOption theme(QStringLiteral("theme"), Text::tr("Theme for this session."),
                                   themes.join(u'|'));
    const QCommandLineOption help({QStringLiteral("h"), QStringLiteral("help")},
                                  Text::tr("Show this help."));
    const QCommandLineOption version({QStringLiteral("v"), QStringLiteral("version")},
                                     Text::tr("Show the version."));
    QCommandLineParser parser;
    parser.setApplicationDescription(Text::tr("Console for two-node high-availability clusters."));
    parser.addOptions({demo, replay, tour, pages, language, theme, help, version});
    parser.addPositionalArgument(QStringLiteral("profile"),
                                 Text::tr("Names or files of the clusters to open."),
                                 QStringLiteral("[profile...]"));
    if (!parser.parse(arguments))
        return exitOptions(parser.errorText(), wrongUsage);
    if (parser.isSet(help))
        return exitOptions(parser.helpText(), 0);
    if (parser.isSet(version))
        return exitOptions(QStringLiteral("binome ") + QCoreApplication::applicationVersion(), 0);
    Options options;
    options.profile = parser.positionalArguments().value(0);
    options.otherProfiles = parser.positionalArguments().mid(1);
    options.demo = parser.isSet(demo);
    options.replay = parser.value(replay);
    options.tour = parser.value(tour);
    options.pages = parser.value(pages).split(u',', Qt::SkipEmptyParts);
    if (const QString error = parser.isSet(pages) ? pagesError(options) : QString();
        !error.isEmpty())
        return exitOptions(error, wrongUsage);
    const bool good = parseEnumOption(parser.value(language), languages, options.language)
        && parseEnumOption(parser.value(theme), themes, options.theme)
        && (options.otherProfiles.isEmpty() || (!options.demo && options.replay.isEmpty()));
    return good ? options : exitOptions(parser.helpText(), wrongUsage);
}
} // namespace Gui
