// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

namespace Core
{
// The result of validating a cluster.conf against resources/schema/cluster.words. Children may
// appear in any order, so the vocabulary alone decides validity.
struct SchemaVerdict {
    bool valid = false;
    // C01 findings with their positions, in text order. May be empty for an invalid file, because a
    // reference to a missing fence device is reported as C04.
    QList<Finding> findings;
};
SchemaVerdict schemaVerdict(const Document &document); // any thread
} // namespace Core
