// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/job.h"

// Jobs as they are stored on the nodes and in the audit log. See docs/actions.md.
namespace Core
{
QJsonObject jobIntentToJson(const JobIntent &intent);
JobIntent jobIntentFromJson(const QJsonObject &json);

QByteArray jobText(const Job &job); // one line
std::optional<Job> parseJob(const QByteArray &text); // nullopt if damaged or from a later release
} // namespace Core
