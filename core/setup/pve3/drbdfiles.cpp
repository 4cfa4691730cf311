// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/drbdfiles.h"

#include "core/base/nodescript.h"
#include "core/setup/unuseddisk.h"

#include <QRegularExpression>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int firstPort = 7788;
constexpr QStringView handlerPath = u"/usr/local/sbin/binome-fence-peer";

constexpr QStringView resourceText = uR"(resource r%1 {
    protocol C;
    startup {
        wfc-timeout 0;
        degr-wfc-timeout 60;
        become-primary-on both;
    }
    net {
        cram-hmac-alg sha1;
        shared-secret "%2";
        allow-two-primaries;
        after-sb-0pri discard-zero-changes;
        after-sb-1pri discard-secondary;
        after-sb-2pri disconnect;
    }
)";

constexpr QStringView fencedPolicy = uR"(    disk {
        fencing resource-and-stonith;
    }
    handlers {
        fence-peer "%1";
    }
    syncer {
        rate 30M;
        c-plan-ahead 20;
        c-max-rate 100M;
        verify-alg sha256;
    }
)";

constexpr QStringView unfencedPolicy = uR"(    syncer {
        rate 30M;
        verify-alg md5;
    }
)";

constexpr QStringView hostText = uR"(    on %1 {
        device /dev/drbd%2;
        disk %3;
        address %4:%5;
        meta-disk internal;
    }
)";

// Setup compares the installed handler with this text.
constexpr auto handlerHeader = R"sh(#!/bin/sh
# DRBD freezes I/O and calls this when it loses its peer. Exit status 7 means that the peer was
# fenced, and resumes I/O. r1 and r2 call at the same time; one fence operation serves both.
)sh";
} // namespace

Setting drbdPolicySetting()
{
    return {.key = "drbdFencing",
            .label = Message::tr("If the replication link fails"),
            .defaultValue = "stonith",
            .choices = {{"stonith", Message::tr("Fence one node (recommended)")},
                        {"none", Message::tr("Keep writing on both nodes (split-brain risk)")}}};
}

bool usesDrbdFencing(const SetupSpec &spec)
{
    return spec.settings[drbdPolicySetting()] == u"stonith";
}

DrbdResourceFile resourceFile(const SetupSpec &spec, int number,
                              const QMap<NodeName, QString> &disks)
{
    const QString minor = QString::number(number);
    QString text = resourceText.arg(minor, QLatin1StringView(drbdSecretPlaceholder));
    text += usesDrbdFencing(spec) ? fencedPolicy.arg(handlerPath) : unfencedPolicy.toString();
    for (const SetupNode &node : spec.nodes)
        text += hostText.arg(node.name.text(), minor, partitionOf(disks.value(node.name), number),
                             node.replicationAddress, QString::number(firstPort + number - 1));
    return {u"/etc/drbd.d/r%1.res"_s.arg(number), text.toUtf8() + "}\n"};
}

NewFile fenceHandler(const SetupSpec &spec, const NodeName &node)
{
    QByteArray handler = handlerHeader + nodeScript(u"fence-peer.sh"_s).toUtf8();
    return {node, handlerPath.toString(),
            handler.replace("PEER", quoted(spec.peerOf(node).name.text())), u"755"_s};
}

QByteArray withHiddenPartitions(const QByteArray &lvmConf, const QString &disk)
{
    const QString prefix = partitionOf(disk, 1).chopped(1).replace(u'+', u'.');
    const QString pattern = u"r|^%1[12]$|"_s.arg(prefix);
    if (lvmConf.contains(pattern.toUtf8()))
        return lvmConf;
    // Removes the default pattern, which would accept the partitions under their other names. This
    // has no other effect, because LVM accepts any device that no pattern matches.
    static const QRegularExpression acceptAll(uR"(^([ \t]*filter\s*=\s*\[)\s*"a/\.\*/"\s*\])"_s,
                                              QRegularExpression::MultilineOption);
    const QByteArray conf = QString::fromUtf8(lvmConf).replace(acceptAll, u"\\1 ]"_s).toUtf8();
    // The LVM of Proxmox VE 3.0 predates global_filter.
    return withLvmFilter(conf, {pattern}, u"filter"_s);
}
} // namespace Core::Pve3
