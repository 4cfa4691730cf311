// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/meaningwords.h"

#include "core/clusterconf/secretmask.h"

#include <QHash>

#include <array>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// The first of these attributes that an element has identifies it.
constexpr std::array<QStringView, 6> identifyingAttributes{u"vmid",    u"name",    u"ref",
                                                           u"address", u"program", u"ringnumber"};

QString nameOf(const ConfElement &element)
{
    for (const QStringView attribute : identifyingAttributes) {
        if (const ConfAttribute *found = element.attribute(attribute))
            return found->value;
    }
    return {};
}

// The nearest enclosing element with that name.
const ConfElement *enclosingElement(const Document &document, int element, QStringView name)
{
    for (int at = document.elements().at(element).parent; at >= 0;
         at = document.elements().at(at).parent) {
        if (document.elements().at(at).name == name)
            return &document.elements().at(at);
    }
    return nullptr;
}

QString enclosingElementName(const Document &document, int element, QStringView name)
{
    const ConfElement *found = enclosingElement(document, element, name);
    return found ? shownValue(nameOf(*found)) : QString();
}

// The top-level section that contains the element, or the element itself if it is one.
QString sectionOf(const Document &document, int element)
{
    int at = element;
    while (at > 0 && document.elements().at(at).parent > 0)
        at = document.elements().at(at).parent;
    return at > 0 ? document.elements().at(at).name : QString();
}

// qdiskd exits once the file has no <quorumd>, and only cman's init script starts it (qdisk/main.c,
// cman.in).
Effect quorumDiskEffect(const ConfElement &element, QStringView attribute, bool added)
{
    if (element.name != u"quorumd")
        return Effect::QuorumDaemon; // a heuristic
    if (attribute.isEmpty())
        return added ? Effect::QuorumDisk : Effect::Live;
    static constexpr std::array<QStringView, 10> reread{
        u"status_file", u"scheduler", u"priority",   u"reboot",           u"stop_cman",
        u"io_timeout",  u"paranoid",  u"allow_kill", u"max_error_cycles", u"votes"};
    const bool live = std::find(reread.begin(), reread.end(), attribute) != reread.end();
    return live ? Effect::Live : Effect::QuorumDaemon;
}

// cman rereads these with each new version and recalculates the quorum (cman/daemon/cmanconfig.c,
// read_cman_nodes). If expected_votes is removed, the running value stays.
Effect cmanChangeEffect(const ConfElement &element, QStringView attribute, bool added)
{
    const auto reread
        = [](QStringView name) { return name == u"two_node" || name == u"expected_votes"; };
    if (!attribute.isEmpty())
        return reread(attribute) && (attribute != u"expected_votes" || element.attribute(attribute))
            ? Effect::Live
            : Effect::Cluster;
    const bool counts
        = std::all_of(element.attributes.cbegin(), element.attributes.cend(),
                      [&](const ConfAttribute &candidate) { return reread(candidate.name); });
    return added && counts ? Effect::Live : Effect::Cluster;
}

Effect nodeChangeEffect(const ConfElement &element, QStringView attribute, bool added)
{
    // Apart from <altname>, the elements inside a node configure fencing.
    if (element.name != u"clusternode")
        return element.name == u"altname" ? Effect::Cluster : Effect::Live;
    if (attribute.isEmpty())
        return added ? Effect::Live : Effect::Cluster;
    return attribute == u"votes" ? Effect::Live : Effect::Cluster;
}

// fenced reads its delays again, but keeps a value that was removed.
Effect fenceDaemonEffect(const ConfElement &daemon, QStringView attribute, bool added)
{
    const auto isDelay
        = [](QStringView name) { return name == u"post_join_delay" || name == u"post_fail_delay"; };
    const bool setsDelay = attribute.isEmpty()
        ? added && std::ranges::all_of(daemon.attributes, isDelay, &ConfAttribute::name)
        : isDelay(attribute) && !daemon.value(attribute).isEmpty();
    return setsDelay ? Effect::Live : Effect::Cluster;
}
} // namespace

QString identityOf(const ConfElement &element)
{
    const QString name = nameOf(element);
    return name.isEmpty() ? element.name : element.name + u' ' + name;
}

bool isContainerOnly(const ConfElement &element)
{
    static constexpr std::array<QStringView, 6> sections{
        u"fencedevices", u"clusternodes", u"fence", u"unfence", u"resources", u"failoverdomains"};
    return std::find(sections.begin(), sections.end(), element.name) != sections.end();
}

