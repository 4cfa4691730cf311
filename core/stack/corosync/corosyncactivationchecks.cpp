// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncactivationchecks.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/action/steps/memberconditions.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto confReloadTimeout = 60s; // pmxcfs copies the file and asks corosync to read it

// ---- before the file is written

// $1: the key file, or empty.
constexpr auto nodeFactsScript = R"sh(corosync -v
[ -z "$1" ] || echo "key $(sha256sum <"$1")"
pidof sbd >/dev/null 2>&1 || exit 0
echo "sbd running"
grep -hsE '^SBD_(DEVICE|WATCHDOG_TIMEOUT)=' /etc/sysconfig/sbd /etc/default/sbd
exit 0)sh";

QString firstCapture(const QString &text, const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::MultilineOption).match(text).captured(1);
}

// The plan only inferred the release, so this checks against the release that the node reports.
Expected<void> checkConfAgainstRelease(const NodeName &node, const QString &nodeFacts,
                                       const QByteArray &text, LintContext context)
{
    const QString version = firstCapture(nodeFacts, uR"(version '([\d.]+))"_s);
    context.corosyncRelease = corosyncReleaseNamed(version);
    if (!context.corosyncRelease)
        return refused(Message::tr("%1 did not report its corosync version", {node.text()}),
                       nodeFacts);
    for (const Finding &finding : lintCorosync(text, context).findings) {
        if (finding.severity >= Severity::Error)
            return refused(Message::tr("The file is not valid for corosync %1 on %2: %3",
                                       {version, node.text(), MessageList{finding.text}}));
    }
    return {};
}

