// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/clustercommand.h"

#include "core/base/terminal.h"
#include "core/base/whendone.h"
#include "core/config/profilefile.h"
#include "core/config/settings.h"
#include "core/ctl/actionoptions.h"
#include "core/ctl/commands/addcluster.h"
#include "core/ctl/commands/powerfailure.h"
#include "core/ctl/commands/verbs.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/output/texttable.h"
#include "core/session/secretkeys.h"

#include <QEventLoop>
#include <QFileInfo>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr const char *clusterCommand = "cluster";
constexpr std::array savedRoleWords{"observer", "operator", "administrator"};
static_assert(savedRoleWords.size() == size_t(UserRole::Administrator) + 1);

void writeSavedCluster(JsonWriter &json, const LoadedProfile &saved)
{
    const auto writeMachine = [](JsonWriter &to, const ProfileMachine &machine) {
        to.object(
            {{"name", machine.name},
             {"kind", machine.kind == ProfileMachineKind::Node ? u"node"_s : u"quorumServer"_s},
             {"address", machine.address},
             {"port", machine.port},
             {"user", machine.user}});
    };
    json.object({{"name", saved.profile.name},
                 {"file", saved.path},
                 {"role", stateKeyword(savedRoleWords, saved.profile.role)},
                 {"machines", listOf(saved.profile.machines, writeMachine)}});
}

void printSavedClusters(const QList<LoadedProfile> &clusters, bool json)
{
    if (json) {
        JsonWriter document;
        document.object(
            {{"format", "clusters"}, {"clusters", listOf(clusters, writeSavedCluster)}});
        return writeToTerminal(stdout, document.document());
    }
    QList<QStringList> rows{renderedRow({Message::tr("Cluster"), Message::tr("Role"),
                                         Message::tr("Machine"), Message::tr("Address")})};
    for (const LoadedProfile &saved : clusters) {
        QStringList start{saved.profile.name, stateKeyword(savedRoleWords, saved.profile.role)};
        for (const ProfileMachine &machine : saved.profile.machines) {
            rows << start + QStringList{machine.name.text(), machine.address};
            start.fill({});
        }
    }
    if (!clusters.isEmpty())
        printToStdout(textTable(rows));
}

int listSavedClusters(const CommandLine &line)
{
    const QStringList files = profileFiles();
    QList<LoadedProfile> clusters;
    for (const QString &file : files) {
        if (const Expected<LoadedProfile> loaded = loadCluster(file))
            clusters << *loaded;
        else
            printErrorLine(loaded.error().what);
    }
    printSavedClusters(clusters, line.has(jsonOption));
    if (files.isEmpty() && !line.has(jsonOption))
        printMessage(Message::tr(
            "No cluster is saved. To add one, run: binomectl cluster NAME add ADDRESS"));
    return clusters.size() == files.size() ? Done : BadInput;
}

