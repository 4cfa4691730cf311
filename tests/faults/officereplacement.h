// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/survey.h"
#include "office/cluster.h"
#include "render/text.h"

namespace Faults
{
// A reinstalled node of Office, and the survey and the commands of its replacement.
class OfficeReplacement
{
public:
    explicit OfficeReplacement(Lab::Office::Cluster &office) : m_office(office) { }

    void wipe(int node); // its new system has an empty pool, and a new host key
    void trustHostKey(int node);
    Core::SetupState survey() const;
    std::string surveyOf(Lab::Office::Host host) const; // its last line is the time
    std::optional<Lab::Answer> start(int node, const Core::Command &command);

private:
    std::string clusterFactsOf(Lab::Office::Host host) const;
    std::optional<Lab::Answer> runKeyCommand(Lab::Office::Host host, const QString &line);
    std::optional<Lab::Answer> runRecordCommand(Lab::Office::Host host, const QStringList &words);

    Lab::Office::Cluster &m_office;
    QMap<QString, QString> m_records; // in /etc/pve/binome
    std::set<int> m_mayLogIn; // the reinstalled nodes whose key the cluster accepts
};
} // namespace Faults
