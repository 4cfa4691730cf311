// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "siteconfig.h"

#include "render/text.h"

#include <pwd.h>
#include <shadow.h>
#include <unistd.h>

namespace Lab
{

namespace
{

std::string shellQuoted(const std::string &text)
{
    std::string quoted = "'";
    for (char letter : text)
        quoted += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
    return quoted + "'";
}

std::string userName()
{
    const passwd *entry = ::getpwuid(::geteuid());
    return entry ? entry->pw_name : std::to_string(::geteuid());
}

// sshd without PAM refuses an account whose password is locked, as root's is on many systems. Only
// root can read the lock, so only an sshd run by root checks it.
bool passwordLocked()
{
    const spwd *entry = ::geteuid() == 0 ? ::getspnam(userName().c_str()) : nullptr;
    return entry && entry->sp_pwdp && entry->sp_pwdp[0] == '!';
}

std::string bmcKeys(const Site &site, const MachineSite &machine, bool bare)
{
    if (machine.kind != "node" || (!bare && !site.usesRedfish() && !site.isOffice()))
        return {};
    const int node = machine.name.back() - '0';
    const Endpoint &bmc = site.bmcs().at(node).published;
    if (!bare)
        return stringPrintf(R"(, "bmc": "%sbinome@%s:%d")", site.usesRedfish() ? "redfish://" : "",
                            bmc.address.c_str(), bmc.port);
    return stringPrintf(
        R"(, "bmc": "fence@%s:%d", "setup": {"replicationAddress": "192.168.99.%d/24", )"
        R"("replicationInterface": "eth4", "disk": "/dev/sdb"})",
        bmc.address.c_str(), bmc.port, node);
}

} // namespace

std::string jsonText(const std::string &text)
{
    std::string quoted = "\"";
    for (char letter : text) {
        if (letter == '"' || letter == '\\')
            quoted += '\\';
        if (static_cast<unsigned char>(letter) < 0x20)
            quoted += stringPrintf("\\u%04x",
                                   static_cast<unsigned>(static_cast<unsigned char>(letter)));
        else
            quoted += letter;
    }
    return quoted + "\"";
}

// SHLVL and ZDOTDIR keep the login shell, which sshd always starts, from reading the user's startup
// files: bash reads them when SHLVL is below 2, and zsh reads them from ZDOTDIR.
std::string sshdConfig(const Site &site, const MachineSite &machine)
{
    const std::string &folder = site.folder();
    std::string text = stringPrintf("Port %d\nListenAddress %s\n", machine.server.port,
                                    machine.server.address.c_str());
    text += "HostKey \"" + machine.folder + "/host_ed25519\"\n";
    text += "PidFile \"" + machine.folder + "/sshd.pid\"\n";
    text += "AuthorizedKeysFile \"" + folder + "/id_ed25519.pub\"\n";
    text += "StrictModes no\nPasswordAuthentication no\nKbdInteractiveAuthentication no\n"
            "PermitRootLogin prohibit-password\nX11Forwarding no\nPrintMotd no\nPrintLastLog no\n"
            "UseDNS no\nMaxStartups 100\nLogLevel ERROR\nPermitTTY yes\n";
    text += std::string("UsePAM ") + (passwordLocked() ? "yes\n" : "no\n");
    text += "SetEnv \"BINOME_LAB_DIR=" + folder + "\" BINOME_LAB_NODE=" + machine.name + " \"HOME="
        + machine.root + "\" \"ZDOTDIR=" + machine.root + "\" SHLVL=7 LC_ALL=C \"BINOME_LAB_CHILD="
        + folder + (site.isOffice() ? "\" BINOME_FIXED_PATH=1\n" : "\"\n");
    text += "ForceCommand exec " + shellQuoted(machine.folder + "/bin/lab-shell") + "\n";
    return text;
}

// The cluster's fencing user has the OPERATOR level. "monitor" is read-only; "admin" has all
// rights.
std::string ipmiConfig(const BmcSite &bmc, const Bmc &access)
{
    const std::string &password = access.password;
    std::string text = stringPrintf(
        "name \"bmc%d\"\nset_working_mc 0x20\n  startlan 1\n    addr %s %d\n    priv_limit admin\n",
        bmc.node, bmc.server.address.c_str(), bmc.server.port);
    for (const char *one : {"callback", "user", "operator", "admin"})
        text += stringPrintf("    allowed_auths_%s none md2 md5 straight\n", one);
    text += stringPrintf(
        "    guid a123456789abcdefa123456789abcd%02d\n  endlan\n  chassis_control \"./chassis\"\n",
        bmc.node);
    text += "  user 1 false \"\" \"" + password + "\" user 10 none md2 md5 straight\n";
    if (!access.login.empty())
        text += "  user 2 true \"" + access.login + "\" \"" + password + "\" " + access.level
            + " 10 none md2 md5 straight\n";
    text += "  user 3 true \"monitor\" \"" + password + "\" user 10 none md2 md5 straight\n";
    text += "  user 4 true \"admin\" \"" + password + "\" admin 10 none md2 md5 straight\n";
    return text;
}

// Defines one sensor: the inlet air temperature, 22 °C, readable whether the machine is on or off.
// It is a full record (IPMI 2.0, table 43-1) with a resolution of one degree. Fans and power
// supplies are not simulated, so they have no sensors. The value is read from a file, because a
// value set here never becomes ready in OpenIPMI 2.0.34 to 2.0.37.
std::string ipmiCommands(int node)
{
    return "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\n"
           "sel_enable 0x20 1000 0x0a\n"
           "main_sdr_add 0x20 0x00 0x00 0x51 0x01 0x35 0x20 0x00 0x01 0x07 0x01 0x7f 0x68 0x01 "
           "0x01 "
           "0x00 0x00 0x00 0x00 0x3f 0x3f 0x00 0x01 0x00 0x00 0x01 0x00 0x00 0x00 0x00 0x00 0x00 "
           "0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0x00 0xca "
           "0x49 0x6e 0x6c 0x65 0x74 0x20 0x54 0x65 0x6d 0x70\n"
           "sensor_add 0x20 0 1 0x01 0x01 poll 60000 file \"inlet\"\n"
           "sensor_set_event_support 0x20 0 1 enable scanning per-state 000111111000000 "
           "000111111000000 000111111000000 000111111000000\n"
           "mc_enable 0x20\n"
        + stringPrintf("mc_set_guid 0x20 a123456789abcdefa123456789abcd%02d\n", node);
}

std::string chassisScript(const std::string &folder, int node)
{
    return "#!/bin/sh\nexport BINOME_LAB_COMMAND=chassis BINOME_LAB_DIR=" + shellQuoted(folder)
        + stringPrintf(" BINOME_LAB_BMC=node%d\nexec ", node)
        + shellQuoted(folder + stringPrintf("/machines/node%d/bin/lab-shell", node)) + " \"$@\"\n";
}

std::string profileJson(const Site &site, bool bare)
{
    const std::string &folder = site.folder();
    const char *clusterName = site.isOffice() ? "office-lab" : "lab";
    std::string text = stringPrintf(
        "{\n  \"formatVersion\": 1,\n  \"name\": \"%s\",\n  \"role\": \"administrator\",\n",
        bare ? "practice" : clusterName);
    if (bare)
        text += R"(  "setup": {"guestId": "100", "guestMemory": "1024", "guestDisk": "2G"},)"
                "\n";
    text += "  \"machines\": [";
    const char *separator = "\n";
    for (const auto &[name, machine] : site.machines()) {
        text += std::string(separator) + "    {\"name\": " + jsonText(name) + ", \"kind\": "
            + jsonText(machine.kind) + ", \"address\": " + jsonText(machine.published.address)
            + stringPrintf(", \"port\": %d", machine.published.port) + ", \"user\": "
            + jsonText(userName()) + ", \"identityFile\": " + jsonText(folder + "/id_ed25519")
            + ", \"knownHostsFile\": " + jsonText(folder + "/known_hosts")
            + ", \"rootPrefix\": " + jsonText(machine.root) + ", \"elevation\": \"none\""
            + bmcKeys(site, machine, bare) + "}";
        separator = ",\n";
    }
    return text + "\n  ]\n}\n";
}

} // namespace Lab
