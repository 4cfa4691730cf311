// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/desktopnotifier.h"

#include "core/base/log.h"

#include <QHash>
#include <QThread>
#include <QtDBus/QDBusConnection>
#include <QtDBus/QDBusMessage>
#include <QtDBus/QDBusPendingCallWatcher>
#include <QtDBus/QDBusPendingReply>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
// The freedesktop.org notification service, which needs no system tray.
constexpr auto notificationService = "org.freedesktop.Notifications"_L1;
constexpr auto notificationPath = "/org/freedesktop/Notifications"_L1;
constexpr uchar normalUrgency = 1;
constexpr uchar criticalUrgency = 2;
constexpr int defaultTimeout = -1;

// The body is markup; the title is not.
QString notificationMarkup(QString text)
{
    return text.replace(u'&', "&amp;"_L1).replace(u'<', "&lt;"_L1).replace(u'>', "&gt;"_L1);
}

class NotificationClient : public QObject
{
    Q_OBJECT
public:
    void subscribe()
    {
        QDBusConnection::sessionBus().connect(notificationService, notificationPath,
                                              notificationService, u"ActionInvoked"_s, this,
                                              SLOT(actionInvoked(uint)));
    }

    void show(const DesktopNotification &notification)
    {
        const std::pair incident(notification.cluster, notification.incident);
        const QVariantMap hints{
            {u"desktop-entry"_s, u"binome"_s},
            {u"urgency"_s,
             QVariant::fromValue(notification.urgent ? criticalUrgency : normalUrgency)}};
        QDBusMessage call = QDBusMessage::createMethodCall(notificationService, notificationPath,
                                                           notificationService, u"Notify"_s);
        call << u"Binôme"_s << m_shown.value(incident) << u"binome"_s << notification.title
             << notificationMarkup(notification.body)
             << QStringList{u"default"_s, DesktopNotifier::tr("View incident")} << hints
             << defaultTimeout;
        auto *pending
            = new QDBusPendingCallWatcher(QDBusConnection::sessionBus().asyncCall(call), this);
        connect(pending, &QDBusPendingCallWatcher::finished, this, [this, pending, incident] {
            const QDBusPendingReply<uint> reply = *pending;
            if (reply.isValid())
                m_shown.insert(incident, reply.value());
            else
                qCWarning(Core::lcGui) << "No desktop notification:" << reply.error().message();
            pending->deleteLater();
        });
    }

signals:
    void clicked(const QString &cluster, const QString &incident);

private slots:
    void actionInvoked(uint id)
    {
        const auto [cluster, incident] = m_shown.key(id);
        if (!incident.isEmpty())
            emit clicked(cluster, incident);
    }

private:
    QHash<std::pair<QString, QString>, uint> m_shown; // the service's id, by cluster and incident
};
} // namespace

// Connecting to the bus and subscribing both wait for the bus, so the client has its own thread.
class DesktopNotifier::Backend
{
public:
    explicit Backend(DesktopNotifier &owner) : m_client(new NotificationClient)
    {
        m_client->moveToThread(&m_thread);
        connect(&m_thread, &QThread::started, m_client, &NotificationClient::subscribe);
        connect(&m_thread, &QThread::finished, m_client, &QObject::deleteLater);
        connect(m_client, &NotificationClient::clicked, &owner, &DesktopNotifier::clicked);
        m_thread.start();
    }
    ~Backend()
    {
        m_thread.quit();
        m_thread.wait();
    }

    void show(const DesktopNotification &notification)
    {
        QMetaObject::invokeMethod(
            m_client, [client = m_client, notification] { client->show(notification); });
    }

private:
    QThread m_thread;
    NotificationClient *const m_client; // deleted when the thread ends
};

DesktopNotifier::DesktopNotifier() = default;

DesktopNotifier::~DesktopNotifier() = default;

void DesktopNotifier::show(const DesktopNotification &notification)
{
    if (!m_backend)
        m_backend = std::make_unique<Backend>(*this);
    m_backend->show(notification);
}
} // namespace Gui

#include "desktopnotifier_posix.moc"
