// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/incidents.h"

#include "core/base/terminal.h"
#include "core/base/username.h"
#include "core/base/wholefile.h"
#include "core/config/profilefile.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/addcluster.h"
#include "core/ctl/commands/incidentsources.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/incidenttext.h"
#include "core/incidents/incidentfile.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/report/reportexport.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <array>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr Option formatOption{
    "--format", "md|html|pdf",
    QT_TRANSLATE_NOOP("Core", "Export in this format, whatever the suffix.")};
constexpr Option dataOption{
    "--data", "FOLDER",
    QT_TRANSLATE_NOOP("Core", "The watcher's data folder, unless it is the systemd service.")};

constexpr const char *incidentsCommand = "incidents";

struct IncidentsCall {
    QString cluster; // as typed
    QStringList operands;
    bool json = false;
    bool offline = false;
    std::optional<QString> format;
    std::optional<QString> data;
    QStringList hostKeys;
    ClusterProfile profile; // only its name, for a cluster that a watcher has recorded here
};

IncidentFile incidentFileOf(const IncidentsCall &call)
{
    return IncidentFile(incidentsPath(call.profile.name), historyPath(call.profile.name));
}

Expected<QList<IncidentRecord>> storedIncidents(const IncidentsCall &call)
{
    IncidentFile file = incidentFileOf(call);
    Expected<QList<IncidentRecord>> records = file.read().map(&IncidentBatch::records);
    if (!file.setAsideAs().isEmpty())
        printErrorLine(quarantinedFileMessage(file.setAsideAs()));
    if (records)
        sortIncidents(*records);
    return records;
}

// Passes the incident that the first operand names to `use`, which returns the exit code.
template <typename Use> int withIncident(const IncidentsCall &call, Use use)
{
    const Expected<QList<IncidentRecord>> records = storedIncidents(call);
    if (!records)
        return ended(NotWell, records.error().what);
    const QString &id = call.operands.first();
    const IncidentRecord *record = id == u"latest" && !records->isEmpty()
        ? &records->first()
        : firstWith(*records, &IncidentRecord::id, id);
    return record ? use(*record) : ended(WrongUsage, Message::tr("There is no incident %1", {id}));
}

void printIncidentsJson(const IncidentsCall &call, const QList<IncidentRecord> &records)
{
    QJsonArray incidents;
    for (const IncidentRecord &record : records)
        incidents << incidentOutputJson(record);
    const QJsonObject document{{u"format"_s, u"incidents"_s},
                               {u"cluster"_s, call.profile.name},
                               {u"incidents"_s, incidents}};
    writeToTerminal(stdout, QJsonDocument(document).toJson());
}

int listIncidents(const IncidentsCall &call)
{
    int code = Done;
    if (!call.offline) {
        code = exchangeWithWatcher(call.profile);
        code = std::max(code, readIncidentsFromCluster(call.profile));
    }
    const Expected<QList<IncidentRecord>> records = storedIncidents(call);
    if (!records)
        return ended(NotWell, records.error().what);
    if (call.json)
        printIncidentsJson(call, *records);
    else
        printToStdout(incidentListText(*records));
    return code;
}

int showIncident(const IncidentsCall &call)
{
    return withIncident(call, [&call](const IncidentRecord &record) {
        if (call.json)
            printIncidentsJson(call, {record});
        else
            printToStdout(incidentText(record));
        return int(Done);
    });
}

int storeAnnotation(const IncidentsCall &call, const IncidentRecord &record, const Message &done)
{
    if (call.operands.value(1).size() > IncidentStore::longestNote)
        return ended(BadInput,
                     Message::tr("The note is too long: the limit is %1 characters",
                                 {qint64(IncidentStore::longestNote)}));
    const Expected<void> written
        = incidentFileOf(call).write({{IncidentChange::Kind::Annotate, record}});
    if (!written)
        return ended(NotWell, written.error().what);
    printMessage(done);
    return call.offline ? Done : exchangeWithWatcher(call.profile);
}

IncidentNote noteFromOperands(const IncidentsCall &call)
{
    return {QDateTime::currentDateTimeUtc(), userName(), call.operands.value(1).trimmed()};
}

int addIncidentNote(const IncidentsCall &call)
{
    if (noteFromOperands(call).text.isEmpty())
        return wrongUsage(Message::tr("the note is empty"), incidentsCommand);
    return withIncident(call, [&call](IncidentRecord record) {
        record.notes << noteFromOperands(call);
        return storeAnnotation(call, record,
                               Message::tr("Note added to incident %1.", {record.id}));
    });
}

int acknowledgeIncident(const IncidentsCall &call)
{
    return withIncident(call, [&call](IncidentRecord record) {
        const IncidentNote note = noteFromOperands(call);
        if (!record.acknowledgement)
            record.acknowledgement = note;
        else if (!note.text.isEmpty())
            record.notes << note; // the first acknowledgement is kept
        return storeAnnotation(call, record,
                               Message::tr("Incident %1 is acknowledged by %2.",
                                           {record.id, record.acknowledgement->author}));
    });
}

