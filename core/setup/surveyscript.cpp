// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/surveyscript.h"

#include "core/base/nodescript.h"
#include "core/provider/hostprobes.h"
#include "core/setup/monitorstage.h"
#include "core/setup/platform.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/trainingroot.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr auto quorumServerSurvey = R"sh(if required corosync-qnetd-tool -s >/dev/null; then
  fact qnetd yes
  encoded qnetd-clusters succeeding corosync-qnetd-tool -l
fi
[ ! -s /etc/corosync/qnetd/nssdb/qnetd-cacert.crt ] ||
  fact qnetd-ca "$(certificateSum /etc/corosync/qnetd/nssdb)"
)sh";

// The time comes last: it is compared with the arrival of the output, and marks its end.
constexpr auto surveyEnd = "fact time \"$(date +%s)\"\n";

QByteArray hostSurvey()
{
    return "encoded host-settings timeout 120 sh -c "
        + quoted(QString::fromUtf8(hostSettingsScript())) + R"sh(
fact public-handler-lock "$(grep -L '^umask' /usr/local/sbin/binome-fence-peer)"
)sh";
}

QByteArray nodeVariables(const SetupSpec &spec, const NodeName &name)
{
    const SetupNode &peer = spec.peerOf(name);
    const QList<std::pair<QByteArray, QString>> variables{
        {"self", name.text()},
        {"peer", peer.name.text()},
        {"peerAddress", peer.clusterAddress},
        {"ownReplication", spec.node(name).replicationAddress},
        {"peerReplication", peer.replicationAddress},
        {"device", fenceDeviceOf(peer.name)},
        {"passwordScript", fencePasswordPath(peer.name)}};
    QByteArray text;
    for (const auto &[variable, value] : variables)
        text += variable + '=' + quoted(value) + '\n';
    return text;
}
} // namespace

const char *const ownGuidScript = R"sh(echo "own-guid $(timeout 10 ipmitool raw 6 0x37 2>/dev/null)"
echo "own-guid $(cat /sys/class/dmi/id/product_uuid 2>/dev/null)"
)sh";

QString fenceDeviceOf(const NodeName &victim)
{
    return u"fence-"_s + victim.text();
}

QString fencePasswordPath(const NodeName &victim)
{
    return u"/etc/binome/"_s + fenceDeviceOf(victim);
}

Command bmcGuidCommand(const SetupSpec &spec, const NodeName &victim)
{
    const SetupNode &node = spec.node(victim);
    return {.program = u"ipmitool"_s,
            .arguments
            = {u"-I"_s, u"lanplus"_s, u"-C"_s, QString::number(spec.ipmiCipher), u"-H"_s,
               node.bmcHost, u"-p"_s, QString::number(node.bmcPort), u"-U"_s, node.bmcUser, u"-L"_s,
               u"OPERATOR"_s, u"-E"_s, u"raw"_s, u"6"_s, u"0x37"_s}};
}

QByteArray pacemakerSurvey(const SetupSpec &spec, const NodeName &machine)
{
    return machine == spec.quorumServer ? QByteArray()
                                        : nodeScript(u"survey-fence-device.sh"_s).toUtf8();
}

Command surveyCommand(const SetupSpec &spec, const NodeName &machine, SurveyOutput output)
{
    QByteArray script
        = nodeScript(u"survey-queries.sh"_s).toUtf8() + nodeScript(u"survey-common.sh"_s).toUtf8();
    QStringList arguments;
    const QList<Platform> platforms
        = spec.isTraining() ? QList<Platform>{platformOf({spec})} : allPlatforms();
    if (machine == spec.quorumServer) {
        script += quorumServerSurvey;
        for (const Platform &platform : platforms)
            script += platform.survey(spec, machine);
    } else {
        script += nodeVariables(spec, machine) + nodeScript(u"survey-network.sh"_s).toUtf8()
            + nodeScript(u"survey-corosync.sh"_s).toUtf8()
            + nodeScript(u"survey-disks.sh"_s).toUtf8() + ownGuidScript;
        for (const Platform &platform : platforms)
            script += QByteArray("if ") + platform.test + "; then fact platform " + platform.id
                + '\n' + platform.survey(spec, machine) + "fi\n";
        // The training cluster does not simulate DRBD's metadata or an operating system.
        if (!spec.isTraining())
            script += volumesSurvey(spec.node(machine))
                + nodeScript(u"survey-interface-files.sh"_s).toUtf8() + hostSurvey();
        const Command guid = bmcGuidCommand(spec, spec.peerOf(machine).name);
        arguments << guid.program << guid.arguments;
    }
    if (!spec.isTraining())
        script += monitorLoginSurvey();
    script += surveyEnd;
    if (output == SurveyOutput::Masked)
        script = "printf secret=; {\n" + script + "} | base64 | tr -d '\\n'; echo\n";
    Command command = scriptCommand(QString::fromUtf8(script), arguments);
    command.outputCap = 8 * 1024 * 1024;
    command.timeout = std::chrono::minutes(10); // several queries may reach their own limits
    return confinedCommand(spec.trainingRoots.value(machine), command);
}

CommandOutput unmaskedSurvey(CommandOutput output)
{
    const QByteArrayView mask("secret=");
    output.out = QByteArray::fromBase64(output.out.mid(output.out.indexOf(mask) + mask.size()));
    return output;
}
} // namespace Core
