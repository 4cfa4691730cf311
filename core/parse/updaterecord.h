// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/packagesurvey.h"

// The progress of a rolling update. Both nodes keep a copy, so any console can resume it.
namespace Core
{
// Every step of a phase can be repeated, so a resumed update starts its phase again.
enum class UpdatePhase : quint8 {
    Upgrading, // drain, upgrade, reboot
    Returning, // leave maintenance, resync, move the guests back
};

struct UpdatedGuest {
    NodeName home; // where it runs after the update
    bool live = false; // it migrates without an outage
    bool dependent = false; // it also restarts when resources of the other node move
    bool stays = false; // cannot move; shut down while its node is updated
    friend bool operator==(const UpdatedGuest &, const UpdatedGuest &) = default;
};

struct UpdateRecord {
    NodeName first;
    NodeName node; // the node being updated
    UpdatePhase phase = UpdatePhase::Upgrading;
    QMap<int, UpdatedGuest> guests = {};
    // The modules loaded on either node at the start. A node in standby may not load DRBD after a
    // reboot.
    KernelModules modules = {};
    // No package of `node` has been installed yet. Release 1.0 ignores this, and never sets it.
    bool isUntouched = false;

    int progress() const; // increases with each write of the record
    bool isAheadOf(const UpdateRecord &other) const;
    friend bool operator==(const UpdateRecord &, const UpdateRecord &) = default;
};

QByteArray updateRecordText(const UpdateRecord &record); // one line of JSON
// Returns nullopt if the record is damaged or from a later release.
std::optional<UpdateRecord> parseUpdateRecord(const QByteArray &text);
} // namespace Core
