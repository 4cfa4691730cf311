// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/verbs.h"
#include "gui/base/clusterview.h"
#include "gui/base/subject.h"

// Which verbs apply to a node or a guest, without planning them.
namespace Gui
{
// The verb groups that apply to the subject itself; none for a quorum server or an unknown guest.
QList<Core::VerbPlace> applicableVerbGroups(const Subject &subject, const ClusterView &view);
Core::Verb makeSubjectVerb(const Subject &subject, Core::VerbKind kind);
// Returns nullopt if the verb does not apply to the subject, or to this type of cluster.
std::optional<Core::Verb> verbFor(Core::VerbKind kind, const Subject &subject,
                                  const ClusterView &view);
} // namespace Gui
