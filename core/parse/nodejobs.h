// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/job.h"

namespace Core
{
// Reads the output of resources/node/jobs.sh. A record that cannot be read becomes an Unreadable
// job, so that it hides no other.
Expected<NodeJobs> parseNodeJobs(QByteArrayView output);
} // namespace Core
