// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/setup/debian/firstguest.h"

// The steps that define the first guest in libvirt and Pacemaker.
namespace Core
{
bool isInstallationImage(const FirstGuest &guest); // attached as a CD instead of being copied
QByteArray domainXml(const SetupState &state);
Step startLibvirtStep(const QList<NodeName> &nodes);
// `node` is Primary. Refused unless the disk is blank or an earlier copy was interrupted.
Step copyImageStep(const NodeName &node, const FirstGuest &guest, const QString &device);
// After this step, setup never writes to the guest's disk or removes it.
Step markDiskUsedStep(const SetupSpec &spec);
Step createDomainResourceStep(const SetupSpec &spec);
} // namespace Core
