// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace Core
{
// A setting of the cluster's own software whose effect on a failover Binôme does not predict.
struct UncheckedSetting {
    QString scope; // the part of the configuration, as named in resources/schema/*.settings
    QString key;
    QString value = {}; // set only if the key is known and this value is not; never a secret
    QString owner = {}; // the resource, rule, storage or job that has it; empty for the cluster
    friend bool operator==(const UncheckedSetting &, const UncheckedSetting &) = default;
};
using UncheckedSettings = QList<UncheckedSetting>;
} // namespace Core
