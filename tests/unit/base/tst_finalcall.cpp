// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/finalcall.h"

#include "tests/testmain.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QSemaphore>
#include <QTest>
#include <QThread>

using namespace Core;

namespace
{
// Never waits, like the dispatcher of a busy thread, and lets the test hold up a sender.
class BusyDispatcher : public QAbstractEventDispatcher
{
public:
    explicit BusyDispatcher(const std::function<void()> &onWakeUp) : m_onWakeUp(onWakeUp) { }

    bool processEvents(QEventLoop::ProcessEventsFlags) override
    {
        QCoreApplication::sendPostedEvents();
        return true;
    }
    void wakeUp() override { m_onWakeUp(); }

    void interrupt() override { }
    void registerSocketNotifier(QSocketNotifier *) override { }
    void unregisterSocketNotifier(QSocketNotifier *) override { }
    void registerTimer(int, qint64, Qt::TimerType, QObject *) override { }
    bool unregisterTimer(int) override { return false; }
    bool unregisterTimers(QObject *) override { return false; }
    QList<TimerInfo> registeredTimers(QObject *) const override { return {}; }
    int remainingTime(int) override { return -1; }

private:
    const std::function<void()> &m_onWakeUp;
};
} // namespace

class TstFinalCall : public QObject
{
    Q_OBJECT
private slots:
    void theThreadOutlivesTheWakeUp()
    {
        QThread worker;
        QObject receiver;
        std::function<void()> onWakeUp = [] {};
        worker.setEventDispatcher(new BusyDispatcher(onWakeUp));
        receiver.moveToThread(&worker);
        worker.start();
        QMetaObject::invokeMethod(
            &receiver, [] {}, Qt::BlockingQueuedConnection);

        bool outlivedWakeUp = false;
        onWakeUp = [&] { outlivedWakeUp = !worker.wait(200); };
        postFinalCall(&receiver, [&worker] { worker.quit(); });
        QVERIFY(worker.wait());
        QVERIFY(outlivedWakeUp);
    }

    void earlierCallsRunFirstAndDoNotBlockTheSender()
    {
        QThread worker;
        QObject receiver;
        receiver.moveToThread(&worker);
        worker.start();
        QSemaphore posted;
        QByteArrayList calls;
        QMetaObject::invokeMethod(&receiver, [&] {
            posted.acquire();
            calls << "earlier";
        });
        postFinalCall(&receiver, [&] {
            calls << "final";
            worker.quit();
        });
        posted.release();
        QVERIFY(worker.wait());
        QCOMPARE(calls, (QByteArrayList{"earlier", "final"}));
    }
};

BINOME_TEST(TstFinalCall)
#include "tst_finalcall.moc"
