// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confactivation.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/clusterconf/confreader.h"
#include "core/model/facts/membership.h"
#include "core/stack/stacks.h"

namespace Gui
{
ConfActivation::ConfActivation(const OpenedConf &conf, QObject *parent)
    : QObject(parent), m_conf(conf)
{
}

Core::Planner ConfActivation::planner() const
{
    const Core::ConfFiles &files = m_conf.files();
    Core::ActivationRequest request;
    request.text = m_conf.text();
    request.openedSha256 = Core::sha256Of(files.opened());
    request.running = files.local.value_or(files.opened());
    if (files.pending && !files.pending->isEmpty())
        request.pendingSha256 = Core::sha256Of(*files.pending);
    if (const Core::ConfReader *reader = m_conf.source().confReader())
        request.rootPrefixes = reader->rootPrefixes;
    return Core::activationPlannerFor(request);
}

std::optional<Core::Planner> ConfActivation::rescuePlanner() const
{
    const Core::ConfReader *reader = m_conf.source().confReader();
    return reader ? Core::rescuePlannerFor(
               {.text = m_conf.text(), .rootPrefixes = reader->rootPrefixes}, m_conf.snapshot())
                  : std::nullopt;
}

QString ConfActivation::writeDisabledReason() const
{
    if (!m_conf.isOpen())
        return tr("%1 has not been read yet.").arg(m_conf.fileName());
    if (m_conf.source().replay())
        return tr("Actions are not available in a recording.");
    if (m_conf.isReadOnly())
        return tr("This file cannot be edited here.");
    if (m_conf.theirs())
        return tr(
            "The file changed on the cluster after it was opened. Review those changes first.");
    if (m_inputRejected)
        return tr("Correct the marked field first.");
    return m_conf.isChanged() ? QString() : tr("There are no changes.");
}

QString ConfActivation::activationDisabledReason() const
{
    if (m_conf.isInPmxcfs() && m_conf.isOpen() && !m_conf.isReadOnly() && !m_conf.source().replay()
        && !Core::isAnyQuorate(m_conf.snapshot()))
        return tr("No node is known to have quorum, so /etc/pve is read-only.");
    return writeDisabledReason();
}

QString ConfActivation::rescueDisabledReason() const
{
    return rescuePlanner() ? writeDisabledReason()
                           : tr("A node has quorum, or no node is reachable.");
}

void ConfActivation::activate()
{
    if (activationDisabledReason().isEmpty())
        emit planRequested(planner());
}

void ConfActivation::rescue()
{
    if (rescueDisabledReason().isEmpty())
        emit planRequested(*rescuePlanner());
}
} // namespace Gui
