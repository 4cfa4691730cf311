// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/drbd.h"
#include "core/model/facts/drbdlog.h"
#include "core/model/facts/splitpolicy.h"

#include <QByteArrayView>

// Parsers for the output of drbdadm and drbdsetup of DRBD 8.
namespace Core
{
// The output of the DRBD names probe: one line "NAME MINOR ADDRESS" per volume. The address is
// omitted if drbdadm reports none. Volumes of one resource share its name.
Expected<DrbdNames> parseDrbdNames(QByteArrayView text);

// One line "RESOURCE GENERATIONS" per volume, as `drbdadm get-gi` prints them: four hexadecimal
// 64-bit numbers and flags, separated by colons.
Expected<DrbdGenerations> parseDrbdGenerations(QByteArrayView text);

// The current resync rate from `drbdsetup show`: "rate 307200k;" in 8.3, or "resync-rate" in 8.4,
// which omits the default. Returns nullopt if the text is not such output.
std::optional<Rate> activeResyncRate(QByteArrayView text);

// The backing disk of a minor, from `drbdsetup show RESOURCE` of 8.4 and 9. This is the kernel's
// view, regardless of the files. Empty if there is no disk or the text is not such output.
QString backingDiskOfMinor(int minor, QByteArrayView text);
// The after-sb options in the output of `drbdsetup show`, which omits defaults.
SplitPolicy runningSplitPolicy(const ResourceName &resource, QByteArrayView text);
// A line "resource NAME" followed by those options, for each resource that has a connection.
Expected<SplitPolicies> parseSplitPolicies(QByteArrayView text);
} // namespace Core
