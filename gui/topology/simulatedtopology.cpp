// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/simulatedtopology.h"

#include "gui/base/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
using Core::FailureKind;
using Core::Fate;

struct SimulationText {
    Q_DECLARE_TR_FUNCTIONS(Gui::SimulatedTopology)
};

CardFacts withoutLiveValues(CardFacts card)
{
    const bool node = card.kind == Core::MachineKind::Node;
    card.lines.clear();
    card.views.clear();
    card.reason.clear();
    card.pools.clear();
    card.watchdog.clear();
    card.bmc = node ? SimulationText::tr("BMC") : QString();
    card.bmcTone = card.bmcTone == Tone::Unknown ? Tone::Neutral : card.bmcTone;
    for (ChipFacts &chip : card.chips) {
        if (chip.tone != Tone::Ok)
            continue;
        chip.note.clear();
        chip.brief.clear();
    }
    return card;
}

LinkFacts withoutLiveValues(LinkFacts link)
{
    link.caption.clear();
    link.addresses.clear();
    link.label
        = link.kind == Core::LinkKind::Replication ? link.subject.id : Words::linkKind(link.kind);
    return link;
}

void set(ChipFacts &chip, Tone tone, const QString &note)
{
    chip.tone = tone;
    chip.note = note;
    chip.brief.clear();
}

class Painter
{
public:
    explicit Painter(SimulatedTopology &picture) : m_topology(picture) { }

    void fail(const Core::Failure &failure)
    {
        switch (failure.kind) {
        case FailureKind::Hang:
            return markNodeLost(failure.node, SimulationText::tr("crashed"),
                                SimulationText::tr("down"));
        case FailureKind::PowerLoss:
            return markNodeLost(failure.node, SimulationText::tr("no power"),
                                SimulationText::tr("down"));
        case FailureKind::Network:
            return markNodeLost(failure.node, SimulationText::tr("no network"),
                                SimulationText::tr("unreachable"));
        case FailureKind::QuorumDisk:
            return markQuorumDeviceLost();
        case FailureKind::ReplicationLink:
            return disconnectLinks(
                [](const LinkFacts &link) { return link.kind == Core::LinkKind::Replication; });
        case FailureKind::ClusterLink:
            return disconnectLinks(
                [](const LinkFacts &link) { return link.kind == Core::LinkKind::ClusterNetwork; });
        case FailureKind::Bmc:
            break;
        }
        if (CardFacts *card = cardOf(failure.node)) {
            card->bmc = SimulationText::tr("BMC failed");
            card->bmcTone = Tone::Bad;
        }
        disconnectLinks([&](const LinkFacts &link) {
            return link.kind == Core::LinkKind::Ipmi && link.b == failure.node;
        });
    }

    void turn(const Core::Consequence &line, const Core::Prediction &prediction)
    {
        switch (line.turn) {
        case Core::Turn::None:
            return;
        case Core::Turn::LosesQuorum:
            return setCardStatus(line.node, SimulationText::tr("no quorum"));
        case Core::Turn::Fenced:
            return setCardStatus(line.node, SimulationText::tr("fenced"));
        case Core::Turn::NotFenced:
            return setCardStatus(line.node, SimulationText::tr("not fenced"));
        case Core::Turn::Guests:
            break;
        }
        for (const Core::GuestFate &guest : prediction.guests) {
            if (line.guests.contains(guest.id))
                applyGuestOutcome(guest);
        }
    }

private:
    CardFacts *cardOf(const Core::NodeName &node)
    {
        const auto card
            = std::find_if(m_topology.cards.begin(), m_topology.cards.end(),
                           [&node](const CardFacts &candidate) { return candidate.name == node; });
        return card == m_topology.cards.end() ? nullptr : &*card;
    }

    void setCardStatus(const Core::NodeName &node, const QString &word)
    {
        if (CardFacts *card = cardOf(node)) {
            card->word = word;
            card->tone = Tone::Bad;
        }
    }

