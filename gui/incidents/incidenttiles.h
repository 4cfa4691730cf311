// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

#include <QWidget>

#include <array>

class QGridLayout;
class QLabel;

namespace Gui
{
class Theme;

// The likely cause, the longest outage, the data lost and the failover time of an incident, side
// by side or, in a narrow window, on two lines.
class IncidentTiles : public QWidget
{
    Q_OBJECT
public:
    explicit IncidentTiles(const Theme &theme, QWidget *parent = nullptr);
    void setIncident(const Core::IncidentRecord &incident, const QDateTime &now);
    void showOutageAsAwaited(); // until the next setIncident()

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    enum Figure : quint8 { Cause, Outage, Data, Failover, FigureCount };
    struct Tile {
        QWidget *frame = nullptr;
        QLabel *title = nullptr;
        QLabel *value = nullptr;
    };
    void arrange(int columns);

    QGridLayout *m_grid;
    std::array<Tile, FigureCount> m_tiles;
    int m_columns = 0;
};
} // namespace Gui
