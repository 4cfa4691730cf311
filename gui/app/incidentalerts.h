// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/app/desktopnotifier.h"

namespace Core
{
class Settings;
struct IncidentRecord;
} // namespace Core

namespace Gui
{
class OpenClusters;

// Decides which incidents of the open clusters cause a desktop notification. One is shown when an
// incident opens, gets worse or ends, except for planned work, muted types and replays.
class IncidentAlerts : public QObject
{
    Q_OBJECT
public:
    // Both arguments must outlive this object.
    IncidentAlerts(const OpenClusters &clusters, const Core::Settings &settings);

signals:
    void raised(const Gui::DesktopNotification &notification);

private:
    enum class Change : quint8 { Opened, Worsened, Ended };
    void followClusters();
    void announce(const QString &cluster, const Core::IncidentRecord &incident, Change change);

    const OpenClusters &m_clusters;
    const Core::Settings &m_settings;
    QList<QMetaObject::Connection> m_connections;
};
} // namespace Gui
