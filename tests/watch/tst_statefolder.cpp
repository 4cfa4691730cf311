// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/watch/statelock.h"
#include "tests/testmain.h"
#include "tests/watch/outboxrig.h"

#include <QDir>
#include <QLockFile>

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;

// The watcher's lock and queue, when the disk or an earlier run has left them in a bad state.
class TstStateFolder : public QObject
{
    Q_OBJECT
private slots:
    void aLeftoverLockFileIsIgnored()
    {
        const QTemporaryDir folder;
        for (const char *content : {"", "garbage", "1\nbinomectl\nformer-host-name\n"}) {
            QVERIFY(writeAtomically(folder.filePath(u"watch.lock"_s), content));
            QVERIFY2(StateLock(folder.path()).acquire(), content);
        }
    }

    void aSecondWatcherIsRefusedEvenWithoutTheFile()
    {
        const QTemporaryDir folder;
        StateLock first(folder.path());
        QVERIFY(first.acquire());
        QVERIFY(QFile::remove(folder.filePath(u"watch.lock"_s)));
        const Expected<void> second = StateLock(folder.path()).acquire();
        QVERIFY(!second);
        QCOMPARE(second.error().kind, ErrorKind::Refused);
    }

    void theLockOfRelease1IsRespectedBothWays()
    {
        const QTemporaryDir folder;
        QLockFile released(folder.filePath(u"watch.lock"_s));
        released.setStaleLockTime(0);
        {
            StateLock current(folder.path());
            QVERIFY(current.acquire());
            QVERIFY(!released.tryLock(0));
            QVERIFY(!released.removeStaleLockFile());
            QVERIFY(released.getLockInfo(nullptr, nullptr, nullptr));
        }
        QVERIFY(released.tryLock(0));
        QVERIFY(!StateLock(folder.path()).acquire());
        QVERIFY(QFile::exists(released.fileName()));
    }

    void aQueueThatCannotBeCreatedIsStoredLater()
    {
        OutboxRig rig;
        QVERIFY(QFile::link(rig.folder.filePath(u"later/alerts.db"_s), rig.file()));
        rig.start({idleTarget("mail")});
        rig.begin("a");
        QCOMPARE(rig.deliver("mail"), "opened:a");
        rig.begin("b");
        QVERIFY(!rig.outbox->isSaved());
        QVERIFY(QDir(rig.folder.path()).mkdir(u"later"_s));
        rig.begin("c");
        QVERIFY(rig.outbox->isSaved());
        rig.start({idleTarget("mail")});
        QCOMPARE(rig.deliver("mail"), "opened:b opened:c");
        QVERIFY(QFile::remove(rig.file())); // QTemporaryDir leaves a dangling link behind
    }

    void aFullQueueDropsEndedIncidentsFirstAndSaysSo()
    {
        OutboxRig rig;
        rig.start({idleTarget("mail")});
        rig.begin("open");
        QList<Alert> ended;
        for (int i = 0; i < Outbox::queueLimit + 5; ++i)
            ended << alertAbout(nodeFailure(QString::number(i)), AlertEvent::Ended);
        rig.outbox->enqueueFor(u"mail"_s, ended);
        rig.start({idleTarget("mail")});
        const QList<Alert> queue = rig.outbox->queue(u"mail"_s);
        QCOMPARE(queue.size(), Outbox::queueLimit);
        QCOMPARE(queue.first().incident, u"open"_s);
        QCOMPARE(queue.last().id, ended.last().id);
        QCOMPARE(std::ranges::count(queue, droppedAlertsType.toString(), &Alert::type), 1);
    }
};

BINOME_TEST(TstStateFolder)
#include "tst_statefolder.moc"