int exportIncident(const IncidentsCall &call)
{
    const QString &file = call.operands.last();
    const std::optional<ReportFormat> format
        = reportFormatOf(call.format.value_or(file == u"-" ? u"md"_s : QFileInfo(file).suffix()));
    if (!format)
        return wrongUsage(Message::tr("the format must be md, html or pdf; use it as the suffix of "
                                      "FILE, or with --format"),
                          incidentsCommand);
    return withIncident(call, [&](const IncidentRecord &record) {
        const QByteArray report = exportIncidentReport(call.profile.name, record,
                                                       QDateTime::currentDateTimeUtc(), *format);
        if (file == u"-") {
            writeToTerminal(stdout, report);
            return int(Done);
        }
        if (const Expected<void> written = writeAtomically(file, report); !written)
            return ended(NotWell, written.error().what);
        printMessage(Message::tr("Report saved to %1.", {file}));
        return int(Done);
    });
}

// The profile is saved only after a successful exchange.
int setWatcher(const IncidentsCall &call)
{
    const bool removes = call.operands.first() == u"none";
    ClusterProfile profile = call.profile;
    profile.watcher = removes ? QString() : call.operands.first();
    profile.watcherData = removes ? QString() : call.data.value_or(QString());
    if (const Expected<ClusterProfile> valid = profileFromJson(toJson(profile)); !valid)
        return wrongUsage(valid.error().what, incidentsCommand);
    if (const int code = exchangeWithWatcher(profile, call.hostKeys); code != Done)
        return code;
    if (const Expected<void> saved = saveProfile(profile, profileFileOf(call.cluster)); !saved)
        return ended(NotWell, saved.error().what);
    printMessage(
        profile.watcher.isEmpty()
            ? Message::tr("Incidents are no longer shared with a watcher.")
            : Message::tr("Incidents are now shared with the watcher on %1.", {profile.watcher}));
    return Done;
}

struct IncidentsAction {
    QLatin1StringView name;
    int (*run)(const IncidentsCall &call);
    int minOperands;
    int maxOperands;
};
constexpr std::array incidentsActions{IncidentsAction{"list"_L1, listIncidents, 0, 0},
                                      IncidentsAction{"show"_L1, showIncident, 1, 1},
                                      IncidentsAction{"note"_L1, addIncidentNote, 2, 2},
                                      IncidentsAction{"acknowledge"_L1, acknowledgeIncident, 1, 2},
                                      IncidentsAction{"export"_L1, exportIncident, 2, 2},
                                      IncidentsAction{"watcher"_L1, setWatcher, 1, 1}};

int runIncidents(const CommandLine &line)
{
    const QStringList &allOperands = line.operands();
    IncidentsCall call;
    call.json = line.has(jsonOption);
    call.offline = line.has(offlineOption);
    call.format = line.value(formatOption);
    call.data = line.value(dataOption);
    call.hostKeys = line.values(hostKeyOption);
    if (const std::optional<int> wrong = checkFingerprints(call.hostKeys, incidentsCommand))
        return *wrong;
    if (allOperands.isEmpty())
        return wrongUsage(Message::tr("expected one CLUSTER"), incidentsCommand);
    call.cluster = allOperands.first();
    call.operands = allOperands.mid(2);
    const QString name = allOperands.value(1, u"list"_s);
    if (name == u"exchange" && call.operands.isEmpty())
        return serveExchangeRequest(call.cluster);
    const IncidentsAction *action = firstWith(incidentsActions, &IncidentsAction::name, name);
    if (!action)
        return wrongUsage(Message::tr("unknown action %1", {name}), incidentsCommand);
    if (call.operands.size() < action->minOperands || call.operands.size() > action->maxOperands)
        return wrongUsage(Message::tr("wrong number of arguments for %1", {name}),
                          incidentsCommand);
    const bool isOnlyWatchedHere = !QFileInfo(profileFileOf(call.cluster)).isFile()
        && QFileInfo::exists(incidentsPath(call.cluster));
    if (isOnlyWatchedHere && action->run != setWatcher) {
        call.profile.name = call.cluster;
        call.offline = true;
        return action->run(call);
    }
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(call.cluster, incidentsCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    call.profile = std::get<ClusterProfile>(profile);
    return action->run(call);
}
} // namespace

Subcommand incidentsSubcommand()
{
    return {
        .name = "incidents",
        .run = runIncidents,
        .summary = QT_TRANSLATE_NOOP("Core", "list, annotate and export incidents"),
        .manual = "binomectl-incidents",
        .forms
        = {{"CLUSTER [list]",
            QT_TRANSLATE_NOOP("Core",
                              "Read the watcher and the nodes' logs, and list the incidents.")},
           {"CLUSTER show ID", QT_TRANSLATE_NOOP("Core", "Print one incident with its timeline.")},
           {"CLUSTER note ID TEXT", QT_TRANSLATE_NOOP("Core", "Add a note.")},
           {"CLUSTER acknowledge ID [TEXT]",
            QT_TRANSLATE_NOOP("Core", "Acknowledge the incident.")},
           {"CLUSTER export ID FILE",
            QT_TRANSLATE_NOOP("Core",
                              "Write a report in the format that the suffix of FILE names.")},
           {"CLUSTER watcher MACHINE",
            QT_TRANSLATE_NOOP("Core",
                              "Share incidents with other consoles through the machine that runs "
                              "binomectl watch. The word none ends that.")},
           {"CLUSTER exchange", nullptr}},
        .options = {offlineOption, formatOption, dataOption, hostKeyOption, jsonOption},
        .notes = QT_TRANSLATE_NOOP("Core", "ID is an ID from the list, or latest."),
        .example = "incidents production export latest report.pdf",
        .acceptsDash = true};
}
} // namespace Ctl
