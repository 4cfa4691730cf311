// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/timeline/timelinecard.h"

#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/timeline/timeline.h"

#include <QFrame>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace Gui
{
QWidget *timelineCard(Timeline &timeline)
{
    QToolButton *range = linkButton();
    const auto showRange = [range, &timeline] {
        range->setText(Core::durationText(timeline.range()));
        range->setToolTip(Timeline::tr("Change the time range"));
    };
    whenLanguageChanges(range, showRange);
    QObject::connect(range, &QToolButton::clicked, &timeline, [showRange, &timeline] {
        constexpr std::array minutes{10, 60, 360, 1440};
        const auto *wider = std::ranges::upper_bound(minutes, timeline.range().count());
        timeline.setRange(std::chrono::minutes(wider == minutes.end() ? minutes.front() : *wider));
        showRange();
    });
    return panelCard(hbox({{&timeline, 1}, {range, 0, Qt::AlignTop}}, 0));
}
} // namespace Gui
