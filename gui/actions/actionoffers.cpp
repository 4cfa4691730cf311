// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionoffers.h"

#include "core/stack/stacks.h"
#include "gui/actions/actiontext.h"
#include "gui/base/languages.h"

#include <algorithm>
#include <span>

namespace Gui
{
namespace
{
using Core::VerbKind;

// In the order of the menu: what is done often, what throws something away, the rate.
constexpr VerbKind verbs[]
    = {VerbKind::Connect, VerbKind::Disconnect, VerbKind::PauseSync, VerbKind::ResumeSync,
       VerbKind::Verify,  VerbKind::Repair,     VerbKind::Primary,   VerbKind::Secondary,
       VerbKind::Attach,  VerbKind::Detach,     VerbKind::Adjust,    VerbKind::Invalidate};
constexpr double mebibyte = 1024 * 1024;
// Of a temporary resync, in MiB/s; 0 goes back to what is configured.
constexpr double rates[] = {0, 10, 50, 100};

// In the order of the menu: what is done to a node as a whole. What a person does in the cluster's
// place stands behind the verb whose place it takes.
constexpr VerbKind nodeVerbs[]
    = {VerbKind::EmptyNode,    VerbKind::Maintenance,    VerbKind::EndMaintenance,
       VerbKind::RebootNode,   VerbKind::ShutDownNode,   VerbKind::Fence,
       VerbKind::AckFence,     VerbKind::StopHa,         VerbKind::StartHa,
       VerbKind::LeaveCluster, VerbKind::JoinCluster,    VerbKind::LowerVotes,
       VerbKind::StopBoth,     VerbKind::ColdStart,      VerbKind::PowerOn,
       VerbKind::PowerOff,     VerbKind::PowerCycle,     VerbKind::PowerReset,
       VerbKind::PowerSoft,    VerbKind::Identify,       VerbKind::DisarmHa,
       VerbKind::ArmHa,        VerbKind::DrillPowerLoss, VerbKind::DrillNetworkLoss};
// What is done to a guest: by qm, or through its service when it is under HA.
constexpr VerbKind plainVerbs[]
    = {VerbKind::Migrate,   VerbKind::StartGuest, VerbKind::ShutdownGuest,
       VerbKind::StopGuest, VerbKind::ResetGuest, VerbKind::ManageGuest};
constexpr VerbKind serviceVerbs[]
    = {VerbKind::Migrate,     VerbKind::EnableService,  VerbKind::DisableService,
       VerbKind::Relocate,    VerbKind::RestartService, VerbKind::FreezeService,
       VerbKind::ThawService, VerbKind::RecoverService, VerbKind::StopGuest,
       VerbKind::ResetGuest,  VerbKind::ClearBans,      VerbKind::ReleaseGuest};

// What is done to the thing as a whole; nothing to a quorum server, or a guest that nobody knows.
std::span<const VerbKind> verbsOf(const Subject &subject, const ClusterView &view)
{
    if (subject.kind == SubjectKind::Machine
        && Core::nodesOf(*view.snapshot).contains(Core::NodeName(subject.id)))
        return nodeVerbs;
    const Core::GuestView *guest
        = subject.kind == SubjectKind::Guest ? guestOf(view, subject.id.toInt()) : nullptr;
    if (!guest)
        return {};
    return guest->highlyAvailable ? std::span<const VerbKind>(serviceVerbs) : plainVerbs;
}

Core::Verb verbOn(const Subject &subject, VerbKind kind)
{
    const bool guest = subject.kind == SubjectKind::Guest;
    return {kind, guest ? Core::NodeName() : Core::NodeName(subject.id),
            {},   guest ? subject.id.toInt() : 0,
            {},   {}};
}

// Nothing where this kind of cluster has no such action.
void addOffer(QList<ActionOffer> &offers, const Core::Verb &verb, const ClusterView &view)
{
    if (Core::hasVerb(verb.kind, *view.snapshot))
        offers << offerOf(verb, view);
}

void addWhole(QList<ActionOffer> &offers, const Subject &subject, const ClusterView &view)
{
    for (const VerbKind kind : verbsOf(subject, view))
        addOffer(offers, verbOn(subject, kind), view);
}

void addSide(QList<ActionOffer> &offers, const Core::ResourceName &resource,
             const Core::NodeName &node, const ClusterView &view)
{
    for (const VerbKind kind : verbs)
        addOffer(offers, {kind, node, {}, 0, resource, {}}, view);
    for (const double rate : rates)
        addOffer(offers, {VerbKind::SetRate, node, {}, 0, resource, {rate * mebibyte}}, view);
}
} // namespace

QList<ActionOffer> offersFor(const Subject &subject, const ClusterView &view)
{
    QList<ActionOffer> offers;
    addWhole(offers, subject, view);
    for (const Core::ReplicationView &resource : view.replication) {
        for (const Core::NodeName &node : resource.sides.keys()) {
            if (subject == resourceSubject(resource.name) || subject == machineSubject(node))
                addSide(offers, resource.name, node, view);
        }
    }
    return offers;
}

QList<ActionOffer> allOffers(const ClusterView &view)
{
    QList<ActionOffer> offers;
    for (const Core::NodeName &node : Core::nodesOf(*view.snapshot))
        addWhole(offers, machineSubject(node), view);
    for (const Core::GuestView &guest : view.guests)
        addWhole(offers, guestSubject(guest.id), view);
    for (const Core::ReplicationView &resource : view.replication)
        offers << offersFor(resourceSubject(resource.name), view);
    return offers;
}

// Plans that one only: it is asked for at each publication.
std::optional<ActionOffer> offerOf(Core::VerbKind kind, const Subject &subject,
                                   const ClusterView &view)
{
    const std::span<const VerbKind> all = verbsOf(subject, view);
    const bool has = std::find(all.begin(), all.end(), kind) != all.end()
        && Core::hasVerb(kind, *view.snapshot);
    return has ? std::optional(offerOf(verbOn(subject, kind), view)) : std::nullopt;
}

ActionOffer offerOf(const Core::Verb &verb, const ClusterView &view)
{
    return {verb, Core::planVerb(verb, *view.snapshot),
            [verb](const Core::ClusterSnapshot &now) { return Core::planVerb(verb, now); }};
}

ActionOffer moveOffer(int guest, const Core::NodeName &target, const ClusterView &view)
{
    return offerOf(Core::Verb{VerbKind::Migrate, {}, target, guest, {}, {}}, view);
}

Core::Message haWishOf(const Core::GuestView &guest)
{
    return Core::message(guest.highlyAvailable
                             ? QT_TRANSLATE_NOOP("Core", "Take guest %1 out of HA")
                             : QT_TRANSLATE_NOOP("Core", "Put guest %1 under HA"),
                         {QString::number(guest.id)});
}

QString whyNot(const ActionOffer &offer)
{
    // What has to be typed is asked for in the dialog.
    const Core::Confirmation &wanted = offer.plan.confirmation;
    return ActionText::whyNot(offer.plan, {wanted.expected, QStringLiteral("-")});
}

QStringList namesInAllLanguages(const Core::Message &message)
{
    QStringList names{Core::rendered(message)};
    for (QString name : namesInAllLanguages("Core", message.source)) {
        for (qsizetype i = message.args.size(); i > 0; --i)
            name.replace(QStringLiteral("%%1").arg(i), Core::rendered(message.args[i - 1]));
        names << name;
    }
    names.removeDuplicates();
    return names;
}
} // namespace Gui
