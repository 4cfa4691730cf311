// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QListWidget>

namespace Gui
{
class Theme;

struct StageRow {
    QString title;
    QString detail;
    QIcon icon;
    QString state = {}; // for a screen reader, if only the icon shows it
};

// The stages of the setup or of a job, each with its title above its state.
class StageList : public QListWidget
{
public:
    explicit StageList(const Theme &theme);

    void setCount(qsizetype stages); // keeps a row selected, and emits no signal
    void showStages(const QList<StageRow> &stages); // one for each row
};
} // namespace Gui
