// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/paths.h"

namespace Core
{
// Maps any cluster name to a valid file name. Two clusters never share a file.
inline QString clusterStateFilePath(const QString &cluster, const QString &folder,
                                    const QString &suffix = QStringLiteral(".db"))
{
    return stateFolder() + u'/' + folder + u'/'
        + QString::fromLatin1(cluster.toUtf8().toPercentEncoding()) + suffix;
}
} // namespace Core
