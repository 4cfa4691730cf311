// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/packagechecks.h"

#include "core/action/steps/steps.h"
#include "core/base/shortlist.h"
#include "core/stack/corosync/updatescripts.h"

#include <QRegularExpression>
#include <QVersionNumber>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr Bytes spaceForUpgrade{500LL * 1024 * 1024};
constexpr Bytes spaceForKernel{150LL * 1024 * 1024};

int majorVersionOf(const QString &version)
{
    return QVersionNumber::fromString(version.section(u':', -1)).majorVersion();
}

bool isClusterPackage(const QString &name)
{
    static const QStringList names{u"proxmox-ve"_s,       u"pve-manager"_s,    u"pve-ha-manager"_s,
                                   u"pve-cluster"_s,      u"pacemaker"_s,      u"corosync"_s,
                                   u"corosync-qdevice"_s, u"drbd-utils"_s,     u"drbd-dkms"_s,
                                   u"zfs-dkms"_s,         u"zfsutils-linux"_s, u"openssh-server"_s};
    return names.contains(name);
}

bool changesRelease(const PackageChange &change)
{
    return (change.name == u"base-files" || change.name == u"pve-manager") && !change.from.isEmpty()
        && !change.to.isEmpty() && majorVersionOf(change.from) != majorVersionOf(change.to);
}

void checkRemovals(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey)
{
    QStringList essential;
    QStringList others;
    for (const PackageChange &change : survey.changes) {
        if (change.to.isEmpty())
            (isClusterPackage(change.name) ? essential : others) << change.name;
    }
    if (!essential.isEmpty())
        block(plan, "update.removesCluster",
              Message::tr("The upgrade would remove %2 from %1. Check the node's package sources",
                          {node.text(), shortList(essential)}));
    if (!others.isEmpty())
        warn(plan, "update.removes",
             Message::tr("The upgrade removes packages from %1: %2",
                         {node.text(), shortList(others)}));
}

// A controller refuses the satellites of another version. The revision of the package does not
// count.
void checkLinstorVersion(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey)
{
    for (const PackageChange &change : survey.changes) {
        const QString from = change.from.section(u'-', 0, 0);
        const QString to = change.to.section(u'-', 0, 0);
        const bool isServer = change.name == u"linstor-satellite"
            || change.name == u"linstor-controller" || change.name == u"linstor-common";
        if (!isServer || from.isEmpty() || to.isEmpty() || from == to)
            continue;
        warn(plan, "update.linstor",
             Message::tr("This upgrades LINSTOR on %1 from %2 to %3. Guests may fail to start or "
                         "migrate until the controller and all satellites have the same version. "
                         "Upgrade LINSTOR on all its machines first, including the tiebreaker",
                         {node.text(), from, to}));
        return;
    }
}

void checkUpgradeSpace(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey)
{
    for (auto free = survey.freeSpace.cbegin(); free != survey.freeSpace.cend(); ++free) {
        const bool isBoot = free.key() == u"/boot";
        const Bytes needed = isBoot ? spaceForKernel : spaceForUpgrade;
        if (free->value < needed.value && (!isBoot || installsKernel(survey)))
            block(plan, "update.space",
                  Message::tr("%2 on %1 has less than %3 free. Free some space first",
                              {node.text(), free.key(), needed}));
    }
}

Error withDownloadAdvice(Error error)
{
    static const QRegularExpression unsubscribed(u"Failed to fetch \\S*enterprise\\S* +401 "_s);
    const MessageList failed{error.what};
    if (error.detail.contains(unsubscribed))
        error.what = Message::tr("%1. An enterprise repository requires an active subscription. "
                                 "Renew it, or switch to the no-subscription repository",
                                 {failed});
    else if (error.detail.contains(u"Failed to fetch "))
        error.what = Message::tr("%1. Check the node's package sources and its network access, "
                                 "then refresh the package lists",
                                 {failed});
    return error;
}

Message packageChangeText(const PackageChange &change)
{
    if (change.to.isEmpty())
        return Message::tr("to be removed");
    if (change.from.isEmpty())
        return Message::tr("%1 (new)", {change.to});
    return message("%1", {change.from + u" → "_s + change.to});
}
} // namespace

Expected<PackageSurvey> packageSurveyIn(const NodeName &node, const Expected<CommandOutput> &output)
{
    return checkExitStatus(node, packageSurveyCommand(), output)
        .and_then([](const CommandOutput &survey) { return parsePackageSurvey(survey.out); });
}

