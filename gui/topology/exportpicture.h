// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/topology/topologyview.h"

namespace Gui
{
// The picture as a file; the format follows the ending (png, svg, pdf). Storage on failure.
Core::Expected<void> exportPicture(TopologyScene &scene, const Tokens &tokens, const QString &path);
} // namespace Gui
