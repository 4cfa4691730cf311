// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerscripts.h"

namespace Core
{
namespace
{
// The copy of the CIB holds passwords, so it stays in a private folder on the node. The second run
// of crm_simulate covers what the scheduler only decides in a later transition. If that changes
// anything, the state between the two is printed too.
constexpr auto simulatorFunctions = R"sh(set -f; umask 077
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
trap 'exit 143' HUP INT PIPE TERM
status() {
  text=$(CIB_file=$1 crm_mon --output-as=xml -1 2>/dev/null)
  case $text in *'<pacemaker-result'*) ;; *) text=$(CIB_file=$1 crm_mon --as-xml) || exit;; esac
  printf '%s\n' "$text" | sed '/<last_update /d; /<node_history>/,/<\/node_history>/d'
}
settle() {
  crm_simulate --xml-file "$work/trial" --simulate --save-output "$work/next" "$@" >"$work/log" || exit
  crm_simulate --xml-file "$work/next" --simulate --save-output "$work/trial" >"$work/later" || exit
  grep -E '^ *\* (Restart|Migrate) ' "$work/log" | tr -d '<'
  status "$work/trial"
  grep -qE '^ *\* (Start|Stop|Move|Migrate|Promote|Demote) ' "$work/later" || return 0
  echo "== interim"
  status "$work/next"
}
cibadmin --query >"$work/cib" || exit
echo "== basis"
status "$work/cib" >"$work/basis"
cat "$work/basis"
)sh";

// A lost network is simulated by setting the node's connectivity attributes to 0.
constexpr auto lossSimulations = R"sh(attributes='pingd|ethmonitor-[^"]*'
for id in $(sed -nE 's/.*<primitive.* id="([^"]*)".* type="(pingd?|ethmonitor)".*/\1/p' "$work/cib"); do
  name=$(CIB_file=$work/cib crm_resource --resource "$id" --get-parameter name 2>/dev/null)
  case $name in ''|*[!A-Za-z0-9_.-]*) ;; *) attributes="$attributes|$name";; esac
done
for node in $(sed -n 's/.*<node name="\([A-Za-z0-9_.-]*\)".* online="true".* type="member".*/\1/p' "$work/basis"); do
  [ "$node" != "$self" ] || continue
  cp "$work/cib" "$work/trial"
  echo "== node-loss $node"
  settle --node-fail "$node"
  sed -E "/<node_state .*uname=\"$node\"/,/<\/node_state>/s/( name=\"($attributes)\" value=)\"[^\"]*\"/\1\"0\"/" \
    "$work/cib" >"$work/trial"
  ! cmp -s "$work/cib" "$work/trial" || continue
  echo "== network-loss $node"
  settle
done
)sh";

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
    = R"sh(parameters='pcmk_host_(list|map|check)|pcmk_delay_(base|max)|delay|ip|ipaddr|ipport|username|login|systems[_-]uri'
options='have-watchdog|(stonith|fencing)-watchdog-timeout|priority-fencing-delay'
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

QByteArray selfAssignment(const NodeName &self)
{
    return "self=" + quoted(self.text()) + '\n';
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
    return selfAssignment(self) + simulatorFunctions + lossSimulations;
}

QByteArray fencerScript(const NodeName &self)
{
    return selfAssignment(self) + "set -f\ncib=$(cibadmin --query --scope configuration) || exit\n"
        + fencingConfigQuery + fencerQueries;
}

QByteArray fenceDevicesScript()
{
    return QByteArray("( cib=$(timeout 5 cibadmin --query --scope resources 2>/dev/null)\n")
        + fencingConfigQuery + ")";
}

Command trialCommand(const QList<Command> &change, const QList<Command> &followUp)
{
    Command command
        = scriptCommand(QString::fromLatin1(QByteArray(simulatorFunctions) + changeSimulations),
                        {commandLineOf(change), commandLineOf(followUp)});
    command.timeout = std::chrono::seconds(15);
    command.outputCap = simulationOutputCap;
    command.shownAs = QStringLiteral("crm_simulate");
    return command;
}
} // namespace Core
