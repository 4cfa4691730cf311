// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "officetools/tools.h"
#include "render/files.h"
#include "tests/faults/labboard.h"
#include "tests/faults/officezfs.h"

namespace Faults
{
namespace Office = Lab::Office;

// Starts the commands of plans on one node. Virtual time has no shell, so their scripts are
// recognised and simulated; tests/smoke runs the real ones. An unknown command is fatal.
class OfficeScripts
{
public:
    OfficeScripts(Office::Host host, LabBoard &board) : m_host(host), m_board(board) { }

    Lab::Answer start(const Core::Command &command);
    Lab::Answer type(const std::string &line) const; // words without quotes
    bool hasUpdateRecord() const;

    Lab::Files files; // those that the scripts have written

private:
    struct Script;
    using Outcome = std::optional<Lab::Answer>; // nullopt if the script is of another family

    Outcome runQuery(const Script &script);
    Outcome runFileScript(const Script &script);
    Outcome runClusterScript(const Script &script);
    Outcome runDrillScript(const Script &script);
    Outcome runUpdateScript(const Script &script);
    Lab::Answer restoreServices();
    Lab::Answer switchFailback(bool pauses);
    std::string packageSurvey();
    std::string takeoverEvidence(const Script &script);
    std::string textOf(const std::string &path);

    Office::Host m_host;
    LabBoard &m_board;
    int m_bootOfRebootRequest = 0;
    int m_bootOfUpgrade = 0;
    Lab::Answer m_upgrade;
    OfficeZfs m_zfs{m_host};
};

// The lines that contain `part`, each after `prefix`.
std::string linesWith(const std::string &text, const std::string &part,
                      const std::string &prefix = {});
} // namespace Faults
