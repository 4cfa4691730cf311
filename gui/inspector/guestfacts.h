// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// The facts of a guest or a template; none if the id is neither.
std::optional<InspectorFacts> guestFacts(int id, const ClusterView &view,
                                         const ClusterSource &source);
QString guestTypeWord(const Core::GuestView &guest); // "VM", "Container"
} // namespace Gui
