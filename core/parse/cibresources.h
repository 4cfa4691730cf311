// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/pacemakerconfig.h"

#include <QByteArrayView>

namespace Core
{
// Reads the <configuration> element of a CIB. Each line of `domainDisks` has the path of a libvirt
// domain file, a tab and a block device. Throws a failure, so it must run within parsed().
PacemakerConfig readCibResources(QByteArrayView configuration, const QByteArray &domainDisks);
} // namespace Core
