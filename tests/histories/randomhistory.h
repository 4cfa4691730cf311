// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/savedcopies.h"
#include "tests/histories/dice.h"
#include "tests/histories/history.h"

#include <QString>

namespace Histories
{
// One history generated from a seed. The replication link fails, users move and stop guests, and a
// fault may hit any command of Binôme's actions. At the end, the operator repairs everything with
// no further faults.
class RandomHistory
{
public:
    enum class Unfinished : quint8 { Finish, Abandon }; // the operator's choice for such a repair

    explicit RandomHistory(quint64 seed, Unfinished choice = Unfinished::Finish)
        : m_dice(seed), m_history(seed), m_choice(choice)
    {
    }

    // Returns the violations that the oracle found, or an error if the operator could not finish.
    // Returns an empty string if the history passes.
    QString play();
    // Repairs, restores and drops until nothing is left to do. Returns false if no action is
    // possible.
    bool settle();
    History &history() { return m_history; }

private:
    void applyRandomEvents(int events);
    void split();
    void demoteRandomSide();
    void planDisturbance();
    void runRandomAction();
    bool closeRepair(const QString &resource);
    void repairWithRandomOptions(const QString &resource);
    void decide(const Core::SavedVersion &version);
    void settleResource(const QString &resource);
    bool isSettled();

    Dice m_dice;
    History m_history;
    Unfinished m_choice;
};
} // namespace Histories
