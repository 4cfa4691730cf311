// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/pdusteps.h"

#include "core/config/writtenaddress.h"
#include "core/setup/debian/storagesteps.h"
#include "core/setup/fencingsteps.h"
#include "core/setup/pdu.h"
#include "core/setup/reboot.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto pduSurveyScript = R"sh(if pidof pacemakerd >/dev/null; then
  queryCib cibadmin --query --xpath "//primitive[@id='pdu-$peer']" |
    sed -n 's/.*<primitive.* description="\([^"]*\)".*/pdu-device \1/p'
  queryCib cibadmin --query --scope fencing-topology | grep -E "target=\"$peer\"|target-(pattern|attribute)=" |
    sed -n 's/.* id="\([^"]*\)".*/fence-level \1/p'
fi
)sh";

constexpr auto pduDeviceTemplate = R"(<configuration><resources>
 <primitive id="%1" class="stonith" type="%2" description="%3">
  <instance_attributes id="%1-settings">
%4  </instance_attributes>
  <operations><op id="%1-monitor" name="monitor" interval="300s" timeout="60s"/></operations>
 </primitive>
</resources><constraints>
 <rsc_location id="%1-location" rsc="%1" node="%5" score="-INFINITY"/>
</constraints><fencing-topology>
 <fencing-level id="%1-level-1" target="%5" index="1" devices="%6"/>
 <fencing-level id="%1-level-2" target="%5" index="2" devices="%1"/>
</fencing-topology></configuration>)";

constexpr auto removePduScript = R"sh(cibadmin --delete-all --force --xpath \
  "//fencing-level[starts-with(@id, '$1-level-')] | //rsc_location[@rsc='$1'] | //primitive[@id='$1']"
rm -f "$2")sh";

QStringList pduParameters(const SetupSpec &spec, const NodeName &victim)
{
    const SettingValues &settings = spec.node(victim).settings;
    const WrittenAddress pdu = parseWrittenAddress(settings[pduSetting()]);
    QStringList parameters{u"ip="_s + pdu.host, u"username="_s + pdu.user,
                           u"password_script="_s + pduPasswordPath(victim),
                           u"plug="_s + settings[pduOutletSetting()]};
    if (pdu.port)
        parameters << u"ipport=%1"_s.arg(*pdu.port);
    return parameters + spec.settings[pduOptionsSetting()].split(u' ', Qt::SkipEmptyParts);
}

Command agentCommand(const SetupSpec &spec, const NodeName &victim, const QString &action)
{
    return pduAgentCommand(spec, pduParameters(spec, victim), action);
}

QString pduDeviceXml(const SetupSpec &spec, const NodeName &victim, const QString &firstDevice)
{
    const QString id = pduDeviceOf(victim).toHtmlEscaped();
    const QStringList parameters = pduParameters(spec, victim)
        << u"pcmk_host_list="_s + victim.text();
    QString pairs;
    for (const QString &parameter : parameters)
        pairs += u"   <nvpair id=\"%1-%2\" name=\"%2\" value=\"%3\"/>\n"_s.arg(
            id, parameter.section(u'=', 0, 0), parameter.section(u'=', 1).toHtmlEscaped());
    return QString::fromLatin1(pduDeviceTemplate)
        .arg(id, spec.settings[pduAgentSetting()], pduTestRecord(spec, victim), pairs,
             victim.text().toHtmlEscaped(), firstDevice.toHtmlEscaped());
}

// Otherwise the peer would try to fence the node, which fails while its BMC has no power.
Step stopPacemakerStep(const NodeName &victim)
{
    return stepWithStateTests(
        {.title = Message::tr("Stop Pacemaker on %1", {victim.text()}),
         .copies = CopyEffects::evacuates(victim),
         .timeout = 3min,
         .pointOfNoReturn = true,
         .safeState
         = nodeRejoinedSafeState(victim, binomectlLine(u"setup"_s, {u"apply"_s, u"cluster"_s}))},
        {{victim, visibleScript("systemctl stop pacemaker")}},
        {{victim, visibleScript("! pidof pacemakerd"),
          Message::tr("Pacemaker is still running on %1.", {victim.text()})}});
}

