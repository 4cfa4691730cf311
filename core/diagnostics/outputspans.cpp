// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/outputspans.h"

#include <QHostAddress>
#include <QRegularExpression>

#include <algorithm>
#include <vector>

namespace Core
{
namespace
{
struct SpanPattern {
    SpanKind kind;
    const char *pattern; // the span is the match, from \K if there is one
};

// An earlier pattern takes precedence. Technical and Generations spans reach the bundle unchanged,
// so their patterns must be too narrow to match a name.
constexpr SpanPattern spanPatterns[] = {
    {SpanKind::FreeText, R"re((?s)<!--\K.+?(?=-->|\z))re"},
    {SpanKind::FreeText, R"re((?s)<(description|title|metadata)>\K.+?(?=</\1>|\z))re"},
    {SpanKind::FreeText, R"re("[^"\n]*"(*SKIP)(*F)|(?<![^\s;{}:])#(?!binome-)\K.+)re"},
    {SpanKind::FreeText, R"re(\b(?:description|comment|notes?)(?:" value)?="\K[^"]+)re"},
    {SpanKind::FreeText, R"re("(?:description|comment|notes?|reason)": ?"\K(?:[^"\\]|\\.)++)re"},
    {SpanKind::FreeText,
     R"re((?:^|:)[ \t]*(?:description|comment|notes(?:-template)?|tags):? (?!binome-[a-z]+$)\K.+)re"},

    {SpanKind::Generations, R"re(\b[0-9A-F]{16}(?::[0-9A-F]{16})+(?::[01]\b)*)re"},
    {SpanKind::Technical, R"re(UPID:[^:\s]+:\K[0-9A-F]{8}:[0-9A-F]{8,9}:[0-9A-F]{8}(?=:))re"},
    {SpanKind::Technical, R"re(UPID:\S+ (?:[01] )?\K[0-9A-F]{8}\b)re"}, // the end of a task
    {SpanKind::Technical, R"re(^Ring ID: +\K[0-9a-f./]+$)re"},
    {SpanKind::Technical, R"re(\bstats\.knet\.\Knode\d+(?=\.link))re"},
    {SpanKind::Technical, R"re(\|\d+\|\K[-a-zA-Z]{3,10}(?=\||$))re"}, // LVM's attributes
    {SpanKind::Technical, R"re( ds:\S+ [ABC ] \K[-a-z]{4,6}$)re"}, // DRBD's I/O flags
    {SpanKind::Technical, R"re("\Kd[bt]\d?(?:/dt\d?)?(?= \[))re"}, // DRBD 9's rates
    {SpanKind::Technical, R"re(storage\.cfg:\s+\Kserver2(?= )|(?:heartbeat:|type=")\Kdb2(?="))re"},
    {SpanKind::Technical, R"re(_monitor_\d{1,8}\b|\b0x[0-9a-f]{1,8}\b)re"},
    {SpanKind::Technical, R"re("code":"\Km[0-9a-f]{8}(?="))re"}, // a stored message
    {SpanKind::Technical, R"re(\\[\\nrt])re"}, // an escape in JSON

    {SpanKind::Uuid, R"re((?i)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})re"},
    {SpanKind::Mac, R"re((?i)(?<![0-9a-f])[0-9a-f]{2}([:-])[0-9a-f]{2}(?:\1[0-9a-f]{2}){4,}\b)re"},
    // Resources are often named after their address: "ip_192_0_2_1".
    {SpanKind::Ipv4, R"re((?<!\d)\d{1,3}([._-])\d{1,3}\1\d{1,3}\1\d{1,3}(?!\d))re"},
    {SpanKind::Ipv6,
     R"re((?i)(?<![0-9a-z])(?:[0-9a-f]{1,4}|(?=::))(?:::?[0-9a-f]{1,4}(?![0-9a-z])){1,7}(?:::)?)re"},
    {SpanKind::Ipv6, R"re((?i)(?<![0-9a-z:])[0-9a-f]{4}::(?![0-9a-z]))re"},
    // The ids of USB and PCI devices.
    {SpanKind::Technical, R"re((?:host=|usb\d+ \w+ )\K[0-9a-f]{4}:[0-9a-f]{4}\b)re"},
    {SpanKind::Technical, R"re(\b[0-9a-f]{2}:[01][0-9a-f]\.[0-7]\b)re"},

    // The cluster, and the id that is a hash of its name.
    {SpanKind::Name,
     R"re((?i)(?:cluster[_ ](?:name|id)(?::| \(str\) =) *|cluster-name" value="|^Cluster ")\K[^"\n]+)re"},
    {SpanKind::Name, R"re((?:"cluster": \{ "name": "|<cluster [^>]*?\bname=")\K[^"]+)re"},
    {SpanKind::Name, R"re(<cluster [^>]*?\bid="\K\d+)re"},
    // The guests of Proxmox VE.
    {SpanKind::Name, R"re(\.conf:(?:host)?name: \K.+)re"},
    {SpanKind::Name, R"re(^ *\d+ (?!VM \d)\K\S+(?= +[a-z]+ +\d+ +[\d.]+ +\d+ *$))re"},
    // The id of a Pacemaker guest is a hash of its name.
    {SpanKind::Name, R"re((?:"guests":\[|"vmid":|^setting |\G(?!\A),)\K1\d{9}\b)re"},
    // Logins and mail addresses.
    {SpanKind::Name, R"re((?<![\w./+-])[\w.+-]++(?=@(?!__)))re"},
    {SpanKind::Name, R"re((?<![\w./+-])[\w.+-]++@\K[\w-]+(?:\.[\w-]+)+)re"},
    {SpanKind::Name, R"re(\b(?:login|user|username)(?:" value)?="?\K[^"\s,]+)re"},
    {SpanKind::Name, R"re((?:/home/|[\\/]Users[\\/])\K[^\\/\s"]+)re"},
    // iSCSI names and serial numbers.
    {SpanKind::Name, R"re(\biqn\.\d{4}-\d\d\.\K[\w.:-]+)re"},
    {SpanKind::Name,
     R"re((?i)(?:\b(?:serial(?: number)?|wwn|SCSI SN)(?:="?|: *)|<serial>)\K[\w.-]+)re"},
    {SpanKind::Name, R"re(\b(?:ata|eui|naa|nvme|scsi|usb|wwn)[-.](?:[\w.-]*_)?\K\d{6,})re"},
    {SpanKind::Name, R"re(^(?:sd|hd|vd|nvme)\w+ [a-z-]+ \K[\w-]+(?=(?: \d+)?$))re"}, // disk-health
    {SpanKind::Name, R"re(^[\w/]+:\w+,[\d,]+ [a-z-]+ \K[\w-]+(?=(?: \d+)?$))re"}, // behind RAID
    {SpanKind::Name, R"re(^\t\S+ +[\d.,]+[KMGT] +\d+ +\K\d{5,})re"}, // lsblk
};

