// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/lockfile.h"
#include "tests/testmain.h"

#include <QTemporaryDir>
#include <QTest>

class TstLockFile : public QObject
{
    Q_OBJECT
private slots:
    void aHeldLockIsRefused()
    {
        const QTemporaryDir folder;
        QLockFile held(folder.filePath(QStringLiteral("held")));
        QVERIFY(Core::acquireLockFile(held));
        QLockFile second(held.fileName());
        QVERIFY(!Core::acquireLockFile(second));
        QCOMPARE(second.error(), QLockFile::LockFailedError);
        QVERIFY(QFile::exists(held.fileName()));
    }

    void anAbandonedLockWithOurProcessIdIsReplaced()
    {
        const QTemporaryDir folder;
        QLockFile held(folder.filePath(QStringLiteral("held")));
        QVERIFY(held.tryLock(0));
        QLockFile abandoned(folder.filePath(QStringLiteral("abandoned")));
        abandoned.setStaleLockTime(0);
        QVERIFY(QFile::copy(held.fileName(), abandoned.fileName()));
        QVERIFY(Core::acquireLockFile(abandoned));
    }
};

BINOME_TEST(TstLockFile)
#include "tst_lockfile.moc"
