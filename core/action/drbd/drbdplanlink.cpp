// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdplanlink.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/serviceorder.h"
#include "core/model/health/divergence.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/prediction/clusterkind.h"

// Connect and disconnect.
namespace Core
{
namespace
{
// Orders the causes so that the strongest reason against connecting comes first.
int disconnectCauseRank(DisconnectCause kind)
{
    if (kind == DisconnectCause::SplitBrain)
        return 0;
    if (kind == DisconnectCause::UnrelatedData || kind == DisconnectCause::SecretMismatch)
        return 1;
    return kind == DisconnectCause::Unknown ? 2 : 3;
}

// All volumes connect at once, and any one of them may have diverged.
std::optional<Apart> worstDisconnection(const DrbdDraft &draft)
{
    std::optional<Apart> worst;
    for (const Apart &split : disconnectedResources(draft.snapshot)) {
        if (draft.has(split.volume)
            && (!worst || disconnectCauseRank(split.kind) < disconnectCauseRank(worst->kind)))
            worst = split;
    }
    return worst;
}

// DRBD would drop the connection again, or discard one side automatically under an after-sb policy.
void checkDisconnectCause(DrbdDraft &draft, const Apart &apart)
{
    switch (apart.kind) {
    case DisconnectCause::SplitBrain:
        return block(draft.plan, "drbd.splitbrain",
                     Message::tr("The copies of %1 have diverged (%2). Repair the split brain to "
                                 "choose which copy to keep",
                                 {draft.name().text(), MessageList{apart.reason}}),
                     "rule 15", apart.evidence);
    case DisconnectCause::UnrelatedData:
    case DisconnectCause::SecretMismatch:
        return block(
            draft.plan, "drbd.apart",
            Message::tr("DRBD would refuse the connection again: %1", {MessageList{apart.reason}}),
            "", apart.evidence);
    case DisconnectCause::Unknown:
        return warn(
            draft.plan, "drbd.apart",
            Message::tr(
                "The cause of the disconnection is unknown. After a split brain, DRBD drops the "
                "connection again or applies its after-sb-0pri to after-sb-2pri policies"),
            "rule 15", apart.evidence);
    case DisconnectCause::Disconnected:
    case DisconnectCause::NetworkDown:
        return note(draft.plan, "drbd.apart", message("%1", {MessageList{apart.reason}}), "",
                    apart.evidence);
    }
}

void checkDisconnectedRoles(DrbdDraft &draft)
{
    if (draft.pair.bothPrimary().value_or(true))
        draft.warn("drbd.bothprimary",
                   Message::tr("Both nodes may be Primary while disconnected. Independent writes "
                               "cause a split brain, and DRBD then drops the connection again"),
                   "rule 14");
}

bool policyDiscards(const DrbdDraft &draft)
{
    for (const char *key : {"net/after-sb-0pri", "net/after-sb-1pri", "net/after-sb-2pri"}) {
        QString value;
        if (draft.configured(key, key, &value) && value != QStringLiteral("disconnect"))
            return true;
    }
    return false;
}

// Rule 13: a guest may later start on the stale side as if it were current.
void checkStaleRestart(DrbdDraft &draft)
{
    if (peerFencingOf(draft.name(), draft.snapshot) == PeerFencing::Constraint)
        return draft.warn("drbd.stale",
                          Message::tr("Only one copy will stay up to date. Guests that use %1 "
                                      "cannot fail over until it has resynced",
                                      {draft.name().text()}),
                          "rule 13");
    if (!draft.use.guestsKnown) {
        draft.warn(
            "drbd.stale",
            Message::tr("the guests stored on %1 are unknown. Only one copy will stay up to date, "
                        "so a guest restarted on the other node would use outdated data",
                        {draft.name().text()}),
            "rule 13");
        return;
    }
    QList<int> restarted = draft.use.guests;
    restarted.removeIf([&](int id) {
        const std::optional<GuestView> guest = guestWithId(id, draft.snapshot);
        return guest && !guest->highlyAvailable;
    });
    if (restarted.isEmpty())
        return;
    draft.warn("drbd.stale",
               Message::tr("Only one copy will stay up to date. If the node holding that copy "
                           "fails, %2 may restart guest %1 on the outdated copy without warning",
                           {guestNamesOf(restarted, draft.snapshot),
                            kindOf(draft.snapshot).words().haManager}),
               "rule 13");
    reportHowToKeepGuestStopped(draft.plan, draft.snapshot);
}

// In DRBD 9, drbd_sync_handshake clears the bitmaps if both copies have the same generation.
void warnOfClearedBitmap(DrbdDraft &draft)
{
    const Bytes differs = outOfSync(draft.pair.volumes).value_or(Bytes());
    const bool connected = draft.pair.local.connection() == DrbdConnection::Connected;
    if (draft.isDrbd9() && connected && differs.value > 0)
        draft.warn("drbd.forgotten",
                   Message::tr("The copies differ by %1. DRBD 9 may lose track of the differing "
                               "blocks on reconnection, so verify again afterwards",
                               {differs}));
}
} // namespace

void planConnect(DrbdDraft &draft)
{
    const DrbdConnection now = draft.pair.local.connection();
    if (now != DrbdConnection::StandAlone)
        draft.blockAsNoOp(word(now));
    const std::optional<Apart> apart = worstDisconnection(draft);
    if (apart)
        checkDisconnectCause(draft, *apart);
    if (apart && apart->kind != DisconnectCause::SplitBrain)
        checkDisconnectedRoles(draft);
    if (apart && apart->kind == DisconnectCause::Unknown && policyDiscards(draft))
        draft.requireTypedName(draft.name().text());
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Connect on %1"), "connect",
                         CopyEffects::reconnects({.volumes = {draft.name().text()}}),
                         connectingCondition(draft.node(), draft.name()), draft.link());
}

void planDisconnect(DrbdDraft &draft)
{
    const DrbdConnection now = draft.pair.local.connection();
    if (now == DrbdConnection::StandAlone || now == DrbdConnection::Unconfigured)
        draft.blockAsNoOp(word(now));
    // A side that only waits for its peer replicates nothing, and may be kept from connecting.
    const bool isWaiting = now == DrbdConnection::WFConnection;
    if (!isWaiting)
        draft.blockIfBothPrimary("drbd.bothprimary");
    if (isSyncing(now))
        draft.warn("drbd.resync",
                   Message::tr("The resync will be interrupted. The target copy will remain "
                               "Inconsistent and unusable"));
    if (!isWaiting)
        checkStaleRestart(draft);
    warnOfClearedBitmap(draft);
    draft.requireTypedName(draft.name().text());
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Disconnect on %1"), "disconnect",
                         CopyEffects::none(), standAloneCondition(draft.node(), draft.name()),
                         draft.link());
}
} // namespace Core
