// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/proxmoxveha.h"

#include "core/parse/cursor.h"
#include "core/parse/proxmoxve.h"
#include "core/parse/pvesections.h"
#include "core/parse/settingclasses.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qint64 maxHaStatusAge = 30; // seconds, the limit of `ha-manager status`

QList<PveSection> haSectionsOf(QByteArrayView text)
{
    QList<PveSection> sections;
    for (Lines lines(text); lines.next() && lines.number() < maximumRows;)
        takeLine(sections, lines.line());
    return sections;
}

ServiceName haServiceNameOf(const PveSection &resource)
{
    return ServiceName(resource.type + u':' + resource.name);
}

std::optional<PveHaRule> haRuleOf(const PveSection &section, const QList<PveSection> &all)
{
    PveHaRule rule;
    rule.name = section.name;
    rule.isGroup = section.type == u"group";
    if (section.type == u"resource-affinity")
        rule.kind
            = section.value("affinity") == u"negative" ? PveRuleKind::Apart : PveRuleKind::Together;
    else if (section.type != u"node-affinity" && !rule.isGroup)
        return std::nullopt;
    if (section.values.contains(QStringLiteral("disable"))) // even “disable 0”
        return std::nullopt;
    rule.avoidsNodes = section.type == u"node-affinity" && section.value("affinity") == u"negative";
    rule.strict = section.isTrue(rule.isGroup ? "restricted" : "strict");
    for (const QString &node : section.list("nodes")) // "pve1:2"
        rule.priorities.insert(NodeName(node.section(u':', 0, 0)), node.section(u':', 1).toInt());
    for (const QString &resource : section.list("resources"))
        rule.services << ServiceName(resource);
    for (const PveSection &member : all) {
        if (rule.isGroup && member.value("group") == section.name)
            rule.services << haServiceNameOf(member);
    }
    return rule;
}

QList<PveHaResource> haResourcesOf(const QList<PveSection> &sections)
{
    QList<PveHaResource> resources;
    for (const PveSection &section : sections) {
        if (section.type != u"vm" && section.type != u"ct")
            continue;
        const QString state = section.value("state");
        PveHaResource resource{.name = haServiceNameOf(section),
                               .ignored = state == u"ignored",
                               .failback = section.value("failback") != u"0",
                               .stopped = state == u"stopped" || state == u"disabled",
                               .isBalanced = section.value("auto-rebalance") != u"0"};
        for (const PveSection &group : sections) {
            if (group.type == u"group" && group.name == section.value("group"))
                resource.failback = !group.isTrue("nofailback");
        }
        resources << resource;
    }
    return resources;
}

PveShutdownPolicy shutdownPolicyOf(QByteArrayView line)
{
    if (line.contains("shutdown_policy=freeze"))
        return PveShutdownPolicy::Freeze;
    if (line.contains("shutdown_policy=failover"))
        return PveShutdownPolicy::Failover;
    if (line.contains("shutdown_policy=migrate"))
        return PveShutdownPolicy::Migrate;
    return PveShutdownPolicy::Conditional;
}

// The balancer does nothing in the scheduler's basic mode.
bool balancesLoad(QByteArrayView crsLine)
{
    const QStringList options = QString::fromUtf8(crsLine).section(u':', 1).trimmed().split(u',');
    const auto hasAnyOf = [&options](const char *key, std::initializer_list<const char *> values) {
        return std::ranges::any_of(values, [&](const char *value) {
            return options.contains(QLatin1StringView(key) + u'=' + QLatin1StringView(value),
                                    Qt::CaseInsensitive);
        });
    };
    return hasAnyOf("ha", {"static", "dynamic"})
        && hasAnyOf("ha-auto-rebalance", {"1", "on", "yes", "true"});
}

// "ha" and "crs" hold lists of options: "crs: ha=static,ha-rebalance-on-start=1".
void classifyDatacenterLine(UncheckedSettings &found, QByteArrayView line)
{
    const std::optional<KeyValue> pair = keyValue(line);
    if (!pair)
        return;
    const QString scope = QStringLiteral("datacenter");
    const QString key = QString::fromUtf8(pair->key);
    const QString value = QString::fromUtf8(pair->value);
    addIfUnchecked(found, {scope, key, value});
    if (key != u"ha" && key != u"crs")
        return;
    for (const QString &option : value.split(u',', Qt::SkipEmptyParts).mid(0, maximumRows))
        addIfUnchecked(found,
                       {scope, key + u'.' + option.section(u'=', 0, 0).trimmed(),
                        option.section(u'=', 1).trimmed()});
}

// Returns nullopt if the file is damaged, which must not hide the state of the manager.
std::optional<PveLrm> lrmStatusOf(QByteArrayView file, QByteArrayView json, qint64 now)
{
    const QJsonObject status = QJsonDocument::fromJson(json.toByteArray()).object();
    const qint64 written = status[u"timestamp"].toVariant().toLongLong();
    if (written <= 0)
        return std::nullopt;
    PveLrm lrm{NodeName(QString::fromUtf8(file).section(u'/', 1, 1)), status[u"state"].toString(),
               status[u"mode"].toString(QStringLiteral("active")), std::nullopt};
    if (now - written > maxHaStatusAge)
        lrm.silentFor = std::chrono::minutes(std::max<qint64>((now - written) / 60, 1));
    return lrm;
}

