// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbdpolicy.h"

#include "core/model/facts/firstof.h"

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
struct Meaning {
    const char *key;
    const char *value;
    const char *words; // %1: the value
};
// The descriptions follow drbd.conf(5) of DRBD 8.3 and 8.4.
constexpr std::array meanings{
    Meaning{"net/protocol", "A",
            QT_TRANSLATE_NOOP("Core",
                              "protocol A: a write completes once it is sent; the latest writes "
                              "can be lost if a node fails")},
    Meaning{"net/protocol", "B",
            QT_TRANSLATE_NOOP("Core",
                              "protocol B: a write completes once it reaches the peer's memory")},
    Meaning{"net/protocol", "C",
            QT_TRANSLATE_NOOP("Core", "protocol C: a write completes once it is on both disks")},
    Meaning{"net/after-sb-0pri", "disconnect",
            QT_TRANSLATE_NOOP("Core", "split brain, no Primary: the nodes stay disconnected")},
    Meaning{"net/after-sb-0pri", "discard-zero-changes",
            QT_TRANSLATE_NOOP("Core",
                              "split brain, no Primary: a node without changes syncs from the "
                              "other; if both have changes, they stay disconnected")},
    Meaning{
        "net/after-sb-0pri", "discard-least-changes",
        QT_TRANSLATE_NOOP(
            "Core",
            "split brain, no Primary: the node with fewer changes discards them automatically")},
    Meaning{"net/after-sb-0pri", "discard-younger-primary",
            QT_TRANSLATE_NOOP("Core",
                              "split brain, no Primary: the node that became Primary last discards "
                              "its changes automatically")},
    Meaning{"net/after-sb-0pri", "discard-older-primary",
            QT_TRANSLATE_NOOP("Core",
                              "split brain, no Primary: the node that became Primary first "
                              "discards its changes automatically")},
    Meaning{"net/after-sb-1pri", "disconnect",
            QT_TRANSLATE_NOOP("Core", "split brain, one Primary: the nodes stay disconnected")},
    Meaning{"net/after-sb-1pri", "consensus",
            QT_TRANSLATE_NOOP("Core",
                              "split brain, one Primary: the Secondary discards its changes if the "
                              "after-sb-0pri policy also selects it")},
    Meaning{
        "net/after-sb-1pri", "discard-secondary",
        QT_TRANSLATE_NOOP(
            "Core", "split brain, one Primary: the Secondary discards its changes automatically")},
    Meaning{
        "net/after-sb-1pri", "call-pri-lost-after-sb",
        QT_TRANSLATE_NOOP(
            "Core",
            "split brain, one Primary: the losing node runs a handler, which usually reboots it")},
    Meaning{"net/after-sb-2pri", "disconnect",
            QT_TRANSLATE_NOOP("Core", "split brain, two Primaries: the nodes stay disconnected")},
    Meaning{"net/after-sb-2pri", "call-pri-lost-after-sb",
            QT_TRANSLATE_NOOP("Core",
                              "split brain, two Primaries: the losing node runs a handler, which "
                              "usually reboots it")},
    Meaning{"disk/fencing", "dont-care",
            QT_TRANSLATE_NOOP("Core", "no fencing: both nodes keep writing after a link failure")},
    Meaning{
        "disk/fencing", "resource-only",
        QT_TRANSLATE_NOOP(
            "Core", "fencing: the handler marks the peer's copy Outdated while writes continue")},
    Meaning{
        "disk/fencing", "resource-and-stonith",
        QT_TRANSLATE_NOOP("Core", "fencing: writes wait until the handler has fenced the peer")},
    Meaning{"disk/on-io-error", "detach",
            QT_TRANSLATE_NOOP(
                "Core", "on I/O error: the disk is detached and the node uses the peer's copy")},
    Meaning{"disk/on-io-error", "pass_on",
            QT_TRANSLATE_NOOP("Core", "on I/O error: the error is passed on to the guest")},
    Meaning{"disk/on-io-error", "call-local-io-error",
            QT_TRANSLATE_NOOP("Core", "on I/O error: the local-io-error handler is called")},
    Meaning{"startup/wfc-timeout", "0",
            QT_TRANSLATE_NOOP("Core", "at boot the node waits indefinitely for its peer")},
    Meaning{"startup/become-primary-on", "both",
            QT_TRANSLATE_NOOP("Core", "at boot both sides become Primary")},
};
// The options in display order, with their defaults. The text is the fallback for a value that is
// not in `meanings`.
constexpr std::array options{
    Meaning{"net/protocol", "", QT_TRANSLATE_NOOP("Core", "protocol %1")},
    Meaning{"net/after-sb-0pri", "disconnect",
            QT_TRANSLATE_NOOP("Core", "split brain, no Primary: %1")},
    Meaning{"net/after-sb-1pri", "disconnect",
            QT_TRANSLATE_NOOP("Core", "split brain, one Primary: %1")},
    Meaning{"net/after-sb-2pri", "disconnect",
            QT_TRANSLATE_NOOP("Core", "split brain, two Primaries: %1")},
    Meaning{"disk/fencing", "dont-care", QT_TRANSLATE_NOOP("Core", "fencing: %1")},
    Meaning{"disk/on-io-error", "", QT_TRANSLATE_NOOP("Core", "on I/O error: %1")},
    Meaning{"disk/resync-rate", "", QT_TRANSLATE_NOOP("Core", "resync rate: %1 per second")},
    Meaning{"syncer/rate", "", QT_TRANSLATE_NOOP("Core", "resync rate: %1 per second")},
    Meaning{
        "disk/c-plan-ahead", "",
        QT_TRANSLATE_NOOP(
            "Core", "dynamic resync rate, planned %1 tenths of a second ahead (0: fixed rate)")},
    Meaning{"disk/c-min-rate", "",
            QT_TRANSLATE_NOOP("Core", "resync is throttled to %1 per second while guests write")},
    Meaning{"disk/c-max-rate", "", QT_TRANSLATE_NOOP("Core", "maximum resync rate: %1 per second")},
    Meaning{"startup/wfc-timeout", "0",
            QT_TRANSLATE_NOOP("Core", "at boot the node waits %1 s for its peer")},
    Meaning{"startup/degr-wfc-timeout", "",
            QT_TRANSLATE_NOOP("Core", "at boot the node waits %1 s if the cluster was degraded")},
    Meaning{"startup/become-primary-on", "",
            QT_TRANSLATE_NOOP("Core", "at boot %1 becomes Primary")},
};

