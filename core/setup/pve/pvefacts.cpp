// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvefacts.h"

#include "core/parse/proxmoxve.h"
#include "core/setup/commonsettings.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The sections among the lines that start with `prefix`.
QList<PveSection> parsePrefixedSections(const QByteArray &text, QByteArrayView prefix)
{
    QList<PveSection> sections;
    for (const QByteArray &line : text.split('\n')) {
        if (line.startsWith(prefix) && line.size() > prefix.size())
            takeLine(sections, QByteArrayView(line).sliced(prefix.size()));
    }
    return sections;
}

// A reinstalled node has its own, empty /etc/pve.
const MachineSurvey &clusterFilesSurvey(const SetupState &state)
{
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    const NodeName &second = state.spec.nodes[1].name;
    return first.corosyncConf.isEmpty() && state.isConfigured(second) ? state.of(second) : first;
}

QList<PveSection> haResourcesOf(const SetupState &state)
{
    return parsePrefixedSections(clusterFilesSurvey(state).decoded("ha-resources"), {});
}

// The value of the line "KEY:VALUE".
QString valueAfter(const QStringList &lines, const QString &key)
{
    for (const QString &line : lines) {
        if (line.section(u':', 0, 0) == key)
            return line.section(u':', 1);
    }
    return {};
}

// The running command may be causing the reported problems. They are shown anyway, because a join
// that waits for quorum never ends.
StageReport waitingForCommandReport(const NodeName &node, StageReport report)
{
    for (Finding &finding : report.findings)
        finding.severity = std::min(finding.severity, Severity::Warning);
    report.note("setup.pve.busy",
                Message::tr("A command from an earlier setup run is still running on %1. To view "
                            "its output, run “journalctl -fu binome-setup” on that node.",
                            {node.text()}));
    return report.withConclusion(StageState::Waiting, Message::tr("A command is still running"));
}
} // namespace

QString PveSetupGuest::service() const
{
    return (isContainer ? u"ct:"_s : u"vm:"_s) + idText();
}

QString PveSetupGuest::record(const char *kind) const
{
    return QLatin1StringView(kind) + u'-' + idText();
}

QList<PveSetupGuest> pveGuestsIn(const MachineSurvey &survey)
{
    QList<PveSetupGuest> guests;
    const QStringList names = survey.values("guest-name");
    for (const QString &file : survey.values("guest")) { // nodes/NODE/TYPE/ID.conf
        const PveSetupGuest guest{.id = file.section(u'/', 3).section(u'.', 0, 0).toInt(),
                                  .name = valueAfter(names, file).section(u':', 1).trimmed(),
                                  .node = NodeName(file.section(u'/', 1, 1)),
                                  .isContainer = file.section(u'/', 2, 2) == u"lxc"};
        if (guest.id > 0)
            guests << guest;
    }
    return guests;
}

std::optional<PveSetupGuest> chosenPveGuest(const SetupState &state)
{
    for (const PveSetupGuest &guest : pveGuestsIn(clusterFilesSurvey(state))) {
        if (guest.idText() == state.spec.settings[guestIdSetting()])
            return guest;
    }
    return std::nullopt;
}

PveSetupGuest newPveGuest(const SetupSpec &spec)
{
    return {.id = spec.settings[guestIdSetting()].toInt(),
            .name = spec.settings[guestNameSetting()],
            .node = spec.nodes[0].name};
}

QByteArray pveGuestFiles(const MachineSurvey &survey)
{
    return survey.decoded("storages") + survey.decoded("guest-files");
}

QList<PveSection> pveStoragesIn(const MachineSurvey &survey)
{
    return parsePrefixedSections(survey.decoded("storages"), "storage.cfg:");
}

std::optional<PveSection> pveReplicationJobOf(const PveSetupGuest &guest, const SetupState &state)
{
    const QByteArray files = clusterFilesSurvey(state).decoded("storages");
    for (const PveSection &job : parsePrefixedSections(files, "replication.cfg:")) {
        if (job.name.section(u'-', 0, 0) == guest.idText())
            return job;
    }
    return std::nullopt;
}

std::optional<PveSection> pveResourceOf(const PveSetupGuest &guest, const SetupState &state)
{
    for (const PveSection &resource : haResourcesOf(state)) {
        if (resource.name == guest.idText())
            return resource;
    }
    return std::nullopt;
}

bool hasPveHaResources(const SetupState &state)
{
    return !haResourcesOf(state).isEmpty();
}

std::optional<PveReplicationRun> lastPveReplicationRun(const PveSetupGuest &guest,
                                                       const SetupState &state)
{
    const Expected<PveReplicationRuns> copies
        = parsePveReplicationState(state.of(guest.node).decoded("replicas"));
    for (const PveReplicationRun &copy : copies.value_or(PveReplicationRuns())) {
        if (copy.guest == guest.id && copy.target == state.spec.peerOf(guest.node).name)
            return copy;
    }
    return std::nullopt;
}

bool isPveGuestRunning(const PveSetupGuest &guest, const SetupState &state)
{
    return state.of(guest.node).values("running").contains(guest.idText());
}

QString pveRecord(const SetupState &state, const QString &name)
{
    return valueAfter(clusterFilesSurvey(state).values("record"), name);
}

int pveReleaseOf(const MachineSurvey &survey)
{
    return survey.value("pve-version").section(u'.', 0, 0).toInt();
}

StageReport withPveReadinessChecks(const SetupState &state, StageReport report, int oldest)
{
    if (report.state != StageState::Ready && report.state != StageState::Blocked)
        return report.withConclusion(report.state, report.summary);
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        if (survey.values("active").contains(u"binome-setup"))
            return waitingForCommandReport(node, report);
        if (pveReleaseOf(survey) < oldest)
            report.block(
                "setup.pve.release",
                Message::tr("This stage requires Proxmox VE %1 or later, and %2 has "
                            "version “%3”. Upgrade the node first.",
                            {QString::number(oldest), node.text(), survey.value("pve-version")}));
    }
    return report.withConclusion(report.state, report.summary);
}
} // namespace Core
