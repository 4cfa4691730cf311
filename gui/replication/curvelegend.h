// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/replication/curvegroup.h"

#include <QListWidget>

namespace Gui
{
class CurvePlot;

// The legend of a plot, with the value of each curve under the crosshair. A click or the space bar
// toggles a curve's visibility.
class CurveLegend : public QListWidget
{
    Q_OBJECT
public:
    struct Entry {
        CurveStyle curveStyle;
        QString value; // empty if unknown at that time
        QString range; // "12 MiB/s to 30 MiB/s", for an aggregated point; may be empty
        bool shown = true;
        friend bool operator==(const Entry &, const Entry &) = default;
    };

    explicit CurveLegend(const Theme &theme, QWidget *parent = nullptr);
    // Shows the values at the crosshair, or else at the end of the axis.
    void showValuesOf(const CurvePlot &plot);
    const QList<Entry> &entries() const { return m_entries; }
    QSize sizeHint() const override { return {248, 120}; }

signals:
    void toggled(int entry);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setEntries(const QList<Entry> &entries);

    const Theme &m_theme;
    QList<Entry> m_entries;
};
} // namespace Gui
