// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/fencingsteps.h"

#include "core/setup/reboot.h"
#include "core/setup/setupsteps.h"
#include "core/setup/standbyjoin.h"
#include "core/setup/surveyscript.h"

#include <QVersionNumber>
#include <QXmlStreamWriter>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// $1 is the stored password script, which is used if the line on standard input is empty.
constexpr auto bmcLoginScript = R"sh(IFS= read -r IPMI_PASSWORD
[ -n "$IPMI_PASSWORD" ] || IPMI_PASSWORD=$("$1") || exit
export IPMI_PASSWORD; shift; exec "$@")sh";

Command localBmcGuidCommand()
{
    Command command = scriptCommand(u"modprobe -qa ipmi_si ipmi_devintf 2>/dev/null\n"_s
                                    + QString::fromLatin1(ownGuidScript));
    command.shownAs = u"ipmitool raw 6 0x37; cat /sys/class/dmi/id/product_uuid"_s;
    return command;
}

Command bmcLoginCommand(const SetupSpec &spec, const NodeName &victim, const Password &password)
{
    const Command guid = bmcGuidCommand(spec, victim);
    Command login = shellCommand(
        bmcLoginScript, QStringList{fencePasswordPath(victim), guid.program} + guid.arguments,
        password.view().toByteArray() + '\n');
    login.shownAs = previewOf(guid);
    login.timeout = 40s;
    return login;
}

Expected<BmcIdentity> readIdentity(Shell &shell, const SetupSpec &spec, const SetupNode &node,
                                   const Password &password)
{
    const Expected<CommandOutput> own = runChecked(shell, node.name, localBmcGuidCommand());
    if (!own)
        return tl::unexpected(own.error());
    const NodeName peer = spec.peerOf(node.name).name;
    const Expected<CommandOutput> remote
        = shell.run(peer, bmcLoginCommand(spec, node.name, password));
    if (!remote)
        return tl::unexpected(remote.error());
    if (remote->exitCode != 0)
        return refused(Message::tr("%1 cannot log in to the BMC at %2. Check the address, the "
                                   "user, the password and the IPMI cipher suite (3 or 17).",
                                   {peer.text(), node.bmcHost}),
                       QString::fromUtf8(remote->err));
    return BmcIdentity{parseSurveyFacts(own->out).value(u"own-guid"_s),
                       QString::fromUtf8(remote->out)};
}

bool isBmcOf(const SetupNode &node, const BmcIdentity &identity, const QString &remote)
{
    return std::ranges::any_of(QStringList(identity.own) << node.bmcGuid,
                               [&remote](const QString &own) { return isSameGuid(remote, own); });
}

void writeElement(QXmlStreamWriter &xml, const QString &name,
                  const QList<std::pair<QString, QString>> &attributes)
{
    xml.writeStartElement(name);
    for (const auto &[attribute, value] : attributes)
        xml.writeAttribute(attribute, value);
}

// Since 2.1.2, Pacemaker accepts a delay per node, and logs an error whenever it reads a plain one.
QString fenceDelayOf(const SetupState &state, const NodeName &victim)
{
    const QVersionNumber version
        = QVersionNumber::fromString(state.of(victim).crmMon.value_or(PacemakerStatus()).version);
    if (!version.isNull() && version < QVersionNumber(2, 1, 2))
        return u"5s"_s;
    return victim.text() + u":5s"_s;
}

// The constraint keeps the device's monitor on the node that will use it.
QByteArray deviceXml(const SetupState &state, const NodeName &victim)
{
    const QString id = fenceDeviceOf(victim);
    QByteArray text;
    QXmlStreamWriter xml(&text);
    xml.setAutoFormatting(true);
    xml.setAutoFormattingIndent(1);
    xml.writeStartElement(u"configuration"_s);
    xml.writeStartElement(u"resources"_s);
    writeElement(xml, u"primitive"_s,
                 {{u"id"_s, id}, {u"class"_s, u"stonith"_s}, {u"type"_s, u"fence_ipmilan"_s}});
    writeElement(xml, u"instance_attributes"_s, {{u"id"_s, id + u"-settings"_s}});
    QMap<QString, QString> parameters = fenceParameters(state.spec, victim);
    // If the nodes lose contact without a quorum server, the first node wins the fence race.
    if (victim == state.spec.nodes[0].name)
        parameters.insert(u"pcmk_delay_base"_s, fenceDelayOf(state, victim));
    for (const auto &[name, value] : parameters.asKeyValueRange()) {
        writeElement(xml, u"nvpair"_s,
                     {{u"id"_s, id + u'-' + name}, {u"name"_s, name}, {u"value"_s, value}});
        xml.writeEndElement();
    }
    xml.writeEndElement();
    xml.writeStartElement(u"operations"_s);
    writeElement(xml, u"op"_s,
                 {{u"id"_s, id + u"-monitor"_s},
                  {u"name"_s, u"monitor"_s},
                  {u"interval"_s, u"300s"_s},
                  {u"timeout"_s, u"60s"_s}});
    for (int open = 0; open < 4; ++open) // closes op, operations, primitive and resources
        xml.writeEndElement();
    xml.writeStartElement(u"constraints"_s);
    writeElement(xml, u"rsc_location"_s,
                 {{u"id"_s, id + u"-location"_s},
                  {u"rsc"_s, id},
                  {u"node"_s, victim.text()},
                  {u"score"_s, u"-INFINITY"_s}});
    xml.writeEndDocument();
    return text.trimmed();
}

