// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/safefile.h"
#include "core/watch/courier.h"
#include "core/watch/statusfile.h"
#include "tests/testmain.h"
#include "tests/watch/watchsample.h"

#include <QJsonDocument>
#include <QMutex>
#include <QSemaphore>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;

namespace
{
constexpr int deliveryTimeoutMs = 60'000; // ms

// Records the alerts for which `accepts` returns true.
class ScriptedTarget final : public Target
{
public:
    using Script = std::function<bool(const Alert &, const SendLimits &)>;
    explicit ScriptedTarget(Script accepts) : m_accepts(std::move(accepts)) { }

    SendResult send(const Alert &alert, const SendLimits &limits) const override
    {
        if (!m_accepts(alert, limits))
            return failure(ErrorKind::Refused, message("refused"));
        const QMutexLocker lock(&m_mutex);
        m_received << toJson(alert).value(u"event").toString() + u':' + alert.incident;
        return {};
    }
    QStringList destination() const override { return {}; }
    bool needsRefresh() const override { return true; }
    std::chrono::milliseconds notificationDelay() const override { return delay; }
    std::chrono::milliseconds delay{0};
    QString received() const
    {
        const QMutexLocker lock(&m_mutex);
        return m_received.join(u' ');
    }

private:
    const Script m_accepts;
    mutable QMutex m_mutex;
    mutable QStringList m_received;
};

std::shared_ptr<ScriptedTarget> workingTarget()
{
    return std::make_shared<ScriptedTarget>([](const Alert &, const SendLimits &) { return true; });
}

struct Rig {
    QTemporaryDir folder;
    Outbox outbox{folder.filePath(u"alerts.db"_s), {u"one"_s, u"two"_s}};
    bool opened = outbox.open().has_value();

    void queue(const QString &incident, AlertEvent event)
    {
        const IncidentRecord record = nodeFailure(incident);
        outbox.announce({u"duo"_s, incident, record}, alertAbout(record, event));
    }
};
} // namespace

class TstCourier : public QObject
{
    Q_OBJECT
private slots:
    void aHangingTargetDelaysNoOtherAndKeepsItsAlerts()
    {
        Rig rig;
        QVERIFY(rig.opened);
        const auto hanging
            = std::make_shared<ScriptedTarget>([](const Alert &, const SendLimits &limits) {
                  for (QSemaphore never; !limits.cancelled;)
                      never.tryAcquire(1, 10);
                  return false;
              });
        const auto working = workingTarget();
        {
            const Courier one({u"one"_s, hanging}, rig.outbox);
            const Courier two({u"two"_s, working}, rig.outbox);
            rig.queue(u"a"_s, AlertEvent::Opened);
            rig.queue(u"a"_s, AlertEvent::Ended);
            QTRY_COMPARE_WITH_TIMEOUT(working->received(), u"opened:a ended:a"_s,
                                      deliveryTimeoutMs);
            QVERIFY(!one.lastAttemptSucceeded().has_value());
        }
        QCOMPARE(rig.outbox.queue(u"one"_s).size(), 2);
        QCOMPARE(rig.outbox.queue(u"two"_s).size(), 0);
        QVERIFY(rig.outbox.unreachedAlerts().isEmpty());
    }

    void refusedAlertsAreRetriedInOrder()
    {
        Rig rig;
        std::atomic_bool up = false;
        const auto target = std::make_shared<ScriptedTarget>(
            [&up](const Alert &, const SendLimits &) { return up.load(); });
        const Courier courier({u"one"_s, target}, rig.outbox);
        rig.queue(u"a"_s, AlertEvent::Opened);
        rig.queue(u"a"_s, AlertEvent::Ended);
        QTRY_VERIFY_WITH_TIMEOUT(courier.lastAttemptSucceeded() == false, deliveryTimeoutMs);
        up = true;
        QTRY_VERIFY_WITH_TIMEOUT(rig.outbox.queue(u"one"_s).isEmpty(), deliveryTimeoutMs);
        QCOMPARE(target->received(), u"opened:a ended:a"_s);
    }

    void anAlertThatIsAlwaysRejectedBlocksOnlyItsIncident()
    {
        Rig rig;
        const auto target
            = std::make_shared<ScriptedTarget>([](const Alert &alert, const SendLimits &) {
                  return alert.incident != u"a" || alert.event != AlertEvent::Opened;
              });
        rig.queue(u"a"_s, AlertEvent::Opened);
        rig.queue(u"a"_s, AlertEvent::Ended);
        rig.queue(u"b"_s, AlertEvent::Opened);
        const Courier courier({u"one"_s, target}, rig.outbox);
        QTRY_COMPARE_WITH_TIMEOUT(rig.outbox.queue(u"one"_s).size(), 2, deliveryTimeoutMs);
        QCOMPARE(target->received(), u"opened:b"_s);
    }

    void anIncidentStaysOpenUntilTheTargetHasNotified()
    {
        Rig rig;
        const auto target = workingTarget();
        target->delay = std::chrono::hours(1);
        rig.queue(u"a"_s, AlertEvent::Opened);
        rig.queue(u"a"_s, AlertEvent::Ended);
        rig.queue(u"b"_s, AlertEvent::Opened);
        const Courier courier({u"one"_s, target}, rig.outbox);
        QTRY_COMPARE_WITH_TIMEOUT(rig.outbox.queue(u"one"_s).size(), 1, deliveryTimeoutMs);
        QCOMPARE(target->received(), u"opened:a opened:b"_s);
    }

    void aRefreshNeverReopensAnEndedIncident()
    {
        Rig rig;
        const auto target = workingTarget();
        Courier courier({u"one"_s, target}, rig.outbox);
        rig.queue(u"a"_s, AlertEvent::Opened);
        courier.refresh({alertAbout(nodeFailure(u"b"_s))});
        rig.queue(u"b"_s, AlertEvent::Ended);
        QTRY_VERIFY_WITH_TIMEOUT(rig.outbox.queue(u"one"_s).isEmpty(), deliveryTimeoutMs);
        courier.refresh({alertAbout(nodeFailure(u"a"_s))});
        QTRY_COMPARE_WITH_TIMEOUT(target->received(), u"opened:a ended:b opened:a"_s,
                                  deliveryTimeoutMs);
    }

    void deliveriesStayInTheStatusFileAcrossARestart()
    {
        Rig rig;
        const QString path = rig.folder.filePath(u"status.json"_s);
        StatusFile status(path);
        const Courier courier({u"one"_s, workingTarget()}, rig.outbox);
        connect(&courier, &Courier::delivered, this,
                [&status](const Alert &alert) { status.recordDelivery(u"one"_s, alert); });
        rig.queue(u"a"_s, AlertEvent::Opened);
        QTRY_VERIFY_WITH_TIMEOUT(rig.outbox.queue(u"one"_s).isEmpty(), deliveryTimeoutMs);
        QVERIFY(status.save({}, {}));
        QVERIFY(StatusFile(path).save({{u"two"_s, rig.outbox.queue(u"two"_s)}}, {}));
        const QJsonDocument saved = QJsonDocument::fromJson(readSmallFile(path).value());
        QCOMPARE(saved[u"delivered"][0][u"targets"][0].toString(), u"one"_s);
        QCOMPARE(saved[u"waiting"][0][u"targets"][0].toString(), u"two"_s);
    }
};

BINOME_TEST(TstCourier)
#include "tst_courier.moc"