// sbd treats the quorum as unreliable if the device can delay it beyond the watchdog timeout, and
// without a disk it then stops feeding the watchdog (sbd-cluster.c, sbd-inquisitor.c).
Expected<void> checkSbd(const NodeName &node, const QString &nodeFacts, qint64 syncSeconds)
{
    const bool hasDisk = !firstCapture(nodeFacts, uR"(^SBD_DEVICE=["']?(/))"_s).isEmpty();
    const QString setting = firstCapture(nodeFacts, uR"(^SBD_WATCHDOG_TIMEOUT=["']?(\d+))"_s);
    const qint64 watchdogSeconds = setting.isEmpty() ? 5 : setting.toLongLong();
    if (!nodeFacts.contains(u"sbd running") || hasDisk || syncSeconds <= watchdogSeconds)
        return {};
    return refused(
        Message::tr("SBD would reset %1: the sync_timeout of the quorum device (%2 s) exceeds "
                    "SBD_WATCHDOG_TIMEOUT (%3 s). Raise the watchdog timeout first",
                    {node.text(), syncSeconds, watchdogSeconds}));
}

qint64 syncSecondsOf(const CorosyncText &conf) // 0 without a quorum device
{
    const CorosyncSetting *timeout = conf.find(u"quorum.device.sync_timeout");
    if (!conf.has(u"quorum.device"))
        return 0;
    return timeout ? timeout->value.toLongLong() / 1000 : 30;
}

// A reload and a start both read the key from disk. Returns an empty path if no key file is used.
QString keyFileOf(const CorosyncDraft &draft)
{
    const CorosyncRelease release = draft.facts.corosyncRelease.value_or(CorosyncRelease::V31);
    if (!cryptoOf(draft.conf, release).isOn())
        return {};
    if (const CorosyncSetting *file = draft.conf.find(u"totem.keyfile"))
        return file->value;
    return draft.conf.find(u"totem.key") ? QString() : u"/etc/corosync/authkey"_s;
}

// ---- after the reload

Step verifyRunningVersionStep(const NodeName &node, quint32 version)
{
    const auto isRunning = [=](const ClusterSnapshot &now) {
        const QuorumState *quorum = freshFact(now, node, &Machine::quorum);
        return quorum && quorum->configVersion == int(version);
    };
    return conditionStep(
        Message::tr("Check that %1 runs version %2", {node.text(), qint64(version)}),
        "corosync-cmapctl runtime.members", confReloadTimeout,
        conditionFrom(
            isRunning,
            Message::tr(
                "%1 is not running version %2 yet. Check “journalctl -u corosync” on that node",
                {node.text(), qint64(version)})));
}

// The values that corosync must hold after the reload, by cmap key. An empty value means that the
// key must be absent.
QMap<QString, QString> reloadedValues(const CorosyncDraft &draft)
{
    // totem.key is secret. A reload ignores the other keys, even if the change has no effect.
    QStringList skipped{u"totem.key"_s, u"totem.transport"_s, u"totem.rrp_mode"_s};
    if (draft.facts.corosyncRelease != CorosyncRelease::V31)
        skipped << u"totem.keyfile"_s << u"totem.secauth"_s << u"totem.crypto_cipher"_s
                << u"totem.crypto_hash"_s;
    QMap<QString, QString> values;
    for (const CorosyncChange &change : draft.changes) {
        if (change.applies <= Applies::OnQdeviceRestart && !change.cmapKey.isEmpty()
            && !skipped.contains(change.path))
            values.insert(change.cmapKey, change.after ? change.after->value : QString());
    }
    return values;
}

// totem.version always exists, so the exit status shows whether corosync responds.
constexpr auto valuesScript = R"(for key; do corosync-cmapctl -g "$key" 2>/dev/null; done
exec corosync-cmapctl -g totem.version)";

Expected<void> checkCmapValues(Shell &shell, const NodeName &node,
                               const QMap<QString, QString> &values)
{
    const Expected<CommandOutput> output
        = runChecked(shell, node, shellCommand(valuesScript, values.keys()));
    if (!output)
        return tl::unexpected(output.error());
    for (auto it = values.begin(); it != values.end(); ++it) {
        const QString held
            = firstCapture(QString::fromUtf8(output->out),
                           u'^' + QRegularExpression::escape(it.key()) + uR"( \(\w+\) = (.*)$)"_s);
        bool isNumber = false;
        const QString asNumber = QString::number(it->toLongLong(&isNumber));
        if (held != *it && !(isNumber && held == asNumber))
            return conditionNotMetError(
                Message::tr("corosync on %1 has not loaded the change to %2. Check "
                            "“journalctl -u corosync” on that node",
                            {node.text(), it.key()}));
    }
    return {};
}

// Verifies the reload of a file that has no config_version.
Step verifyCmapValuesStep(const NodeName &node, const QMap<QString, QString> &values)
{
    return watchStep(
        {.title = Message::tr("Check that corosync on %1 has loaded the changes", {node.text()}),
         .copies = CopyEffects::none(),
         .preview = u"corosync-cmapctl -g "_s + values.keys().join(u' '),
         .timeout = 10s,
         .mayStopWatching = true},
        [=](Shell &shell) {
            return retryUntilTimeout(shell, [&] { return checkCmapValues(shell, node, values); });
        });
}

struct ExpectedMembership {
    QList<NodeName> observers;
    QList<CorosyncNode> members;
    qint64 votes = 0;
    QList<int> addedLinks;

    Expected<void> checkOnMember(const NodeName &node, const ClusterSnapshot &now) const;
    Expected<void> checkAddedLinksOn(const NodeName &node, const ClusterSnapshot &now) const;
};

Expected<void> ExpectedMembership::checkOnMember(const NodeName &node,
                                                 const ClusterSnapshot &now) const
{
    const CorosyncQuorum *quorum = freshFact(now, node, &Machine::corosync);
    if (!quorum)
        return undeterminedError(Message::tr("corosync is not responding on %1", {node.text()}));
    for (const CorosyncNode &member : members) {
        if (std::ranges::count(quorum->nodes, member.id, &CorosyncNode::id) == 0)
            return conditionNotMetError(
                Message::tr("The cluster is split: %1 no longer lists %2 as a member",
                            {node.text(), member.name.text()}));
    }
    const qint64 total = quorum->votes ? quorum->votes->total : 0;
    if (total < votes)
        return conditionNotMetError(
            Message::tr("%1 counts %2 votes instead of %3", {node.text(), total, votes}));
    if (!quorum->quorate)
        return conditionNotMetError(Message::tr("%1 has no quorum", {node.text()}));
    return checkAddedLinksOn(node, now);
}

Expected<void> ExpectedMembership::checkAddedLinksOn(const NodeName &node,
                                                     const ClusterSnapshot &now) const
{
    const CorosyncLinks *links = freshFact(now, node, &Machine::corosyncLinks);
    // corosync lists only the peers that it reaches.
    const bool listsPeers = links && (members.size() < 2 || !links->peers.isEmpty());
    for (const int added : addedLinks) {
        const auto isConnected = [added](const CorosyncPeer &peer) {
            return std::ranges::any_of(peer.links, [added](const CorosyncLink &link) {
                return link.number == added && link.connected;
            });
        };
        if (!listsPeers || !std::ranges::all_of(links->peers, isConnected))
            return conditionNotMetError(
                Message::tr("The new link %1 is not connected on %2. Check its addresses "
                            "and its network",
                            {qint64(added), node.text()}));
    }
    return {};
}

// corosync keeps listing a lost node for the token and consensus timeouts.
std::chrono::milliseconds detectionTime(const CorosyncText &conf)
{
    const qint64 configured = conf.value(u"totem.token").toUInt();
    const qint64 token = configured > 0 ? configured : 3000;
    return std::chrono::milliseconds(
        token + std::max<qint64>(conf.value(u"totem.consensus").toUInt(), token * 12 / 10));
}

Step membershipStep(const CorosyncDraft &draft)
{
    ExpectedMembership expected{
        .observers = draft.members, .members = draft.partition, .votes = draft.votesAfter};
    const QList<NodelistEntry> before = nodelistOf(draft.running);
    if (!before.isEmpty() && !draft.nodes.isEmpty()) {
        expected.addedLinks = draft.nodes.first().links.keys();
        expected.addedLinks.removeIf([&](int link) { return before.first().links.contains(link); });
    }
    const Condition isReached = [expected](const ClusterSnapshot &now) -> Expected<void> {
        for (const NodeName &node : expected.observers) {
            if (Expected<void> seen = expected.checkOnMember(node, now); !seen)
                return seen;
        }
        return {};
    };
    const auto settle = std::max(detectionTime(draft.running), detectionTime(draft.conf)) + 1s;
    return watchStep({.title = Message::tr("Check the members and votes on each node"),
                      .copies = CopyEffects::none(),
                      .preview = u"corosync-quorumtool -s"_s,
                      .timeout = std::chrono::ceil<std::chrono::seconds>(settle) + 10s,
                      .mayStopWatching = true},
                     [=](Shell &shell) -> Expected<void> {
                         if (!shell.sleepFor(settle))
                             return failure(ErrorKind::Cancelled,
                                            Message::tr("Members and votes were not checked"));
                         return awaitCondition(shell, isReached);
                     });
}
} // namespace

