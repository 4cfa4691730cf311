// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/corosyncdepartures.h"
#include "core/parse/df.h"
#include "core/parse/diskhealth.h"
#include "core/parse/drbdadm.h"
#include "core/parse/guestneeds.h"
#include "core/parse/proxmoxve.h"
#include "core/parse/pvebackupjobs.h"
#include "core/parse/pvehistory.h"
#include "core/parse/repairrecordjson.h"
#include "core/parse/taskindex.h"
#include "core/parse/zfs.h"
#include "core/parse/zpoolstatus.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace Core;

namespace
{
constexpr quint32 seed = 20261226;
constexpr int rounds = 2000;

QByteArray damaged(QByteArray text, QRandomGenerator &random)
{
    static const QByteArrayList pieces{"\"",
                                       "{",
                                       "]",
                                       ":",
                                       ";",
                                       " ",
                                       "\n",
                                       "\r\n",
                                       "-",
                                       "/",
                                       "%",
                                       "\xFF",
                                       "-1",
                                       "1e999",
                                       "null",
                                       QByteArray(1, '\0'),
                                       QByteArray(15, '9'),
                                       QByteArray(30, '9')};
    for (int edits = random.bounded(1, 6); edits > 0; --edits) {
        const qsizetype at = random.bounded(int(text.size()) + 1);
        const qsizetype size = std::min<qsizetype>(text.size() - at, random.bounded(8));
        text.replace(at, size, pieces.at(random.bounded(int(pieces.size()))));
    }
    return text;
}

// Truncated, mutated and huge input yields a value or a ParseFailed with a sentence.
template <typename Parser> void fuzz(Parser parse, const QByteArray &sample)
{
    QVERIFY(parse(sample) && *parse(sample) != typename decltype(parse(sample))::value_type());
    constexpr qsizetype huge = 1 << 20;
    QByteArrayList inputs{QByteArray(huge, '['), QByteArray(huge, '\0'), sample.repeated(2000),
                          "a" + QByteArray(4000, ' ') + "b",
                          sample.chopped(1) + QByteArray(huge, '9')};
    for (qsizetype size = 0; size < sample.size(); ++size)
        inputs << sample.first(size);
    QRandomGenerator random(seed);
    for (int round = 0; round < rounds; ++round)
        inputs << damaged(sample, random);
    for (const QByteArray &input : std::as_const(inputs)) {
        const auto result = parse(input);
        QVERIFY2(result
                     || (result.error().kind == ErrorKind::ParseFailed
                         && !result.error().what.isEmpty()),
                 input.left(1000).constData());
    }
}
} // namespace

// The parsers of the facts that a split-brain repair uses, and of the other Proxmox VE logs.
class TstRepairMutations : public QObject
{
    Q_OBJECT
private slots:
    void damagedRepairRecordsAreHandled()
    {
        const SavedVolume volume{QStringLiteral("vg/vm-101"), Bytes{4096},
                                 QStringLiteral("/a.raw")};
        const RepairRecord record{.resource = ResourceName(QStringLiteral("r1")),
                                  .number = 1,
                                  .revision = 1,
                                  .stopped = {{.id = 101}},
                                  .copies = {{.owner = {.guest = 101}, .volumes = {volume}}},
                                  .generations = {0xa0},
                                  .writtenKiB = 4};
        fuzz(parseRepairRecords, repairRecordLine(record));
    }

    void damagedFileSystemListsAreHandled()
    {
        fuzz(parseDf,
             "nas:/a nfs4 - - - - /mnt/nas\n"
             "Filesystem Type 1024-blocks Used Available Capacity Mounted on\n"
             "/dev/sda1 ext4 900 100 800 12% /\n");
    }

    void aDamagedTaskIndexIsHandled()
    {
        fuzz(parseTaskIndex,
             "UPID:n1:0A:0B:52665A10:qmstart:100:root@pam: 52665A12 OK\n"
             "UPID:n1:0A:0B:52665B10:qmshutdown:100:root@pam: 1 52665B12 OK\n");
    }

    void damagedProxmoxStorageIsHandled()
    {
        fuzz(parseZpoolStatus,
             "  pool: tank\n  scan: resilver in progress since Sun Dec 13 00:58:21 2026\n"
             "\t1M resilvered, 3.50% done\nconfig:\n\tNAME STATE\n\ttank ONLINE 0 0 1\n"
             "\t  sda ONLINE 0 1.5K 2\nerrors: Permanent\n        tank/vm-100-disk-0:<0x1>\n");
        const char *listing
            = "volumes\t9\nstorage\tt\nunavailable\tu\nvolume\tt/vm-1-disk-0\n"
              "snapshot\t__replicate_1-0_5__\t7\t0\nguest\t1\towner\nlisted\t2\t1\n";
        fuzz(parseZfsVolumes, listing);
        fuzz(parseZfsReplicas, listing);
        fuzz(parseDiskHealth, "sda passed\nsdb failing\n");
        fuzz(parseGuestNeeds, "100 hookscript missing local:snippets/a\n100 args unchecked\n");
        fuzz(parseHypervisor, "node cpus 8\nnode flags aes\nvm 100 next 4 9.2+pve1 kvm64 +aes\n");
        fuzz(parsePveBackupJobs,
             "jobs.cfg:vzdump: a\nchanged:9:jobs.cfg\nstate:vzdump-a.json:{\"time\":5}\n");
        fuzz(parsePveUsage, "100 qmpstatus: running\nmemory 100 128\nstorage nas\n");
        fuzz(parsePveReplicationState,
             "{\"1\":{\"local/b\":{\"error\":\"x\"}}}\nlog d t 1-0: cannot receive\nnow 9 +0100\n");
        fuzz(parsePveBackupJobs,
             "jobs.cfg:vzdump: a\njobs.cfg:\tpool p\nvzdump.cron:0 2 * * 6 root vzdump 1 --node a\n"
             "user.cfg:pool:p::1,2::\nchanged:5\nnow 9 +0100\n");
    }

    void damagedProxmoxHistoryIsHandled()
    {
        fuzz(parsePveTasks,
             "UPID:n1:0A:0B:52665A10:qmigrate:100:root@pam: 52665A12 migration aborted\n"
             "before 2013-10-22 02:58:00 [n2] no\nerror 2013-10-22 02:58:00 ERROR: exit code\n"
             "UPID:n1:0A:0B:52665B10:vzdump::root@pam: 0\n");
        fuzz(parseCorosyncDepartures,
             "A new membership (2.43) was formed. Members joined: 3 left: 1\nFailed to receive the "
             "leave message. failed: 1\n");
        fuzz(parsePveHaMessages, "5.1 n1 pve-ha-lrm[1]: unable to start service ct:200\n");
        fuzz(parsePveBackups,
             "written 1382410680 lxc-200.log\n"
             "lxc-200.log:2013-10-22 02:58:00 ERROR: Backup of VM 200 failed - no space\n"
             "0/UPID:n1:0A:0B:52665A10:vzdump::root@pam::INFO: Finished Backup of VM 200 (1)\n"
             "UPID:n1:0A:0B:52665B10:vzdestroy:200:root@pam: 52665B12 OK\n");
    }

    void damagedSplitPoliciesAreHandled()
    {
        fuzz(parseSplitPolicies,
             "resource r1\nafter-sb-0pri discard-zero-changes;\n"
             "after-sb-1pri consensus\nresource r2\n");
    }
};

BINOME_TEST(TstRepairMutations)
#include "tst_repairmutations.moc"
