// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/bmccommand.h"

#include "core/base/terminal.h"
#include "core/bmc/ipmierrors.h"
#include "core/clusterconf/fencedevicebmcs.h"
#include "core/config/profilefile.h"
#include "core/ctl/commandline.h"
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

int runBmc(const CommandLine &line)
{
    const QStringList &operands = line.operands();
    const bool json = line.has(jsonOption);
    const bool shows = operands.value(2) == u"show";
    const bool imports = operands.size() == 2 && operands.at(1) == u"import";
    const bool takesValue = operands.value(2) == u"set" || operands.value(2) == u"trust";
    if (!imports && !(shows && operands.size() == 3) && !(takesValue && operands.size() == 4))
        return wrongUsage(
            Message::tr("expected a CLUSTER, then import, or a NODE and show, set or trust"),
            "bmc");
    const std::variant<ClusterProfile, int> loaded = loadProfileOrExitCode(operands.at(0), "bmc");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    const auto &profile = std::get<ClusterProfile>(loaded);
    if (imports)
        return importBmcs(profile, profileFileOf(operands.at(0)));
    const ProfileMachine *machine = findMachineByName(profile.machines, operands.at(1));
    if (!machine || machine->kind != ProfileMachineKind::Node)
        return wrongUsage(Message::tr("%1 is not a node of this cluster", {operands.at(1)}), "bmc");
    if (shows)
        return showBmc(profile, machine->name, json);
    if (operands.at(2) == u"trust")
        return trustCertificate(*machine, operands.at(3));
    return saveBmcs(profile, profileFileOf(operands.at(0)), {{machine->name, operands.at(3)}});
}
} // namespace

Subcommand bmcSubcommand()
{
    return {.name = "bmc",
            .run = runBmc,
            .summary = QT_TRANSLATE_NOOP("Core", "configure a BMC, or show its sensors and events"),
            .manual = "binomectl-fence",
            .forms
            = {{"CLUSTER import",
                QT_TRANSLATE_NOOP("Core",
                                  "Take the missing BMC addresses from Pacemaker's fence devices."),
                QList<Option>{}},
               {"CLUSTER NODE show",
                QT_TRANSLATE_NOOP("Core", "Print the server's identity, sensors and event log.")},
               {"CLUSTER NODE set ADDRESS",
                QT_TRANSLATE_NOOP("Core",
                                  "Save login@host[:port], whose protocol is detected, or "
                                  "redfish://login@host[:port]."),
                QList<Option>{}},
               {"CLUSTER NODE trust FINGERPRINT",
                QT_TRANSLATE_NOOP("Core",
                                  "Pin the SHA-256 fingerprint of a Redfish BMC's certificate, and "
                                  "replace an earlier one."),
                QList<Option>{}}},
            .options = {jsonOption},
            .example = "bmc production node1 set redfish://admin@10.0.0.21"};
}
} // namespace Ctl
