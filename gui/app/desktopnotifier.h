// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <memory>

namespace Gui
{
struct DesktopNotification {
    QString cluster;
    QString incident; // its id; a later notification replaces the earlier one
    QString title; // plain text, as is the body
    QString body;
    bool urgent = false;
};

// Shows notifications the way the desktop does: one source file per platform. Main thread.
class DesktopNotifier : public QObject
{
    Q_OBJECT
public:
    DesktopNotifier();
    ~DesktopNotifier() override;

    void show(const DesktopNotification &notification); // does not wait for the desktop

signals:
    void clicked(const QString &cluster, const QString &incident);

private:
    class Backend;
    std::unique_ptr<Backend> m_backend; // created for the first notification
};
} // namespace Gui
