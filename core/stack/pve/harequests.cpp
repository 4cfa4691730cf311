// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/harequests.h"

#include "core/action/steps/steps.h"

namespace Core
{
namespace
{
// `ha-manager set` takes one service and needs over a second to load, too long for a UPS deadline.
// One process therefore calls its API method for all services. Proxmox does not promise a stable
// Perl interface, so after any failure ha-manager itself runs, and reports the error. A refused
// service must not keep the others down.
constexpr auto requestStateFunction = R"sh(pve=$BINOME_ROOT/etc/pve
list=$pve/binome-stopped-guests
request() {
  state=$1; shift
  failed=$(perl -MPVE::CLI::ha_manager -e '
    PVE::CLI::ha_manager->setup_environment;
    my $state = shift;
    for my $sid (@ARGV) {
      PVE::Cluster::cfs_update();
      eval { PVE::API2::HA::Resources->update({sid => $sid, state => $state}); 1 } or print "$sid\n";
    }' "$state" "$@" 2>/dev/null) && set -- $failed
  status=0
  for service; do ha-manager set "$service" --state "$state" || status=$?; done
  return $status
}
)sh";

constexpr auto stopServicesScript = R"sh(printf '%s\n' "$@" >>"$list" && request stopped "$@")sh";

constexpr auto restoreServicesScript = R"sh([ -e "$list" ] || exit 0
listed=$(sort -u "$list") || exit
for service in $listed; do
  grep -qxF "${service%%:*}: ${service#*:}" "$pve/ha/resources.cfg"
  case $? in 0) set -- "$@" "$service";; 1) ;; *) exit 1;; esac
done
request started "$@" && rm "$list")sh";

Command haRequestCommand(const char *script, const QStringList &arguments = {})
{
    return shellCommand(QByteArray(requestStateFunction).append(script).constData(), arguments);
}
} // namespace

Command stopHaServicesCommand(const QStringList &services)
{
    return haRequestCommand(stopServicesScript, services);
}

Command restoreHaServicesCommand()
{
    return haRequestCommand(restoreServicesScript);
}
} // namespace Core
