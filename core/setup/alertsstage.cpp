// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/alertsstage.h"

#include "core/action/steps/steps.h"
#include "core/action/steps/testedstep.h"
#include "core/base/nodescript.h"
#include "core/setup/monitorstage.h"
#include "core/setup/platform.h"
#include "core/setup/setupsteps.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QLocale>
#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int oldestWatcherSystemd = 251; // the first release that loads a folder of credentials
constexpr qint64 largestWatcherPackage = 64LL << 20;
constexpr auto authorizeScript
    = R"(grep -qsF "$2" "$1" || printf '\n%s\n' "$2" >>"$1"; chmod "$3" "$1" 2>/dev/null; grep -qF "$2" "$1")";

Setting watcherPackageSetting()
{
    return {.key = "watcherPackage",
            .label = Message::tr("Package to install or upgrade"),
            .example = "binome-cli.deb",
            .localFiles = "*.deb"};
}

bool hasReadOnlyLogin(const SetupState &state)
{
    return stageNamed(u"monitor-login"_s, platformOf(state)) != nullptr;
}

WatcherState watcherStateOf(const SetupState &state)
{
    return state.watcher ? state.watcher->value_or(WatcherState()) : WatcherState();
}

// Omits everything specific to this workstation, and the BMCs, whose passwords the watcher lacks.
ClusterProfile profileForWatcher(const SetupState &state)
{
    ClusterProfile profile = state.spec.profile;
    profile.unknown = {};
    profile.machines.removeIf([&state](const ProfileMachine &candidate) {
        return !state.surveys.contains(candidate.name);
    });
    for (ProfileMachine &machine : profile.machines) {
        machine.user = hasReadOnlyLogin(state) ? u"binome-monitor"_s : u"root"_s;
        machine.elevation = Elevation::None;
        machine.identityFile = machine.knownHostsFile = machine.sshAlias = machine.jumpHost
            = machine.bmc = QString();
        machine.sshAliasAddress.clear();
        machine.unknown = {};
    }
    return profile;
}

Step installWatcherStep(const NodeName &machine, const QString &package)
{
    Step step = stepWithStateTests(
        installationInfo(
            Message::tr("Install %1 on %2", {QFileInfo(package).fileName(), machine.text()}),
            10min),
        {{machine, watcherCommand({u"install"_s})}},
        {{machine, commandLine({u"binomectl"_s, u"--version"_s}),
          Message::tr("binomectl does not start on %1.", {machine.text()})}});
    step.execute = [machine, package](Shell &shell) -> Expected<void> {
        QFile file(package);
        if (!QFileInfo(package).isFile() || file.size() > largestWatcherPackage
            || !file.open(QIODevice::ReadOnly))
            return refused(Message::tr("%1 must be a readable file of %2 at most",
                                       {package, Bytes{largestWatcherPackage}}));
        Command install = detachedCommand(watcherCommand({u"install"_s}));
        install.input = file.readAll();
        return runExpectingSuccess(shell, machine, install);
    };
    return step;
}