const char *policyDescription(QByteArrayView key, const QString &value)
{
    const Meaning *known = firstOf(meanings, [&](const Meaning &meaning) {
        return key == QByteArrayView(meaning.key) && value == QLatin1StringView(meaning.value);
    });
    return known ? known->words : nullptr;
}

DrbdPolicy dualPrimaryPolicy(const DrbdResourceConfig &resource)
{
    const QString key = QStringLiteral("net/allow-two-primaries");
    const DrbdSetting *setting = settingOf(resource, key);
    return {key, setting ? std::optional(*setting) : std::nullopt,
            isSet(resource, key) ? Message::tr("both nodes can be Primary at the same time")
                                 : Message::tr("only one node can be Primary")};
}

std::optional<Rate> rateOf(const DrbdResourceConfig &resource, const char *key)
{
    const DrbdSetting *setting = settingOf(resource, QString::fromLatin1(key));
    const std::optional<Bytes> rate = setting ? drbdRate(setting->value) : std::nullopt;
    return rate ? std::optional(Rate{double(rate->value)}) : std::nullopt;
}
} // namespace

QList<DrbdPolicy> policiesOf(const DrbdResourceConfig &resource)
{
    QList<DrbdPolicy> policies;
    for (const Meaning &option : options) {
        const QString key = QString::fromLatin1(option.key);
        const DrbdSetting *setting = settingOf(resource, key);
        const QString value = setting ? setting->value : QString();
        if (const char *words = policyDescription(
                option.key, value.isEmpty() ? QString::fromLatin1(option.value) : value))
            policies << DrbdPolicy{key, setting ? std::optional(*setting) : std::nullopt,
                                   message(words)};
        else if (setting)
            policies << DrbdPolicy{key, *setting, message(option.words, {value})};
    }
    policies.insert(std::min<qsizetype>(1, policies.size()), dualPrimaryPolicy(resource));
    return policies;
}

std::optional<Rate> configuredRate(const DrbdResourceConfig &resource)
{
    const std::optional<Rate> rate = rateOf(resource, "disk/resync-rate");
    return rate ? rate : rateOf(resource, "syncer/rate");
}

std::optional<Rate> minimumRate(const DrbdResourceConfig &resource)
{
    const std::optional<Rate> rate = rateOf(resource, "disk/c-min-rate");
    return rate ? rate : rateOf(resource, "syncer/c-min-rate");
}

// 8.4 has the policy in "disk", 9 in "net"; 8.3 called the handler outdate-peer.
bool fencesPeer(const DrbdResourceConfig &resource)
{
    const auto isStonith = [&resource](const QString &key) {
        const DrbdSetting *setting = settingOf(resource, key);
        return setting && setting->value == u"resource-and-stonith";
    };
    const bool hasHandler = settingOf(resource, QStringLiteral("handlers/fence-peer"))
        || settingOf(resource, QStringLiteral("handlers/outdate-peer"));
    return hasHandler
        && (isStonith(QStringLiteral("disk/fencing")) || isStonith(QStringLiteral("net/fencing")));
}
} // namespace Core
