// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/clusterprofile.h"

#include "core/base/nearmiss.h"
#include "core/config/jsonfile.h"
#include "core/config/jsonobjectreader.h"
#include "core/config/writtenaddress.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>

namespace Core
{
namespace
{
constexpr int formatVersion = 1;
constexpr qsizetype maxProfileMachines = 100;
const QStringList kinds{QStringLiteral("node"), QStringLiteral("quorumServer")};
const QStringList roles{QStringLiteral("observer"), QStringLiteral("operator"),
                        QStringLiteral("administrator")};
const std::pair<QString, QString ProfileMachine::*> optionalTexts[]{
    {QStringLiteral("identityFile"), &ProfileMachine::identityFile},
    {QStringLiteral("knownHostsFile"), &ProfileMachine::knownHostsFile},
    {QStringLiteral("rootPrefix"), &ProfileMachine::rootPrefix},
    {QStringLiteral("jumpHost"), &ProfileMachine::jumpHost},
    {QStringLiteral("sshAlias"), &ProfileMachine::sshAlias},
    {QStringLiteral("sshAliasAddress"), &ProfileMachine::sshAliasAddress},
    {QStringLiteral("bmc"), &ProfileMachine::bmc},
    {QStringLiteral("supply"), &ProfileMachine::supply},
    {QStringLiteral("switch"), &ProfileMachine::networkSwitch},
    {QStringLiteral("bmcSupply"), &ProfileMachine::bmcSupply},
    {QStringLiteral("bmcSwitch"), &ProfileMachine::bmcSwitch},
};
const QStringList elevations{QStringLiteral("none"), QStringLiteral("sudo")};

// Accepts a host name, an address or a login, but nothing that an option parser or a shell could
// misinterpret.
bool isPlainWord(const QString &text)
{
    static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9_\\[][A-Za-z0-9._:%\\]-]*$"));
    return text.size() <= 255 && plain.match(text).hasMatch();
}

bool isMachineName(const QString &text)
{
    static const QRegularExpression name(QStringLiteral("^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$"));
    return name.match(text).hasMatch();
}

// Directory services put a domain into logins: "DOMAIN\\user", "user@domain".
bool isLogin(const QString &text)
{
    static const QRegularExpression login(
        QStringLiteral("^[A-Za-z0-9_][A-Za-z0-9._@+\\\\-]{0,254}$"));
    return login.match(text).hasMatch();
}

// "user@host:port", user and port optional; also the name of a machine of the profile.
bool isJumpAddress(const QString &text)
{
    const WrittenAddress written = parseWrittenAddress(text);
    return (written.user.isEmpty() || isLogin(written.user)) && isPlainWord(written.host);
}

// "login@address:port", the port optional.
bool isBmcAddress(const QString &text)
{
    const WrittenAddress written = parseWrittenAddress(text);
    return isLogin(written.user) && isPlainWord(written.host);
}

QString machineKeyPrefix(qsizetype index)
{
    return QStringLiteral("machines[%1].").arg(index);
}

void checkMachine(const ProfileMachine &machine, JsonObjectReader &reader)
{
    if (!isMachineName(machine.name.text()))
        reader.fail(QStringLiteral("name"), Message::tr("“%1” is not a machine name."));
    if (!isPlainWord(machine.address))
        reader.fail(QStringLiteral("address"),
                    Message::tr("“%1” is not an address or a host name."));
    if (!isLogin(machine.user))
        reader.fail(QStringLiteral("user"), Message::tr("“%1” is not a valid login."));
    if (!machine.rootPrefix.isEmpty() && !machine.rootPrefix.startsWith(u'/'))
        reader.fail(QStringLiteral("rootPrefix"),
                    Message::tr("“%1” must be empty or an absolute path."));
    if (!machine.jumpHost.isEmpty() && !isJumpAddress(machine.jumpHost))
        reader.fail(QStringLiteral("jumpHost"),
                    Message::tr("“%1” is neither a machine nor user@host:port."));
    if (!machine.bmc.isEmpty() && !isBmcAddress(machine.bmc))
        reader.fail(QStringLiteral("bmc"),
                    Message::tr("“%1” is not the login and address of a BMC."));
}

bool namesJumpHost(const QString &key, const QJsonValue &value)
{
    const QString text = value.toString().trimmed();
    const bool isUnset
        = value.isNull() || !value.toBool(true) || (value.isString() && text.isEmpty());
    const bool isWebAddress = text.startsWith(u"http://") || text.startsWith(u"https://");
    return !isUnset && !isWebAddress && resemblesJumpHost(key);
}

// The path of a key that resembles "jumpHost", in the object or one level below. Empty if none.
QString strayJumpHostKey(const QJsonObject &object)
{
    for (const QString &key : object.keys()) {
        if (namesJumpHost(key, object.value(key)))
            return key;
        const QJsonObject nested = object.value(key).toObject();
        for (const QString &inner : nested.keys()) {
            // Users keep notes in such objects, and a machine may be called "bastion".
            const bool isNote = !key.startsWith(u"ssh", Qt::CaseInsensitive)
                && nested.value(inner).toString().trimmed().contains(u' ');
            if (!isNote && namesJumpHost(inner, nested.value(inner)))
                return key + u'.' + inner;
        }
    }
    return {};
}

// Unlike other unknown keys, this one cannot be ignored: Binôme would bypass the jump host.
Expected<void> checkNoStrayJumpHost(const JsonObjectReader &reader, const QString &machineKeyPrefix)
{
    const QString key = strayJumpHostKey(reader.rest());
    if (key.isEmpty())
        return {};
    return failure(ErrorKind::Refused,
                   Message::tr("Unknown key “%1”. Write “jumpHost” in each machine that "
                               "needs one, or remove this key to connect directly.",
                               {machineKeyPrefix + key.left(80)}),
                   {}, {.key = machineKeyPrefix + key});
}

Expected<ProfileMachine> machineFrom(const QJsonValue &value, qsizetype index,
                                     QList<Error> &warnings)
{
    JsonObjectReader reader(value.toObject(), machineKeyPrefix(index));
    ProfileMachine machine;
    machine.name = NodeName(reader.requiredText(QStringLiteral("name")));
    machine.kind = ProfileMachineKind(reader.word(QStringLiteral("kind"), kinds, 0));
    machine.address = reader.requiredText(QStringLiteral("address"));
    machine.port = reader.integer(QStringLiteral("port"), machine.port, 1, 65535);
    machine.user = reader.text(QStringLiteral("user"), machine.user);
    machine.elevation = Elevation(reader.word(QStringLiteral("elevation"), elevations, 0));
    machine.legacyAlgorithms = reader.flag(QStringLiteral("legacyAlgorithms"), false);
    for (const auto &[key, text] : optionalTexts)
        machine.*text = reader.text(key, {});
    machine.unknown = reader.rest();
    reader.allow(QStringLiteral("setup"));
    warnings << reader.unknownKeyWarnings();
    checkMachine(machine, reader);
    if (reader.failed())
        return tl::unexpected(reader.error());
    if (!machine.jumpHost.isEmpty())
        return machine;
    return checkNoStrayJumpHost(reader, machineKeyPrefix(index)).map([&machine] {
        return machine;
    });
}

Expected<QList<ProfileMachine>> machinesFrom(const QJsonArray &array, QList<Error> &warnings)
{
    if (array.size() > maxProfileMachines)
        return failure(
            ErrorKind::ParseFailed,
            Message::tr("A profile can have at most %1 machines.", {qint64(maxProfileMachines)}),
            {}, {.key = QStringLiteral("machines")});
    QList<ProfileMachine> machines;
    for (qsizetype i = 0; i < array.size(); ++i) {
        const Expected<ProfileMachine> machine = machineFrom(array.at(i), i, warnings);
        if (!machine)
            return tl::unexpected(machine.error());
        machines.append(*machine);
    }
    return machines;
}

// A chain of jump hosts must not form a loop.
bool hasJumpHostLoop(const QList<ProfileMachine> &machines, const ProfileMachine &from)
{
    const ProfileMachine *at = &from;
    for (qsizetype hops = 0; at && !at->jumpHost.isEmpty(); ++hops) {
        if (hops > machines.size())
            return true;
        at = findMachineByName(machines, at->jumpHost);
    }
    return false;
}

void checkMachineSet(const QList<ProfileMachine> &machines, JsonObjectReader &reader)
{
    QSet<NodeName> names;
    for (qsizetype i = 0; i < machines.size(); ++i) {
        if (names.contains(machines.at(i).name))
            reader.fail(machineKeyPrefix(i) + QStringLiteral("name"),
                        Message::tr("“%1” duplicates the name of another machine."));
        names.insert(machines.at(i).name);
        if (hasJumpHostLoop(machines, machines.at(i)))
            reader.fail(machineKeyPrefix(i) + QStringLiteral("jumpHost"),
                        Message::tr("“%1” creates a loop of jump hosts."));
    }
}

void checkWatcher(const ClusterProfile &profile, JsonObjectReader &reader)
{
    if (!profile.watcher.isEmpty() && !isJumpAddress(profile.watcher))
        reader.fail(QStringLiteral("watcher"),
                    Message::tr("“%1” is neither a machine nor user@host:port."));
    if (!profile.watcherData.isEmpty() && !profile.watcherData.startsWith(u'/'))
        reader.fail(QStringLiteral("watcherData"),
                    Message::tr("“%1” must be empty or an absolute path."));
}

Expected<void> checkVersion(JsonObjectReader &reader)
{
    const int version
        = reader.integer(QStringLiteral("formatVersion"), 0, 1, std::numeric_limits<int>::max());
    if (version == 0)
        reader.fail(QStringLiteral("formatVersion"),
                    Message::tr("“%1” is missing. Add it with the value 1."));
    if (version > formatVersion)
        return failure(ErrorKind::Refused,
                       Message::tr("This profile was written by a newer release."),
                       QStringLiteral("formatVersion %1").arg(version));
    return {};
}

Expected<ClusterProfile> profileFrom(const QJsonObject &object, QList<Error> &warnings)
{
    JsonObjectReader reader(object, {});
    if (const Expected<void> version = checkVersion(reader); !version)
        return tl::unexpected(version.error());
    ClusterProfile profile;
    profile.name = reader.requiredText(QStringLiteral("name"));
    if (profile.name.size() > 64 || profile.name != profile.name.trimmed())
        reader.fail(
            QStringLiteral("name"),
            Message::tr("“%1” is longer than 64 characters, or starts or ends with a space."));
    profile.ipmiFromWorkstation = reader.flag(QStringLiteral("ipmiFromWorkstation"), true);
    profile.role = UserRole(reader.word(QStringLiteral("role"), roles, 0));
    profile.acceptedRisks = reader.texts(QStringLiteral("acceptedRisks"));
    profile.watcher = reader.text(QStringLiteral("watcher"), {});
    profile.watcherData = reader.text(QStringLiteral("watcherData"), {});
    checkWatcher(profile, reader);
    const Expected<QList<ProfileMachine>> machines
        = machinesFrom(reader.requiredArray(QStringLiteral("machines")), warnings);
    reader.allow(QStringLiteral("setup"));
    reader.allow(QStringLiteral("$schema"));
    warnings = reader.unknownKeyWarnings() + warnings;
    if (machines)
        checkMachineSet(*machines, reader);
    if (reader.failed())
        return tl::unexpected(reader.error());
    if (!machines)
        return tl::unexpected(machines.error());
    profile.machines = *machines;
    profile.unknown = reader.rest();
    return checkNoStrayJumpHost(reader, {}).map([&profile] { return profile; });
}

// An absent key and its default are the same, so defaults are not written.
QJsonObject toObject(const ProfileMachine &machine)
{
    const ProfileMachine absent;
    QJsonObject object = machine.unknown;
    object[QStringLiteral("name")] = machine.name.text();
    object[QStringLiteral("kind")] = kinds.at(int(machine.kind));
    object[QStringLiteral("address")] = machine.address;
    object[QStringLiteral("port")] = machine.port;
    object[QStringLiteral("user")] = machine.user;
    for (const auto &[key, text] : optionalTexts) {
        if (!(machine.*text).isEmpty())
            object[key] = machine.*text;
    }
    if (machine.elevation != absent.elevation)
        object[QStringLiteral("elevation")] = elevations.at(int(machine.elevation));
    if (machine.legacyAlgorithms)
        object[QStringLiteral("legacyAlgorithms")] = true;
    return object;
}
} // namespace

