// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pacemaker.h"

#include "core/parse/cursor.h"
#include "core/parse/xmltext.h"

#include <QHash>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
// "2026-12-20 23:57:35Z", "2026-12-21 01:01:47.797287 +01:00"
std::optional<QDateTime> fenceTime(const QString &text)
{
    const QStringList parts = text.split(u' ');
    const QString iso = parts.first() + u'T' + parts.mid(1).join(QString());
    QDateTime time = QDateTime::fromString(iso, Qt::ISODateWithMs);
    if (!time.isValid()) // 1.1, by the clock of the node: "Sun Dec 20 23:57:35 2026"
        time
            = QLocale::c().toDateTime(text.simplified(), QStringLiteral("ddd MMM d hh:mm:ss yyyy"));
    return time.isValid() ? std::optional(time.toUTC()) : std::nullopt;
}

PacemakerAnswer toolResultOf(const XmlText &xml)
{
    return {xml.attribute("code").toInt(), xml.attribute("message")};
}

FenceEvent fenceEvent(const XmlText &xml)
{
    // pacemaker-fenced writes this for stonith_admin --confirm.
    const bool confirmedManually = xml.attribute("delegate") == QStringLiteral("a human");
    FenceEvent event;
    event.target = NodeName(xml.readRequired("target"));
    event.action = fenceAction(xml.attribute("action"));
    const QString outcome = xml.attribute("status");
    event.outcome = fenceOutcome(outcome.isEmpty() ? xml.attribute("state") : outcome); // 1.1
    event.origin = NodeName(xml.attribute("origin"));
    event.delegate = NodeName(confirmedManually ? QString() : xml.attribute("delegate"));
    event.completed = fenceTime(xml.attribute("completed"));
    event.reason = xml.attribute("exit-reason");
    if (event.outcome == FenceOutcome::Succeeded)
        event.proof = confirmedManually ? FenceProof::Person : FenceProof::Device;
    return event;
}

void takeToolResult(const XmlText &xml, PacemakerStatus &status)
{
    status.answer = toolResultOf(xml);
}

void takeController(const XmlText &xml, PacemakerStatus &status)
{
    status.version = xml.attribute("version");
    status.coordinator = NodeName(xml.attribute("name"));
    status.quorate = xml.boolAttribute("with_quorum");
}

void takeOptions(const XmlText &xml, PacemakerStatus &status)
{
    const std::optional<bool> fencing = xml.boolAttribute("fencing-enabled"); // from 3.0.2 on
    status.options.fencing = fencing ? fencing : xml.boolAttribute("stonith-enabled");
    status.options.stopsAll = xml.isTrue("stop-all-resources");
    status.options.maintenance = xml.boolAttribute("maintenance-mode");
    status.options.withoutQuorum = xml.attribute("no-quorum-policy");
}

void takeNode(const XmlText &xml, PacemakerStatus &status)
{
    PacemakerNode node;
    node.name = NodeName(xml.readRequired("name"));
    node.id = number<int>(xml.attribute("id").toLatin1());
    node.online = xml.isTrue("online");
    node.standby = xml.isTrue("standby") || xml.isTrue("standby_onfail");
    node.maintenance = xml.isTrue("maintenance");
    node.pending = xml.isTrue("pending");
    node.unclean = xml.isTrue("unclean");
    node.remote = xml.attribute("type") == u"remote";
    status.nodes << node;
}

void takeClone(const XmlText &xml, PacemakerStatus &status)
{
    if (xml.isTrue("multi_state") || xml.isTrue("promotable"))
        status.promotableClones << xml.readRequired("id");
}

void setTopLevelParent(PacemakerResource &resource, const XmlText &xml,
                       const PacemakerStatus &status)
{
    for (const PacemakerParent kind :
         {PacemakerParent::Group, PacemakerParent::Clone, PacemakerParent::Bundle}) {
        const QString id = xml.idOfNearest({word(kind)});
        if (id.isEmpty())
            continue;
        resource.top = id;
        resource.topKind
            = status.promotableClones.contains(id) ? PacemakerParent::PromotableClone : kind;
    }
}

void takeResource(const XmlText &xml, PacemakerStatus &status)
{
    static const QStringList containers{QStringLiteral("group"), QStringLiteral("clone"),
                                        QStringLiteral("bundle")};
    PacemakerResource resource;
    resource.id = xml.readRequired("id");
    resource.agent = xml.attribute("resource_agent");
    resource.within = xml.idOfNearest(containers);
    resource.copied = !xml.idOfNearest(containers.mid(1)).isEmpty();
    resource.role = pacemakerRole(xml.attribute("role"));
    resource.target = pacemakerRole(xml.attribute("target_role"));
    resource.pending = xml.attribute("pending");
    resource.active = xml.isTrue("active");
    resource.managed = xml.boolAttribute("managed").value_or(true);
    resource.blocked = xml.isTrue("blocked");
    resource.failed = xml.isTrue("failed");
    setTopLevelParent(resource, xml, status);
    status.resources << resource;
}

