// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/statusstyle.h"
#include "gui/base/subject.h"

namespace Gui
{
struct Fact {
    QString name;
    QString value;
    std::optional<Tone> tone = {}; // set if the fact has its own status
    friend bool operator==(const Fact &, const Fact &) = default;
};

// The inspector's content for one subject, with the output that it was read from.
struct InspectorFacts {
    QString title;
    QString badge; // its state in a word
    Tone tone = Tone::Unknown;
    QString note; // a sentence under the title; may be empty
    QList<Fact> facts;
    QString quoted; // the tool's own lines, never translated
    QString source; // "/proc/drbd on node2, 0.2 s ago"
    friend bool operator==(const InspectorFacts &, const InspectorFacts &) = default;
};
InspectorFacts inspect(const Subject &subject, const ClusterView &view,
                       const ClusterSource &source);

} // namespace Gui
