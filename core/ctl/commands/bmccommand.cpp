// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/bmccommand.h"

#include "core/base/terminal.h"
#include "core/bmc/ipmierrors.h"
#include "core/clusterconf/fencedevicebmcs.h"
#include "core/config/profilefile.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/statelists.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/diagnostics/sensorwords.h"
#include "core/session/bmcaddress.h"
#include "core/transport/certificatefingerprint.h"

#include <QCoreApplication>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr std::array sensorHealthWords{"", "ok", "warning", "critical"};

void waitUntilReady(OneCluster &cluster)
{
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [] { QCoreApplication::exit(); });
    QCoreApplication::exec();
}

int saveBmcs(ClusterProfile profile, const QString &file, const QMap<NodeName, QString> &bmcs)
{
    for (ProfileMachine &machine : profile.machines)
        machine.bmc = bmcs.value(machine.name, machine.bmc);
    if (profileValidationError(profile))
        return wrongUsage(Message::tr("“%1” is not the login and address of a BMC.",
                                      {QStringList(bmcs.values()).join(u", "_s)}),
                          "bmc");
    if (const Expected<void> saved = saveProfile(profile, file); !saved)
        return ended(NotWell, saved.error().what);
    for (auto bmc = bmcs.cbegin(); bmc != bmcs.cend(); ++bmc)
        printMessage(Message::tr("The BMC of %1 is now %2", {bmc.key().text(), bmc.value()}));
    return Done;
}

int importBmcs(const ClusterProfile &profile, const QString &file)
{
    OneCluster cluster(withoutBmcs(profile));
    waitUntilReady(cluster);
    const SnapshotPtr snapshot = cluster.session().store().current();
    QMap<NodeName, QString> named;
    for (const Machine &machine : snapshot->machines) {
        if (const std::optional<PacemakerFencer> &fencer = machine.pacemakerFencer.value)
            named.insert(bmcsOfFenceDevices(fencer->devices));
    }
    QMap<NodeName, QString> added;
    for (const ProfileMachine &machine : profile.machines) {
        if (machine.bmc.isEmpty() && named.contains(machine.name))
            added.insert(machine.name, named.value(machine.name));
    }
    if (added.isEmpty())
        return ended(NotWell,
                     Message::tr("No fence device was found for a node that has no BMC yet"));
    return saveBmcs(profile, file, added);
}

int trustCertificate(const ProfileMachine &machine, const QString &text)
{
    const QString fingerprint = parseFingerprint(text);
    if (fingerprint.isEmpty())
        return wrongUsage(Message::tr("%1 is not a SHA-256 fingerprint", {text}), "bmc");
    if (machine.bmc.isEmpty())
        return ended(NotWell, Message::tr("%1 has no BMC to query", {machine.name.text()}));
    const BmcAddress address = toRedfishAddress(bmcAddressOf(machine.bmc));
    if (const Expected<void> saved = pinCertificate(knownBmcsPath(), address, fingerprint); !saved)
        return ended(NotWell, saved.error().what);
    printMessage(Message::tr("The BMC %1 must now present the certificate %2",
                             {bmcLabel(address), fingerprint}));
    return Done;
}

QString sensorStateText(const SensorLine &line)
{
    if (line.reading.value)
        return QString::number(*line.reading.value) + u' ' + sensorUnitText(line.sensor);
    QStringList states;
    for (const Message &state : sensorStateTexts(line.sensor, line.reading.states))
        states << rendered(state);
    return states.join(u", "_s);
}

