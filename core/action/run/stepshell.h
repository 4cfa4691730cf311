// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/environment.h"
#include "core/action/steps/forwardingshell.h"

namespace Core
{
// The engine's side of a shell of the environment.
class StepShell final : public ForwardingShell
{
public:
    explicit StepShell(std::unique_ptr<Shell> shell, std::function<void()> letNext = {})
        : ForwardingShell(*shell), m_shell(std::move(shell)), m_letNext(std::move(letNext))
    {
    }

    SnapshotPtr freshSnapshot() override { return checked(inner().freshSnapshot()); }
    SnapshotPtr latestSnapshot() override { return checked(inner().latestSnapshot()); }
    void allowNextStep() override
    {
        if (m_letNext)
            m_letNext();
    }

    // A condition such as "the guest runs nowhere" also holds in an empty snapshot.
    Expected<void> requireSnapshots() const
    {
        if (m_snapshotFailed)
            return failure(ErrorKind::Timeout,
                           Message::tr("The machines could not be polled after the action"));
        return {};
    }

private:
    SnapshotPtr checked(SnapshotPtr snapshot)
    {
        m_snapshotFailed = m_snapshotFailed || snapshot == missingSnapshot();
        return snapshot;
    }

    const std::unique_ptr<Shell> m_shell;
    const std::function<void()> m_letNext;
    bool m_snapshotFailed = false;
};
} // namespace Core
