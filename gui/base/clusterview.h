// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/clusterview.h"
#include "gui/base/clustersource.h"

namespace Gui
{
using Core::ClusterView;
using Core::guestOf;
using Core::homeOfDisplacedGuest;
using Core::needsSplitBrainAssistant;
using Core::resourceOf;
using Core::viewOf;
} // namespace Gui
