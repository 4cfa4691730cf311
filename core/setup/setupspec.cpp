// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupspec.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/config/jsonobjectreader.h"
#include "core/config/writtenaddress.h"
#include "core/setup/platform.h"
#include "core/setup/repair/volumesurvey.h"

#include <QFile>
#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool matchesEntireText(const QString &text, const QString &pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(text).hasMatch();
}

JsonObjectReader setupReader(const QJsonObject &owner, const QString &place)
{
    if (!owner.contains(u"setup") || owner[u"setup"].isObject())
        return JsonObjectReader(owner[u"setup"].toObject(), place + u"setup."_s);
    JsonObjectReader reader(QJsonObject(), place);
    reader.fail(u"setup"_s, Message::tr("“%1” must be an object."));
    return reader;
}

// A misspelled key would silently leave out part of the setup.
Expected<void> finishReading(JsonObjectReader &reader)
{
    const QList<Error> unknown = reader.unknownKeyWarnings();
    if (reader.failed())
        return tl::unexpected(withMisspeltKey(reader.error(), unknown));
    if (!unknown.isEmpty())
        return tl::unexpected(unknown.first());
    return {};
}

void readSetting(JsonObjectReader &reader, const Setting &setting, SettingValues &values)
{
    const QString key = QString::fromLatin1(setting.key);
    const QString value = reader.text(key, {});
    if (value.isEmpty())
        return;
    values.given.insert(key, value);
    QStringList choices;
    for (const SettingChoice &choice : setting.choices)
        choices << QString::fromLatin1(choice.value);
    if (!choices.isEmpty() && !choices.contains(value))
        reader.fail(key, Message::tr("“%1” must be one of: %2.", {choices.join(u", "_s)}));
    else if (!matchesEntireText(value, QString::fromLatin1(setting.pattern)))
        reader.fail(key, setting.invalid);
}

// The platform is not known before the survey, so the settings of all platforms are accepted.
SettingValues readSettings(JsonObjectReader &reader, SettingScope scope)
{
    SettingValues values;
    for (const Platform &platform : allPlatforms()) {
        for (const Stage &stage : platform.stages) {
            for (const Setting &setting : stage.settings) {
                if (setting.scope == scope)
                    readSetting(reader, setting, values);
            }
        }
    }
    return values;
}

QString readClusterAddress(JsonObjectReader &reader, const ProfileMachine &machine)
{
    const QString address = reader.text(u"clusterAddress"_s, {});
    if (!address.isEmpty() && addressKind(address) == AddressKind::Invalid)
        reader.fail(u"clusterAddress"_s, Message::tr("“%1” is not an address or a host name."));
    return address.isEmpty() ? machine.address : address;
}

void readReplicationLink(JsonObjectReader &reader, SetupNode &node)
{
    const QString written = reader.text(u"replicationAddress"_s, {});
    node.replicationAddress = written.section(u'/', 0, 0);
    if (written.contains(u'/'))
        node.replicationPrefix = written.section(u'/', 1).toInt();
    const bool valid = addressKind(node.replicationAddress) == AddressKind::Ipv4
        && node.replicationPrefix >= 8 && node.replicationPrefix <= 31;
    node.replicationInterface = reader.text(u"replicationInterface"_s, {});
    if (!valid && !(written.isEmpty() && node.replicationInterface.isEmpty()))
        reader.fail(u"replicationAddress"_s,
                    Message::tr("“%1” must be an IPv4 address, such as 10.0.0.1/24."));
    if (!matchesEntireText(node.replicationInterface, u"(\\w[\\w.-]{0,14})?"_s))
        reader.fail(u"replicationInterface"_s, Message::tr("“%1” is not an interface name."));
}

SetupNode readNode(JsonObjectReader &reader, const ProfileMachine &machine)
{
    SetupNode node;
    node.name = machine.name;
    node.clusterAddress = readClusterAddress(reader, machine);
    readReplicationLink(reader, node);
    if (!machine.bmc.isEmpty()) {
        const WrittenAddress bmc = parseWrittenAddress(machine.bmc);
        node.bmcHost = bmc.host;
        node.bmcPort = bmc.port.value_or(node.bmcPort);
        node.bmcUser = bmc.user;
    }
    node.bmcGuid = reader.text(u"bmcGuid"_s, {}).remove(u'-');
    if (!matchesEntireText(node.bmcGuid, u"([0-9A-Fa-f]{32})?"_s))
        reader.fail(u"bmcGuid"_s, Message::tr("“%1” must have 32 hexadecimal digits."));
    node.settings = readSettings(reader, SettingScope::Node);
    return node;
}

Expected<void> readMachines(const ClusterProfile &profile, SetupSpec &spec)
{
    for (qsizetype index = 0; index < profile.machines.size(); ++index) {
        const ProfileMachine &machine = profile.machines[index];
        JsonObjectReader reader = setupReader(machine.unknown, u"machines[%1]."_s.arg(index));
        if (machine.kind == ProfileMachineKind::Node) {
            spec.nodes << readNode(reader, machine);
        } else {
            spec.quorumServer = machine.name;
            spec.quorumAddress = readClusterAddress(reader, machine);
        }
        if (Expected<void> read = finishReading(reader); !read)
            return read;
    }
    return {};
}

