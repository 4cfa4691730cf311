// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/mainoffers.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/lostnode.h"
#include "core/stack/stacks.h"
#include "gui/actions/buttonplans.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct MainText {
    Q_DECLARE_TR_FUNCTIONS(Gui::MainOffers)
};
using Core::VerbKind;

bool canRun(const MainOffer &offer)
{
    return disabledReason(offer.offer).isEmpty();
}

void addVerb(QList<MainOffer> &offers, const QString &name, VerbKind kind, const Subject &subject,
             const ClusterView &view, ButtonPlans &plans)
{
    if (const auto offer = plans.offerOf(kind, subject, view)) // a quorum server has none
        offers << MainOffer{name, *offer};
}

// When the fencing of a dead node has failed, the cluster waits for a manual confirmation.
void addMachineVerbs(QList<MainOffer> &offers, const Subject &subject, const ClusterView &view,
                     ButtonPlans &plans)
{
    const Core::Machine machine = view.snapshot->machines.value(Core::NodeName(subject.id));
    const bool silent = !Core::isMachineReachable(machine);
    if (silent)
        addVerb(offers, MainText::tr("Confirm it is off…"), VerbKind::AckFence, subject, view,
                plans);
    offers.removeIf([](const MainOffer &offer) { return !canRun(offer); });
    addVerb(offers, silent ? MainText::tr("Power on…") : MainText::tr("Shut down…"),
            silent ? VerbKind::PowerOn : VerbKind::ShutDownNode, subject, view, plans);
    if (offers.size() < 2)
        addVerb(offers, MainText::tr("Fence…"), VerbKind::Fence, subject, view, plans);
}

void addGuestVerbs(QList<MainOffer> &offers, const Subject &subject, const ClusterView &view,
                   ButtonPlans &plans)
{
    const Core::GuestView *guest = guestOf(view, subject.id.toInt());
    if (!guest) // a Pacemaker group, clone or fence device
        return addVerb(offers, MainText::tr("Clean up…"), VerbKind::RecoverService, subject, view,
                       plans);
    const bool ha = guest->highlyAvailable;
    if (!ha && guest->hosts.isEmpty() && Core::isLostToPeer(guest->home, *view.snapshot)
        && Core::hasVerb(VerbKind::TakeOverGuest, *view.snapshot))
        return addVerb(offers, MainText::tr("Take over…"), VerbKind::TakeOverGuest, subject, view,
                       plans);
    if (guest->state == Core::GuestState::Stopped)
        return addVerb(offers, MainText::tr("Start…"),
                       ha ? VerbKind::EnableService : VerbKind::StartGuest, subject, view, plans);
    addVerb(offers, MainText::tr("Migrate…"), VerbKind::Migrate, subject, view, plans);
    if (const Core::GuestHome *home = homeOfDisplacedGuest(view, *guest); home && !offers.isEmpty())
        offers.last().name = MainText::tr("Back to %1…").arg(home->node.text());
    addVerb(offers, MainText::tr("Shut down…"),
            ha ? VerbKind::DisableService : VerbKind::ShutdownGuest, subject, view, plans);
}

// Every DRBD verb applies to one side. This picks the first side on which it is not blocked.
void addResourceVerb(QList<MainOffer> &offers, const Subject &subject, const ClusterView &view,
                     ButtonPlans &plans)
{
    const Core::ResourceName name(subject.id);
    const Core::ReplicationView *resource = resourceOf(view, name);
    QList<MainOffer> sides;
    for (const VerbKind kind : {VerbKind::Connect, VerbKind::Verify}) {
        for (const Core::NodeName &node :
             resource ? resource->sides.keys() : QList<Core::NodeName>())
            sides << MainOffer{kind == VerbKind::Connect ? MainText::tr("Connect…")
                                                         : MainText::tr("Verify…"),
                               plans.offerOf(Core::Verb{kind, node, {}, 0, name, {}}, view)};
    }
    const auto open = std::find_if(sides.cbegin(), sides.cend(), canRun);
    if (!sides.isEmpty())
        offers << (open == sides.cend() ? sides.last() : *open);
}
} // namespace

QList<MainOffer> mainOffers(const Subject &subject, const ClusterView &view, ButtonPlans &plans)
{
    QList<MainOffer> offers;
    switch (subject.kind) {
    case SubjectKind::Machine:
        addMachineVerbs(offers, subject, view, plans);
        break;
    case SubjectKind::Guest:
        addGuestVerbs(offers, subject, view, plans);
        break;
    case SubjectKind::Resource:
        addResourceVerb(offers, subject, view, plans);
        break;
    case SubjectKind::Nothing:
    case SubjectKind::Link:
    case SubjectKind::Verdict:
        break;
    }
    return offers;
}

ActionOffer remedyOffer(const Core::Verb &fix, const ClusterView &view)
{
    const Subject subject = fix.vmid != 0 ? guestSubject(fix.vmid) : machineSubject(fix.node);
    const std::optional<ActionOffer> inMenu = offerOf(fix.kind, subject, view);
    return inMenu ? *inMenu : offerOf(fix, view);
}
} // namespace Gui
