// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/setup/stage.h"

namespace Core
{
// Records which stages have passed their check on this workstation, and when each began to fail.
class SetupHistory
{
public:
    // A file that is missing, damaged or from a newer release counts as empty; one from a newer
    // release is never overwritten. A file for other settings also counts as empty, because new
    // settings are not a failure.
    SetupHistory(QString path, const ClusterProfile &profile);

    // An unknown or waiting stage keeps its record, because its check gave no result.
    Expected<void> record(const Stage &stage, const StageReport &report, const QDateTime &now);
    std::optional<QDateTime> failingSince(const QString &stage) const;
    Problems problems() const; // the stages that no longer pass, as of their last check

private:
    const QString m_path;
    const QString m_settings; // checksum of the settings
    QJsonObject m_stages; // by ID: null if it passes, else the time of the first failure
    QJsonObject m_failures; // by ID: the title and the reason; release 1.0 wrote none
    bool m_isNewer = false;
};
QString setupHistoryPath(const QString &cluster);
// For a program that does not survey the machines itself.
Problems storedSetupProblems(const ClusterProfile &profile);
} // namespace Core