int showSavedCluster(const CommandLine &line)
{
    const QString cluster = line.argument("CLUSTER");
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(cluster, clusterCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    printSavedClusters({{std::get<ClusterProfile>(profile), profileFileOf(cluster), {}}},
                       line.has(jsonOption));
    return Done;
}

// Waits for each removal, which would otherwise be lost when the program exits.
class AwaitedKeychain final : public SecretStore
{
public:
    QFuture<Expected<std::optional<QString>>> read(const SecretKey &key) override
    {
        return m_keychain.read(key);
    }
    QFuture<Expected<void>> write(const SecretKey &key, const QString &secret) override
    {
        return m_keychain.write(key, secret);
    }
    QFuture<Expected<void>> remove(const SecretKey &key) override
    {
        const QFuture<Expected<void>> removal = m_keychain.remove(key);
        QEventLoop loop;
        whenDone(removal, &loop, [&](const Expected<void> &result) {
            if (!result)
                m_error = result.error();
            loop.quit();
        });
        loop.exec();
        return removal;
    }
    const std::optional<Error> &error() const { return m_error; }

private:
    KeychainStore m_keychain;
    std::optional<Error> m_error;
};

// Returns an exit code unless the user confirms.
std::optional<int> confirmClusterRemoval(const QString &name, const CommandLine &line)
{
    printMessage(Message::tr(
        "Removing %1 deletes its connection settings and saved passwords from this computer. The "
        "audit log, incidents, graphs, recordings, configuration versions and accepted host keys "
        "are kept. The cluster itself is not changed.",
        {name}));
    QStringList typed = line.values(confirmOption);
    if (typed.isEmpty() && line.has(yesOption))
        return ended(NotAllowed,
                     Message::tr("This action requires a typed confirmation, so --yes is not "
                                 "enough. Add --confirm \"%1\"",
                                 {name}));
    if (typed.isEmpty()) {
        writeToTerminal(stderr,
                        printable(rendered(Message::tr("Type %1 to confirm:", {name})) + u' '));
        typed << readTerminalLine(stdin);
    }
    if (typed.contains(name))
        return std::nullopt;
    return ended(line.has(confirmOption) ? NotAllowed : Interrupted,
                 Message::tr("The name does not match, so %1 was not removed", {name}));
}

int removeSavedCluster(const CommandLine &line)
{
    const QString name = line.argument("CLUSTER");
    const QString file = profilePath(name);
    if (!QFileInfo(file).isFile())
        return wrongUsage(Message::tr("no saved cluster is named %1", {name}), clusterCommand);
    if (const std::optional<int> declined = confirmClusterRemoval(name, line))
        return *declined;
    const Expected<LoadedProfile> loaded = loadProfile(file); // a damaged one can be removed too
    if (const Expected<void> removed = removeProfile(file); !removed)
        return ended(NotWell, removed.error().what);
    AwaitedKeychain keychain;
    if (loaded)
        forgetPasswords(loaded->profile, keychain);
    if (const std::optional<Error> error = loaded ? keychain.error() : loaded.error())
        printErrorLine(Message::tr("Any saved passwords remain in the keychain. %1",
                                   {MessageList{error->what}}));
    Settings(settingsPath()).forgetProfile(name);
    printMessage(Message::tr("Cluster %1 was removed.", {name}));
    return Done;
}

QList<Form> clusterForms()
{
    QList<Form> forms{
        {"[list]",
         QT_TRANSLATE_NOOP("Core", "List the saved clusters."),
         QList<Option>{jsonOption},
         listSavedClusters,
         {"clusters", "list"}},
        {"CLUSTER",
         QT_TRANSLATE_NOOP("Core", "List the machines of a cluster, without connecting."),
         QList<Option>{jsonOption}, showSavedCluster}};
    forms << addClusterForms();
    forms << Form{"CLUSTER remove",
                  QT_TRANSLATE_NOOP("Core",
                                    "Remove a saved cluster and its passwords from this computer. "
                                    "Its audit log and history are kept."),
                  QList<Option>{yesOption, confirmOption}, removeSavedCluster}
          << verbForm(VerbKind::StopBoth,
                      QT_TRANSLATE_NOOP("Core", "Stop the guests and both nodes, NODE first."))
          << verbForm(VerbKind::ColdStart,
                      QT_TRANSLATE_NOOP("Core",
                                        "Power on both nodes. NODE, which stopped last, is first."))
          << powerFailureForm();
    return forms;
}
} // namespace

Subcommand clusterSubcommand()
{
    const QList<Form> forms = clusterForms();
    QList<Option> options;
    for (const Form &form : forms) {
        for (const Option &option : form.only.value_or(QList<Option>())) {
            if (!optionNamed(QString::fromLatin1(option.name), options))
                options << option;
        }
    }
    return {
        .name = clusterCommand,
        .summary = QT_TRANSLATE_NOOP(
            "Core",
            "list, add and remove clusters; stop or start both nodes; shut down on battery"),
        .manual = "binomectl-cluster",
        .forms = forms,
        .options = options,
        .notes = QT_TRANSLATE_NOOP(
            "Core", "ADDRESS is [user@]host[:port]. The host may be an alias from ~/.ssh/config."),
        .example = "cluster production add root@10.0.0.11 --role operator"};
}
} // namespace Ctl
