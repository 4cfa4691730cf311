// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/bmcsteps.h"

#include "core/setup/pve3/records.h"
#include "core/setup/setupsteps.h"

#include <QHostAddress>
#include <QRegularExpression>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int firstFreeSlot = 3; // 1 is the anonymous user, and 2 the vendor's administrator
constexpr int lastSlot = 10; // common BMCs have at least this many
constexpr qsizetype shortPassword = 16; // IPMI 1.5; IPMI 2.0 allows 20

const Setting netmaskSetting{.key = "bmcNetmask",
                             .label = Message::tr("BMC netmask"),
                             .defaultValue = "255.255.255.0",
                             .pattern = R"(255(\.\d{1,3}){3})",
                             .invalid
                             = Message::tr("“%1” must be a netmask, such as 255.255.255.0.")};
const Setting addressSetting{.key = "bmcAddress",
                             .label = Message::tr("Existing BMC address"),
                             .defaultValue = "keep",
                             .choices = {{"keep", Message::tr("Keep the address")},
                                         {"replace", Message::tr("Replace the address")}}};

QMap<int, QString> bmcUsersOf(const MachineSurvey &survey)
{
    QMap<int, QString> users;
    for (const QString &line : survey.values("bmc-user")) {
        if (const QString name = line.simplified().section(u' ', 1); !name.isEmpty())
            users.insert(line.section(u' ', 0, 0).toInt(), name);
    }
    return users;
}

bool needsAddress(const SetupState &state, const SetupNode &node)
{
    return QHostAddress(node.bmcHost).protocol() == QAbstractSocket::IPv4Protocol
        && state.of(node.name).value("bmc-address") != node.bmcHost;
}

// Returns the BMC user slot to write, 0 if the user exists and was not created by setup, or -1 if
// no slot is free.
int bmcUserSlotFor(const SetupState &state, const SetupNode &node)
{
    const QMap<int, QString> users = bmcUsersOf(state.of(node.name));
    if (const int slot = users.key(node.bmcUser))
        return readNodeRecord(state, node.name, u"bmc-user"_s).toInt() == slot ? slot : 0;
    for (int slot = firstFreeSlot; slot <= lastSlot; ++slot) {
        if (!users.contains(slot))
            return slot;
    }
    return -1;
}

Step setBmcAddressStep(const SetupSpec &spec, const SetupNode &node, const QString &channel)
{
    constexpr auto script = R"(ipmitool lan set "$1" ipsrc static &&
ipmitool lan set "$1" ipaddr "$2" && ipmitool lan set "$1" netmask "$3")";
    const QStringList arguments{channel, node.bmcHost, spec.settings[netmaskSetting]};
    return stepWithStateTests(
        {.title = Message::tr("Set the BMC address of %1", {node.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{node.name, visibleScript(script, arguments)}},
        {{node.name,
          visibleScript(R"(ipmitool lan print "$1" | grep -x "IP Address  *: $2")", arguments),
          Message::tr("The BMC of %1 did not apply the new settings. Restart it with “ipmitool mc "
                      "reset cold”.",
                      {node.name.text()})}});
}

Step createBmcUserStep(const SetupNode &node, const QString &channel, const QString &slot,
                       const Password &password)
{
    constexpr auto script = R"(ipmitool user enable "$2" && ipmitool lan set "$1" access on &&
ipmitool channel setaccess "$1" "$2" ipmi=on link=on privilege=3)";
    Command setPassword = shellCommand("cat | ipmitool exec /dev/stdin");
    setPassword.input = "user set password " + slot.toUtf8() + ' ' + password.view().toByteArray()
        + (password.view().size() > shortPassword ? " 20\n" : "\n");
    setPassword.shownAs = u"ipmitool user set password "_s + slot;
    return stepWithStateTests(
        {.title = Message::tr("Create the BMC user %1 on %2", {node.bmcUser, node.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{node.name,
          commandLine({u"ipmitool"_s, u"user"_s, u"set"_s, u"name"_s, slot, node.bmcUser})},
         {node.name, setPassword},
         {node.name, visibleScript(script, {channel, slot})}},
        {{node.name,
          visibleScript(R"(ipmitool user list "$1" | grep "^$2 .*OPERATOR")", {channel, slot}),
          Message::tr("The BMC of %1 did not apply the new settings. Restart it with “ipmitool mc "
                      "reset cold”.",
                      {node.name.text()})}});
}
} // namespace

QList<Setting> bmcSettings()
{
    return {netmaskSetting, addressSetting};
}

bool isBmcKnown(const SetupState &state, const SetupNode &node)
{
    return state.of(node.name).has("bmc-channel") || !node.bmcGuid.isEmpty();
}

Step loadIpmiStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Load the IPMI driver on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{node, visibleScript("modprobe -a ipmi_si ipmi_devintf")}},
        {{node, visibleScript("ipmitool raw 6 1"),
          Message::tr("%1 cannot reach its own BMC. Configure the BMC by hand, and enter its GUID.",
                      {node.text()})}});
}

