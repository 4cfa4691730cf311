// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/addcluster.h"

#include "core/config/profilefile.h"
#include "core/config/writtenaddress.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/session/clusterfinder.h"
#include "core/transport/loginrefusal.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr Option identityOption{"--identity", "FILE",
                                QT_TRANSLATE_NOOP("Core", "Log in with this private key.")};
constexpr Option legacyAlgorithmsOption{
    "--legacy-algorithms", "",
    QT_TRANSLATE_NOOP("Core", "Allow the SSH algorithms of old servers, such as Proxmox VE 3.")};
constexpr Option roleOption{
    "--role", "ROLE",
    QT_TRANSLATE_NOOP("Core", "observer (the default), operator or administrator."),
    OptionKind::Plain, "observer|operator|administrator"};

Expected<Discovery> discover(const ProfileMachine &first, const QStringList &hostKeys)
{
    ClusterFinder finder;
    Expected<Discovery> result;
    QObject::connect(&finder, &ClusterFinder::hostKeyAsked, &finder,
                     [&](const HostKeyQuestion &question) {
                         finder.answerHostKey(question.id, acceptsHostKey(question, hostKeys));
                     });
    QObject::connect(&finder, &ClusterFinder::secretAsked, &finder,
                     [&](const SecretQuestion &question) {
                         reportDeclinedSecret(question);
                         finder.answerSecret(question.id, {}, false);
                     });
    QObject::connect(&finder, &ClusterFinder::found, &finder,
                     [&](const Expected<Discovery> &found) {
                         result = found;
                         QCoreApplication::exit();
                     });
    finder.start(first);
    QCoreApplication::exec();
    return result;
}

int reportFailedDiscovery(const Error &error)
{
    printErrorLine(error.what);
    if (advisesLegacyAlgorithms(error.what))
        printErrorLine(Message::tr("To allow legacy algorithms, add %1",
                                   {QString::fromLatin1(legacyAlgorithmsOption.name)}));
    return error.kind == ErrorKind::Unreachable ? CannotReach : NotAllowed;
}

// `login` has the settings that the options give to every machine.
// Returns an exit code if the machines cannot be read. Several addresses are taken as the nodes of
// a new cluster.
std::variant<ClusterProfile, int> profileFromMachines(const QStringList &addresses,
                                                      const ProfileMachine &login,
                                                      const QStringList &hostKeys)
{
    ClusterProfile profile;
    for (const QString &text : addresses) {
        const WrittenAddress written = parseWrittenAddress(text);
        ProfileMachine first{.name = NodeName(u"node"_s),
                             .address = written.host,
                             .port = written.port.value_or(22),
                             .user = written.user.isEmpty() ? u"root"_s : written.user,
                             .identityFile = login.identityFile,
                             .legacyAlgorithms = login.legacyAlgorithms};
        first.elevation = first.user == u"root" ? Elevation::None : Elevation::Sudo;
        if (profileValidationError({.name = u"new"_s, .machines = {first}}))
            return wrongUsage(Message::tr("“%1” is not an address or a host name.", {text}),
                              "cluster");
        first.name = NodeName(written.host);
        const Expected<Discovery> found = discover(first, hostKeys);
        if (!found)
            return reportFailedDiscovery(found.error());
        if (found->isBare != (addresses.size() == 2))
            return ended(
                NotAllowed,
                found->isBare
                    ? Message::tr("%1 is not in a cluster; give the addresses of both "
                                  "servers to set one up",
                                  {text})
                    : Message::tr("%1 is already in a cluster; give only that address", {text}));
        for (const Message &note : found->notes)
            printErrorLine(note);
        profile.machines << found->profile.machines;
    }
    return profile;
}

// Saves each unknown host key that has one of the fingerprints. Returns the exit code.
int trustMachines(const ClusterProfile &profile, const QStringList &fingerprints)
{
    OneCluster cluster(withoutBmcs(profile), readOnlyWaitLimit, false, fingerprints);
    cluster.omitConnectionErrors();
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [] { QCoreApplication::exit(); });
    QCoreApplication::exec();
    int code = Done;
    const SnapshotPtr snapshot = cluster.session().store().current();
    for (const Machine &machine : snapshot->machines) {
        if (machine.contact.state == ContactState::Connected) {
            printMessage(Message::tr("%1: connected", {machine.name.text()}));
            continue;
        }
        if (const std::optional<Error> &error = machine.contact.error)
            printErrorLine(Message::tr("%1 is not connected: %2",
                                       {machine.name.text(), MessageList{error->what}}));
        else
            printErrorLine(Message::tr("%1 is not connected", {machine.name.text()}));
        if (code != NotAllowed)
            code = machine.contact.state == ContactState::Refused ? NotAllowed : CannotReach;
    }
    return code;
}
} // namespace

