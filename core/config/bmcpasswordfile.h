// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"

#include <QMap>

namespace Core
{
// Assigns the lines of a password file to the nodes: one line for all, or one line for each, in the
// order of the profile. Fails with ParseFailed for any other number of lines.
Expected<QMap<NodeName, QString>> readNodePasswords(const QString &path,
                                                    const ClusterProfile &profile);
} // namespace Core
