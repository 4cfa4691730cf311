// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/formats.h"
#include "core/diagnostics/pseudonyms.h"
#include "tests/golden/inputs.h"
#include "tests/testmain.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QString anonymized(const QString &text, const QString &keptName = {})
{
    Pseudonyms pseudonyms;
    pseudonyms.replaced(text);
    pseudonyms.assign(keptName);
    return pseudonyms.replaced(text);
}

QStringList anonymizedList(const QString &words, const QString &keptName = {})
{
    return anonymized(words, keptName).split(u' ');
}

bool shareSubnet(const QString &one, const QString &other, int bits)
{
    return QHostAddress(one).isInSubnet(QHostAddress(other), bits);
}
} // namespace

class TstPseudonyms : public QObject
{
    Q_OBJECT
private slots:
    void privateTextIsRemoved_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("hidden");
        const auto row = [](const char *name, const char *text, const char *hidden) {
            QTest::newRow(name) << QString::fromUtf8(text) << QString::fromUtf8(hidden);
        };
        row("a name inside a word", "ipmiacme1", "acme");
        row("a keyword with a number", "name: pve2", "pve2");
        row("accents", "société", "soci");
        row("another alphabet", "сервер", "рве");
        row("an escape in JSON", "{\"node\":\"caf\\u00e9\"}", "00e9");
        row("base64", "c2VjcmV0LW5hbWU=", "c2Vj");
        row("a number in a name", "acme-48213", "48213");
        row("a guest named after a keyword", "nodes/a/qemu-server/100.conf:name: backup", "backup");
        row("a listed guest", "  100 backup   running  512  8.00 424  ", "backup");
        row("a cluster named after a keyword", "  cluster_name: storage", "storage");
        row("a login that is a keyword",
            "UPID:a:0000017C:00000BC4:6B365DC2:qmstart:1:max@pve:", "max");
        row("the hash of a name", "{\"guests\":[1360827303,1377604922]}", "1377604922");
        row("a fence login", "<nvpair name=\"username\" value=\"admin\"/>", "admin");
        row("a home folder",
            "cannot read /home/"
            "mark",
            "mark");
        row("a Windows home folder", "C:\\Users\\will\\.ssh", "will");
        row("mail", "mailto backup.admin@data.net", "data.net");
        row("an IQN", "iqn.2013-10.net.storage:quorum", "storage");
        row("IPv4 after letters", "ip10.20.30.40", "20.30");
        row("IPv4 in a name", "ip_192_168_77_10", "168_77");
        row("IPv4 with a port", "::ffff:192.168.77.1:52578", "168.77");
        row("IPv4 as a node id", "192.168.77.1 has id 3232255233", "3232255233");
        row("IPv6", "[2001:db8:4711::9]:3260", "4711");
        row("IPv6 with a port", "addr:2001:db8:4711:1:2:3:4:5:5403", "4711");
        row("an IPv6 network", "2001:4711::/32", "4711");
        row("a MAC in IPv6", "fe80::5054:ff:fe12:3456/64", "5054");
        row("a MAC", "virtio=52:54:00:12:34:56,bridge=vmbr0", "12:34");
        row("a UUID", "UUID=12345678-4711-4712-4713-123456789012", "4711");
        row("a numeric serial number", "sdb passed 174419283746 480103981056", "174419283746");
        row("a serial number like a DRBD UUID", "sdb passed 50026B7782A1B2C3", "7782A1");
        row("a serial number from lsblk", "\tsda  1.8T  512 174419283746", "174419283746");
        row("a disk id", "/dev/disk/by-id/scsi-35000039761234567-part1", "39761234");
        row("a comment", "rate 30M; # the old server is down", "server");
        row("an XML comment", "<!-- the old\nserver -->", "server");
        row("a description", "<primitive description=\"the old server\"/>", "server");
        row("a comment of Proxmox VE", "ha/resources.cfg:\tcomment the old server", "server");
    }

    void privateTextIsRemoved()
    {
        QFETCH(QString, text);
        QFETCH(QString, hidden);
        const QString result = anonymized(text);
        QVERIFY2(!result.contains(hidden, Qt::CaseInsensitive), qPrintable(result));
    }

    void equalityCaseAndDerivedNamesAreKept()
    {
        const QStringList names = anonymizedList(u"acme acme-clone ACME Acme acmeplus"_s);
        QCOMPARE(names[1], names[0] + u"-clone"_s);
        QCOMPARE(names[2].toLower(), names[0]);
        QCOMPARE(QSet(names.begin(), names.end()).size(), names.size());
    }

    void theOrderOfNamesIsKept()
    {
        const QStringList names = anonymizedList(
            u"Zeus alder alder1 alder10 alder2 alderb master srv100 srv99 zeus"_s, u"master"_s);
        QVERIFY2(std::ranges::is_sorted(names), qPrintable(names.join(u' ')));
    }

    void subnetsAreKept()
    {
        for (const QString &text :
             {u"10.1.2.3 10.1.2.200 10.1.3.3 10.77.2.3 172.16.2.3"_s,
              u"2001:db8:1:2::3 2001:db8:1:2::9:4 2001:db8:1:3::3 2001:470::3 2a01:db8:1:2::3"_s}) {
            const QStringList before = text.split(u' ');
            const QStringList after = anonymizedList(text);
            const bool isIpv6 = text.contains(u':');
            for (qsizetype i = 1; i < before.size(); ++i) {
                for (int bits = isIpv6 ? 16 : 8; bits <= (isIpv6 ? 128 : 32); ++bits)
                    QCOMPARE(shareSubnet(after[0], after[i], bits),
                             shareSubnet(before[0], before[i], bits));
            }
        }
    }

    void valuesWithAMeaningAreKept()
    {
        const QString text
            = u"127.0.0.1 ::1 0.0.0.0 255.255.255.0 12:47:51 ocf::heartbeat root@pam\n"
              "stats.knet.node1.link0 vm-100-disk-0@__replicate_100-0_1798724700__\n"
              "BA088124261BF247:0000000000000000:D3CE5B6EE0B14D6E:1:1:0:0"_s;
        QCOMPARE(anonymized(text), text);
    }

    void aNetworkDoesNotChangeOtherNumbers()
    {
        QVERIFY(anonymized(u"10.0.0.0 192.168.0.0 10 43200"_s).endsWith(u" 10 43200"));
    }

    void aCommentEndsWithItsMarkup()
    {
        QCOMPARE(anonymized(u"<!-- see #12 --><node/>"_s), u"<!--omitted1--><node/>"_s);
    }

    void checksumsAndCommentsStillCompare()
    {
        const QString sum = u"5e"_s.repeated(32);
        const QStringList lines
            = anonymized(sum + u'\n' + sum + u'\n' + u"a7"_s.repeated(32) + u"\n# a\n# b"_s)
                  .split(u'\n');
        QVERIFY(lines[0] != sum && lines[0].size() == sum.size());
        QCOMPARE(lines[0], lines[1]);
        QVERIFY(lines[0] != lines[2] && lines[3] != lines[4]);
    }

    // The parsed values have the same structure, numbers and states; only their strings differ.
    void capturedOutputKeepsItsMeaning()
    {
        static const QRegularExpression string(u"\"(?:[^\"\\\\]|\\\\.)*+\""_s);
        const auto shape = [](const QByteArray &json) {
            QStringList lines = QString::fromUtf8(json).remove(string).remove(u',').split(u'\n');
            lines.sort();
            return lines;
        };
        QStringList changed;
        for (const Ctl::Format &format : Ctl::formats()) {
            if (QByteArray(format.name) == "qm-migrate") // only actions read it
                continue;
            for (const QString &file : Golden::inputs(format.name)) {
                const QByteArray input = Golden::contents(file);
                const Expected<QByteArray> before = format.json(format.name, input);
                // Probes print neither UTF-16 nor the typographic signs of a pasted text.
                if (!before || input.contains('\0') || input.contains("\xe2\x80"))
                    continue;
                const Expected<QByteArray> after
                    = format.json(format.name, anonymized(QString::fromUtf8(input)).toUtf8());
                if (!after || shape(*after) != shape(*before))
                    changed << file.section(u'/', -3);
            }
        }
        QVERIFY2(changed.isEmpty(), qPrintable(changed.join(u' ')));
    }
};

BINOME_TEST(TstPseudonyms)
#include "tst_pseudonyms.moc"