namespace
{
int runAdd(const CommandLine &line)
{
    const QStringList addresses = line.arguments("ADDRESS");
    const QStringList hostKeys = line.values(hostKeyOption);
    if (const std::optional<int> wrong = checkFingerprints(hostKeys, "cluster"))
        return *wrong;
    const std::optional<QString> identity = line.value(identityOption);
    const std::optional<QString> role = line.value(roleOption);
    const QStringList roles{u"observer"_s, u"operator"_s, u"administrator"_s};
    if (!roles.contains(role.value_or(roles.first())))
        return wrongUsage(Message::tr("%1 is one of: %2", {u"ROLE"_s, roles.join(u", "_s)}),
                          "cluster");
    const QString name = line.argument("CLUSTER");
    if (QFileInfo::exists(profilePath(name)))
        return ended(NotAllowed, Message::tr("A cluster named %1 already exists.", {name}));
    const ProfileMachine login{.identityFile
                               = identity ? QFileInfo(*identity).absoluteFilePath() : QString(),
                               .legacyAlgorithms = line.has(legacyAlgorithmsOption)};
    std::variant<ClusterProfile, int> found = profileFromMachines(addresses, login, hostKeys);
    if (const int *failed = std::get_if<int>(&found))
        return *failed;
    auto &profile = std::get<ClusterProfile>(found);
    profile.name = name;
    profile.role = UserRole(roles.indexOf(role.value_or(roles.first())));
    if (const Expected<void> saved = saveProfile(profile, profilePath(name)); !saved)
        return ended(BadInput, saved.error().what);
    printMessage(Message::tr("Cluster %1 was saved to %2", {name, profilePath(name)}));
    // Discovery logs in to the given addresses only. The cluster is added even if the others fail.
    if (!hostKeys.isEmpty() && profile.machines.size() > addresses.size())
        trustMachines(profile, hostKeys);
    return Done;
}

int runTrust(const CommandLine &line)
{
    const QStringList fingerprints = line.arguments("FINGERPRINT");
    if (const std::optional<int> wrong = checkFingerprints(fingerprints, "cluster"))
        return *wrong;
    const std::variant<ClusterProfile, int> loaded
        = loadProfileOrExitCode(line.argument("CLUSTER"), "cluster");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    return trustMachines(std::get<ClusterProfile>(loaded), fingerprints);
}
} // namespace

std::optional<int> checkFingerprints(const QStringList &fingerprints, const char *commandName)
{
    static const QRegularExpression sha256(u"^SHA256:[A-Za-z0-9+/]{43}$"_s);
    for (const QString &fingerprint : fingerprints) {
        if (!sha256.match(fingerprint).hasMatch())
            return wrongUsage(
                Message::tr("%1 is not a SHA256 fingerprint as printed by ssh-keygen -l",
                            {fingerprint}),
                commandName);
    }
    return std::nullopt;
}

QList<Form> addClusterForms()
{
    const QList<Option> options{identityOption, hostKeyOption, legacyAlgorithmsOption, roleOption};
    return {{"CLUSTER add ADDRESS",
             QT_TRANSLATE_NOOP("Core", "Discover and save the cluster of that node."),
             options,
             runAdd,
             {"add CLUSTER ADDRESS"}},
            {"CLUSTER add ADDRESS ADDRESS",
             QT_TRANSLATE_NOOP("Core", "Save two new servers for the setup command."),
             options,
             runAdd,
             {"add CLUSTER ADDRESS ADDRESS"}},
            {"CLUSTER trust FINGERPRINT...",
             QT_TRANSLATE_NOOP("Core",
                               "Save the unknown host key of each machine that has one of these "
                               "SHA256 fingerprints. A changed host key is never accepted."),
             QList<Option>{},
             runTrust,
             {"trust CLUSTER FINGERPRINT..."}}};
}
} // namespace Ctl
