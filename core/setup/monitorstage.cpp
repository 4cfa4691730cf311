// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/monitorstage.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/base/nodescript.h"
#include "core/provider/provider.h"
#include "core/setup/setupsteps.h"
#include "core/stack/stacks.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
const QString monitorQueryPath = u"/usr/local/lib/binome/binome-query"_s;
const QString monitorProbesPath = u"/usr/local/lib/binome/probes"_s;
const QString monitorSudoPath = u"/etc/sudoers.d/binome-monitor"_s;
const QString monitorSshdPath = u"/etc/ssh/sshd_config.d/binome-monitor.conf"_s;
const QString monitorKeysPath = u"/var/lib/binome-monitor/.ssh/authorized_keys"_s;

constexpr QStringView monitorSudoRules = uR"(Defaults:binome-monitor %1
binome-monitor ALL=(root) NOPASSWD: /usr/local/lib/binome/binome-query
)";
constexpr QStringView monitorSshdRules = uR"(Match User binome-monitor
    SetEnv PATH=/usr/local/lib/binome/tools:/usr/bin:/bin BINOME_PROBES=%1
    AuthorizedKeysFile .ssh/authorized_keys .ssh/watcher_keys
    DisableForwarding yes
    PermitTTY no
)";

Setting monitorKeySetting()
{
    return {.key = "monitorKey",
            .label = Message::tr("Public SSH key"),
            .example = "ssh-ed25519 AAAA",
            .pattern = "((ssh|ecdsa)-[a-z0-9-]+ AAAA[A-Za-z0-9+/=]+( [ -:<-~]*)?(; ?|$))+",
            .invalid = Message::tr(
                "“%1” must be the line of a .pub file. Separate several keys with semicolons.")};
}

// The group www-data can read /etc/pve, but also the private key of the web interface. So the
// probes that read those files run as root instead.
QList<Probe> privilegedProbesOf(const SetupState &state, const NodeName &machine)
{
    QList<Probe> probes;
    if (machine == state.spec.quorumServer)
        return probes;
    const bool isPve = state.of(machine).value("platform") == u"pve";
    for (const auto &provider : allProviders()) {
        for (const Probe &probe : provider->probes({machine, MachineKind::Node, {}})) {
            const bool readsPve = provider->id == u"proxmoxve" || provider->id == u"qm"
                || probe.id.text() == u"corosync-conf";
            if ((isPve && readsPve) || probe.id.text() == u"disk-health"
                || (!isPve && provider->id == u"sbd"))
                probes << probe;
        }
    }
    return probes;
}

// The settings that sudo may lack only keep each query out of the machine's logs.
QByteArray monitorSudoRulesFor(const MachineSurvey &survey)
{
    QStringList defaults{u"env_reset"_s};
    for (const QString &setting : {u"log_allowed"_s, u"pam_session"_s}) {
        if (!survey.values("sudo-lacks").contains(setting))
            defaults << u'!' + setting;
    }
    if (survey.has("sudo-requires-tty"))
        defaults << u"!requiretty"_s;
    return monitorSudoRules.arg(defaults.join(u", "_s)).toUtf8();
}

// The key is written last, so that no login is possible before the restrictions apply.
QList<NewFile> monitorFilesOf(const SetupState &state, const NodeName &machine)
{
    QStringList ids;
    QByteArray probes = "cd / || exit\ncase $1 in\n";
    for (const Probe &probe : privilegedProbesOf(state, machine)) {
        ids << probe.id.text();
        probes += quoted(ids.last()) + ") exec sh -c " + quoted(QString::fromUtf8(probe.script))
            + ";;\n";
    }
    probes += "*) exit 126;;\nesac\n";
    QByteArray keys;
    for (const QString &key :
         state.spec.settings[monitorKeySetting()].split(u';', Qt::SkipEmptyParts))
        keys += "restrict " + key.trimmed().toUtf8() + '\n';
    QList<NewFile> files{
        {machine, monitorQueryPath, "#!/bin/sh\n" + nodeScript(u"binome-query"_s).toUtf8(),
         u"755"_s},
        {machine, monitorProbesPath, probes},
        {machine, monitorSudoPath, monitorSudoRulesFor(state.of(machine)), u"440"_s},
        {machine, monitorSshdPath, monitorSshdRules.arg(ids.join(u',')).toUtf8()}};
    if (!keys.isEmpty()) // another workstation may have added keys
        files.append({machine, monitorKeysPath, keys});
    return files;
}

bool isMonitorFileCurrent(const NewFile &file, const SetupState &state)
{
    return state.of(file.on)
        .values("monitor-file")
        .contains(QString::fromLatin1(sha256Of(file.content)) + u' ' + file.path);
}

