#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions that stop the resources of a Pacemaker cluster, and let them start again. They need clock.sh.

# override NAME DEFAULT VALUE SECONDS: sets a cluster option for a limited time. Its rule expires
# even if no node survives to remove it.
override() {
  end=$(date -u -d "+$4 seconds" '+%Y-%m-%d %H:%M:%SZ') || return
  cibadmin --modify --allow-create --scope crm_config --xml-text "
    <cluster_property_set id='binome-$1' score='INFINITY'>
      <rule id='binome-$1-rule' score='0'>
        <date_expression id='binome-$1-end' operation='lt' end='$end'/>
      </rule>
      <nvpair id='binome-$1-value' name='$1' value='$3'/>
    </cluster_property_set>" || return
  remove_explicit_default "$1" "$2"
}

# remove_explicit_default NAME DEFAULT: this set takes precedence over any score.
remove_explicit_default() {
  option="//cluster_property_set[@id='cib-bootstrap-options']/nvpair[@name='$1'][@value='$2']"
  ! cibadmin --query --xpath "$option" >/dev/null 2>&1 || cibadmin --delete --xpath "$option"
}

end_override() {
  cibadmin --delete --scope crm_config --xml-text "<cluster_property_set id='binome-$1'/>"
}

end_overrides() {
  end_override stop-all-resources && end_override stonith-action
}

# fence_by_power_off SECONDS. A rebooted node would start the resources again, on battery.
# Newer releases also know the option as fencing-action.
fence_by_power_off() {
  override stonith-action reboot off "$1" && remove_explicit_default fencing-action reboot
}

# Pacemaker forgets this kind of standby when the node leaves. It reaches the CIB asynchronously.
standby() { crm_attribute --name standby --lifetime reboot --node "$@"; }

# stop_resources NODE... Until all nodes are in standby, the override keeps resources from moving.
stop_resources() (
  trap 'end_override stop-all-resources' EXIT
  override stop-all-resources false true 60 || exit
  for node; do standby "$node" --update on || exit; done
  for node; do
    give_up=$(($(now) + 30))
    until [ "$(standby "$node" --query --quiet 2>/dev/null)" = on ]; do
      [ "$(now)" -lt $give_up ] && sleep 1 || exit 1
    done
  done
)

# release_resources NODE...
release_resources() {
  end_overrides || return
  for node; do standby "$node" --delete || return; done
}
