#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: monitor-login.sh create|validate|reload|check|revoke|remove
#
# Manages the account of the read-only login; see docs/security.md. Its files are written between
# "create" and "validate", except for its key, which comes last. An undo runs "revoke", "reload" and
# "remove", so that it can be repeated until the account is gone.
set -eu
user=binome-monitor lib=/usr/local/lib/binome
home=/var/lib/$user sshd_file=/etc/ssh/sshd_config.d/$user.conf sudo_file=/etc/sudoers.d/$user

case $1 in
create)
  if ! id $user >/dev/null 2>&1; then
    # SUSE would put the account in the shared group "users".
    getent group $user >/dev/null || groupadd --system $user
    useradd --system --gid $user --no-create-home --home-dir $home --password '*' --shell /bin/sh $user
  fi
  # sshd refuses even a key once the password or the account has expired.
  chage --lastday -1 --maxdays -1 --inactive -1 --expiredate -1 $user
  # On Proxmox VE, the journal shows when the files of /etc/pve change.
  [ ! -d /etc/pve ] || usermod --append --groups systemd-journal $user
  install -d -m 755 -o root -g root $home $home/.ssh $lib $lib/tools
  # With SELinux, sshd reads keys only from a folder that is labelled for them.
  if command -v restorecon >/dev/null; then restorecon -R $home; fi
  for tool in corosync-quorumtool corosync-cfgtool corosync-cmapctl corosync-qnetd-tool crm_mon crm_node \
    corosync-qdevice-tool cibadmin stonith_admin drbdadm drbdsetup vgs pvs lvs dmsetup iscsiadm dmesg; do
    if command -v $tool >/dev/null; then ln -sf ../binome-query $lib/tools/$tool; fi
  done
  ;;
validate)
  # A file that an older sshd or sudo rejects would lock the administrator out.
  if ! { sshd -t && visudo -c -q -f $sudo_file; }; then
    rm -f $sshd_file $sudo_file
    exit 1
  fi
  ;;
reload)
  # The unit is "ssh" on Debian, and "sshd" on RHEL and SUSE. If neither is running, a socket starts
  # sshd for each connection, and it reads its files then.
  for unit in ssh sshd; do
    systemctl is-active --quiet $unit || continue
    # After a reload, an sshd that was started by a socket cannot bind its port.
    action=try-reload-or-restart
    if systemctl is-active --quiet $unit.socket; then action=try-restart; fi
    systemctl $action $unit
    break
  done
  ;;
check)
  settings=$(sshd -T -C user=$user,host=localhost,addr=127.0.0.1)
  echo "$settings" | grep -q "^setenv PATH=$lib/tools"
  for list in allowusers allowgroups; do
    if echo "$settings" | grep -q "^$list "; then echo "$settings" | grep -q "^$list $user"; fi
  done
  sudo -l -U $user $lib/binome-query
  ;;
revoke)
  rm -f $home/.ssh/authorized_keys $home/.ssh/watcher_keys $sudo_file $sshd_file
  ;;
remove)
  if id $user >/dev/null 2>&1; then
    pkill -KILL -u $user || true
    userdel --force $user
  fi
  if getent group $user >/dev/null; then groupdel $user; fi
  rm -rf "${home:?}" "${lib:?}/tools" $lib/probes $lib/binome-query
  ;;
esac
