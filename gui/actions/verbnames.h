// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/plan/verbs.h"

#include <QCoreApplication>

namespace Gui
{
// The names of the verbs in the terms of the cluster's stack, without their object.
class VerbNames
{
    Q_DECLARE_TR_FUNCTIONS(Gui::VerbNames)
public:
    static QString menuLabel(Core::VerbKind kind, const Core::ClusterSnapshot &snapshot);
    // The short name for the button below a plan. The plan already describes how the verb is
    // applied.
    static QString buttonLabel(Core::VerbKind kind, const Core::ClusterSnapshot &snapshot);
    // Other words that people use for the verb, in all languages, for the command palette.
    static QString searchWords(Core::VerbKind kind);

private:
    static QString commonName(Core::VerbKind kind); // empty if no menu offers the verb
    static QString pacemakerName(Core::VerbKind kind); // empty if the common name applies
};
} // namespace Gui
