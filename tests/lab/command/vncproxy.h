// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shell.h"

#include <string>

namespace Lab
{

// `qm vncproxy`: a VNC server (RFC 6143) on standard input and output that shows a static image of
// the guest's ID. It authenticates with the password in LC_PVE_TICKET. Without one it offers only
// certificate authentication, which it cannot complete. Exits when the guest stops or input ends.
int vncProxy(const Place &place, const std::string &vmid);

} // namespace Lab
