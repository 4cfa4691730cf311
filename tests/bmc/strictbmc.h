// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/bmc/ipmisim.h"

// A proxy for ipmi_sim that refuses requests that the simulator accepts but other BMCs refuse. It
// handles only the unencrypted part of the protocol, and forwards the rest unchanged.
class StrictBmc
{
public:
    enum class Refuses {
        Nothing,
        Operator, // RAKP status 0Dh for a session at OPERATOR: the user has USER only
        OperatorOnChannel, // capabilities request at OPERATOR: the channel is limited to USER
        Suite3, // Open Session status 11h: only suite 17 is allowed
        Version2, // capabilities of a BMC that supports only IPMI 1.5
        Sessions, // Open Session status 01h: every slot taken
    };
    StrictBmc(Refuses what, const Core::BmcAddress &simulator);
    Core::BmcAddress address() const;
    // The next RAKP 2 messages fail their check, like late responses to an earlier attempt.
    void corruptNextLogins(int count) { m_loginsToCorrupt = count; }

private:
    void toSimulator(const QByteArray &datagram);
    void toConsole(QByteArray datagram);
    void refuse(quint8 payload, quint8 tag, quint8 status);

    const Refuses m_refuses;
    const Core::BmcAddress m_simulator;
    LoopbackSocket m_front;
    LoopbackSocket m_back;
    quint16 m_consolePort = 0;
    int m_loginsToCorrupt = 0;
    bool m_askedAtOperator = false; // in the last capabilities request
    QByteArray m_consoleSession; // session ID from the Open Session request
};
