// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "livelab.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

// dd on the live lab: copies of volumes and disks, and their checksums.
class TstLiveCopies : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void onlyAWholeCopyHasTheVolumesChecksum();
    void aRestoreIsCompleteOnlyAfterItsLastChunk();
    void aBackingDiskCanBeCopied();

private:
    bool succeeds(const QString &command)
    {
        m_lab.ssh(u"node1"_s, command);
        return m_lab.exit() == 0;
    }
    bool copyPiece(const QString &from, const QString &to, int piece)
    {
        return succeeds(
            u"dd if=%1 of=%2 bs=1M count=1024 skip=%3 seek=%3 conv=fsync"_s.arg(from, to).arg(
                piece * 1024));
    }
    QByteArray checksum(const QString &path, int mebibytes = 2048)
    {
        return m_lab.ssh(
            u"node1"_s,
            u"dd if=%1 bs=1M count=%2 iflag=direct | sha256sum"_s.arg(path).arg(mebibytes));
    }
    bool create(const QString &volume, int gibibytes)
    {
        return m_lab.run({u"do"_s, u"volume-create"_s, u"node1"_s, volume.mid(5),
                          QString::number(gibibytes)})
            == 0;
    }

    LiveLab m_lab;
};

void TstLiveCopies::initTestCase()
{
    QVERIFY2(m_lab.up(), m_lab.lastOutput().constData());
}

void TstLiveCopies::onlyAWholeCopyHasTheVolumesChecksum()
{
    const QString volume = u"/dev/drbd1vg/saved"_s;
    const QString file = u"saved.raw"_s;
    QVERIFY(create(volume, 2));
    QVERIFY(copyPiece(volume, file, 0));
    QVERIFY(checksum(file) != checksum(volume));
    QVERIFY(copyPiece(volume, file, 1));
    QCOMPARE(checksum(file), checksum(volume));
}

void TstLiveCopies::aRestoreIsCompleteOnlyAfterItsLastChunk()
{
    const QString source = u"/dev/drbd1vg/source"_s;
    const QString larger = u"/dev/drbd1vg/larger"_s;
    const QString file = u"source.raw"_s;
    QVERIFY(create(source, 2) && create(larger, 3));
    QVERIFY(copyPiece(source, file, 0) && copyPiece(source, file, 1));
    const QByteArray before = checksum(larger);
    QVERIFY(copyPiece(file, larger, 0));
    QVERIFY(checksum(larger) != before && checksum(larger) != checksum(file));
    QVERIFY(copyPiece(file, larger, 1));
    QCOMPARE(checksum(larger), checksum(file));
}

void TstLiveCopies::aBackingDiskCanBeCopied()
{
    QVERIFY(succeeds(u"qm stop 100 && qm stop 101"_s));
    QVERIFY(copyPiece(u"/dev/sdb1"_s, u"disk.raw"_s, 0));
    QCOMPARE(checksum(u"disk.raw"_s, 1024), checksum(u"/dev/sdb1"_s, 1024));
}

BINOME_TEST(TstLiveCopies)
#include "tst_livecopies.moc"
