// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/setup/debian/firstguest.h"

// The steps that prepare and test live migration. libvirt tunnels it through an SSH login from each
// node to the other, over the replication link.
namespace Core
{
// Lets root on `from` log in to the other node. The private key never leaves `from`.
Step allowLoginStep(const SetupSpec &spec, const NodeName &from);
Step revokeLoginStep(const NodeName &node); // only the key with which its peer logs in
Step removeLoginStep(const NodeName &node);
Step setLiveMigrationStep(const SetupSpec &spec, bool enabled);
// Verifies from libvirt's statistics that the migration was live, and records its downtime in the
// CIB.
Step recordMigrationStep(const FirstGuest &guest, const NodeName &target);
Step clearMigrationTestStep(const SetupSpec &spec, const QString &attribute);
} // namespace Core
