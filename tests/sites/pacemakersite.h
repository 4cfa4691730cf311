// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <array>
#include <optional>

// A generated two-node Pacemaker cluster. The nodes are n1 and n2, and are indexed by 0 and 1.
namespace Sites
{
// The quorum settings, and what votequorum makes of them (exec/votequorum.c in corosync).
struct Votequorum {
    std::array<int, 2> ids{1, 2};
    std::array<int, 2> votes{1, 1};
    bool twoNode = false;
    bool qdevice = false;
    bool autoTieBreaker = false;
    bool lastManStanding = false;
    std::optional<bool> waitForAll = {};

    QString configuration() const;
    // The output of corosync-quorumtool -s while both nodes are members.
    QString report(int node) const;
    bool isQuorateAlone(int node) const;
};

struct PacemakerSite {
    Votequorum quorum;
    // A setting whose name starts with `latePrefix` is made after the resources have started.
    QString cib;
    bool fences = true;
};

inline constexpr QLatin1StringView latePrefix("late-");
QString nodeName(int node);
// A seed gives the same site with every compiler.
PacemakerSite generatePacemakerSite(quint32 seed);
} // namespace Sites
