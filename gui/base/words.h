// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/health.h"

#include <QDateTime>

#include <chrono>

// Translated names of states. The terms of DRBD and the cluster tools are never translated and are
// not handled here.
namespace Gui::Words
{
QString contact(const Core::Contact &contact); // "connected"; only the cluster reports "online"
QString member(Core::MemberState state);
QString power(Core::PowerState state);
// The power state from a BMC, or its error, in a word or two. The power table has the details.
QString power(const Core::Observed<Core::BmcState> &view);
QString guest(const Core::GuestView &view);
QString linkKind(Core::LinkKind kind);
QString machines(const QList<Core::NodeName> &names); // "node1, node2"
QString observer(const Core::Observer &observer); // "this workstation" or the machine's name
QString speed(int megabits); // "10 Gb/s"
QString percent(double value, int decimals = 0);

QString ago(std::chrono::milliseconds age); // "0.4 s ago"
QString seen(std::chrono::milliseconds age); // "seen 0.4 s ago"
QString clock(const QDateTime &utc); // "02:15:48", workstation's time zone
QString clockMinutes(const QDateTime &utc); // "02:15"
QString moment(const QDateTime &utc); // "22 Oct 02:15", in local time
QString milliseconds(std::chrono::microseconds time); // "0.4 ms"
// Joins the non-empty parts with middle dots.
QString joined(const QStringList &parts);
} // namespace Gui::Words