Step nodeCheckStep(const CorosyncDraft &draft)
{
    const QString keyFile = keyFileOf(draft);
    const qint64 syncSeconds = syncSecondsOf(draft.conf);
    const bool raisesSync = syncSeconds > syncSecondsOf(draft.running);
    const auto check = [=, nodes = draft.plan.touches, request = draft.request,
                        context = draft.facts](Shell &shell) -> Expected<void> {
        QString firstKey;
        for (const NodeName &node : nodes) {
            const QString path
                = keyFile.isEmpty() ? keyFile : request.rootPrefixes.value(node) + keyFile;
            const Expected<CommandOutput> output
                = runChecked(shell, node, shellCommand(nodeFactsScript, {path}));
            if (!output)
                return tl::unexpected(output.error());
            const QString facts = QString::fromUtf8(output->out);
            Expected<void> checked = checkConfAgainstRelease(node, facts, request.text, context);
            if (checked && raisesSync)
                checked = checkSbd(node, facts, syncSeconds);
            if (!checked)
                return checked;
            const QString key = firstCapture(facts, uR"(^key (\w+))"_s);
            firstKey = node == nodes.first() ? key : firstKey;
            if (key != firstKey)
                return refused(Message::tr("%1 differs between %2 and %3, so the nodes would be "
                                           "unable to communicate. Copy the same key to all nodes",
                                           {keyFile, nodes.first().text(), node.text()}));
        }
        return {};
    };
    return readOnlyStep(
        {.title = Message::tr("Check the corosync version, key and SBD on each node"),
         .copies = CopyEffects::none(),
         .preview = u"corosync -v"_s},
        check);
}

void addVerificationSteps(CorosyncDraft &draft)
{
    const QMap<QString, QString> values = reloadedValues(draft);
    for (const NodeName &node : std::as_const(draft.members)) {
        if (draft.version() > 0)
            draft.add(verifyRunningVersionStep(node, draft.version()));
        else if (!values.isEmpty())
            draft.add(verifyCmapValuesStep(node, values));
    }
    if (!draft.members.isEmpty())
        draft.add(membershipStep(draft));
}
} // namespace Core