Step cycleOutletStep(const SetupSpec &spec, const NodeName &victim, const QString &bootId)
{
    const QString &name = victim.text();
    Step step = stepWithStateTests(
        {.title = Message::tr("Switch the outlet of %1 off and on", {name}),
         .copies = CopyEffects::resets(victim),
         .timeout = 3min,
         .pointOfNoReturn = true},
        {{spec.peerOf(victim).name, agentCommand(spec, victim, u"reboot"_s)}}, {});
    const Message wrongOutlet = Message::tr(
        "%1 kept running. The outlet is wrong, or the server has a second power supply.", {name});
    step.execute = [=, cycle = step.execute](Shell &shell) -> Expected<void> {
        const Expected<void> cycled = cycle(shell);
        if (!isStillOnSameBoot(shell, victim, bootId))
            return cycled;
        return runExpectingSuccess(shell, victim, visibleScript("systemctl start pacemaker"))
            .and_then([&] { return cycled; })
            .and_then([&]() -> Expected<void> { return conditionNotMetError(wrongOutlet); });
    };
    step.verify = [=](Shell &shell) -> Expected<void> {
        if (isStillOnSameBoot(shell, victim, bootId))
            return conditionNotMetError(wrongOutlet);
        return {};
    };
    const NodeName peer = spec.peerOf(victim).name;
    const Command switchOn = agentCommand(spec, victim, u"on"_s);
    step.info.safeState
        = {Message::tr("the outlet of %1 is on", {name}), previewOn(peer, switchOn)};
    step.info.starts = {.haGuests = true, .on = victim};
    step.recover = [=, status = agentCommand(spec, victim, u"status"_s)](Shell &shell) {
        return runExpectingSuccess(shell, peer, switchOn).and_then([&] {
            return runExpectingSuccess(shell, peer, status);
        });
    };
    return step;
}
} // namespace

QByteArray pduSurvey(const SetupSpec &spec, const NodeName &node)
{
    const SetupNode &victim = spec.peerOf(node);
    QByteArray script = pduSurveyScript;
    if (victim.settings[pduSetting()].isEmpty())
        return script;
    return script + "holds pdu-agent command -v " + quoted(spec.settings[pduAgentSetting()])
        + "\n[ ! -x " + quoted(pduPasswordPath(victim.name)) + " ] || holds pdu-login timeout 30 "
        + shellLine(agentCommand(spec, victim.name, u"status"_s)) + '\n';
}

Step storePduPasswordStep(const SetupSpec &spec, const NodeName &victim, const Password &password)
{
    const NodeName peer = spec.peerOf(victim).name;
    return passwordScriptStep(
        Message::tr("Store the PDU password of %1 on %2", {victim.text(), peer.text()}),
        pduPasswordPath(victim), password,
        {peer, agentCommand(spec, victim, u"status"_s),
         Message::tr("The PDU does not report the outlet of %1 as on. Check the address, the "
                     "user, the password and the outlet.",
                     {victim.text()})});
}

std::vector<Step> pduTestSteps(const SetupSpec &spec, const NodeName &victim, const QString &bootId,
                               const QString &firstDevice)
{
    const NodeName peer = spec.peerOf(victim).name;
    const QString &name = victim.text();
    const Command isRegistered = visibleScript(
        R"(crm_resource --locate --resource "$1" | grep 'running on')", {pduDeviceOf(victim)});
    return {stopPacemakerStep(victim), cycleOutletStep(spec, victim, bootId),
            stepWithStateTests({.title = Message::tr("Wait for %1 to rejoin", {name}),
                                .copies = CopyEffects::none(),
                                .timeout = 20min,
                                .mayStopWatching = true,
                                .safeState = nodeBootedSafeState(spec, victim)},
                               {}, rejoinTests(victim, bootId)),
            addToCibStep(Message::tr("Add the second fencing level for %1", {name}), peer,
                         pduDeviceXml(spec, victim, firstDevice),
                         {peer, isRegistered,
                          Message::tr("The fence device for %1 did not start. Check “crm_mon -1r” "
                                      "on %2.",
                                      {name, peer.text()})})};
}

Step removePduStep(const SetupSpec &spec, const NodeName &victim)
{
    const NodeName peer = spec.peerOf(victim).name;
    const QString id = pduDeviceOf(victim);
    return stepWithStateTests(
        {.title = Message::tr("Remove the second fencing level for %1", {victim.text()}),
         .copies = CopyEffects::none()},
        {{peer, visibleScript(removePduScript, {id, pduPasswordPath(victim)})}},
        {{peer,
          visibleScript(
              R"sh(cib=$(cibadmin --query --scope configuration) && ! echo "$cib" | grep -F "\"$1\"")sh",
              {id}),
          Message::tr("%1 is still in the CIB.", {id})}});
}
} // namespace Core