Message subjectOf(const Document &document, int element)
{
    const ConfElement &confElement = document.elements().at(element);
    const QString name = shownValue(nameOf(confElement));
    if (confElement.name == u"cluster")
        return Message::tr("cluster");
    if (confElement.name == u"quorumd")
        return Message::tr("quorum disk");
    if (confElement.name == u"fencedevice")
        return Message::tr("fence device %1", {name});
    if (confElement.name == u"clusternode")
        return Message::tr("node %1", {name});
    if (confElement.name == u"method")
        return Message::tr("method %1 of node %2",
                           {name, enclosingElementName(document, element, u"clusternode")});
    if (confElement.name == u"device")
        return Message::tr("device %1 in method %2 of node %3",
                           {name, enclosingElementName(document, element, u"method"),
                            enclosingElementName(document, element, u"clusternode")});
    if (confElement.name == u"pvevm")
        return Message::tr("guest %1 under HA", {name});
    if (confElement.name == u"failoverdomain")
        return Message::tr("failover domain %1", {name});
    if (confElement.name == u"failoverdomainnode")
        return Message::tr("node %1 in failover domain %2",
                           {name, enclosingElementName(document, element, u"failoverdomain")});
    if (confElement.name == u"service")
        return Message::tr("service %1", {name});
    if (confElement.name == u"heuristic")
        return Message::tr("heuristic “%1”", {name});
    const QString tag = u'<' + confElement.name + u'>';
    return message("%1", {name.isEmpty() ? tag : tag + u' ' + name});
}

Argument attributeLabelOf(const QString &name)
{
    static const QHash<QString, const char *> attributeLabels{
        {u"ipaddr"_s, QT_TRANSLATE_NOOP("Core", "address")},
        {u"passwd"_s, QT_TRANSLATE_NOOP("Core", "password")},
        {u"password"_s, QT_TRANSLATE_NOOP("Core", "password")},
        {u"login"_s, QT_TRANSLATE_NOOP("Core", "user name")},
        {u"votes"_s, QT_TRANSLATE_NOOP("Core", "votes")},
        {u"delay"_s, QT_TRANSLATE_NOOP("Core", "delay")},
        {u"action"_s, QT_TRANSLATE_NOOP("Core", "action")},
        {u"agent"_s, QT_TRANSLATE_NOOP("Core", "agent")},
        {u"config_version"_s, QT_TRANSLATE_NOOP("Core", "version")},
        {u"autostart"_s, QT_TRANSLATE_NOOP("Core", "automatic start")},
        {u"priority"_s, QT_TRANSLATE_NOOP("Core", "priority")},
    };
    const char *known = attributeLabels.value(name);
    return known ? Argument(MessageList{message(known)}) : Argument(name);
}

QString shownValue(const QString &value)
{
    constexpr qsizetype longest = 60;
    const QString line = masked(value).simplified(); // a command may contain a password
    return line.size() > longest ? line.first(longest - 1) + u'…' : line;
}

Message changeText(const QList<Argument> &subject, const std::optional<QString> &before,
                   const std::optional<QString> &after, bool secret)
{
    if (secret)
        return message(!before      ? QT_TRANSLATE_NOOP("Core", "%1: %2 set")
                           : !after ? QT_TRANSLATE_NOOP("Core", "%1: %2 removed")
                                    : QT_TRANSLATE_NOOP("Core", "%1: %2 changed"),
                       subject);
    if (!before)
        return Message::tr("%1: %2 set to %3", subject + QList<Argument>{*after});
    if (!after)
        return Message::tr("%1: %2 removed (was %3)", subject + QList<Argument>{*before});
    return Message::tr("%1: %2 changed from %3 to %4", subject + QList<Argument>{*before, *after});
}

Effect effectOf(const Document &document, int element, QStringView attribute, bool added)
{
    const ConfElement &confElement = document.elements().at(element);
    const QString section = sectionOf(document, element);
    if (section.isEmpty())
        return attribute == u"config_version" ? Effect::Live : Effect::Cluster;
    if (confElement.name == u"rm" && attribute.isEmpty() && added)
        return Effect::ServiceManager;
    if (section == u"rm" || section == u"logging" || section == u"fencedevices")
        return Effect::Live;
    if (section == u"fence_daemon")
        return fenceDaemonEffect(confElement, attribute, added);
    if (section == u"clusternodes")
        return nodeChangeEffect(confElement, attribute, added);
    if (section == u"quorumd")
        return quorumDiskEffect(confElement, attribute, added);
    return confElement.name == u"cman" ? cmanChangeEffect(confElement, attribute, added)
                                       : Effect::Cluster;
}

// With different cycles on the nodes, one qdiskd may evict the other.
bool needsClusterStop(Effect effect, const ConfElement &element, QStringView attribute)
{
    if ((effect != Effect::Cluster && effect != Effect::QuorumDaemon)
        || element.name == u"heuristic" || element.name == u"fence_daemon")
        return false;
    const auto mayDiffer = [](QStringView name) {
        return name == u"token" || name == u"consensus" || name == u"quorum_dev_poll"
            || name == u"master_wins" || name == u"min_score";
    };
    if (!attribute.isEmpty())
        return !mayDiffer(attribute);
    return !std::ranges::all_of(element.attributes, mayDiffer, &ConfAttribute::name);
}
} // namespace Core
