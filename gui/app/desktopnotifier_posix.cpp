// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/desktopnotifier.h"

#include "core/base/log.h"

#include <QHash>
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
} // namespace

class DesktopNotifier::Backend : public QObject
{
    Q_OBJECT
public:
    explicit Backend(DesktopNotifier &owner) : m_owner(owner)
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

private slots:
    void actionInvoked(uint id)
    {
        const auto [cluster, incident] = m_shown.key(id);
        if (!incident.isEmpty())
            emit m_owner.clicked(cluster, incident);
    }

private:
    DesktopNotifier &m_owner;
    QHash<std::pair<QString, QString>, uint> m_shown; // the service's id, by cluster and incident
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