bool isQuorateLine(Cursor cursor)
{
    if (!cursor.skipPast("\"quorate\":"))
        return false;
    cursor.skipBlanks();
    return cursor.peek() == '1';
}

struct HaProbeOutput {
    qint64 now = 0;
    bool quorate = false;
    QByteArrayView manager;
    QByteArray configuration;
    QByteArrayView datacenter;
    QByteArrayView scheduler;
    bool isFailbackPaused = false;
    QList<PveLrm> lrms;
    QStringList stoppedUnits;
    QList<ServiceName> awaitingClusterStart;
    UncheckedSettings uncheckedInDatacenter;

    void takeDatacenterLine(QByteArrayView line)
    {
        if (line.startsWith("ha:"))
            datacenter = line;
        else if (line.startsWith("crs:"))
            scheduler = line;
        classifyDatacenterLine(uncheckedInDatacenter, line);
    }
};

HaProbeOutput splitHaProbeOutput(QByteArrayView text)
{
    HaProbeOutput output;
    for (Lines lines(text); lines.nextNonBlank();) {
        lines.limit(output.lrms.size() + output.stoppedUnits.size()
                    + output.awaitingClusterStart.size() + output.uncheckedInDatacenter.size());
        Cursor cursor = lines.cursor();
        if (cursor.skip("now ")) {
            output.now = std::max<qint64>(cursor.readRequired<qint64>(), 0);
            continue;
        }
        if (cursor.skip("stopped ")) {
            output.stoppedUnits << QString::fromUtf8(cursor.rest());
            continue;
        }
        const QByteArrayView file = cursor.until(':');
        cursor.skip(':');
        if (file == QByteArrayView("ha/manager_status"))
            output.manager = cursor.rest();
        else if (file == QByteArrayView(".members"))
            output.quorate = output.quorate || isQuorateLine(cursor);
        else if (file.startsWith("ha/"))
            output.configuration.append(cursor.rest()).append('\n');
        else if (file == QByteArrayView("datacenter.cfg"))
            output.takeDatacenterLine(cursor.rest());
        else if (file.startsWith("binome/paused-"))
            output.isFailbackPaused = true;
        else if (file == QByteArrayView("binome-stopped-guests"))
            output.awaitingClusterStart << ServiceName(QString::fromUtf8(cursor.rest()));
        else if (const std::optional<PveLrm> lrm = lrmStatusOf(file, cursor.rest(), output.now))
            output.lrms << *lrm;
    }
    return output;
}

// Recordings from earlier releases hold "old" if the state was stale, then the state and rules.
Expected<PveHaStatus> parseRecordedHaFiles(QByteArrayView text)
{
    constexpr QByteArrayView old("old\n");
    if (text.isEmpty())
        return PveHaStatus();
    const QByteArrayView files = text.startsWith(old) ? text.sliced(old.size()) : text;
    const qsizetype end = files.contains('\n') ? files.indexOf('\n') : files.size();
    return parsePveHaStatus(files.first(end)).map([&](PveHaStatus status) {
        status.old = text.startsWith(old);
        status.rules = parsePveHaRules(files.sliced(end));
        return status;
    });
}

PveHaStatus completedHaStatus(PveHaStatus status, const HaProbeOutput &output)
{
    status.rules = parsePveHaRules(output.configuration);
    const QList<PveSection> sections = haSectionsOf(output.configuration);
    status.resources = haResourcesOf(sections);
    status.unchecked
        = uncheckedSettingsIn(sections, QStringLiteral("ha")) + output.uncheckedInDatacenter;
    status.lrms = output.lrms;
    status.shutdownPolicy = shutdownPolicyOf(output.datacenter);
    status.stoppedUnits = output.stoppedUnits;
    status.awaitingClusterStart = output.awaitingClusterStart;
    status.balancesLoad = balancesLoad(output.scheduler);
    status.isFailbackPaused = output.isFailbackPaused;
    const bool isStale
        = !status.at.isValid() || output.now - status.at.toSecsSinceEpoch() > maxHaStatusAge;
    status.idle
        = isStale && output.quorate && status.services.isEmpty() && status.resources.isEmpty();
    status.old = isStale && !status.idle;
    return status;
}
} // namespace

QList<PveHaRule> parsePveHaRules(QByteArrayView text)
{
    const QList<PveSection> sections = haSectionsOf(text);
    QList<PveHaRule> rules;
    for (const PveSection &section : sections) {
        if (const std::optional<PveHaRule> rule = haRuleOf(section, sections))
            rules << *rule;
    }
    return rules;
}

Expected<PveHaStatus> parsePveHaFiles(QByteArrayView text)
{
    if (!text.startsWith("now "))
        return parseRecordedHaFiles(text);
    const Expected<HaProbeOutput> output = parsed([text] { return splitHaProbeOutput(text); });
    if (!output)
        return tl::unexpected(output.error());
    if (output->manager.isEmpty() || output->manager == QByteArrayView("{}"))
        return completedHaStatus({}, *output);
    return parsePveHaStatus(output->manager).map([&output](const PveHaStatus &status) {
        return completedHaStatus(status, *output);
    });
}
} // namespace Core
