// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/confhistory.h"

#include "core/base/terminal.h"
#include "core/collect/conffeed.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/store/confhistory.h"

#include <QCoreApplication>

namespace Ctl
{
namespace
{
using namespace Core;

// --- JSON ---

void writeVersionPeriod(JsonWriter &json, const ConfPeriod &stay)
{
    json.object({{"node", stay.node},
                 {"place", word(stay.place)},
                 {"from", stay.from.toUTC()},
                 {"until", stay.until.value_or(QDateTime()).toUTC()}});
}

void writeAuthor(JsonWriter &json, const ConfAuthor &author)
{
    json.object({{"user", author.user},
                 {"host", author.host},
                 {"reason", orNull(author.reason)},
                 {"at", author.at.toUTC()}});
}

void writeVersion(JsonWriter &json, const ConfVersion &version)
{
    json.beginObject();
    json.members({{"id", version.id},
                  {"configVersion", version.number},
                  {"wellFormed", version.wellFormed},
                  {"bytes", version.bytes},
                  {"kept", version.kept},
                  {"firstSeen", version.firstSeen().toUTC()}});
    for (const ConfPlace place : {ConfPlace::Committed, ConfPlace::Local, ConfPlace::Pending})
        json.member(word(place).toLatin1(), version.isAt(place));
    json.members({{"seen", listOf(version.stays, writeVersionPeriod)},
                  {"activated",
                   // Activations made by this program on this workstation.
                   listOf(version.authors, writeAuthor)}});
    json.endObject();
}

void printVersionsJson(const QString &cluster, const ConfVersions &versions)
{
    JsonWriter json;
    json.object({{"format", "conf-history"},
                 {"cluster", cluster},
                 {"versions", listOf(versions, writeVersion)}});
    const QByteArray text = json.document();
    Core::writeToTerminal(stdout, text);
}

// --- text ---

Message placeText(ConfPlace place)
{
    switch (place) {
    case ConfPlace::Committed:
        return Message::tr("committed");
    case ConfPlace::Local:
        return Message::tr("read by the daemon");
    case ConfPlace::Pending:
        return Message::tr("pending");
    }
    return {};
}

QString localTime(const QDateTime &at)
{
    return at.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

// "now: committed (node1, node2), read by the daemon (node1)"
QString currentLocationsText(const ConfVersion &version)
{
    QStringList places;
    for (const ConfPlace place : {ConfPlace::Committed, ConfPlace::Local, ConfPlace::Pending}) {
        QStringList nodes;
        for (const ConfPeriod &stay : version.stays) {
            if (stay.place == place && !stay.until)
                nodes << stay.node.text();
        }
        nodes.sort();
        if (!nodes.isEmpty())
            places << rendered(Message::tr(
                "%1 (%2)", {MessageList{placeText(place)}, nodes.join(QStringLiteral(", "))}));
    }
    return places.join(QStringLiteral(", "));
}

void printConfVersion(const ConfVersion &version)
{
    const QString number = version.number ? QString::number(*version.number) : QStringLiteral("?");
    QString line = QStringLiteral("%1 %2 %3")
                       .arg(number, 6)
                       .arg(u'@' + QString::number(version.id), 6)
                       .arg(QStringLiteral("  ") + localTime(version.firstSeen()));
    if (!version.wellFormed)
        line += QStringLiteral("  ") + rendered(Message::tr("not well-formed"));
    if (const QString now = currentLocationsText(version); !now.isEmpty())
        line += QStringLiteral("  ") + rendered(Message::tr("now: %1", {now}));
    printToStdout(line + u'\n');
    for (const ConfAuthor &author : version.authors) {
        const char *text = author.reason.isEmpty()
            ? QT_TRANSLATE_NOOP("Core", "activated by %1 on %2, %3")
            : QT_TRANSLATE_NOOP("Core", "activated by %1 on %2, %3: %4");
        printToStdout(QStringLiteral("               ")
                      + rendered(message(
                          text, {author.user, author.host, localTime(author.at), author.reason}))
                      + u'\n');
    }
}

void printVersionsText(const ConfVersions &versions)
{
    if (versions.isEmpty())
        printMessage(Message::tr("No version has been recorded yet."));
    for (const ConfVersion &version : versions)
        printConfVersion(version);
}

// --- the command ---

int printConfHistory(const QString &cluster, bool json, const Expected<ConfVersions> &versions)
{
    if (!versions)
        return ended(NotWell, versions.error().what);
    json ? printVersionsJson(cluster, *versions) : printVersionsText(*versions);
    return Done;
}
} // namespace

int runConfHistory(const CommandLine &line)
{
    const bool json = line.has(jsonOption);
    const bool offline = line.has(offlineOption);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(line.argument("CLUSTER"), "conf");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    const ClusterProfile &known = std::get<ClusterProfile>(profile);
    if (offline)
        return printConfHistory(known.name, json,
                                ConfHistory(confHistoryPath(known.name)).versions().result());
    // Poll the cluster first, so that its current files are in the list.
    OneCluster cluster(known);
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [&] {
        // Calls are handled in order, so this includes every version seen.
        int code = printConfHistory(known.name, json,
                                    cluster.session().confHistory().versions().result());
        if (code == Done && cluster.session().conf().texts().isEmpty()) {
            printErrorLine(Message::tr(
                "no node returned its configuration; showing previously recorded versions"));
            code = CannotReach;
        }
        QCoreApplication::exit(code);
    });
    return QCoreApplication::exec();
}
} // namespace Ctl