void checkBmc(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node.name);
    if (!survey.has("bmc-channel"))
        return;
    const QString present = survey.value("bmc-address");
    const SetupNode &peer = state.spec.peerOf(node.name);
    if (node.bmcHost == state.of(peer.name).value("bmc-address"))
        report.block("setup.bmc.owner",
                     Message::tr("The BMC at %1 belongs to %2, not to %3. Swap the BMC addresses.",
                                 {node.bmcHost, peer.name.text(), node.name.text()}));
    else if (needsAddress(state, node) && present != u"0.0.0.0"
             && state.spec.settings[addressSetting] != u"replace")
        report.block(
            "setup.bmc.address",
            Message::tr("The BMC of %1 already has the address %2, which its web interface also "
                        "uses. Enter that address, or allow setup to replace it.",
                        {node.name.text(), present}));
    if (QStringList{node.clusterAddress, peer.clusterAddress, node.replicationAddress,
                    peer.replicationAddress, peer.bmcHost, state.spec.quorumAddress}
            .contains(node.bmcHost)
        && needsAddress(state, node))
        report.block(
            "setup.bmc.taken",
            Message::tr("The address %1 is already in use. Give the BMC of %2 its own address.",
                        {node.bmcHost, node.name.text()}));
    // Without the list, every slot would seem free, and a new user would replace an existing one.
    if (!survey.has("bmc-user"))
        report.block(
            "setup.bmc.users",
            Message::tr(
                "The BMC of %1 did not list its users. Check “ipmitool user list %2” there.",
                {node.name.text(), survey.value("bmc-channel")}));
    else if (bmcUserSlotFor(state, node) < 0)
        report.block("setup.bmc.full",
                     Message::tr("The BMC of %1 has no free user slot. Enter an existing user.",
                                 {node.name.text()}));
    else if (bmcUserSlotFor(state, node) > 0)
        report.note("setup.bmc.new",
                    Message::tr("Setup creates the user %1 on the BMC of %2. Choose its password.",
                                {node.bmcUser, node.name.text()}));
    else
        report.note("setup.bmc.existing",
                    Message::tr("The user %1 exists on the BMC of %2. Enter its current password.",
                                {node.bmcUser, node.name.text()}));
    if (node.bmcUser == u"root")
        report.warn("setup.bmc.root",
                    Message::tr("The password of the BMC's root user will be stored in "
                                "cluster.conf. To avoid this, enter a new user name. Setup will "
                                "create that user with power control privileges only."));
}

std::vector<Step> bmcSteps(const SetupState &state, const SetupNode &node, const Password &password)
{
    std::vector<Step> steps;
    const QString channel = state.of(node.name).value("bmc-channel");
    if (channel.isEmpty())
        return steps;
    if (needsAddress(state, node))
        steps.push_back(setBmcAddressStep(state.spec, node, channel));
    if (const int slot = bmcUserSlotFor(state, node); slot > 0) {
        steps.push_back(recordStep(Message::tr("Mark this stage as started"), {node.name},
                                   u"bmc-user"_s, QString::number(slot)));
        steps.push_back(createBmcUserStep(node, channel, QString::number(slot), password));
    }
    return steps;
}

bool isUsablePassword(const Password &password)
{
    static const QRegularExpression usable(uR"(\A[A-Za-z0-9!%*+,./:=?@^_-]{1,20}\z)"_s);
    return usable.match(QString::fromUtf8(password.view())).hasMatch();
}
} // namespace Core::Pve3
