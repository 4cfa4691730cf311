// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "pdu.h"

#include "mechanisms/fencesetup.h"
#include "mechanisms/simulation.h"

namespace Lab
{
namespace
{
bool canLogInToPdu(const Simulation &simulation, int node, const std::string &input)
{
    const std::string script = inputValue(input, "passwd_script");
    const std::size_t path = script.rfind("/etc/");
    const bool hasPassword = path == std::string::npos
        ? inputValue(input, "passwd") == "apc"
        : simulation.readFile(simulation.world().nameOf(node), script.substr(path + 1))
              .ends_with(" apc\n");
    return inputValue(input, "ipaddr") == "pdu" && inputValue(input, "login") == "apc"
        && hasPassword;
}
} // namespace

int Pdu::operate(Simulation &simulation, int node, const std::string &input)
{
    const std::string port = inputValue(input, "port");
    const std::string action = inputValue(input, "action");
    if (!canLogInToPdu(simulation, node, input) || port.size() != 1 || port < "1" || port > "8")
        return 1;
    const int outlet = port[0] - '0';
    if (action == "status")
        return m_off.contains(outlet) ? 2 : 0;
    if (action != "on") {
        m_off.insert(outlet);
        if (outlet <= 2 && simulation.world().node(outlet).mains) {
            m_cut.insert(outlet);
            simulation.machines().cutMains(outlet, true);
        }
    }
    // An agent that cuts its own node's power dies before it can restore it.
    const bool survives = simulation.world().node(node).mains;
    if (action != "off" && survives) {
        m_off.erase(outlet);
        if (m_cut.erase(outlet) > 0)
            simulation.machines().restoreMains(outlet);
    }
    simulation.settle();
    return survives ? 0 : 1;
}
} // namespace Lab
