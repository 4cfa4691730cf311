// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerscripts.h"

#include "core/base/nodescript.h"
#include "core/parse/settingclasses.h"

namespace Core
{
namespace
{
// $1 and $2 are command lines whose words are already quoted.
constexpr auto changeSimulations = R"sh(cp "$work/cib" "$work/trial"
echo "== change"
CIB_file=$work/trial sh -c "$1" >&2 || exit
settle
[ -n "$2" ] || exit 0
echo "== follow-up"
CIB_file=$work/trial sh -c "$2" >&2 || exit
settle
)sh";

// Only the named parameters leave the node, never a password.
constexpr auto fencingConfigQuery
    = R"sh(parameters='pcmk_host_(list|map|check)|pcmk_delay_(base|max)|pcmk_reboot_(action|timeout)|delay|power_wait|ip|ipaddr|ipport|username|login|systems[_-]uri'
options='have-watchdog|(stonith|fencing)-(watchdog-timeout|timeout|action)|(priority-fencing|transition)-delay'
echo "== cib"
printf '%s\n' "$cib" | grep -E "^ *<(/?(primitive|template)[ >]|fencing-level |nvpair.* name=\"($parameters|$options)\")"
)sh";

constexpr auto fencerQueries
    = R"sh(for node in $(printf '%s\n' "$cib" | sed -n '/type="remote"/d; s/^ *<node .*uname="\([A-Za-z0-9_.-]*\)".*/\1/p'); do
  [ "$node" != "$self" ] || continue
  devices=$(timeout 8 stonith_admin --list "$node" 2>/dev/null) || continue
  printf '== eligible %s\n%s\n' "$node" "$devices"
done
[ -e /dev/ipmi0 ] || exit 0
echo "== bmc"
timeout 5 ipmitool lan print 2>/dev/null | sed -n 's/^IP Address  *: *//p'
)sh";

QByteArray selfVariableScript(const NodeName &self)
{
    return "self=" + quoted(self.text()) + '\n';
}

QByteArray cibSettingsScript()
{
    QStringList valued;
    for (const char *scope :
         {"cluster-option", "meta-attribute", "operation-option", "fence-parameter"})
        valued << keysClassedByValue(QString::fromLatin1(scope));
    return "valued=" + quoted(valued.join(u' ')) + '\n'
        + nodeScript(QStringLiteral("cib-settings.sh")).toUtf8();
}

QString commandLineOf(const QList<Command> &commands)
{
    QByteArrayList lines;
    for (const Command &command : commands)
        lines << shellLine(command);
    return QString::fromUtf8(lines.join(" && "));
}
} // namespace

QByteArray predictionsScript(const NodeName &self)
{
    return selfVariableScript(self) + nodeScript(QStringLiteral("simulate-start.sh")).toUtf8()
        + nodeScript(QStringLiteral("simulate-losses.sh")).toUtf8();
}

QByteArray fencerScript(const NodeName &self)
{
    return selfVariableScript(self)
        + "set -f\ncib=$(cibadmin --query --scope configuration) || exit\n" + fencingConfigQuery
        + nodeScript(QStringLiteral("cib-resources.sh")).toUtf8() + cibSettingsScript()
        + fencerQueries;
}

QByteArray fenceDevicesScript()
{
    return QByteArray("( cib=$(timeout 5 cibadmin --query --scope resources 2>/dev/null)\n")
        + fencingConfigQuery + ")";
}

Command cibSimulationCommand(const QList<Command> &change, const QList<Command> &followUp)
{
    Command command = scriptCommand(nodeScript(QStringLiteral("simulate-start.sh"))
                                        + QLatin1StringView(changeSimulations),
                                    {commandLineOf(change), commandLineOf(followUp)});
    command.timeout = std::chrono::seconds(60);
    command.outputCap = simulationOutputCap;
    command.shownAs = QStringLiteral("crm_simulate");
    return command;
}

Command copyScoresCommand(const NodeName &node, const NodeName &peer)
{
    return scriptCommand(nodeScript(QStringLiteral("simulate-scores.sh")),
                         {node.text(), peer.text()});
}
} // namespace Core
