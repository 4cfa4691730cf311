// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionoffers.h"

#include "core/action/safety/startguard.h"
#include "core/stack/otherresources.h"
#include "core/stack/pve/haoverview.h"
#include "core/stack/stacks.h"
#include "gui/actions/actiontext.h"
#include "gui/actions/subjectverbs.h"
#include "gui/actions/verbnames.h"
#include "gui/base/languages.h"

namespace Gui
{
namespace
{
using Core::VerbKind;

using Core::VerbPlace;

constexpr double mebibyte = 1024 * 1024;
// Temporary resync rates in MiB/s; 0 restores the configured rate.
constexpr double rates[] = {0, 10, 50, 100};

QList<int> guestsAwayFrom(const Core::NodeName &node, const ClusterView &view)
{
    QList<int> guests;
    for (const Core::GuestView &guest : view.guests) {
        const Core::GuestHome home = view.homes.value(guest.id);
        if (guest.highlyAvailable && home.node == node && home.isAway())
            guests << guest.id;
    }
    return guests;
}

// Adds nothing if this type of cluster does not support the action.
void addOffer(QList<ActionOffer> &offers, const Core::Verb &verb, const ClusterView &view)
{
    if (Core::hasVerb(verb.kind, *view.snapshot))
        offers << offerOf(verb, view);
}

void addSubjectOffers(QList<ActionOffer> &offers, const Subject &subject, const ClusterView &view)
{
    const QList<VerbPlace> places = applicableVerbGroups(subject, view);
    // An ignored guest behaves like one outside HA, but can still be removed from HA.
    const bool isIgnored = subject.kind == SubjectKind::Guest
        && Core::isIgnoredByHa(subject.id.toInt(), *view.snapshot);
    // HA cannot stop a process that it does not supervise.
    const bool isUnsupervised = places.contains(VerbPlace::HaGuest)
        && Core::runsOutsideHa(subject.id.toInt(), *view.snapshot);
    for (const Core::VerbEntry &verb : Core::allVerbs()) {
        if (places.contains(verb.place) || (verb.kind == VerbKind::ReleaseGuest && isIgnored)
            || (verb.kind == VerbKind::ShutdownGuest && isUnsupervised))
            addOffer(offers, makeSubjectVerb(subject, verb.kind), view);
    }
}

void addDrbdSideOffers(QList<ActionOffer> &offers, const Core::ResourceName &resource,
                       const Core::NodeName &node, const ClusterView &view)
{
    for (const Core::VerbEntry &verb : Core::allVerbs()) {
        if (verb.place == VerbPlace::DrbdSide && verb.kind != VerbKind::SetRate)
            addOffer(offers, {verb.kind, node, {}, 0, resource, {}}, view);
    }
    for (const double rate : rates)
        addOffer(offers, {VerbKind::SetRate, node, {}, 0, resource, {rate * mebibyte}}, view);
}
} // namespace

QList<ActionOffer> offersFor(const Subject &subject, const ClusterView &view)
{
    QList<ActionOffer> offers;
    addSubjectOffers(offers, subject, view);
    for (const Core::ReplicationView &resource : view.replication) {
        for (const Core::NodeName &node : resource.sides.keys()) {
            if (subject == resourceSubject(resource.name) || subject == machineSubject(node))
                addDrbdSideOffers(offers, resource.name, node, view);
        }
    }
    return offers;
}

QList<ActionOffer> allOffers(const ClusterView &view)
{
    QList<ActionOffer> offers;
    for (const Core::NodeName &node : Core::nodesOf(*view.snapshot))
        addSubjectOffers(offers, machineSubject(node), view);
    for (const Core::GuestView &guest : view.guests)
        addSubjectOffers(offers, guestSubject(guest.id), view);
    for (const Core::OtherResource &other : Core::otherResources(*view.snapshot))
        addSubjectOffers(offers, guestSubject(other.number), view);
    for (const Core::ReplicationView &resource : view.replication)
        offers << offersFor(resourceSubject(resource.name), view);
    return offers;
}

std::optional<ActionOffer> offerOf(Core::VerbKind kind, const Subject &subject,
                                   const ClusterView &view)
{
    const std::optional<Core::Verb> verb = verbFor(kind, subject, view);
    return verb ? std::optional(offerOf(*verb, view)) : std::nullopt;
}

ActionOffer offerOf(const Core::Verb &request, const ClusterView &view)
{
    Core::Verb verb = request;
    if (verb.kind == VerbKind::RestoreNode)
        verb.moreGuests = guestsAwayFrom(verb.node, view);
    return {verb, Core::planVerb(verb, *view.snapshot),
            [verb](const Core::ClusterSnapshot &now) { return Core::planVerb(verb, now); }};
}

ActionOffer moveOffer(int guest, const Core::NodeName &target, const ClusterView &view)
{
    return offerOf(Core::Verb{VerbKind::Migrate, {}, target, guest, {}, {}}, view);
}

Core::Message haToggleLabel(const Core::GuestView &guest)
{
    return Core::message(guest.highlyAvailable
                             ? QT_TRANSLATE_NOOP("Core", "Remove guest %1 from HA")
                             : QT_TRANSLATE_NOOP("Core", "Put guest %1 under HA"),
                         {QString::number(guest.id)});
}

QString disabledReason(const ActionOffer &offer)
{
    // The sheet asks for the confirmation text, so assume that it is correct.
    const Core::Confirmation &confirmation = offer.plan.confirmation;
    return ActionText::disabledReason(offer.plan, {confirmation.expected, QStringLiteral("-")});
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

QStringList searchNamesOf(const ActionOffer &offer)
{
    const QStringList titles = namesInAllLanguages(offer.plan.title);
    return titles + QStringList{titles.join(u' ') + u' ' + VerbNames::searchWords(offer.verb.kind)};
}
} // namespace Gui
