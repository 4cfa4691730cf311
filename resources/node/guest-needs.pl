# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: guest-needs.pl ROOT NODE
#
# For each guest of the cluster, prints what its configuration needs on this node besides storage
# volumes and bridges: "GUEST KEY present|missing|shared NAME", or "GUEST KEY unchecked". The value of an
# unchecked key is not printed, because it may hold a password.
use strict;
my ($root, $node) = @ARGV;
my $no_such_file = 2;
chdir "$root/etc/pve" or die "cannot open /etc/pve: $!\n";

# These keys of qm.conf(5) and pct.conf(5) need nothing, or are checked by the console.
my %harmless = map { $_ => 1 } qw(
 acpi agent allow-ksm arch autostart balloon bios boot bootdisk cipassword citype ciupgrade ciuser
 cmode console cores cpu cpulimit cpuunits debug description digest entrypoint env features freeze
 hostname hotplug ivshmem keephugepages keyboard kvm localtime lock machine memory meta
 migrate_downtime migrate_speed name nameserver numa onboot ostype parent protection reboot
 running-nets-host-mtu runningcpu runningmachine scsihw searchdomain shares smp snaptime sockets
 spice_enhancements sshkeys startdate startup swap tablet tags tdf template timezone tty
 unprivileged vcpus vmgenid vmstatestorage watchdog
 lxc.cap.drop lxc.cgroup.devices.allow lxc.cgroup2.devices.allow lxc.environment
 lxc.environment.runtime lxc.init.cwd lxc.init.gid lxc.init.uid lxc.mount.auto lxc.signal.halt);
my $harmless_numbered = qr/^(audio|efidisk|ipconfig|net|smbios|tpmstate|unused)\d+$/;
my %content_folder = (snippets => 'snippets', iso => 'template/iso');

sub lines_of {
 my ($path) = @_;
 if (open my $file, '<', $path) { return <$file> }
 # A guest's file moves during a migration.
 die "cannot read /etc/pve/$path: $!\n" if $! != $no_such_file;
 return;
}