void takeResourceNode(const XmlText &xml, PacemakerStatus &status)
{
    status.resources.last().nodes << NodeName(xml.readRequired("name"));
}

// A failure names only its operation: "vm-100_monitor_5000". An old record has just an id:
// "vm-100_last_failure_0".
void takeFailure(const XmlText &xml, PacemakerStatus &status)
{
    static const QRegularExpression operation(
        QStringLiteral("_(migrate_to|migrate_from|last_failure|[a-z]+)_[0-9]+$"));
    const bool hasKey = !xml.attribute("op_key").isEmpty();
    const QString reason = xml.attribute("exitreason");
    status.failures.append({xml.readRequired(hasKey ? "op_key" : "id").remove(operation),
                            xml.attribute("task"), NodeName(xml.attribute("node")),
                            reason == u"none" ? QString() : reason});
}

void takeFencing(const XmlText &xml, PacemakerStatus &status)
{
    status.fencing << fenceEvent(xml);
}

void takeBan(const XmlText &xml, PacemakerStatus &status)
{
    status.bans.append({xml.attribute("id"), xml.readRequired("resource"),
                        NodeName(xml.attribute("node")), xml.attribute("weight").toInt(),
                        xml.isTrue("promoted-only") || xml.isTrue("master_only")});
}

// Scores are integers or "INFINITY".
int scoreOf(const QString &text)
{
    constexpr int infinity = 1'000'000;
    return text.endsWith(u"INFINITY") ? infinity : text.toInt();
}

void takeFailCount(const XmlText &xml, PacemakerStatus &status)
{
    const int count = scoreOf(xml.attribute("fail-count"));
    if (count > 0)
        status.failCounts.append({baseId(xml.readRequired("id")),
                                  NodeName(xml.idOfNearest({QStringLiteral("node")})), count,
                                  scoreOf(xml.attribute("migration-threshold"))});
}

void takeStartTime(const XmlText &xml, PacemakerStatus &status)
{
    const QString task = xml.attribute("task");
    const QString time = xml.attribute("exec-time");
    if ((task != u"start" && task != u"promote") || xml.attribute("rc") != u"0"
        || !time.endsWith(u"ms"))
        return;
    std::chrono::milliseconds &longest
        = status.startTimes[baseId(xml.idOfNearest({QStringLiteral("resource_history")}))];
    longest = std::max(longest, std::chrono::milliseconds(time.chopped(2).toUInt()));
}

// A migrating resource is listed on its source. While migrate_from is pending, it can be listed on
// both nodes, with the target first.
void listMigrationTargetLast(const XmlText &xml, PacemakerStatus &status)
{
    const QString id = xml.idOfNearest({QStringLiteral("resource_history")});
    const NodeName target(xml.idOfNearest({QStringLiteral("node")}));
    for (PacemakerResource &resource : status.resources) {
        if (resource.id == id && resource.nodes.removeOne(target))
            resource.nodes << target;
    }
}

void takeOperation(const XmlText &xml, PacemakerStatus &status)
{
    const bool isPending = xml.attribute("call") == u"-1";
    if (isPending && xml.attribute("task") == u"migrate_from")
        listMigrationTargetLast(xml, status);
    takeStartTime(xml, status);
}

struct Known {
    const char *parent; // null matches any parent
    const char *name;
    void (*take)(const XmlText &xml, PacemakerStatus &status);
};
constexpr std::array elements{
    Known{"pacemaker-result", "status", takeToolResult},
    Known{"summary", "current_dc", takeController},
    Known{"summary", "cluster_options", takeOptions},
    Known{"nodes", "node", takeNode},
    Known{"resources", "clone", takeClone},
    Known{nullptr, "resource", takeResource},
    Known{"resource", "node", takeResourceNode},
    Known{"failures", "failure", takeFailure},
    Known{"fence_history", "fence_event", takeFencing},
    Known{"bans", "ban", takeBan},
    Known{"node", "resource_history", takeFailCount},
    Known{"resource_history", "operation_history", takeOperation},
};