bool isMonitorLoginCurrent(const SetupState &state, const NodeName &machine)
{
    return state.of(machine).has("monitor-account") && !state.of(machine).has("monitor-expires")
        && std::ranges::all_of(monitorFilesOf(state, machine), [&state](const NewFile &file) {
               return isMonitorFileCurrent(file, state);
           });
}

Command monitorLoginCommand(const QString &action, const QString &shownAs)
{
    Command command = scriptCommand(nodeScript(u"monitor-login.sh"_s), {action});
    command.shownAs = shownAs;
    return command;
}

MachineCommand sshdReloadOn(const NodeName &machine)
{
    return {machine, monitorLoginCommand(u"reload"_s, u"systemctl reload sshd"_s)};
}

void checkSshdForMonitorLogin(const MachineSurvey &survey, const QString &name, StageReport &report)
{
    if (survey.has("sshd-too-old"))
        return report.block("setup.monitor.sshd",
                            Message::tr("The SSH server of %1 is too old for the read-only login, "
                                        "which requires the options Include and SetEnv of OpenSSH "
                                        "8.2.",
                                        {name}));
    if (survey.has("sshd-lacks-include"))
        report.block("setup.monitor.sshdInclude",
                     Message::tr("sshd on %1 does not read sshd_config.d. Add “%2” as the first "
                                 "line of %3.",
                                 {name, u"Include /etc/ssh/sshd_config.d/*.conf"_s,
                                  survey.value("sshd-lacks-include")}));
    if (survey.has("sshd-lacks-unit"))
        report.block("setup.monitor.sshdUnit",
                     Message::tr("sshd on %1 cannot be reloaded, because systemd does not run it "
                                 "as ssh or sshd. Start it with one of these units.",
                                 {name}));
}

void checkSudoForMonitorLogin(const MachineSurvey &survey, const QString &name, StageReport &report)
{
    if (!survey.hasProgram("sudo") && !survey.hasProgram("apt-get"))
        report.block(
            "setup.monitor.sudo",
            Message::tr("sudo is missing on %1. Install it with the system's package manager.",
                        {name}));
    if (survey.has("sudo-lacks-include"))
        report.block("setup.monitor.sudoInclude",
                     Message::tr("sudo on %1 does not read sudoers.d. With visudo, add “%2” as the "
                                 "last line of %3.",
                                 {name, u"#includedir /etc/sudoers.d"_s,
                                  survey.value("sudo-lacks-include")}));
}

std::vector<Step> monitorLoginSteps(const SetupState &state, const NodeName &machine)
{
    const QList<Argument> name{machine.text()};
    std::vector<Step> steps;
    if (!state.of(machine).hasProgram("sudo"))
        steps.push_back(installStep(machine, {{"sudo", "sudo"}}, state.of(machine)));
    steps.push_back(stepWithStateTests(
        {.title = Message::tr("Create the account binome-monitor on %1", name),
         .copies = CopyEffects::none()},
        {{machine,
          monitorLoginCommand(
              u"create"_s,
              u"useradd --system binome-monitor; chage -M -1 -E -1 binome-monitor"_s)}},
        {{machine, commandLine({u"id"_s, u"binome-monitor"_s}),
          Message::tr("The account was not created.")}}));
    const Step activate = stepWithStateTests(
        {.title = Message::tr("Check and load the SSH and sudo rules of %1", name),
         .copies = CopyEffects::none()},
        {{machine, monitorLoginCommand(u"validate"_s, u"sshd -t && visudo -c"_s)},
         sshdReloadOn(machine)},
        {{machine, monitorLoginCommand(u"check"_s, u"sshd -T -C user=binome-monitor"_s),
          Message::tr("sshd on %1 does not accept binome-monitor. Include sshd_config.d in its "
                      "configuration, and add the account to any AllowUsers or AllowGroups list.",
                      name)}});
    for (const NewFile &file : monitorFilesOf(state, machine)) {
        const bool isKeys = file.path == monitorKeysPath;
        if (!isMonitorFileCurrent(file, state)) {
            steps.push_back(
                writeStep(file, isKeys ? state.of(machine).decoded("monitor-keys") : QByteArray()));
            if (file.path == monitorQueryPath
                || file.path == monitorProbesPath) // hundreds of lines
                steps.back().info.preview = previewOn(machine, writeCommand(file));
        }
        if (file.path == monitorSshdPath)
            steps.push_back(activate);
    }
    return steps;
}

