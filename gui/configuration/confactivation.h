// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "gui/configuration/openedconf.h"

namespace Gui
{
// Sends the draft to the cluster: by activation, or by the rescue if activation is refused. It
// has no access to the engine and requests the plan by a signal.
class ConfActivation : public QObject
{
    Q_OBJECT
public:
    ConfActivation(const OpenedConf &conf, QObject *parent);

    QString activationDisabledReason() const; // empty if activation is available
    QString rescueDisabledReason() const; // empty if the rescue is available
    Core::Planner planner() const; // plans the activation of the current draft
    // Plans the rescue with this draft when no node has quorum; none if no rescue is needed.
    std::optional<Core::Planner> rescuePlanner() const;
    // A wrong input in the form is not in the draft, which then differs from what the user sees.
    void setInputRejected(bool rejected) { m_inputRejected = rejected; }
    void activate();
    void rescue();

signals:
    void planRequested(const Core::Planner &planner);

private:
    QString writeDisabledReason() const; // applies to both activation and rescue

    const OpenedConf &m_conf;
    bool m_inputRejected = false;
};
} // namespace Gui
