// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/statusstyle.h"
#include "gui/base/subject.h"
#include "gui/inspector/buttonfacts.h"

namespace Core
{
class SubjectStates;
}

namespace Gui
{
// A guest, or the instance of a Pacemaker clone, on a node's card.
struct ChipFacts {
    int id = 0; // 0 for a clone instance that is not a guest
    QString text; // "100 web"
    QString note; // "frozen", "stopped"
    QString brief; // replaces the note on a narrow card
    bool highlyAvailable = false;
    Tone tone = Tone::Unknown;
    bool migrating = false;
    QString group = {}; // its Pacemaker group
    QString role = {}; // the Pacemaker role of a clone instance, such as "Promoted"
    bool isDown = false; // it should run, and runs nowhere
    friend bool operator==(const ChipFacts &, const ChipFacts &) = default;
};

struct GaugeFacts {
    QString name; // "CPU"
    QString text; // "22 %"; a dash if the value is stale or unknown
    std::optional<double> fraction = {}; // 0 to 1
    friend bool operator==(const GaugeFacts &, const GaugeFacts &) = default;
};

// The content of a machine's card. The topology paints it and the tree lists it.
struct CardFacts {
    Core::NodeName name;
    Core::MachineKind kind = Core::MachineKind::Node;
    QString title;
    Tone tone = Tone::Unknown;
    QString word; // the state: "Online"
    QString reason; // why the connection failed; shown on two lines
    QStringList lines; // explain a state that is not healthy
    QStringList views; // one line per observer if they disagree or the machine is unreachable
    bool stale = false; // the machine is unreachable
    QList<ChipFacts> chips; // the members of a group are in start order
    QList<ChipFacts> pools; // the ZFS pools, worst first
    QString watchdog; // the state of the watchdog or of SBD; empty if there is none
    QString bmc; // the power state; empty if no BMC was queried
    Tone bmcTone = Tone::Unknown;
    // The remaining fields are set only by the scene of a live cluster.
    QList<GaugeFacts> gauges;
    ButtonFacts action;
    ButtonFacts fault;
    friend bool operator==(const CardFacts &, const CardFacts &) = default;
};
CardFacts cardFacts(const Core::Machine &machine, const ClusterView &view,
                    const ClusterSource &source);
// In reading order: the quorum server, then the nodes by name.
QList<CardFacts> allCards(const ClusterView &view, const ClusterSource &source);
// The power state that each observer read from the BMC, with its age.
QStringList powerReadings(const Core::Machine &machine, const ClusterSource &source);
// "running on node1"
QString guestPlacementText(const Core::GuestView &guest, const Core::SubjectStates &states);
// "In maintenance" or "In standby"; empty if the HA manager reports neither.
QString maintenanceStateText(const Core::NodeName &node, const Core::ClusterSnapshot &snapshot);
} // namespace Gui
