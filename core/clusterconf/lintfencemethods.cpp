// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintfencemethods.h"

#include "core/clusterconf/fenceagents.h"
#include "core/clusterconf/recipes.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr qsizetype maxFenceMethods = 8;
constexpr qsizetype maxFenceDevices = 8;
constexpr qsizetype maxAgentInputSize = 4096; // bytes on the agent's standard input

// fenced looks up a method's devices by method name, and finds those of the first match.
void checkMethodNames(LintSheet &sheet, int node)
{
    QSet<QString> seen;
    for (const int method : sheet.methodsOf(node)) {
        const QString name = sheet.nameOf(method);
        if (seen.contains(name))
            sheet.addIssue(
                "fence.method", Severity::Error, sheet.place(method, u"name"),
                "fence/libfence/agent.c",
                Message::tr("%1 has two methods called “%2”", {sheet.nameOf(node), name}),
                Message::tr("fenced looks up methods by name, so the second would use the "
                            "devices of the first"),
                sheet.setting(method, u"name"_s, freeMethodName(sheet.document, node)));
        seen.insert(name);
    }
}

void checkFenceMethodLimits(LintSheet &sheet, int node)
{
    const QList<int> methods = sheet.methodsOf(node);
    if (methods.size() > maxFenceMethods)
        sheet.addIssue("fence.count", Severity::Error, sheet.place(methods.at(maxFenceMethods)),
                       "fence/libfence/agent.c",
                       Message::tr("fenced uses only the first %1 methods",
                                   {QString::number(maxFenceMethods)}));
    for (const int method : methods) {
        if (sheet.deviceUsesOfMethod(method).size() > maxFenceDevices)
            sheet.addIssue("fence.count", Severity::Error,
                           sheet.place(sheet.deviceUsesOfMethod(method).at(maxFenceDevices)),
                           "fence/libfence/agent.c",
                           Message::tr("fenced uses only the first %1 devices of a method",
                                       {QString::number(maxFenceDevices)}));
    }
}

QString actionOf(const LintSheet &sheet, int use)
{
    const QString action = sheet.deviceValue(use, u"action");
    return action.isEmpty() ? sheet.deviceValue(use, u"option") : action; // the older name
}

bool isOutlet(const LintSheet &sheet, int use)
{
    const int device = sheet.deviceOf(use);
    return device >= 0 && isOutletAgent(sheet.at(device).value(u"agent"));
}

void checkOutletSequence(LintSheet &sheet, int method)
{
    QList<int> rebooting;
    bool off = false;
    for (const int use : sheet.deviceUsesOfMethod(method)) {
        const QString action = actionOf(sheet, use);
        if (isOutlet(sheet, use) && (action.isEmpty() || action == u"reboot"))
            rebooting << use;
        if (action == u"on" && !off && isOutlet(sheet, use))
            sheet.addIssue(
                "fence.on", Severity::Error, sheet.place(use, u"action"), "fenced(8)",
                Message::tr("this method has an “on” action without a preceding “off” action"),
                Message::tr("the method would report success without powering off the node"));
        off = off || action == u"off";
    }
    if (rebooting.size() > 1)
        sheet.addIssue("fence.supplies", Severity::Error, sheet.place(rebooting.first()),
                       "fenced(8)",
                       Message::tr("the two power supplies are cycled one after the other"),
                       Message::tr("the server stays powered; use a single method that turns all "
                                   "outlets off, then back on"));
}

// Reports a method whose devices, of any agent, only power on.
void checkPowerOnOnly(LintSheet &sheet, int method)
{
    const QList<int> uses = sheet.deviceUsesOfMethod(method);
    const bool onlyOn = !uses.isEmpty() && std::all_of(uses.begin(), uses.end(), [&](int use) {
        return actionOf(sheet, use) == u"on" && !isOutlet(sheet, use);
    });
    if (onlyOn)
        sheet.addIssue(
            "fence.on", Severity::Error, sheet.place(uses.first(), u"action"), "fenced(8)",
            Message::tr("this method has only an “on” action"),
            Message::tr("the method would report success without powering off the node"));
}

