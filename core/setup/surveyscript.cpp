// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/surveyscript.h"

#include "core/provider/hostprobes.h"
#include "core/setup/interfacefiles.h"
#include "core/setup/platform.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/trainingroot.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Each line is "NAME VALUE". Text that spans lines is encoded, so it cannot forge another fact.
constexpr auto commonSurvey = R"sh(fact() { printf '%s %s\n' "$1" "$2"; }
encoded() { name=$1; shift; fact "$name" "$("$@" 2>/dev/null | base64 | tr -d '\n')"; }
holds() { name=$1; shift; if "$@" >/dev/null 2>&1; then fact "$name" yes; fi; }
checksum() { sha256sum | cut -d ' ' -f 1; }
certificateSum() { certutil -L -n 'QNet CA' -r -d "$1" 2>/dev/null | checksum; }
exec 2>/dev/null
fact hostname "$(uname -n)"
fact boot-id "$(cat /proc/sys/kernel/random/boot_id)"
fact uid "$(id -u)"
fact system "$(. /etc/os-release && echo "$ID $VERSION_ID")"
holds systemd test -d /run/systemd/system
[ -z "$(dpkg --audit)" ] || fact unfinished-packages yes
for program in apt-get corosync-quorumtool pacemakerd crm_mon fence_ipmilan ipmitool \
    corosync-qdevice-net-certutil corosync-qnetd-tool; do
  ! command -v $program >/dev/null || fact program $program
done
)sh";

constexpr auto networkSurvey = R"sh(ip -o link | while read -r _ name rest; do
  name=${name%:}; fact interface "${name%@*}"
  case $rest in *' master '*) fact enslaved "${name%@*}";; esac
done
ip -o address show scope global | while read -r _ name _ address flags; do
  fact address "${address%/*} $name"
  case $address$flags in *.*/*' dynamic '*) fact dynamic-address "${address%/*}";; esac
done
routeTo() { ip -o route get "$1" | sed -n 's/.* dev \([^ ]*\).*/\1/p'; }
fact cluster-route "$(routeTo "$peerAddress")"
holds cluster-ping ping -c 1 -W 1 "$peerAddress"
if [ -n "$ownReplication" ]; then
  fact replication-route "$(routeTo "$peerReplication")"
  holds replication-ping ping -c 1 -W 1 -I "$ownReplication" "$peerReplication"
  { for name in $(ifquery --list; ifquery --list --allow hotplug); do ifquery "$name"; done
    grep -hs '^[^#]*$' /etc/systemd/network/*.network /etc/NetworkManager/system-connections/* /etc/netplan/*.yaml
  } | holds replication-saved grep -wF "$ownReplication"
  ip -o -4 route show | sed -n 's/^\([0-9][^ ]*\) .*dev \([^ ]*\).*/route \1 \2/p'
  fact workstation "${SSH_CLIENT%% *}"
  holds replication-ours grep -wF "$ownReplication" /etc/network/interfaces.d/binome-replication
  holds ifupdown grep -E '^source(-directory)? +(/etc/network/)?interfaces\.d' /etc/network/interfaces
fi
)sh";

constexpr auto clusterSurvey = R"sh(encoded corosync-conf cat /etc/corosync/corosync.conf
[ ! -s /etc/corosync/authkey ] || fact authkey "$(checksum </etc/corosync/authkey)"
holds stored-resources grep '<primitive' /var/lib/pacemaker/cib/cib.xml
holds unmanaged-data sh -c 'ls /sys/block/drbd* || pgrep -f "^[^ ]*(qemu-system|/kvm )"'
encoded quorum timeout 10 corosync-quorumtool -s
fact running-version "$(timeout 10 corosync-cmapctl -g totem.config_version | sed -n 's/.* = //p')"
encoded links timeout 10 corosync-cfgtool -n
holds qdevice-certificate certutil -V -u C -n 'Cluster Cert' -d /etc/corosync/qdevice/net/nssdb
fact qdevice-ca "$(certificateSum /etc/corosync/qdevice/net/nssdb)"
)sh";

// Only the named parameters leave the node, never a password.
constexpr auto fenceDeviceSurvey = R"sh(if pidof pacemakerd >/dev/null; then
  encoded pacemaker timeout 10 crm_mon --output-as=xml -1 --inactive
  timeout 10 cibadmin --query --xpath "//primitive[@id='$device']" | sed -En \
    's/.*name="(ip|ipport|username|cipher|password_script)" value="([^"]*)".*/device-\1 \2/p'
  timeout 10 stonith_admin --list "$peer" | grep -v ' found$' | sed 's/^ */fences-peer /'
  fact fence-test "$(timeout 10 crm_attribute --node "$self" --name binome-fence-test --query --quiet)"
fi
[ ! -x "$passwordScript" ] ||
  fact peer-bmc-guid "$(IPMI_PASSWORD=$("$passwordScript") timeout 10 "$@")"
)sh";

constexpr auto quorumServerSurvey = R"sh(holds qnetd timeout 10 corosync-qnetd-tool -s
encoded qnetd-clusters timeout 10 corosync-qnetd-tool -l
[ ! -s /etc/corosync/qnetd/nssdb/qnetd-cacert.crt ] ||
  fact qnetd-ca "$(certificateSum /etc/corosync/qnetd/nssdb)"
)sh";

// The time comes last: it is compared with the arrival of the output, and marks its end.
constexpr auto surveyEnd = "fact time \"$(date +%s)\"\n";

QByteArray hostSurvey()
{
    return "encoded host-settings timeout 40 sh -c "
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
    return machine == spec.quorumServer ? QByteArray() : QByteArray(fenceDeviceSurvey);
}

Command surveyCommand(const SetupSpec &spec, const NodeName &machine, SurveyOutput output)
{
    QByteArray script = commonSurvey;
    QStringList arguments;
    const QList<Platform> platforms
        = spec.isTraining() ? QList<Platform>{platformOf({spec})} : allPlatforms();
    if (machine == spec.quorumServer) {
        script += quorumServerSurvey;
        for (const Platform &platform : platforms)
            script += platform.survey(spec, machine);
    } else {
        script += nodeVariables(spec, machine) + networkSurvey + clusterSurvey + ownGuidScript;
        for (const Platform &platform : platforms)
            script += QByteArray("if ") + platform.test + "; then fact platform " + platform.id
                + '\n' + platform.survey(spec, machine) + "fi\n";
        if (!spec.isTraining()) // it does not simulate DRBD's metadata or an operating system
            script += volumesSurvey(spec.node(machine)) + interfaceFilesSurvey + hostSurvey();
        const Command guid = bmcGuidCommand(spec, spec.peerOf(machine).name);
        arguments << guid.program << guid.arguments;
    }
    script += surveyEnd;
    if (output == SurveyOutput::Masked)
        script = "printf secret=; {\n" + script + "} | base64 | tr -d '\\n'; echo\n";
    Command command = scriptCommand(QString::fromUtf8(script), arguments);
    command.outputCap = 8 * 1024 * 1024;
    command.timeout = std::chrono::minutes(3); // more than the timeouts in the script add up to
    return confinedTo(spec.trainingRoots.value(machine), command);
}

CommandOutput unmaskedSurvey(CommandOutput output)
{
    const QByteArrayView mask("secret=");
    output.out = QByteArray::fromBase64(output.out.mid(output.out.indexOf(mask) + mask.size()));
    return output;
}
} // namespace Core