constexpr auto listsDeviceScript = R"(stonith_admin --list "$1" | grep -Fx -e "$2" -e " $2")";
constexpr auto canFenceScript = R"(stonith_admin --list "$1" | grep -Fx -e "$2" -e " $2" &&
crm_resource --locate --resource "$2" | grep 'running on')";

constexpr auto removeDeviceScript = R"(cibadmin --delete --xpath "//rsc_location[@id='$1-location']"
cibadmin --delete --xpath "//primitive[@id='$1']" || exit
crm_attribute --node "$2" --name binome-fence-test --delete
rm -f "$3")";

constexpr auto recordFenceTestScript
    = R"(crm_attribute --node "$1" --name binome-fence-test-machines --update "$3" &&
crm_attribute --node "$1" --name binome-fence-test --update "$2")";
constexpr auto forgetProofsScript = R"(for proof in fence-test migration-test drill; do
  crm_attribute --node "$1" --name "binome-$proof" --delete || exit
done)";
constexpr auto hasRebootedScript = R"(! grep -Fx "$1" /proc/sys/kernel/random/boot_id)";
constexpr auto isOnlineScript
    = R"(crm_mon --output-as=xml -1 | grep -F "<node name=\"$1\"" | grep ' online="true".* unclean="false"')";
} // namespace

QMap<QString, QString> fenceParameters(const SetupSpec &spec, const NodeName &victim)
{
    const SetupNode &node = spec.node(victim);
    return {{u"ip"_s, node.bmcHost},       {u"ipport"_s, QString::number(node.bmcPort)},
            {u"username"_s, node.bmcUser}, {u"password_script"_s, fencePasswordPath(victim)},
            {u"lanplus"_s, u"1"_s},        {u"cipher"_s, QString::number(spec.ipmiCipher)},
            {u"privlvl"_s, u"operator"_s}, {u"pcmk_host_list"_s, victim.text()}};
}

QString fenceTestRecord(const SetupNode &victim)
{
    return u"%1:%2"_s.arg(victim.bmcHost).arg(victim.bmcPort);
}

QString testedMachinesRecord(const SetupState &state)
{
    QStringList machines;
    for (const NodeName &node : state.spec.nodeNames())
        machines << node.text() + u':' + state.of(node).value("machine-id");
    machines.sort();
    return machines.join(u',');
}

Command forgetProofsCommand(const NodeName &node)
{
    return visibleScript(forgetProofsScript, {node.text()});
}

Expected<void> checkBmcOwners(const SetupSpec &spec, const QMap<NodeName, BmcIdentity> &identities)
{
    if (isSameGuid(identities.first().remote, identities.last().remote))
        return refused(Message::tr("Both BMCs report the same GUID, so the addresses may point to "
                                   "the same server. Correct the addresses."));
    for (const SetupNode &node : spec.nodes) {
        const BmcIdentity identity = identities.value(node.name);
        const SetupNode &peer = spec.peerOf(node.name);
        if (isBmcOf(peer, identities.value(peer.name), identity.remote))
            return refused(Message::tr("The BMC at %1 belongs to %2, not to %3. Swap the BMC "
                                       "addresses.",
                                       {node.bmcHost, peer.name.text(), node.name.text()}));
        if (!isBmcOf(node, identity, identity.remote))
            return refused(Message::tr(
                "The GUID of the BMC at %1 does not match %2, so it may belong to another server. "
                "Correct the address. If %2 cannot read its own GUID, enter it in the settings.",
                {node.bmcHost, node.name.text()}));
    }
    return {};
}

Step verifyBmcsStep(const SetupSpec &spec, const BmcPasswords &passwords)
{
    QStringList preview;
    for (const NodeName &node : spec.nodeNames())
        preview << previewOn(node, localBmcGuidCommand())
                << previewOn(spec.peerOf(node).name, bmcGuidCommand(spec, node));
    const auto prove = [=](Shell &shell) -> Expected<void> {
        QMap<NodeName, BmcIdentity> identities;
        for (const SetupNode &node : spec.nodes) {
            const Expected<BmcIdentity> identity
                = readIdentity(shell, spec, node, passwords.value(node.name));
            if (!identity)
                return tl::unexpected(identity.error());
            identities.insert(node.name, *identity);
        }
        return checkBmcOwners(spec, identities);
    };
    return readOnlyStep({.title = Message::tr("Check that each BMC belongs to its node"),
                         .copies = CopyEffects::none(),
                         .preview = preview.join(u'\n'),
                         .timeout = 3min},
                        prove);
}