bool lacksProxmoxUpdates(const PackageSurvey &survey)
{
    constexpr std::chrono::days longestPublishingPause{90};
    return survey.lacksProxmoxSource || survey.proxmoxListAge > longestPublishingPause;
}

void checkPackageManager(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey)
{
    if (survey.manager.isEmpty())
        block(
            plan, "update.manager",
            Message::tr("%1 does not have apt, the only supported package manager", {node.text()}));
    else if (survey.manager != u"apt-get")
        block(plan, "update.manager",
              Message::tr("%1 uses %2, and only apt is supported. Update each node manually "
                          "while it is in standby",
                          {node.text(), survey.manager}));
    else if (lacksProxmoxUpdates(survey))
        warn(plan, "update.noProxmoxSource",
             Message::tr("%1 has no current list of Proxmox VE packages. The enterprise repository "
                         "requires a subscription; without one, replace it with "
                         "pve-no-subscription. Then refresh the package lists",
                         {node.text()}));
}

void checkPackageChanges(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey)
{
    if (!survey.aptError.isEmpty())
        block(plan, "update.apt",
              Message::tr("apt cannot calculate the upgrade of %1: %2",
                          {node.text(), survey.aptError}));
    if (survey.listsAge > 24h)
        warn(plan, "update.oldLists",
             Message::tr("The package lists of %1 are more than a day old. Refresh them to get "
                         "the latest updates",
                         {node.text()}));
    for (const PackageChange &change : survey.changes) {
        if (changesRelease(change))
            block(plan, "update.release",
                  Message::tr("This would upgrade %1 to another release (%2 %3). Follow the "
                              "distribution's upgrade guide instead",
                              {node.text(), change.name, change.to}));
    }
    checkRemovals(plan, node, survey);
    checkLinstorVersion(plan, node, survey);
    if (!survey.changes.isEmpty())
        checkUpgradeSpace(plan, node, survey);
}

Step withPackageSourceAdvice(Step step)
{
    step.execute = [fetch = step.execute](Shell &shell) {
        return fetch(shell).map_error(withDownloadAdvice);
    };
    return step;
}

bool installsKernel(const PackageSurvey &survey)
{
    static const QRegularExpression kernel(u"^(linux-image|proxmox-kernel|pve-kernel)-\\d"_s);
    return std::ranges::any_of(survey.changes, [](const PackageChange &change) {
        return !change.to.isEmpty() && kernel.match(change.name).hasMatch();
    });
}

Expected<void> checkBootModules(const NodeName &node, const PackageSurvey &survey,
                                const KernelModules &required)
{
    if (survey.bootKernels.isEmpty() && !required.isEmpty() && survey.needsReboot())
        return refused(Message::tr("%1 has no kernel in /boot, so its modules cannot be checked. "
                                   "The node was not rebooted",
                                   {node.text()}));
    for (const BootKernel &kernel : survey.bootKernels) {
        for (auto module = required.cbegin(); module != required.cend(); ++module) {
            const QString version = kernel.modules.value(module.key());
            if (!kernel.modules.contains(module.key()))
                return refused(Message::tr("Kernel %2 on %1 has no %3 module, so the node was not "
                                           "rebooted. Install or build the module for this kernel",
                                           {node.text(), kernel.release, module.key()}));
            if (majorVersionOf(version) < majorVersionOf(*module))
                return refused(
                    Message::tr("Kernel %2 on %1 has %3 %4 instead of %5, so the node was not "
                                "rebooted. Install or build the module for this kernel",
                                {node.text(), kernel.release, module.key(), version, *module}));
        }
    }
    return {};
}

PlanTable packageTable(const QMap<NodeName, PackageSurvey> &surveys)
{
    PlanTable table{.id = u"packages"_s,
                    .title = Message::tr("Pending packages"),
                    .columns = {Message::tr("Package")},
                    .rows = {}};
    QMap<QString, QList<Message>> rows;
    for (auto survey = surveys.cbegin(); survey != surveys.cend(); ++survey) {
        for (const PackageChange &change : survey->changes) {
            QList<Message> &row = rows[change.name];
            row.resize(surveys.size() + 1);
            row[0] = message("%1", {change.name});
            row[table.columns.size()] = packageChangeText(change);
        }
        table.columns << message("%1", {survey.key().text()});
    }
    table.rows = rows.values();
    return table;
}
} // namespace Core
