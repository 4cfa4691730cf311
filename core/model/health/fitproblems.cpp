// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/fitproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/health.h"
#include "core/model/health/problemlinks.h"
#include "core/model/health/uncheckedproblems.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/guestfit.h"
#include "core/model/prediction/hardwarefit.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isUncheckedKind(ProblemKind kind)
{
    using enum ProblemKind;
    return kind == FailoverUnknown || kind == SettingUnchecked || kind == RedundancyUnchecked;
}

Problems uncheckedOfCluster(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    return uncheckedProblems(guests, snapshot) + kindOf(snapshot).checks(snapshot);
}

Problem uncheckedSettingProblem(const GuestView &guest, const Misfit &misfit, const NodeName &peer)
{
    const QString name = longGuestName(guest.id, guest.name);
    return {.kind = ProblemKind::FailoverUnknown,
            .subject = settingId(guest.id, misfit.key),
            .verdict
            = misfit.effect == FitEffect::Accepted ? VerdictKind::None : VerdictKind::Failover,
            .title = Message::tr("Unchecked setting of %1: %2", {name, misfit.key}),
            .consequence
            = Message::tr("Binôme cannot check whether this setting works on %1", {peer.text()}),
            .evidence = {misfit.evidence},
            .nextStep = Message::tr("Check it yourself, then accept this problem. Failover then "
                                    "counts the setting as checked"),
            .guest = guest.id,
            .cause = Message::tr("%1: %2", {name, MessageList{misfit.why}})};
}

Problem optionalDeviceProblem(const GuestView &guest, const Misfit &misfit)
{
    return {.kind = ProblemKind::OptionalDevice,
            .subject = QString::number(guest.id),
            .name = longGuestName(guest.id, guest.name),
            .consequence = misfit.why,
            .evidence = {misfit.evidence},
            .nextStep = Message::tr("If the guest needs the device, connect one to each node"),
            .guest = guest.id};
}

Problems mixedReleaseProblems(const ClusterSnapshot &snapshot)
{
    const NodeName first = nodesOf(snapshot).value(0);
    const NodeName second = peerOf(snapshot, first);
    const Hypervisor *a = freshFact(snapshot, first, &Machine::hypervisor);
    const Hypervisor *b = freshFact(snapshot, second, &Machine::hypervisor);
    if (!a || !b)
        return {};
    for (const auto &[product, version] :
         {std::pair(QStringLiteral("Proxmox VE"), &Hypervisor::release),
          std::pair(QStringLiteral("QEMU"), &Hypervisor::qemu)}) {
        const bool isFirstOlder = isOlderRelease(a->*version, b->*version);
        if (!isFirstOlder && !isOlderRelease(b->*version, a->*version))
            continue;
        const NodeName &older = isFirstOlder ? first : second;
        return {Problem{
            .kind = ProblemKind::MixedReleases,
            .title = problemTitle(ProblemKind::MixedReleases, {product}),
            .consequence
            = Message::tr("%1 has %2, and %3 has %4. A migration to the older release can fail",
                          {first.text(), a->*version, second.text(), b->*version}),
            .evidence = {machineOf(snapshot, first).hypervisor.evidence,
                         machineOf(snapshot, second).hypervisor.evidence},
            .nextStep = Message::tr("Update %1 to the release of its peer", {older.text()}),
            .node = older}};
    }
    return {};
}
} // namespace

Problems guestFitProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Problems problems = mixedReleaseProblems(snapshot);
    for (const GuestView &guest : guests) {
        if (!guest.highlyAvailable || guest.hosts.isEmpty())
            continue;
        const NodeName peer = peerOf(snapshot, guest.hosts.first());
        const GuestStorage *files
            = freshFact(snapshot, guest.hosts.first(), &Machine::guestStorage);
        if (!files || peer.isEmpty())
            continue;
        const Misfits misfits = misfitsOn(peer, guest, *files, snapshot);
        for (const Misfit &misfit : misfits) {
            if (misfit.effect == FitEffect::Unchecked || misfit.effect == FitEffect::Accepted)
                problems << uncheckedSettingProblem(guest, misfit, peer);
        }
        if (const Misfit *device = firstWith(misfits, &Misfit::effect, FitEffect::StartsWithout))
            problems << optionalDeviceProblem(guest, *device);
    }
    return problems;
}

bool hasUncheckedSettings(const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    for (const NodeFact<GuestStorage> &files : reportsOfFact(snapshot, &Machine::guestStorage)) {
        for (const GuestView &guest : guests) {
            const Misfits misfits
                = misfitsOn(peerOf(snapshot, guest.home), guest, files.reported, snapshot);
            if (firstWith(misfits, &Misfit::effect, FitEffect::Unchecked))
                return true;
        }
    }
    return std::ranges::any_of(uncheckedOfCluster(guests, snapshot), isSettingProblem);
}

bool isSettingProblem(const Problem &problem)
{
    if (problem.kind == ProblemKind::FailoverUnknown)
        return problem.guest > 0;
    return isUncheckedKind(problem.kind) && !problem.isAdvice();
}

bool isOpenSettingProblem(const Problem &problem)
{
    return isSettingProblem(problem) && problem.verdict == VerdictKind::Failover;
}

QStringList acceptedSettingsOf(const QList<Acceptance> &acceptances, const QDateTime &now)
{
    QStringList settings;
    for (const Acceptance &acceptance : acceptances) {
        const QString subject = acceptance.problem.section(u':', 1);
        const ProblemKind kind = problemKindOf(acceptance.problem.section(u':', 0, 0));
        // It was accepted while no failover depended on it.
        const bool isForAdvice
            = kind == ProblemKind::RedundancyUnchecked && acceptance.state == VerdictState::Ok;
        if (isUncheckedKind(kind) && !subject.isEmpty() && !isForAdvice
            && isInForce(acceptance, now))
            settings << subject;
    }
    return settings;
}

ClusterSnapshot withSettingsAccepted(ClusterSnapshot snapshot, const Problems &problems)
{
    for (const Problem &problem : problems) {
        if (isOpenSettingProblem(problem))
            snapshot.acceptedSettings << problem.subject;
    }
    return snapshot;
}

Verdict failoverWithoutUncheckedSettings(const ClusterSnapshot &snapshot)
{
    const auto zeroAge = [](const EvidenceRef &) { return std::chrono::milliseconds(0); };
    const QList<GuestView> guests = guestsOf(snapshot);
    const Problems problems
        = guestFitProblems(guests, snapshot) + uncheckedOfCluster(guests, snapshot);
    return healthOf(withSettingsAccepted(snapshot, problems), zeroAge).nextFailure;
}
} // namespace Core
