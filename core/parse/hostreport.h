// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/hostsettings.h"

#include <QByteArrayView>
#include <QStringList>

namespace Core
{
// The output of resources/node/host-settings.sh: lines of "NAME VALUE", of which the last is
// "checked yes". Unknown names are ignored.
Expected<HostSettings> parseHostSettings(QByteArrayView text);
// The tools in the "failed" lines of the same output. The checks that need them found nothing.
QStringList failedHostTools(QByteArrayView text);
} // namespace Core
