// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/desktopnotifier.h"

#include <QIcon>
#include <QSystemTrayIcon>
#include <QTimer>

namespace Gui
{
// Windows shows a notification only for a tray icon, so an icon is added temporarily.
class DesktopNotifier::Backend
{
public:
    explicit Backend(DesktopNotifier &owner)
    {
        m_icon.setIcon(QIcon(QStringLiteral(":/binome.svg")));
        m_hiding.setSingleShot(true);
        m_hiding.setInterval(std::chrono::minutes(10));
        const auto open = [this, &owner] {
            m_icon.hide();
            emit owner.clicked(m_last.cluster, m_last.incident);
        };
        QObject::connect(&m_hiding, &QTimer::timeout, &m_icon, &QSystemTrayIcon::hide);
        QObject::connect(&m_icon, &QSystemTrayIcon::messageClicked, &owner, open);
        QObject::connect(&m_icon, &QSystemTrayIcon::activated, &owner, open);
    }

    void show(const DesktopNotification &notification)
    {
        m_last = notification;
        m_icon.setToolTip(notification.title);
        m_icon.show();
        m_icon.showMessage(notification.title, notification.body,
                           notification.urgent ? QSystemTrayIcon::Critical
                                               : QSystemTrayIcon::Information);
        m_hiding.start();
    }

private:
    QSystemTrayIcon m_icon;
    QTimer m_hiding;
    DesktopNotification m_last;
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
