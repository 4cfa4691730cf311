// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// The words of the configuration form, for cluster.conf and corosync.conf. A name without a
// translation stays as it is in the file.
namespace Gui
{
QString formElementName(const QString &element); // "Fence method"
QString formFieldName(const QString &element, const QString &attribute); // "Token timeout (ms)"
} // namespace Gui