Step passwordScriptStep(Message title, const QString &path, const Password &password,
                        const StateTest &accepted)
{
    const QByteArray start = "#!/bin/sh\nprintf '%s\\n' ";
    const NewFile file{accepted.on, path, start + quoted(QString::fromUtf8(password.view())) + '\n',
                       u"700"_s};
    // Not verified by a checksum, which would expose the password in the audit log.
    Step step = stepWithStateTests(
        {.title = std::move(title), .copies = CopyEffects::none(), .timeout = 90s},
        {{accepted.on, writeCommand(file)}}, {});
    step.info.preview += u'\n' + fileDiff(path, {}, start + "'***'\n");
    // One attempt only: a device locks the account after repeated failures.
    step.verify = [accepted](Shell &shell) { return awaitTests(shell, {accepted}, 0s); };
    return step;
}

Step storePasswordStep(const SetupSpec &spec, const NodeName &victim, const Password &password)
{
    const NodeName peer = spec.peerOf(victim).name;
    return passwordScriptStep(
        Message::tr("Store the BMC password of %1 on %2", {victim.text(), peer.text()}),
        fencePasswordPath(victim), password,
        {peer, bmcLoginCommand(spec, victim, {}),
         Message::tr("The BMC of %1 rejected the stored password.", {victim.text()})});
}

Step createDeviceStep(const SetupState &state, const NodeName &victim)
{
    const NodeName peer = state.spec.peerOf(victim).name;
    Command create
        = commandLine({u"cibadmin"_s, u"--modify"_s, u"--allow-create"_s, u"--xml-pipe"_s});
    create.input = deviceXml(state, victim);
    // A node in standby can use a device, but does not start its monitor.
    const char *isReady = isSurveyedInStandby(state, peer) ? listsDeviceScript : canFenceScript;
    Step step = stepWithStateTests(
        {.title = Message::tr("Create the fence device for %1", {victim.text()}),
         .copies = CopyEffects::none(),
         .timeout = 90s},
        {{peer, create}},
        {{peer, visibleScript(isReady, {victim.text(), fenceDeviceOf(victim)}),
          Message::tr("The fence device for %1 did not start. Check “crm_mon -1r” on %2.",
                      {victim.text(), peer.text()})}});
    step.info.preview += u" <<END\n%1\nEND"_s.arg(QString::fromUtf8(create.input));
    return step;
}

Step removeDeviceStep(const SetupSpec &spec, const NodeName &victim)
{
    const NodeName peer = spec.peerOf(victim).name;
    const QString id = fenceDeviceOf(victim);
    return stepWithStateTests(
        {.title = Message::tr("Remove the fence device for %1", {victim.text()}),
         .copies = CopyEffects::none()},
        {{peer, visibleScript(removeDeviceScript, {id, victim.text(), fencePasswordPath(victim)})}},
        {{peer,
          visibleScript(R"(! grep -F "id=\"$1\" class=" /var/lib/pacemaker/cib/cib.xml)", {id}),
          Message::tr("The fence device for %1 still exists.", {victim.text()})}});
}

Step enableFencingStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Enable fencing"), .copies = CopyEffects::none()},
        {{node, visibleScript("crm_attribute --name stonith-enabled --update true")}},
        {{node,
          visibleScript("crm_attribute --name stonith-enabled --query --quiet | grep -x true"),
          Message::tr("Fencing is still disabled.")}});
}

QList<StateTest> rejoinTests(const NodeName &node, const QString &bootId)
{
    const QString &name = node.text();
    return {{node, visibleScript(hasRebootedScript, {bootId}),
             Message::tr("%1 did not respond after rebooting. Check its console.", {name})},
            {node, visibleScript(isOnlineScript, {name}),
             Message::tr("%1 has rebooted but has not rejoined. Run the Cluster stage.", {name})}};
}

std::vector<Step> fenceTestSteps(const SetupState &state, const NodeName &victim)
{
    const SetupSpec &spec = state.spec;
    const NodeName peer = spec.peerOf(victim).name;
    const QString &name = victim.text();
    const QString record = fenceTestRecord(spec.node(victim));
    Step fence = stepWithStateTests(
        {.title = Message::tr("Fence %1 and wait for it to rejoin", {name}),
         .copies = CopyEffects::resets(victim),
         .timeout = 15min,
         .pointOfNoReturn = true,
         .mayStopWatching = true,
         .safeState = nodeBootedSafeState(spec, victim),
         .starts = {.haGuests = true, .on = victim}},
        {{peer, commandLine({u"stonith_admin"_s, u"--reboot"_s, name, u"--timeout"_s, u"120"_s})}},
        rejoinTests(victim, state.of(victim).value("boot-id")));
    Step save = stepWithStateTests(
        {.title = Message::tr("Record the test result in the CIB"), .copies = CopyEffects::none()},
        {{peer, visibleScript(recordFenceTestScript, {name, record, testedMachinesRecord(state)})}},
        {{victim,
          visibleScript(
              R"(crm_attribute --node "$1" --name binome-fence-test --query --quiet | grep -Fx "$2")",
              {name, record}),
          Message::tr("The test was not recorded in the CIB.")}});
    return {verifyBmcsStep(spec, {}), std::move(fence), std::move(save)};
}
} // namespace Core
