// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintcorosync.h"

#include "core/clusterconf/corosyncmeaning.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/lintcorosyncnetwork.h"
#include "core/clusterconf/lintcorosyncquorum.h"
#include "core/clusterconf/lintcorosyncvalues.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
void checkConfigVersion(CorosyncSheet &sheet)
{
    const quint32 highest = sheet.context.highestKnown();
    const std::optional<quint32> version = corosyncVersion(sheet.conf);
    // Proxmox VE distributes a file only if its version is higher; Pacemaker needs no version.
    const bool isRequired = sheet.context.byProxmoxVe && sheet.isWhole();
    if (sheet.context.knownVersions.isEmpty() || (version ? *version > highest : !isRequired))
        return;
    sheet.addIssue(
        "C36", Severity::Error, sheet.place(u"totem.config_version"), corosyncManual,
        Message::tr("config_version must be greater than %1", {qint64(highest)}),
        Message::tr("otherwise a node that was offline keeps its own file, and the newer "
                    "version cannot be identified"));
    if (highest < highestVersion)
        sheet.attachFix(u"totem.config_version"_s, QString::number(highest + 1));
}

// A changed address is reported for its own line.
void checkLinkIsKept(CorosyncSheet &sheet, const CorosyncText &running)
{
    const QList<NodelistEntry> before = nodelistOf(running);
    if (before.isEmpty() || sheet.nodes.isEmpty())
        return;
    const bool isKept = std::ranges::any_of(sheet.nodes, [&](const NodelistEntry &node) {
        const NodelistEntry *old = counterpartOf(node, before);
        return old && std::ranges::any_of(old->links.keys(), [&](int link) {
                   return node.links.contains(link);
               });
    });
    if (!isKept)
        sheet.addIssue(
            "C37", Severity::Error, sheet.head(u"nodelist"), corosyncManual,
            Message::tr("this file removes all active links"),
            Message::tr("the nodes can lose contact: add the new link first, and remove the "
                        "old one once the new one is connected"));
}

void reportChange(CorosyncSheet &sheet, const CorosyncChange &change)
{
    const TextRange at
        = change.after ? change.after->whole : sheet.head(change.path.section(u'.', 0, 0));
    const char *const id = change.path.startsWith(u"nodelist.") ? "C37" : "C38";
    if (change.applies == Applies::ReloadFails)
        sheet.addIssue(
            "C37", Severity::Error, at, corosyncManual,
            Message::tr("%1 of %2 cannot be changed on a running link",
                        {change.key(), change.subject}),
            Message::tr("corosync rejects the reload: remove the link in one version, and "
                        "add it again in the next"));
    else if (change.applies == Applies::OnClusterRestart)
        sheet.addIssue(
            id, Severity::Error, at, corosyncManual,
            Message::tr("%1 of %2 cannot be changed while corosync %3 is running",
                        {change.key(), change.subject, sheet.majorVersion()}),
            Message::tr("the first node that restarts could not rejoin: stop the cluster on "
                        "all nodes, then replace the file on each"));
    else if (change.applies == Applies::OnRestart)
        sheet.addIssue(
            "C38", Severity::Warning, at, corosyncManual,
            Message::tr("%1 takes effect only after a restart of corosync", {change.key()}),
            Message::tr(
                "restart one node at a time, and check first that the other node has quorum"));
}

void checkReload(CorosyncSheet &sheet, const CorosyncText &running)
{
    checkLinkIsKept(sheet, running);
    QStringList qdeviceKeys;
    for (const CorosyncChange &change : corosyncChanges(running, sheet.conf, sheet.release)) {
        reportChange(sheet, change);
        if (change.applies == Applies::OnQdeviceRestart)
            qdeviceKeys << change.key();
    }
    if (qdeviceKeys.isEmpty())
        return;
    const TextRange device = sheet.head(u"quorum.device");
    if (running.has(u"quorum.device"))
        sheet.addIssue("C38", Severity::Warning, device, "corosync-qdevice(8)",
                       Message::tr("%1 takes effect only after a restart of corosync-qdevice",
                                   {qdeviceKeys.join(u", "_s)}),
                       Message::tr("stop it on all nodes, then start it on all nodes"));
    else
        sheet.addIssue(
            "C38", Severity::Warning, device, "corosync-qdevice(8)",
            Message::tr("the quorum device votes only once corosync-qdevice is started on "
                        "each node"));
}

QList<Finding> findingsForRelease(CorosyncRelease release, const CorosyncText &conf,
                                  const LintContext &context, const CorosyncText *running)
{
    CorosyncSheet sheet(conf, context, release);
    checkCorosyncValues(sheet);
    checkCorosyncNetwork(sheet);
    checkCorosyncQuorum(sheet);
    checkConfigVersion(sheet);
    if (running)
        checkReload(sheet, *running);
    return sheet.findings;
}

// Old keys often remain after an upgrade, so keys of corosync 2 are disregarded if only corosync 3
// accepts the rest.
CorosyncRelease inferredRelease(const CorosyncText &conf)
{
    const auto errorsFor = [&](CorosyncRelease release) {
        return std::ranges::count_if(
            findingsForRelease(release, conf, {}, nullptr),
            [](const Finding &finding) { return finding.severity >= Severity::Error; });
    };
    const bool is2 = looksLikeCorosync2(conf)
        && errorsFor(CorosyncRelease::V2) <= errorsFor(CorosyncRelease::V31);
    return is2 ? CorosyncRelease::V2 : CorosyncRelease::V31;
}

// The release was only inferred, so also report the settings that the other release would reject.
void addCorosync3Notes(QList<Finding> &findings, const CorosyncText &conf)
{
    const QList<Finding> for2 = findings;
    for (Finding finding : findingsForRelease(CorosyncRelease::V31, conf, {}, nullptr)) {
        if (finding.severity != Severity::Blocker
            || std::ranges::count(for2, finding.text, &Finding::text) > 0)
            continue;
        finding.id = u"C40"_s;
        finding.severity = Severity::Note;
        finding.text = Message::tr("on corosync 3: %1", {MessageList{finding.text}});
        finding.reason = Message::tr("this file uses corosync 2 keys and was checked for that "
                                     "version; corosync 3 does not start with it");
        finding.fix.reset();
        findings << finding;
    }
}
} // namespace

QList<Finding> corosyncFindings(const CorosyncText &conf, const LintContext &context)
{
    const CorosyncText runningText(QString::fromUtf8(context.runningCorosync));
    const CorosyncText *running
        = context.runningCorosync.isEmpty() || runningText.fault() ? nullptr : &runningText;
    if (context.corosyncRelease)
        return findingsForRelease(*context.corosyncRelease, conf, context, running);
    const CorosyncRelease release = inferredRelease(running ? *running : conf);
    QList<Finding> findings = findingsForRelease(release, conf, context, running);
    if (release == CorosyncRelease::V2)
        addCorosync3Notes(findings, conf);
    return findings;
}
} // namespace Core
