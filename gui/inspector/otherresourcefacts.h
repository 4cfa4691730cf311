// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/otherresources.h"
#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// Describes a Pacemaker group, clone or fence device. The note names its kind.
InspectorFacts otherResourceFacts(const Core::OtherResource &resource);
} // namespace Gui
