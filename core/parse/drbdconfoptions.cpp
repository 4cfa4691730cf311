// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/drbdconfoptions.h"

#include "core/parse/cursor.h"

#include <algorithm>
#include <array>

namespace Core::DrbdConfGrammar
{
namespace
{
constexpr QByteArrayView netValues(
    "protocol|timeout|max-epoch-size|connect-int|ping-int|sndbuf-size|rcvbuf-size|ko-count|"
    "cram-hmac-alg|shared-secret|after-sb-0pri|after-sb-1pri|after-sb-2pri|rr-conflict|"
    "ping-timeout|data-integrity-alg|on-congestion|congestion-fill|congestion-extents|"
    "csums-alg|verify-alg|socket-check-timeout|fencing|max-buffers|tls-keyring|tls-privkey|"
    "tls-certificate|rdma-ctrl-rcvbuf-size|rdma-ctrl-sndbuf-size|_name|transport|"
    "unplug-watermark");
constexpr QByteArrayView
    netFlags("allow-two-primaries|always-asbp|tcp-cork|use-rle|csums-after-crash-only|"
             "allow-remote-read|tls|load-balance-paths|discard-my-data");
constexpr QByteArrayView
    diskValues("size|on-io-error|fencing|max-bio-bvecs|disk-timeout|read-balancing|"
               "rs-discard-granularity|resync-rate|rate|after|resync-after|al-extents|c-plan-ahead|"
               "c-delay-target|c-fill-target|c-max-rate|c-min-rate|max-bio-size|block-size|"
               "discard-granularity|delay-probe-volume|delay-probe-interval|throttle-threshold|"
               "hold-off-threshold|al-stripes|al-stripe-size-kB");
constexpr QByteArrayView diskFlags(
    "use-bmbv|disk-barrier|disk-flushes|disk-drain|md-flushes|al-updates|"
    "discard-zeroes-if-aligned|disable-write-same|bitmap|diskless|resync-without-replication|"
    "peer-tiebreaker");
constexpr QByteArrayView
    resourceValues("cpu-mask|on-no-data-accessible|peer-ack-window|peer-ack-delay|twopc-timeout|"
                   "twopc-retry-timeout|auto-promote-timeout|max-io-depth|quorum|on-no-quorum|"
                   "quorum-minimum-redundancy|on-suspended-primary-outdated");
constexpr QByteArrayView resourceFlags("auto-promote|drbd8-api-compatibility");
constexpr QByteArrayView startupValues("wfc-timeout|degr-wfc-timeout|outdated-wfc-timeout");
constexpr QByteArrayView startupFlags("wait-after-sb|stacked-timeouts");
constexpr QByteArrayView startupLists("become-primary-on");
constexpr QByteArrayView
    handlers("pri-on-incon-degr|pri-lost-after-sb|pri-lost|initial-split-brain|split-brain|"
             "outdate-peer|fence-peer|unfence-peer|local-io-error|before-resync-target|"
             "after-resync-target|before-resync-source|out-of-sync|quorum-lost|disconnected");
constexpr QByteArrayView
    proxyValues("memlimit|read-loops|compression|bwlimit|sndbuf-size|rcvbuf-size|ping-timeout");

struct Section {
    Place place;
    const char *name;
    QByteArrayView values; // words separated by '|'
    QByteArrayView flags;
    QByteArrayView lists;
};
constexpr std::array sections{
    Section{Place::Net, "net", netValues, netFlags, {}},
    Section{Place::Disk, "disk", diskValues, diskFlags, {}},
    Section{Place::Syncer, "syncer", {}, {}, {}},
    Section{Place::Startup, "startup", startupValues, startupFlags, startupLists},
    Section{Place::Handlers, "handlers", handlers, {}, {}},
    Section{Place::Options, "options", resourceValues, resourceFlags, {}},
    Section{Place::Proxy, "proxy", proxyValues, {}, {}},
};

const Section *sectionAt(Place place)
{
    const auto found
        = std::find_if(sections.begin(), sections.end(),
                       [place](const Section &candidate) { return candidate.place == place; });
    return found == sections.end() ? nullptr : &*found;
}
} // namespace

std::optional<OptionKind> optionKindIn(Place place, const QString &word)
{
    if (place == Place::Syncer) { // 8.4 moved its options to these three sections
        for (const Place later : {Place::Net, Place::Disk, Place::Options}) {
            if (const std::optional<OptionKind> kind = optionKindIn(later, word))
                return kind;
        }
        return std::nullopt;
    }
    const Section *section = sectionAt(place);
    if (!section)
        return std::nullopt;
    const QByteArray name = word.toUtf8();
    if (isOneOf(name, section->values))
        return OptionKind::Value;
    if (isOneOf(name.startsWith("no-") ? name.sliced(3) : name, section->flags))
        return OptionKind::Flag;
    return isOneOf(name, section->lists) ? std::optional(OptionKind::List) : std::nullopt;
}

QString sectionName(Place place)
{
    const Section *section = sectionAt(place);
    return section ? QString::fromLatin1(section->name) : QString();
}
} // namespace Core::DrbdConfGrammar