# The text of one section of a file such as storage.cfg.
sub section {
 my ($path, $name) = @_;
 return join('', lines_of($path)) =~ /^((?:\w+: *)?\Q$name\E[ \t]*\n(?:[ \t#].*\n?)*)/m ? $1 : '';
}

sub option { my ($text, $key) = @_; return $text =~ /(?:^|[,\s])\Q$key\E=([^,\n]+)/ ? $1 : '' }
# The option whose key may be left out.
sub main_option { my ($text, $key) = @_; return option($text, $key) || (grep { !/=/ } split /,/, $text)[0] }
sub found { my ($exists, $name) = @_; return ($exists ? 'present' : 'missing') . " $name" }

my %mounts = map { my @field = split; ($field[1] =~ s/\\040/ /gr, [@field[0, 2]]) } lines_of("$root/proc/mounts");

# Looking at a file can hang on a network mount, which therefore counts as proof, and on a
# suspended pool.
sub usable {
 my ($path, $test) = @_;
 my $folder = $path;
 $folder =~ s{/?[^/]*$}{} while $folder && !$mounts{$folder};
 my ($source, $type) = @{ $mounts{ $folder || '/' } || [] };
 return 1 if $folder && $type =~ /^(nfs4?|cifs|smb3|ceph|fuse\.(glusterfs|ceph-fuse|sshfs))$/;
 my $pool = $source =~ s{/.*}{}r;
 return 0 if $type eq 'zfs' && grep { /SUSPENDED/ } lines_of("$root/proc/spl/kstat/zfs/$pool/state");
 return $test->("$root$path");
}

sub path { my ($path) = @_; return found(usable($path, sub { !!-e $_[0] }), $path) }

# A snippet or a CD image.
sub stored_file {
 my ($volume, $executable) = @_;
 my ($id, $content, $name) = $volume =~ m{^([^:]+):(snippets|iso)/(.+)} or return 'unchecked';
 my $storage = section('storage.cfg', $id);
 my ($nodes) = $storage =~ /^\s+nodes\s+(\S+)/m;
 return found(0, $volume) if $storage =~ /^\s+disable( 1)?$/m || ($nodes && ",$nodes," !~ /,\Q$node\E,/);
 # Looking at a file can hang on a network storage.
 return "shared $volume" if $storage =~ /^(nfs|cifs|cephfs|glusterfs):|^\s+shared( 1)?$/m;
 my ($folder) = $storage =~ /^\s+path\s+(.*\S)/m;
 $folder ||= '/var/lib/vz' if $id eq 'local';
 return found(0, $volume) if !$folder;
 my $file = "$folder/" . (option($storage, $content) || $content_folder{$content}) . "/$name";
 return found(usable($file, sub { !!(-f $_[0] && (!$executable || -x _)) }), $volume);
}

# The console checks the other volumes by their storage.
sub drive {
 my ($value) = @_;
 my $volume = option($value, 'volume') || main_option($value, 'file');
 return 'unchecked' if $volume eq 'cdrom';
 return stored_file($volume) if $volume =~ m{^[^:/]+:iso/};
 return $volume =~ m{^/} && option($value, 'shared') =~ /^(1|on|yes|true)$/ ? path($volume) : ();
}

sub names_in { my ($path) = @_; opendir my $folder, $path or return; return sort grep { !/^\./ } readdir $folder }

sub has_usb_device {
 my ($id, $port) = @_;
 my $devices = "$root/sys/bus/usb/devices";
 return scalar grep {
  join(':', lines_of("$devices/$_/idVendor"), lines_of("$devices/$_/idProduct")) =~ s/\n//gr eq lc $id
 } $port || names_in($devices);
}

sub has_pci_device {
 my ($address) = @_;
 return -e "$root/sys/bus/pci/devices/$address" || -e "$root/sys/bus/pci/devices/$address.0";
}

sub mapping {
 my ($type, $name) = @_;
 my @entries = grep { option($_, 'node') eq $node } section("mapping/$type.cfg", $name) =~ /^\s+map\s+(.*)/mg;
 my $usable = grep {
  my $path = option($_, 'path');
  if ($type eq 'usb') { has_usb_device(option($_, 'id'), $path) }
  elsif ($type eq 'pci') { !grep { !has_pci_device($_) } split /;/, $path }
  else { usable($path, sub { !!-d $_[0] }) }
 } @entries;
 return found($usable, $name);
}

sub needs {
 my ($key, $value) = @_;
 my $mapping = option($value, 'mapping');
 return if $harmless{$key} || $key =~ $harmless_numbered;
 return drive($value) if $key =~ /^((ide|sata|scsi|virtio|mp)\d+|rootfs)$/;
 return if $key eq 'vga' && $value !~ /virtio-gl/;
 return if $key eq 'lxc.apparmor.profile' && $value =~ /^(unconfined|generated)$/;
 return if $key =~ /^numa\d+$/ && !option($value, 'hostnodes');
 return if $key eq 'rng0' && $value !~ /hwrng/;
 return stored_file($value, 'executable') if $key eq 'hookscript';
 return map { stored_file(s/^\w+=//r) } split /,/, $value if $key eq 'cicustom';
 return $value eq 'socket' ? () : path($value) if $key =~ /^(serial|parallel)\d+$/;
 return path(main_option($value, 'path')) if $key =~ /^dev\d+$/;
 return path($1) if $key eq 'lxc.mount.entry' && $value =~ m{^(/dev/\S+)};
 return mapping('directory', main_option($value, 'dirid')) if $key =~ /^virtiofs\d+$/;
 return mapping('pci', $mapping) if $key =~ /^hostpci\d+$/ && $mapping && $value !~ /romfile=|mdev=/;
 return 'unchecked' if $key !~ /^usb\d+$/;
 return mapping('usb', $mapping) if $mapping;
 my $device = main_option($value, 'host') =~ s/0x//gr;
 return if lc $device eq 'spice';
 # A port says nothing about the device that the guest expects.
 return $device =~ /:/ ? found(has_usb_device($device), $device) : 'unchecked';
}

my @needs;
for my $folder (map { ("nodes/$_/qemu-server", "nodes/$_/lxc") } names_in('nodes')) {
 for my $guest (map { /^(\d+)\.conf$/ } names_in($folder)) {
  # Pending changes take effect at the next start, which a failover is. Snapshots do not count.
  my (%current, %pending);
  my $settings = \%current;
  for (lines_of("$folder/$guest.conf")) {
   if (/^\[/) { $settings = /^\[(pve:)?pending\]/i ? \%pending : {} }
   elsif (/^([a-z][\w.-]*)\s*[:=]\s*(.*?)\s*$/) { push @{ $settings->{$1} }, $2 }
  }
  delete @current{ map { split /[,;!\s]+/ } @{ delete $pending{delete} || [] } };
  %current = (%current, %pending);
  for my $key (keys %current) {
   push @needs, map { "$guest $key $_\n" } map { needs($key, $_) } @{ $current{$key} };
  }
 }
}
print sort @needs;