    void markNodeLost(const Core::NodeName &node, const QString &word, const QString &guests)
    {
        setCardStatus(node, word);
        if (CardFacts *card = cardOf(node)) {
            for (ChipFacts &chip : card->chips)
                set(chip, Tone::Bad, guests);
        }
        disconnectLinks([&node](const LinkFacts &link) {
            return link.kind != Core::LinkKind::Ipmi && (link.a == node || link.b == node);
        });
    }

    void markQuorumDeviceLost()
    {
        disconnectLinks([](const LinkFacts &link) { return Core::leadsToQuorumServer(link.kind); });
        for (const CardFacts &card : std::as_const(m_topology.cards)) {
            if (card.kind == Core::MachineKind::QuorumServer)
                return setCardStatus(card.name, SimulationText::tr("failed"));
        }
    }

    template <typename Of> void disconnectLinks(const Of &of)
    {
        for (LinkFacts &link : m_topology.links) {
            if (!of(link) || m_cut.contains(link.key))
                continue;
            m_cut << link.key;
            link.tone = link.toneA = link.toneB = Tone::Bad;
            link.label = Words::joined({link.label, SimulationText::tr("disconnected")});
            link.wordA.clear();
            link.wordB.clear();
            link.percent = -1;
            link.flow = Flow::None;
        }
    }

    void applyGuestOutcome(const Core::GuestFate &guest)
    {
        ChipFacts chip;
        for (CardFacts &card : m_topology.cards) {
            for (qsizetype i = 0; i < card.chips.size(); ++i) {
                if (card.chips[i].id != guest.id)
                    continue;
                chip = card.chips[i];
                showOutcomeOnChip(chip, guest.fate);
                if (guest.to.isEmpty())
                    card.chips[i] = chip;
                else
                    card.chips.removeAt(i);
                break;
            }
        }
        if (CardFacts *card = guest.to.isEmpty() ? nullptr : cardOf(guest.to))
            card->chips << chip;
    }

    static void showOutcomeOnChip(ChipFacts &chip, Fate fate)
    {
        switch (fate) {
        case Fate::GoesOn:
            return;
        case Fate::Restarts:
            return set(chip, Tone::Ok, SimulationText::tr("restarted"));
        case Fate::Unprotected:
            return set(chip, Tone::Warning, SimulationText::tr("down, not under HA"));
        case Fate::RestartsOnOldData:
            return set(chip, Tone::Bad, SimulationText::tr("stale data"));
        case Fate::StaysDown:
            return set(chip, Tone::Bad, SimulationText::tr("stays down"));
        case Fate::Unknown:
            return set(chip, Tone::Unknown, SimulationText::tr("unknown"));
        }
    }

    SimulatedTopology &m_topology;
    QStringList m_cut; // links, by their keys
};
} // namespace

SimulatedTopology simulatedTopology(const Core::Prediction &prediction, qsizetype lines,
                                    const ClusterView &view, const ClusterSource &source)
{
    SimulatedTopology picture;
    for (const CardFacts &card : allCards(view, source))
        picture.cards << withoutLiveValues(card);
    for (const LinkFacts &link : allLinks(view))
        picture.links << withoutLiveValues(link);
    Painter painter(picture);
    for (const Core::Failure &failure : prediction.failures)
        painter.fail(failure);
    for (qsizetype i = 0; i < std::min(lines, prediction.timeline.size()); ++i)
        painter.turn(prediction.timeline[i], prediction);
    return picture;
}

std::optional<Core::Failure> failureOf(const LinkFacts &link, const Core::NodeName &end)
{
    switch (link.kind) {
    case Core::LinkKind::ClusterNetwork:
        return Core::Failure{FailureKind::Network, end};
    case Core::LinkKind::Replication:
        return Core::Failure{FailureKind::ReplicationLink, {}};
    case Core::LinkKind::Ipmi:
        return Core::Failure{FailureKind::Bmc, end};
    case Core::LinkKind::Iscsi:
    case Core::LinkKind::ThirdVote:
        break;
    }
    return std::nullopt;
}
} // namespace Gui