const ProfileMachine *findMachineByName(const QList<ProfileMachine> &machines, const QString &name)
{
    const auto found
        = std::find_if(machines.begin(), machines.end(),
                       [&name](const ProfileMachine &m) { return m.name.text() == name; });
    return found == machines.end() ? nullptr : &*found;
}

Expected<CheckedProfile> checkProfile(const QByteArray &json)
{
    const Expected<JsonFile> file = JsonFile::parse(json);
    if (!file)
        return tl::unexpected(file.error());
    QList<Error> unknownKeys;
    const Expected<ClusterProfile> profile = profileFrom(file->root(), unknownKeys);
    if (!profile)
        return tl::unexpected(file->withKeyPosition(withMisspeltKey(profile.error(), unknownKeys)));
    CheckedProfile checked{*profile, file->warnings()};
    for (const Error &warning : std::as_const(unknownKeys))
        checked.warnings << file->withKeyPosition(warning).what;
    return checked;
}

Expected<ClusterProfile> profileFromJson(const QByteArray &json)
{
    return checkProfile(json).map(&CheckedProfile::profile);
}

QByteArray toJson(const ClusterProfile &profile)
{
    QJsonArray machines;
    for (const ProfileMachine &machine : profile.machines)
        machines.append(toObject(machine));
    QJsonObject object = profile.unknown;
    object[QStringLiteral("formatVersion")] = formatVersion;
    object[QStringLiteral("name")] = profile.name;
    object[QStringLiteral("ipmiFromWorkstation")] = profile.ipmiFromWorkstation;
    if (profile.role != UserRole::Viewer)
        object[QStringLiteral("role")] = roles.at(int(profile.role));
    if (!profile.acceptedRisks.isEmpty())
        object[QStringLiteral("acceptedRisks")] = QJsonArray::fromStringList(profile.acceptedRisks);
    if (!profile.watcher.isEmpty())
        object[QStringLiteral("watcher")] = profile.watcher;
    if (!profile.watcherData.isEmpty())
        object[QStringLiteral("watcherData")] = profile.watcherData;
    object[QStringLiteral("machines")] = machines;
    return QJsonDocument(object).toJson();
}

// An error names its key as "machines[1].address".
std::optional<ProfileFault> profileValidationError(const ClusterProfile &profile)
{
    const auto readBack = profileFromJson(toJson(profile));
    if (readBack)
        return std::nullopt;
    static const QRegularExpression machineKey(QStringLiteral("^machines\\[(\\d+)\\]\\.(.+)$"));
    ProfileFault fault;
    const ErrorPosition position = readBack.error().position.value_or(ErrorPosition());
    fault.why = position.problem;
    fault.key = position.key;
    if (const auto match = machineKey.match(fault.key); match.hasMatch()) {
        fault.machine = match.captured(1).toInt();
        fault.key = match.captured(2);
    }
    return fault;
}
} // namespace Core
