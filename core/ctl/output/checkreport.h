// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

// The output of `binomectl check`, by the conventions of Nagios plugins and Checkmk local checks.
namespace Ctl
{
enum class CheckState : quint8 { Ok = 0, Warning = 1, Critical = 2, Unknown = 3 }; // exit codes

struct CheckItem {
    QString key; // for --only
    QString name; // Checkmk service name; never translated
    Core::Message label;
    CheckState state = CheckState::Unknown;
    QString text;
    QStringList metrics = {}; // "name=value;warn;crit;min;max"; an unknown value is left out
};

QStringList checkKeys();
QList<CheckItem> checkItems(const Core::ClusterSnapshot &snapshot, const Core::Health &health);
CheckItem damagedProfileItem(const Core::Message &why); // a warning: an older profile is in use
// A known problem ranks above Unknown, which ranks above Ok.
CheckState worstCheckState(const QList<CheckItem> &items);

QString nagiosText(const QList<CheckItem> &items);
QString nagiosUnknown(const QString &reason);
QString checkmkText(const QString &cluster, const QList<CheckItem> &items);
// Reports every service as unknown.
QString checkmkUnknown(const QString &cluster, const QString &reason);
} // namespace Ctl