StageReport checkMonitorLogin(const SetupState &state)
{
    if (state.spec.settings[monitorKeySetting()].isEmpty())
        return {.state = StageState::Skipped, .summary = Message::tr("No key entered")};
    if (!state.isPairUp()) // only the tools that are installed get a link
        return waitingForClusterReport();
    StageReport report;
    bool isCurrent = true;
    for (const NodeName &machine : state.spec.machines()) {
        if (!state.surveys.contains(machine))
            report.warn("setup.monitor.unreachable",
                        Message::tr("%1 is unreachable, and is left out.", {machine.text()}));
        else if (!isMonitorLoginCurrent(state, machine))
            isCurrent = false;
    }
    checkMonitorLoginSupport(state, report);
    if (!isCurrent)
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Login missing or out of date"));
    report.note("setup.monitor.use",
                Message::tr("In the profile of the watcher or of a read-only console, set the user "
                            "to binome-monitor, without sudo."));
    return report.withConclusion(StageState::Done, Message::tr("Login installed"));
}

void planMonitorLogin(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Install the read-only login");
    for (const NodeName &machine : request.state.surveys.keys())
        append(plan.steps, missingMonitorLoginSteps(request.state, machine));
}

void undoMonitorLogin(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Remove the read-only login");
    warn(plan, "setup.monitor.removed",
         Message::tr("Watchers and consoles that log in as binome-monitor will be disconnected."));
    for (const NodeName &machine : request.state.spec.machines()) {
        const MachineSurvey &survey = request.state.of(machine);
        if (!request.state.surveys.contains(machine))
            warn(plan, "setup.monitor.unreachable",
                 Message::tr("%1 is unreachable, and is left out.", {machine.text()}));
        if (!survey.has("monitor-account") && !survey.has("monitor-file"))
            continue;
        plan.steps.push_back(stepWithStateTests(
            {.title
             = Message::tr("Remove the keys and rules of binome-monitor on %1", {machine.text()}),
             .copies = CopyEffects::none(),
             .pointOfNoReturn = true},
            {{machine,
              monitorLoginCommand(u"revoke"_s,
                                  u"rm -f ~binome-monitor/.ssh/*_keys %1 %2"_s.arg(
                                      monitorSudoPath, monitorSshdPath))},
             sshdReloadOn(machine)},
            {{machine,
              visibleScript(R"(test ! -e "$1" && test ! -e "$2")",
                            {monitorSudoPath, monitorSshdPath}),
              Message::tr("The rules were not removed.")}}));
        plan.steps.push_back(stepWithStateTests(
            {.title = Message::tr("Delete the account binome-monitor and its files on %1",
                                  {machine.text()}),
             .copies = CopyEffects::none(),
             .pointOfNoReturn = true},
            {{machine,
              monitorLoginCommand(u"remove"_s,
                                  u"userdel --force binome-monitor; groupdel binome-monitor"_s)}},
            {{machine,
              visibleScript(R"(! id binome-monitor && test ! -e "$1")", {monitorQueryPath}),
              Message::tr("The account was not deleted.")}}));
    }
}
} // namespace

void checkMonitorLoginSupport(const SetupState &state, StageReport &report)
{
    for (const NodeName &machine : state.surveys.keys()) {
        if (isMonitorLoginCurrent(state, machine))
            continue;
        checkSshdForMonitorLogin(state.of(machine), machine.text(), report);
        checkSudoForMonitorLogin(state.of(machine), machine.text(), report);
    }
}

std::vector<Step> missingMonitorLoginSteps(const SetupState &state, const NodeName &machine)
{
    return isMonitorLoginCurrent(state, machine) ? std::vector<Step>()
                                                 : monitorLoginSteps(state, machine);
}

QByteArray monitorLoginSurvey()
{
    return nodeScript(u"survey-monitor-login.sh"_s).toUtf8() + "encoded monitor-keys cat "
        + quoted(monitorKeysPath) + '\n'
        + shellLine({u"sha256sum"_s,
                     {monitorQueryPath, monitorProbesPath, monitorSudoPath, monitorSshdPath,
                      monitorKeysPath}})
        + " | sed 's/  / /; s/^/monitor-file /'\n";
}

Stage monitorLoginStage()
{
    return {.id = "monitor-login",
            .title = Message::tr("Read-only login"),
            .purpose
            = Message::tr("Creates an account that can monitor the cluster but not change it, so "
                          "that the watcher and read-only consoles need no root key."),
            .check = checkMonitorLogin,
            .plan = planMonitorLogin,
            .undo = undoMonitorLogin,
            .allSteps = [](const SetupSpec &) { return std::vector<Step>(); },
            .settings = {monitorKeySetting()}};
}
} // namespace Core