void takeElement(const XmlText &xml, PacemakerStatus &status)
{
    for (const Known &candidate : elements) {
        const bool inside
            = !candidate.parent || xml.parent() == QLatin1StringView(candidate.parent);
        if (inside && xml.name() == QLatin1StringView(candidate.name))
            return candidate.take(xml, status);
    }
}

void markRemoteNodes(PacemakerStatus &status)
{
    QSet<NodeName> remotes;
    for (const PacemakerNode &node : std::as_const(status.nodes)) {
        if (node.remote)
            remotes.insert(node.name);
    }
    for (PacemakerResource &resource : status.resources)
        resource.onRemote
            = std::any_of(resource.nodes.cbegin(), resource.nodes.cend(),
                          [&](const NodeName &node) { return remotes.contains(node); });
}

// A bundle is a container with its associated resources. If it has only one container, that
// container is what runs on a node, and Pacemaker's commands address it by the bundle's name.
void assignBundleNames(PacemakerStatus &status)
{
    static const QRegularExpression name(QStringLiteral("^(.+)-(docker|podman|rkt)-[0-9]+$"));
    QHash<QString, QList<PacemakerResource *>> containers;
    for (PacemakerResource &resource : status.resources) {
        if (resource.copied && name.match(resource.id).captured(1) == resource.within)
            containers[resource.within] << &resource;
    }
    for (const QList<PacemakerResource *> &ofBundle : std::as_const(containers)) {
        if (ofBundle.size() != 1)
            continue;
        PacemakerResource &only = *ofBundle.first();
        for (PacemakerFailCount &count : status.failCounts) {
            if (count.resource == only.id)
                count.resource = only.within;
        }
        only.id = only.within;
        only.copied = false;
    }
}

void takeHistory(const XmlText &xml, FenceHistory &history)
{
    if (xml.name() == QStringLiteral("fence_event"))
        history.events << fenceEvent(xml);
    else if (xml.name() == QStringLiteral("status"))
        history.answer = toolResultOf(xml);
}

template <typename T> T readAll(QByteArrayView text, void (*take)(const XmlText &, T &))
{
    T result;
    XmlText xml(text);
    if (!xml.next()
        || (xml.name() != QStringLiteral("pacemaker-result")
            && xml.name() != QStringLiteral("crm_mon")))
        throw xml.failure(message("%1", {QStringLiteral("<pacemaker-result>")}));
    do
        take(xml, result);
    while (xml.next());
    return result;
}
} // namespace

Expected<PacemakerStatus> parseCrmMon(QByteArrayView text)
{
    return parsed([&] {
        auto status = readAll<PacemakerStatus>(text, takeElement);
        markRemoteNodes(status);
        assignBundleNames(status);
        return status;
    });
}

Expected<PacemakerPins> parsePacemakerPins(QByteArrayView text)
{
    return parsed([&] {
        PacemakerPins pins;
        const QByteArray wrappedXml = "<constraints>" + text.toByteArray() + "</constraints>";
        for (XmlText xml{QByteArrayView(wrappedXml)}; xml.next();) {
            if (xml.name() == u"rsc_location")
                pins.append({xml.readRequired("rsc"), NodeName(xml.attribute("node"))});
        }
        return pins;
    });
}

Expected<FenceHistory> parseFenceHistory(QByteArrayView text)
{
    return parsed([&] { return readAll<FenceHistory>(text, takeHistory); });
}

namespace
{
QByteArrayView attribute(Cursor element, QByteArrayView start)
{
    return element.skipPast(start) ? element.until('"') : QByteArrayView();
}

// A rule has no value; it applies as long as it exists.
bool isOn(const Cursor &element)
{
    const QByteArrayView value = attribute(element, " value=\"");
    return value.isEmpty() || isOneOf(value, "true|on|yes|y|1");
}
} // namespace

Expected<CibVersions> parseCibVersions(QByteArrayView text)
{
    return parsed([&] {
        CibVersions versions;
        QHash<QByteArray, qint64> written; // by file
        for (Lines lines(text); lines.nextNonBlank();) {
            Cursor cursor = lines.cursor();
            if (cursor.skip("at ")) {
                const auto at = cursor.readRequired<qint64>();
                cursor.skipBlanks();
                written.insert(cursor.rest().toByteArray(), at);
                versions.set[at]; // also records a version that has no settings
                continue;
            }
            if (written.isEmpty())
                throw cursor.failure(expectedLineMessage("at"));
            const auto file = written.constFind(cursor.until(':').toByteArray());
            // An unlisted file is newer than the listing.
            if (file != written.cend() && isOn(cursor))
                versions.set[*file] << QString::fromUtf8(attribute(cursor, " id=\""));
        }
        return versions;
    });
}
} // namespace Core