// confinedCommand() inserts the root into scripts without quotes.
Expected<void> readTrainingRoots(const ClusterProfile &profile, SetupSpec &spec)
{
    const auto isReal = [](const ProfileMachine &machine) { return machine.rootPrefix.isEmpty(); };
    if (std::ranges::all_of(profile.machines, isReal))
        return {};
    for (const ProfileMachine &machine : profile.machines) {
        if (!matchesEntireText(machine.rootPrefix, u"(/\\w[\\w.-]*)+"_s))
            return failure(ErrorKind::Refused,
                           Message::tr("On the training cluster, setup requires simulated machines "
                                       "only, in a folder whose path has no spaces or special "
                                       "characters."));
        if (QFile::exists(machine.rootPrefix + u"/etc/corosync"_s))
            return failure(ErrorKind::Refused,
                           Message::tr("This training cluster is already set up. To practise the "
                                       "setup, run “binome-lab up --bare”."));
        spec.trainingRoots.insert(machine.name, machine.rootPrefix);
    }
    return {};
}
} // namespace

QString SettingValues::operator[](const Setting &setting) const
{
    return given.value(QString::fromLatin1(setting.key), QString::fromLatin1(setting.defaultValue));
}

QList<NodeName> SetupSpec::machines() const
{
    QList<NodeName> names = nodeNames();
    if (!quorumServer.isEmpty())
        names << quorumServer;
    return names;
}

Expected<SetupSpec> setupSpecOf(const ClusterProfile &profile)
{
    SetupSpec spec;
    spec.profile = profile;
    JsonObjectReader reader = setupReader(profile.unknown, {});
    const QString derivedName
        = QString(profile.name).replace(QRegularExpression(u"[^A-Za-z0-9]"_s), u"-"_s);
    spec.clusterName = reader.text(u"clusterName"_s, derivedName);
    if (spec.clusterName != derivedName
        && !matchesEntireText(spec.clusterName, u"\\w[\\w-]{0,63}"_s))
        reader.fail(u"clusterName"_s,
                    Message::tr("“%1” may contain only letters, digits and hyphens."));
    spec.ipmiCipher = reader.integer(u"ipmiCipher"_s, spec.ipmiCipher, 1, 17);
    spec.platform = reader.text(u"platform"_s, {});
    QStringList platforms;
    for (const Platform &platform : allPlatforms())
        platforms << QString::fromLatin1(platform.id);
    if (!spec.platform.isEmpty() && !platforms.contains(spec.platform))
        reader.fail(u"platform"_s,
                    Message::tr("“%1” must be one of: %2.", {platforms.join(u", "_s)}));
    spec.settings = readSettings(reader, SettingScope::Cluster);
    const Expected<void> read
        = finishReading(reader).and_then([&] { return readMachines(profile, spec); }).and_then([&] {
              return readTrainingRoots(profile, spec);
          });
    if (!read)
        return tl::unexpected(read.error());
    if (spec.isTraining())
        spec.platform = u"pve3"_s; // the only simulated platform
    if (spec.nodes.size() != 2 || profile.machines.size() > 3)
        return failure(ErrorKind::Refused,
                       Message::tr("Setup requires two nodes and at most one quorum server."));
    if (spec.nodes[0].replicationAddress.isEmpty() != spec.nodes[1].replicationAddress.isEmpty())
        return failure(ErrorKind::ParseFailed,
                       Message::tr("The replication link requires an address on both nodes."));
    return spec;
}

QString setupValue(const QJsonObject &owner, const QString &key)
{
    return owner[u"setup"][key].toVariant().toString();
}

void setSetupValue(QJsonObject &owner, const QString &key, const QJsonValue &value)
{
    QJsonObject setup = owner.take(u"setup").toObject();
    if (value.toVariant().toString().isEmpty())
        setup.remove(key);
    else
        setup[key] = value;
    if (!setup.isEmpty())
        owner[u"setup"] = setup;
}

void setQuorumServer(ClusterProfile &profile, const QString &written)
{
    QList<ProfileMachine> &machines = profile.machines;
    const auto isServer = [](const ProfileMachine &machine) {
        return machine.kind == ProfileMachineKind::QuorumServer;
    };
    if (written.isEmpty()) {
        machines.removeIf(isServer);
        return;
    }
    if (std::ranges::none_of(machines, isServer)) {
        const ProfileMachine node = machines.value(0);
        machines << ProfileMachine{.name = NodeName(u"quorum"_s),
                                   .kind = ProfileMachineKind::QuorumServer,
                                   .identityFile = node.identityFile,
                                   .knownHostsFile = node.knownHostsFile,
                                   .jumpHost = node.jumpHost,
                                   .sshAlias = node.sshAlias};
    }
    ProfileMachine &server = *std::ranges::find_if(machines, isServer);
    const WrittenAddress address = parseWrittenAddress(written);
    // The stored address belonged to the previous server.
    if (server.address != address.host)
        setSetupValue(server.unknown, u"clusterAddress"_s, {});
    server.address = address.host;
    server.port = address.port.value_or(22);
    server.user = address.user.isEmpty() ? u"root"_s : address.user;
    server.elevation = server.user == u"root" ? Elevation::None : Elevation::Sudo;
}

ClusterProfile exportedSetup(ClusterProfile profile)
{
    profile.acceptedRisks.clear();
    setSetupValue(profile.unknown, u"watcherPackage"_s, {});
    for (ProfileMachine &machine : profile.machines) {
        machine.identityFile.clear();
        machine.knownHostsFile.clear();
        setSetupValue(machine.unknown, u"bmcGuid"_s, {});
        setSetupValue(machine.unknown, QString::fromLatin1(newDiskSetting().key), {});
    }
    return profile;
}
} // namespace Core
