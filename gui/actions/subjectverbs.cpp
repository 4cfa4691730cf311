// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/subjectverbs.h"

#include "core/stack/otherresources.h"
#include "core/stack/stacks.h"

namespace Gui
{
using Core::VerbKind;
using Core::VerbPlace;

QList<VerbPlace> applicableVerbGroups(const Subject &subject, const ClusterView &view)
{
    if (subject.kind == SubjectKind::Machine
        && Core::nodesOf(*view.snapshot).contains(Core::NodeName(subject.id)))
        return {VerbPlace::Node, VerbPlace::NodeServices, VerbPlace::WholeCluster,
                VerbPlace::Power};
    if (subject.kind != SubjectKind::Guest)
        return {};
    if (const Core::GuestView *guest = guestOf(view, subject.id.toInt()))
        return {VerbPlace::AnyGuest,
                guest->highlyAvailable ? VerbPlace::HaGuest : VerbPlace::PlainGuest};
    if (Core::otherResourceOf(subject.id.toInt(), *view.snapshot))
        return {VerbPlace::AnyGuest, VerbPlace::HaGuest};
    return {};
}

Core::Verb makeSubjectVerb(const Subject &subject, VerbKind kind)
{
    const bool guest = subject.kind == SubjectKind::Guest;
    return {kind, guest ? Core::NodeName() : Core::NodeName(subject.id),
            {},   guest ? subject.id.toInt() : 0,
            {},   {}};
}

std::optional<Core::Verb> verbFor(VerbKind kind, const Subject &subject, const ClusterView &view)
{
    const bool applies = applicableVerbGroups(subject, view).contains(Core::entryOf(kind).place)
        && Core::hasVerb(kind, *view.snapshot);
    return applies ? std::optional(makeSubjectVerb(subject, kind)) : std::nullopt;
}
} // namespace Gui
