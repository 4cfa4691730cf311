// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/confversions.h"

#include "core/base/terminal.h"
#include "core/clusterconf/redactedconf.h"
#include "core/collect/conffeed.h"
#include "core/ctl/console.h"
#include "core/ctl/inputfile.h"
#include "core/ctl/onecluster.h"
#include "core/store/confhistory.h"

#include <QCoreApplication>

#include <algorithm>
#include <functional>

namespace Ctl
{
namespace
{
using namespace Core;

// "12" and "@5" are stored versions, "committed" and "node2:local" are on a node, and anything else
// is a file.
struct Name {
    explicit Name(const QString &argument) : text(argument)
    {
        const qsizetype colon = argument.indexOf(u':');
        place = confPlaceOf(QStringView(argument).mid(colon + 1));
        if (place && colon > 0)
            node = NodeName(argument.left(colon));
        const QStringView digits = QStringView(argument).mid(argument.startsWith(u'@') ? 1 : 0);
        kept = !digits.isEmpty() && std::all_of(digits.begin(), digits.end(), [](QChar c) {
            return c >= u'0' && c <= u'9';
        });
    }
    QString text;
    std::optional<ConfPlace> place;
    NodeName node; // empty for any node
    bool kept = false;
};

// The contents for `name`. If there are none, prints the reason and returns the exit code. Without
// a session, the nodes are not queried.
std::variant<QByteArray, int> loadVersionContents(const Name &name, const ConfVersions &versions,
                                                  ConfHistory &history, Session *session)
{
    if (name.kept) {
        const Expected<ConfVersion> version = findConfVersion(versions, name.text);
        const Expected<QByteArray> text = version.and_then([&](const ConfVersion &storedVersion) {
            return history.text(storedVersion.id).result();
        });
        if (text)
            return *text;
        printErrorLine(text.error().what);
        return int(version ? NotWell : WrongUsage);
    }
    if (!name.place) {
        const Expected<QByteArray> input = readInput(name.text);
        if (input)
            return *input;
        return reportInputError(name.text, input.error(), "conf");
    }
    for (const Machine &machine : session->store().current()->machines) {
        if (!name.node.isEmpty() && machine.name != name.node)
            continue;
        if (const auto bytes = session->conf().text(machine.name, *name.place))
            return *bytes;
    }
    printErrorLine(Message::tr("file not found on any node: %1", {name.text}));
    return int(CannotReach);
}

int compareNamedVersions(const QList<Name> &names, ConfHistory &history, Session *session,
                         bool json)
{
    const Expected<ConfVersions> versions = history.versions().result();
    if (!versions)
        return ended(NotWell, versions.error().what);
    // Stored versions have no passwords, so the other side's must not count as a difference.
    const bool masked = names[0].kept || names[1].kept;
    QList<ConfSide> sides;
    for (const Name &name : names) {
        const std::variant<QByteArray, int> bytes
            = loadVersionContents(name, *versions, history, session);
        if (const int *wrong = std::get_if<int>(&bytes))
            return *wrong;
        const QByteArray &text = std::get<QByteArray>(bytes);
        sides << confSide(name.text, masked ? redactedConf(text).text : text);
    }
    return compareSides(sides[0], sides[1], json);
}

// Connects only if one of the names refers to a file on a node.
int withConfSources(const QString &cluster, const QList<Name> &names,
                    const std::function<int(ConfHistory &, Session *)> &use)
{
    const std::variant<ClusterProfile, int> profile = loadProfileOrExitCode(cluster, "conf");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    const ClusterProfile &known = std::get<ClusterProfile>(profile);
    if (std::ranges::none_of(names, [](const Name &name) { return name.place.has_value(); })) {
        ConfHistory history(confHistoryPath(known.name));
        return use(history, nullptr);
    }
    OneCluster live(known);
    QObject::connect(&live, &OneCluster::ready, &live, [&] {
        QCoreApplication::exit(use(live.session().confHistory(), &live.session()));
    });
    return QCoreApplication::exec();
}
} // namespace

int diffVersions(const QString &cluster, const QString &before, const QString &after, bool json)
{
    const QList<Name> names{Name(before), Name(after)};
    return withConfSources(cluster, names, [&](ConfHistory &history, Session *session) {
        return compareNamedVersions(names, history, session, json);
    });
}

int showVersion(const QString &cluster, const QString &version)
{
    const Name name(version);
    return withConfSources(cluster, {name}, [&name](ConfHistory &history, Session *session) -> int {
        const Expected<ConfVersions> versions = history.versions().result();
        if (!versions)
            return ended(NotWell, versions.error().what);
        const std::variant<QByteArray, int> bytes
            = loadVersionContents(name, *versions, history, session);
        if (const int *wrong = std::get_if<int>(&bytes))
            return *wrong;
        // The output keeps the encoding that the file declares, so that it can be activated.
        const ConfText file = ConfText::fromBytes(redactedConf(std::get<QByteArray>(bytes)).text);
        writeToTerminal(stdout, file.encoded(QString::fromUtf8(printable(file.text))));
        return Done;
    });
}
} // namespace Ctl