// The time is that of the BMC's own clock, whose time zone is unknown.
QString selTimeText(const SelRecord &event)
{
    if (!event.at || event.sinceStart)
        return {};
    return QDateTime::fromSecsSinceEpoch(*event.at, Qt::UTC).toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

void printBmcReport(const BmcReport &report)
{
    if (!report.identity.isEmpty())
        printToStdout(report.identity + u"\n\n"_s);
    for (const SensorLine &line : report.sensors)
        printToStdout(u"%1 %2 %3\n"_s.arg(line.sensor.name.leftJustified(28),
                                          sensorStateText(line).leftJustified(20),
                                          stateKeyword(sensorHealthWords, line.reading.health)));
    printToStdout(u"\n"_s);
    for (const SelRecord &event : report.events)
        printToStdout(u"%1  %2  %3\n"_s.arg(selTimeText(event), eventSource(event, report.names),
                                            eventText(event)));
}

QByteArray bmcReportJson(const NodeName &node, const BmcReport &report)
{
    const auto writeSensor = [](JsonWriter &to, const SensorLine &line) {
        to.object({{"name", line.sensor.name},
                   {"value", line.reading.value},
                   {"unit", orNull(sensorUnitText(line.sensor))},
                   {"health", orNull(stateKeyword(sensorHealthWords, line.reading.health))}});
    };
    const auto writeEvent = [&report](JsonWriter &to, const SelRecord &event) {
        to.object({{"bmcTime", orNull(selTimeText(event))},
                   {"source", orNull(eventSource(event, report.names))},
                   {"text", eventText(event)},
                   {"cleared", event.ended},
                   {"severity", orNull(stateKeyword(sensorHealthWords, event.severity))}});
    };
    JsonWriter json;
    json.object({{"format", "bmc"},
                 {"node", node},
                 {"identity", orNull(report.identity)},
                 {"complete", !report.trouble},
                 {"sensors", listOf(report.sensors, writeSensor)},
                 {"events", listOf(report.events, writeEvent)}});
    return json.document();
}

int bmcExitCode(ErrorKind kind)
{
    if (kind == ErrorKind::Unreachable || kind == ErrorKind::Timeout)
        return CannotReach;
    if (kind == ErrorKind::ParseFailed)
        return BadInput;
    return kind == ErrorKind::CommandFailed ? NotWell : NotAllowed;
}

int showBmc(const ClusterProfile &profile, const NodeName &node, bool json)
{
    OneCluster cluster(profile);
    waitUntilReady(cluster);
    Expected<BmcReport> report;
    const std::unique_ptr<BmcReader> reader = cluster.session().machineTools().bmcReader(node);
    QObject::connect(reader.get(), &BmcReader::done, reader.get(),
                     [&report](const Expected<BmcReport> &result) {
                         report = result;
                         QCoreApplication::exit();
                     });
    reader->start();
    QCoreApplication::exec();
    if (!report)
        return ended(bmcExitCode(report.error().kind), report.error().what);
    if (json)
        writeToTerminal(stdout, bmcReportJson(node, *report));
    else
        printBmcReport(*report);
    const std::optional<Error> &trouble = report->trouble;
    return trouble ? ended(NotWell, trouble->what) : Done;
}

int runBmcImport(const CommandLine &line)
{
    const QString cluster = line.argument("CLUSTER");
    const std::variant<ClusterProfile, int> loaded = loadProfileOrExitCode(cluster, "bmc");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    return importBmcs(std::get<ClusterProfile>(loaded), profileFileOf(cluster));
}

int runOnNodeBmc(const CommandLine &line)
{
    const QString cluster = line.argument("CLUSTER");
    const std::variant<ClusterProfile, int> loaded = loadProfileOrExitCode(cluster, "bmc");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    const auto &profile = std::get<ClusterProfile>(loaded);
    const QString node = line.argument("NODE");
    const ProfileMachine *machine = findMachineByName(profile.machines, node);
    if (!machine || machine->kind != ProfileMachineKind::Node)
        return wrongUsage(Message::tr("%1 is not a node of this cluster", {node}), "bmc");
    const QString action = line.operands().at(1);
    if (action == u"trust")
        return trustCertificate(*machine, line.argument("FINGERPRINT"));
    if (action == u"set")
        return saveBmcs(profile, profileFileOf(cluster),
                        {{machine->name, line.argument("ADDRESS")}});
    return showBmc(profile, machine->name, line.has(jsonOption));
}
} // namespace

Subcommand bmcSubcommand()
{
    const QList<Option> json{jsonOption};
    const QList<Option> none;
    return {.name = "bmc",
            .summary = QT_TRANSLATE_NOOP("Core", "configure a BMC, or show its sensors and events"),
            .manual = "binomectl-fence",
            .forms
            = {{"CLUSTER [list]",
                QT_TRANSLATE_NOOP("Core", "List the BMC and the power state of each node."), json,
                listBmcs},
               {"CLUSTER import",
                QT_TRANSLATE_NOOP("Core",
                                  "Take the missing BMC addresses from Pacemaker's fence devices."),
                none, runBmcImport},
               {"CLUSTER show NODE",
                QT_TRANSLATE_NOOP("Core", "Print the server's identity, sensors and event log."),
                json,
                runOnNodeBmc,
                {"bmc CLUSTER NODE show"}},
               {"CLUSTER set NODE ADDRESS",
                QT_TRANSLATE_NOOP("Core",
                                  "Save login@host[:port], whose protocol is detected, or "
                                  "redfish://login@host[:port]."),
                none,
                runOnNodeBmc,
                {"bmc CLUSTER NODE set ADDRESS"}},
               {"CLUSTER trust NODE FINGERPRINT",
                QT_TRANSLATE_NOOP("Core",
                                  "Pin the SHA-256 fingerprint of a Redfish BMC's certificate, and "
                                  "replace an earlier one."),
                none,
                runOnNodeBmc,
                {"bmc CLUSTER NODE trust FINGERPRINT"}}},
            .options = json,
            .example = "bmc production set node1 redfish://admin@10.0.0.21"};
}
} // namespace Ctl