struct SpanRule {
    SpanKind kind;
    QRegularExpression expression;
};

QList<SpanRule> compiledSpanRules()
{
    QList<SpanRule> rules;
    for (const auto &[kind, pattern] : spanPatterns)
        rules << SpanRule{
            kind,
            QRegularExpression(QString::fromLatin1(pattern), QRegularExpression::MultilineOption)};
    return rules;
}

// The patterns also match times and versions.
bool isValidSpan(SpanKind kind, QString text)
{
    if (kind == SpanKind::Ipv6)
        return QHostAddress(text).protocol() == QAbstractSocket::IPv6Protocol;
    if (kind != SpanKind::Ipv4)
        return true;
    const QStringList octets = text.replace(u'_', u'.').replace(u'-', u'.').split(u'.');
    return std::ranges::all_of(octets, [](const QString &octet) { return octet.toInt() <= 255; });
}
} // namespace

QList<OutputSpan> spansOf(const QString &text, SpanKind other)
{
    static const QList<SpanRule> rules = compiledSpanRules();
    std::vector<SpanKind> kinds(size_t(text.size()), other);
    for (const SpanRule &rule : rules) {
        for (const QRegularExpressionMatch &match : rule.expression.globalMatch(text)) {
            const auto first = kinds.begin() + match.capturedStart();
            const auto last = kinds.begin() + match.capturedEnd();
            if (first == last || *first == SpanKind::FreeText)
                continue;
            const bool isFree = std::count(first, last, other) == last - first;
            if (rule.kind == SpanKind::FreeText)
                std::fill(first, last, rule.kind);
            else if (rule.kind == SpanKind::Name
                     || (isFree && isValidSpan(rule.kind, match.captured())))
                std::replace(first, last, other, rule.kind);
        }
    }
    QList<OutputSpan> spans;
    for (auto first = kinds.begin(); first != kinds.end();) {
        const auto last
            = std::find_if(first, kinds.end(), [first](SpanKind kind) { return kind != *first; });
        spans << OutputSpan{*first, text.mid(first - kinds.begin(), last - first)};
        first = last;
    }
    return spans;
}
} // namespace Core
