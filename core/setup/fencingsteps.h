// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

namespace Core
{
// The parameters of the victim's fence device, by name, without its delay.
QMap<QString, QString> fenceParameters(const SetupSpec &spec, const NodeName &victim);
// Stored in the CIB after a successful test. A different BMC address requires a new test.
QString fenceTestRecord(const SetupNode &victim);

// Stored beside that record. The test proves nothing once either machine has been reinstalled.
QString testedMachinesRecord(const SetupState &state);
// Removes the results of the node's tests from the CIB.
Command forgetProofsCommand(const NodeName &node);

// The BMC identity that a node reports locally, and the one that its BMC address returns over the
// network.
struct BmcIdentity {
    QStringList own;
    QString remote;
};
// Fails with Refused unless each BMC address belongs to its own node, and to no other.
Expected<void> checkBmcOwners(const SetupSpec &spec, const QMap<NodeName, BmcIdentity> &identities);

// Logs in to each BMC from the other node, with the given password or else the stored one.
Step verifyBmcsStep(const SetupSpec &spec, const BmcPasswords &passwords);
// Writes a script that prints the password, on the node that runs `accepted`. A fence agent calls
// it, which keeps the password out of the CIB and out of Pacemaker's saved transitions.
Step passwordScriptStep(Message title, const QString &path, const Password &password,
                        const StateTest &accepted);
Step storePasswordStep(const SetupSpec &spec, const NodeName &victim, const Password &password);
Step createDeviceStep(const SetupState &state, const NodeName &victim);
Step removeDeviceStep(const SetupSpec &spec, const NodeName &victim);
Step enableFencingStep(const NodeName &node);
// Reboots the victim through the fencer, once, and waits until it has rejoined.
std::vector<Step> fenceTestSteps(const SetupState &state, const NodeName &victim);
// These tests pass once the node has rebooted and is online in Pacemaker.
QList<StateTest> rejoinTests(const NodeName &node, const QString &bootId);
} // namespace Core
