// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace Lab
{

struct DrbdSide;

// Why the kernel refuses a state. The numbers are printed. Source: drbd_strings.c, 8.3.
enum class StateError {
    None = 0,
    TwoPrimaries = -1,
    NoUpToDateDisk = -2,
    NoLocalDisk = -4,
    NoRemoteDisk = -5,
    ConnectedOutdates = -6,
    PrimaryNop = -7,
    ResyncRunning = -8,
    RefusedByPeer = -10,
    IsDiskless = -11,
    DeviceInUse = -12,
    NoVerifyAlgorithm = -14,
    NeedConnection = -15,
    LowerThanOutdated = -16,
    InTransientState = -18
};

// "State change failed: (-2) Need access to UpToDate data"
std::string refusalText(StateError error);
// "Failure: (125) Device has a net-config (use disconnect first)". The text is empty for an unknown
// error number.
std::string refusalText(int failure);
// drbdsetup's exit status for that message: 10 for a failure; 5, 11, 16 or 17 for a state error.
int exitStatusOf(const std::string &refusal);

// Checks the rules that depend only on the requested state.
StateError invalidState(const DrbdSide &wanted);
StateError invalidState(const DrbdSide &wanted, bool heldOpen);

} // namespace Lab
