// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/corosyncconf.h"

#include "core/parse/cursor.h"
#include "core/parse/settingclasses.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype deepestSection = 16; // corosync's own files need three levels

// Valid in section and key names (icmap_is_valid_name); anything else is a copy-and-paste artifact.
bool isSectionByte(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c) || c == '_' || c == '-'
        || c == '.';
}

QString textOf(const KeyValue &pair)
{
    return QString::fromUtf8(pair.value);
}

std::optional<std::chrono::milliseconds> millisecondsIn(const KeyValue &pair)
{
    const std::optional<int> count = number<int>(pair.value);
    return count ? std::optional(std::chrono::milliseconds(*count)) : std::nullopt;
}

void takeTotem(ClusterConfig &config, const KeyValue &pair)
{
    if (pair.key == QByteArrayView("cluster_name"))
        config.name = textOf(pair);
    else if (pair.key == QByteArrayView("config_version"))
        config.version = number<quint32>(pair.value);
    else if (pair.key == QByteArrayView("token"))
        config.totemToken = millisecondsIn(pair);
    else if (pair.key == QByteArrayView("consensus"))
        config.totemConsensus = millisecondsIn(pair);
}

void takeNode(ConfiguredNode &node, const KeyValue &pair)
{
    if (pair.key == QByteArrayView("name"))
        node.name = NodeName(textOf(pair));
    else if (pair.key == QByteArrayView("nodeid"))
        node.id = number<int>(pair.value).value_or(0);
    else if (pair.key == QByteArrayView("quorum_votes"))
        node.votes = number<int>(pair.value).value_or(1);
    else if (pair.key == QByteArrayView("ring0_addr"))
        node.address = textOf(pair);
    else if (pair.key.startsWith("ring") && pair.key.endsWith("_addr"))
        node.otherAddresses << textOf(pair);
}

void takeQuorum(ClusterConfig &config, const KeyValue &pair)
{
    if (pair.key == QByteArrayView("two_node"))
        config.twoNode = pair.value == QByteArrayView("1");
    else if (pair.key == QByteArrayView("wait_for_all"))
        config.waitForAll = pair.value == QByteArrayView("1");
    else if (pair.key == QByteArrayView("expected_votes"))
        config.expectedVotes = number<int>(pair.value);
}

void takeDevice(ClusterConfig &config, const KeyValue &pair)
{
    if (!config.quorumServer)
        config.quorumServer = QuorumServer();
    if (pair.key == QByteArrayView("votes"))
        config.quorumServer->votes = number<int>(pair.value).value_or(1);
    else if (pair.key == QByteArrayView("host"))
        config.quorumServer->host = textOf(pair);
    else if (pair.key == QByteArrayView("algorithm"))
        config.quorumServer->algorithm = textOf(pair);
    else if (pair.key == QByteArrayView("timeout"))
        config.quorumServer->timeout = millisecondsIn(pair).value_or(QuorumServer().timeout);
}

void classifyQuorumSetting(ClusterConfig &config, const QByteArray &section, const KeyValue &pair)
{
    const QStringList path = QString::fromUtf8(section).split(u'/') << QString::fromUtf8(pair.key);
    if (config.unchecked.size() < maximumRows)
        addIfUnchecked(
            config.unchecked,
            {.scope = path.first(), .key = path.mid(1).join(u'.'), .value = textOf(pair)});
}

void takePair(ClusterConfig &config, const QByteArray &section, const KeyValue &pair)
{
    if (section == "quorum" || section.startsWith("quorum/"))
        classifyQuorumSetting(config, section, pair);
    if (section == "totem")
        takeTotem(config, pair);
    else if (section == "nodelist/node")
        takeNode(config.nodes.last(), pair);
    else if (section == "quorum")
        takeQuorum(config, pair);
    else if (section == "quorum/device" || section == "quorum/device/net")
        takeDevice(config, pair);
}

// A node without a name is identified by its address, as in corosync's own tools.
void normalizeCorosyncConfig(ClusterConfig &config)
{
    for (ConfiguredNode &node : config.nodes) {
        if (node.name.isEmpty())
            node.name = NodeName(node.address);
    }
    if (config.quorumServer && config.quorumServer->host.isEmpty())
        config.quorumServer.reset(); // a device of another model
}
} // namespace

Expected<ClusterConfig> parseCorosyncConf(QByteArrayView text)
{
    ClusterConfig config;
    QByteArrayList sections;
    bool hasTotem = false; // corosync 2 with multicast needs neither a name nor a nodelist
    Lines lines(text);
    while (lines.next()) {
        const QByteArrayView line = withoutBlanks(lines.line());
        if (line.isEmpty() || line[0] == '#')
            continue;
        if (line.endsWith('{')) {
            sections << withoutBlanks(line.chopped(1)).toByteArray();
            if (!std::all_of(sections.last().cbegin(), sections.last().cend(), isSectionByte))
                return lines.failure(1, Message::tr("the name of the section"));
            if (sections.size() > deepestSection)
                return lines.failure(
                    1, Message::tr("at most %1 levels of nesting", {qint64(deepestSection)}));
            if (config.nodes.size() > maximumRows)
                return lines.failure(1, Message::tr("at most %1 nodes", {qint64(maximumRows)}));
            hasTotem = hasTotem || sections == QByteArrayList{"totem"};
            if (sections.join('/') == "nodelist/node")
                config.nodes << ConfiguredNode();
        } else if (line == QByteArrayView("}")) {
            if (sections.isEmpty())
                return lines.failure(1, Message::tr("an open section before “}”"));
            sections.removeLast();
        } else if (const std::optional<KeyValue> pair = keyValue(line)) {
            takePair(config, sections.join('/'), *pair);
        } else {
            return lines.failure(1, Message::tr("“key: value”, “section {” or “}”"));
        }
    }
    if (!sections.isEmpty())
        return lines.failure(
            1, Message::tr("“}” to close the section %1", {QString::fromUtf8(sections.last())}));
    normalizeCorosyncConfig(config);
    if (!hasTotem && config.nodes.isEmpty())
        return lines.failure(1, Message::tr("the lines of corosync.conf"));
    return config;
}
} // namespace Core
