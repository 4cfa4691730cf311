// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/service.h"

#include <QByteArrayView>

// Parsers for clustat (rgmanager/src/utils/clustat.c, RHCS 4 to cluster 3.2).
namespace Core
{
// Parses the table or the XML of -x, depending on the first character. Fields that one format lacks
// stay unknown: the table has no time of the last transition, and truncates long names.
// managerResponds is true only if services were listed. The list is empty both when clustat could
// not reach rgmanager and when the cluster has no services.
Expected<HaStatus> parseClustat(QByteArrayView text);

// Parses the table format only.
Expected<HaStatus> parseClustatText(QByteArrayView text);

// Returns nullopt for "none" and "unknown", which both formats print instead of a node name.
std::optional<NodeName> clustatOwner(const QString &name);

// Returns 100 for "pvevm:100" and "vm:100", and 0 for other kinds of service.
int guestOfService(const ServiceName &service);
} // namespace Core
