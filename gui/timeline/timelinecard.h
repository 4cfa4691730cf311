// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace Gui
{
class Timeline;

// The timeline on a card, with the button that changes its range.
QWidget *timelineCard(Timeline &timeline);
} // namespace Gui