// Only the public key is copied from the watcher's machine.
Step authorizeWatcherStep(const SetupState &state, const NodeName &machine)
{
    const bool isReadOnly = hasReadOnlyLogin(state);
    const auto authorize = [isReadOnly](const QString &key) {
        if (isReadOnly)
            return visibleScript(
                authorizeScript,
                {u"/var/lib/binome-monitor/.ssh/watcher_keys"_s, u"restrict "_s + key, u"644"_s});
        return visibleScript(authorizeScript,
                             {u"/root/.ssh/authorized_keys"_s,
                              u"no-port-forwarding,no-agent-forwarding,no-pty "_s + key, u"600"_s});
    };
    const MachineCommand create{
        state.spec.watcher(),
        watcherCommand({u"key"_s, watcherFileName(state.spec.profile.name, u"key"_s)})};
    Step step = stepWithStateTests(
        {.title = Message::tr("Authorize the watcher's SSH key on %1", {machine.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {create, {machine, authorize(u"KEY"_s)}}, {});
    step.execute = [=](Shell &shell) {
        return runChecked(shell, create.on, create.command)
            .and_then([&](const CommandOutput &output) -> Expected<void> {
                const QString key = QRegularExpression(u"ecdsa-sha2-nistp256 [A-Za-z0-9+/=]+"_s)
                                        .match(QString::fromLatin1(output.out))
                                        .captured();
                if (key.isEmpty())
                    return conditionNotMetError(
                        Message::tr("%1 returned no public key", {create.on.text()}));
                return runExpectingSuccess(shell, machine, authorize(key + u" binome-watch"_s));
            });
    };
    return requireReply(step);
}

// The fingerprints are read over this console's connections, whose host keys the user has accepted.
Expected<QJsonArray> readHostKeyFingerprints(Shell &shell, const QList<NodeName> &machines)
{
    QJsonArray fingerprints;
    for (const NodeName &machine : machines) {
        const Expected<CommandOutput> keys
            = runChecked(shell, machine, visibleScript("cat /etc/ssh/ssh_host_*_key.pub"));
        if (!keys)
            return tl::unexpected(keys.error());
        for (const QByteArray &line : keys->out.trimmed().split('\n')) {
            const QByteArray sum = QCryptographicHash::hash(
                QByteArray::fromBase64(line.split(' ').value(1)), QCryptographicHash::Sha256);
            fingerprints << QString(
                u"SHA256:"_s + QString::fromLatin1(sum.toBase64(QByteArray::OmitTrailingEquals)));
        }
    }
    return fingerprints;
}

// An entry that was written by hand keeps its own profile and login.
bool hasManualWatcherEntry(const SetupState &state)
{
    const WatcherState watcher = watcherStateOf(state);
    const QString &name = state.spec.profile.name;
    const qsizetype index = watcher.indexOfCluster(name);
    if (index < 0)
        return watcher.watches(name);
    return watcher.configuration[u"clusters"][index][u"profile"]
        != watcherFileName(name, u"json"_s);
}

WatcherFiles watcherFilesWithCluster(const SetupState &state, const QJsonArray &hostKeys)
{
    const WatcherState watcher = watcherStateOf(state);
    WatcherFiles files{watcher.configuration};
    if (hasManualWatcherEntry(state))
        return files;
    const QString &name = state.spec.profile.name;
    QJsonArray clusters = watcher.configuration[u"clusters"].toArray();
    const qsizetype index = watcher.indexOfCluster(name);
    QJsonObject entry = index < 0 ? QJsonObject() : clusters.takeAt(index).toObject();
    entry[u"profile"] = watcherFileName(name, u"json"_s);
    entry[u"identityFile"] = watcherFileName(name, u"key"_s);
    entry[u"hostKeys"] = hostKeys;
    files.configuration[u"clusters"] = clusters + entry;
    if (watcher.configuration.isEmpty())
        files.configuration[u"language"]
            = QLocale().language() == QLocale::French ? u"fr"_s : u"en"_s;
    files.others.insert(watcherFileName(name, u"json"_s), toJson(profileForWatcher(state)));
    return files;
}

Step startWatcherStep(const SetupState &state)
{
    const NodeName machine = state.spec.watcher();
    const auto configure = [state, machine](Shell &shell) {
        return readHostKeyFingerprints(shell, state.surveys.keys())
            .and_then([&](const QJsonArray &hostKeys) {
                return runExpectingSuccess(
                    shell, machine,
                    watcherFilesCommand(u"apply"_s, watcherStateOf(state),
                                        watcherFilesWithCluster(state, hostKeys)));
            });
    };
    return {{.title = Message::tr("Add the cluster to watch.json, and start the watcher"),
             .copies = CopyEffects::none(),
             .preview = machine.text()
                 + u"# systemctl enable binome-watch; systemctl restart binome-watch"_s,
             .timeout = 3min},
            configure,
            [spec = state.spec](Shell &shell) {
                return awaitWatcher(shell, spec.watcher(), spec.profile.name, spec.nodeNames());
            }};
}

void checkWatcherMachine(const SetupState &state, StageReport &report)
{
    const QList<Argument> name{state.spec.profile.watcher};
    if (state.watcher && !*state.watcher)
        return report.block("setup.unreachable",
                            Message::tr("%1 could not be checked: %2",
                                        {name.first(), MessageList{state.watcher->error().what}}));
    if (watcherStateOf(state).systemdVersion < oldestWatcherSystemd)
        report.block("setup.alerts.systemd",
                     Message::tr("%1 needs systemd 251 or later, as in Debian 12.", name));
    const WatcherState watcher = watcherStateOf(state);
    const bool hasPackage = !state.spec.settings[watcherPackageSetting()].isEmpty();
    if (!watcher.hasApt && (!watcher.isInstalled || (watcher.needsUpgrade && hasPackage)))
        report.block("setup.alerts.apt",
                     Message::tr("%1 cannot install a Debian package. Install the current "
                                 "binomectl and its service there by hand, or choose another "
                                 "machine.",
                                 name));
    else if (!watcher.isInstalled && !hasPackage)
        report.block(
            "setup.alerts.package",
            Message::tr("binome-cli is not installed on %1. Choose its package file.", name));
    if (state.spec.nodeNames().contains(state.spec.watcher()))
        report.warn("setup.alerts.node",
                    Message::tr("A watcher on %1 cannot report the failure of that node. Prefer a "
                                "machine outside the cluster.",
                                name));
}

// An old watcher still sends its alerts, but a plan could not verify a change to it.
void reportOldWatcher(const SetupSpec &spec, bool isWatched, StageReport &report)
{
    const Message text
        = Message::tr("The watcher on %1 needs an upgrade, because it does not report its status. "
                      "Choose the package file of binome-cli.",
                      {spec.profile.watcher});
    if (isWatched)
        report.warn("setup.alerts.upgrade", text);
    else
        report.block("setup.alerts.upgrade", text);
}

StageReport checkWatching(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    if (spec.isTraining())
        return {.state = StageState::Skipped,
                .summary = Message::tr("Not on the training cluster")};
    if (spec.watcher().isEmpty())
        return {.state = StageState::Skipped, .summary = Message::tr("No machine entered")};
    if (!spec.profile.watcherData.isEmpty())
        return {.state = StageState::Skipped,
                .summary = Message::tr("The watcher is managed by hand")};
    const WatcherState watcher = watcherStateOf(state);
    const QStringList unreachable
        = watcher.unreachableMachinesOf(spec.profile.name).value_or(QStringList());
    StageReport report;
    checkWatcherMachine(state, report);
    const bool isWatched = watcher.watches(spec.profile.name) && watcher.isEnabled;
    const bool hasPackage = !spec.settings[watcherPackageSetting()].isEmpty();
    if (watcher.needsUpgrade && !hasPackage)
        reportOldWatcher(spec, isWatched, report);
    if (!isWatched)
        return state.isPairUp()
            ? report.withConclusion(StageState::Ready, Message::tr("Cluster not watched"))
            : waitingForClusterReport();
    if (watcher.needsUpgrade && hasPackage)
        return report.withConclusion(StageState::Ready,
                                     Message::tr("The watcher needs an upgrade"));
    for (const NodeName &node : spec.nodeNames()) {
        if (unreachable.contains(node.text()))
            return report.withConclusion(StageState::Ready,
                                         Message::tr("The watcher cannot reach %1", {node.text()}));
    }
    for (const NodeName &machine : state.surveys.keys()) {
        if (state.of(machine).has("monitor-expires") && !hasManualWatcherEntry(state))
            return report.withConclusion(
                StageState::Ready, Message::tr("The login on %1 will expire", {machine.text()}));
    }
    if (watcher.configuration[u"targets"].toArray().isEmpty())
        report.warn(
            "setup.alerts.targets",
            Message::tr(
                "No alert is sent until you add a target on the Alerts page or in watch.json."));
    return report.withConclusion(StageState::Done,
                                 Message::tr("Watched from %1", {spec.profile.watcher}));
}

StageReport checkAlerts(const SetupState &state)
{
    StageReport report = checkWatching(state);
    if (report.state != StageState::Ready || !hasReadOnlyLogin(state)
        || hasManualWatcherEntry(state))
        return report;
    checkMonitorLoginSupport(state, report);
    return report.withConclusion(StageState::Ready, report.summary);
}

void planAlerts(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const NodeName watcher = state.spec.watcher();
    plan.title = Message::tr("Set up the watcher on %1", {watcher.text()});
    if (!watcherStateOf(state).isInstalled || watcherStateOf(state).needsUpgrade)
        plan.steps.push_back(
            installWatcherStep(watcher, state.spec.settings[watcherPackageSetting()]));
    if (!hasManualWatcherEntry(state)) {
        note(plan, "setup.alerts.direct",
             Message::tr("The watcher connects to the machines directly, without a jump host."));
        if (!hasReadOnlyLogin(state))
            warn(plan, "setup.alerts.root",
                 Message::tr(
                     "This platform has no read-only login, so %1 gets a root key for the cluster.",
                     {watcher.text()}));
        for (const NodeName &machine : state.surveys.keys()) {
            if (hasReadOnlyLogin(state))
                append(plan.steps, missingMonitorLoginSteps(state, machine));
            plan.steps.push_back(authorizeWatcherStep(state, machine));
        }
    }
    plan.steps.push_back(startWatcherStep(state));
}

// The authorized key is useless once its private key is gone.
void undoAlerts(const StageRequest &request, ActionPlan &plan)
{
    const WatcherState watcher = watcherStateOf(request.state);
    const NodeName machine = request.state.spec.watcher();
    const QString &name = request.state.spec.profile.name;
    plan.title = Message::tr("Stop watching this cluster");
    if (const auto &read = request.state.watcher; read && !*read)
        return block(plan, "setup.unreachable", read->error().what);
    if (watcher.indexOfCluster(name) < 0)
        return;
    warn(plan, "setup.alerts.removed",
         Message::tr("No alert will be sent for this cluster. The targets are kept."));
    QJsonArray clusters = watcher.configuration[u"clusters"].toArray();
    clusters.removeAt(watcher.indexOfCluster(name));
    WatcherFiles files{watcher.configuration};
    files.configuration[u"clusters"] = clusters;
    for (const QString &suffix : {u"json"_s, u"key"_s, u"key.pub"_s})
        files.others.insert(watcherFileName(name, suffix), {});
    Step step = commandStep(
        {.title = Message::tr("Remove the cluster and its key from %1", {machine.text()}),
         .copies = CopyEffects::none(),
         .timeout = 3min},
        machine, watcherFilesCommand(clusters.isEmpty() ? u"stop"_s : u"apply"_s, watcher, files));
    if (!clusters.isEmpty())
        step.verify = [machine](Shell &shell) { return awaitWatcher(shell, machine); };
    plan.steps.push_back(requireReply(step));
}
} // namespace

Stage alertsStage()
{
    return {.id = "alerts",
            .title = Message::tr("Alerts"),
            .purpose = Message::tr("Runs the watcher on a Linux machine outside the cluster, which "
                                   "sends alerts while this window is closed."),
            .check = checkAlerts,
            .plan = planAlerts,
            .undo = undoAlerts,
            .allSteps = [](const SetupSpec &) { return std::vector<Step>(); },
            .settings = {watcherPackageSetting()},
            .readsWatcher = true};
}
} // namespace Core