// Reports conflicting values: the agent reads those of <fencedevice> last.
void checkOverrides(LintSheet &sheet, int use)
{
    const int device = sheet.deviceOf(use);
    if (device < 0)
        return;
    for (const ConfAttribute &attribute : sheet.at(use).attributes) {
        const ConfAttribute *other = sheet.at(device).attribute(attribute.name);
        if (attribute.name != u"name" && other && other->value != attribute.value)
            sheet.addIssue(
                "fence.override", Severity::Warning, attribute.range, "fence/libfence/agent.c",
                Message::tr("“%1” has no effect here: the fence device overrides it",
                            {attribute.name}),
                Message::tr(
                    "the agent receives both values and uses the last one, from <fencedevice>"),
                sheet.attributeRemovalFix(use, attribute.name));
    }
}

void checkArguments(LintSheet &sheet, int node, int use)
{
    const int device = sheet.deviceOf(use);
    qsizetype bytes = qsizetype(qstrlen("nodename=\n")) + sheet.nameOf(node).toUtf8().size();
    for (const int element : {use, device}) {
        if (element < 0)
            continue;
        for (const ConfAttribute &attribute : sheet.at(element).attributes) {
            if (attribute.name != u"name")
                bytes += (attribute.name + attribute.value).toUtf8().size() + 2;
        }
    }
    if (bytes > maxAgentInputSize)
        sheet.addIssue("fence.arguments", Severity::Error, sheet.place(use),
                       "fence/libfence/agent.c",
                       Message::tr("the arguments of this device are longer than %1",
                                   {Bytes{maxAgentInputSize}}),
                       Message::tr("fenced refuses to run the agent"));
}
} // namespace

void checkFenceMethods(LintSheet &sheet)
{
    for (const int node : sheet.nodes) {
        checkMethodNames(sheet, node);
        checkFenceMethodLimits(sheet, node);
        for (const int method : sheet.methodsOf(node)) {
            checkOutletSequence(sheet, method);
            checkPowerOnOnly(sheet, method);
            for (const int use : sheet.deviceUsesOfMethod(method)) {
                checkOverrides(sheet, use);
                checkArguments(sheet, node, use);
            }
        }
    }
}

void checkFenceDaemon(LintSheet &sheet)
{
    using namespace std::chrono_literals;
    const int daemon = sheet.document.indexOf({u"fence_daemon"});
    if (daemon >= 0 && sheet.isOn(daemon, u"clean_start"))
        sheet.addIssue(
            "C14", Severity::Error, sheet.place(daemon, u"clean_start"), "fenced(8)",
            Message::tr("clean_start skips fencing of nodes that are missing at startup"),
            Message::tr("a missing node may still be running its guests, so two instances "
                        "would write to the same disks"),
            sheet.attributeRemovalFix(daemon, u"clean_start"_s));
    if (daemon >= 0 && sheet.isOn(daemon, u"post_fail_delay"))
        sheet.addIssue("C14", Severity::Warning, sheet.place(daemon, u"post_fail_delay"),
                       "fenced(8)",
                       Message::tr("post_fail_delay adds %1 s to every failover",
                                   {sheet.at(daemon).value(u"post_fail_delay")}),
                       {}, sheet.attributeRemovalFix(daemon, u"post_fail_delay"_s));
    const std::chrono::seconds gap = sheet.context.bootGap.value_or(20s); // typical for two servers
    const int delay = daemon < 0 ? 6 : sheet.number(daemon, u"post_join_delay").value_or(6);
    if (sheet.nodes.size() < 2 || delay < 0 || std::chrono::seconds(delay) >= gap)
        return;
    sheet.addIssue("C14", Severity::Warning, sheet.place(std::max(daemon, 0), u"post_join_delay"),
                   "fenced(8)",
                   Message::tr("at startup, a node waits %1 s for its peer before fencing it",
                               {QString::number(delay)}),
                   sheet.context.bootGap
                       ? Message::tr("the second node joined %1 s after the first",
                                     {QString::number(gap.count())})
                       : Message::tr("boot times often differ by more than this delay, so the node "
                                     "that boots first fences the other"),
                   sheet.setting(u"fence_daemon"_s, u"post_join_delay"_s,
                                 QString::number(std::max<qint64>(30, gap.count()))));
}
} // namespace Core
