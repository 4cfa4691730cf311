# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: guest-needs.pl ROOT NODE
#
# For each guest of the cluster, prints what its configuration needs on this node besides storage
# volumes and bridges: "GUEST KEY present|missing|optional|shared NAME", or "GUEST KEY unchecked".
# "optional" means that the guest starts although the device is missing. The value of an unchecked
# key is not printed, because it may hold a password.
#
# Also prints what this node offers, as "node NAME VALUE...", and each VM's virtual hardware, as
# "vm GUEST next|current CPUS MACHINE MODEL FLAG...".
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
 die "cannot read $path: $!\n" if $! != $no_such_file;
 return;
}

# The text of one section of a file such as storage.cfg.
sub section {
 my ($path, $name) = @_;
 return join('', lines_of($path)) =~ /^((?:[\w-]+: *)?\Q$name\E[ \t]*\n(?:[ \t#].*\n?)*)/m ? $1 : '';
}

sub option { my ($text, $key) = @_; return $text =~ /(?:^|[,\s])\Q$key\E=([^,\n]+)/ ? $1 : '' }
# The option whose key may be left out.
sub main_option { my ($text, $key) = @_; return option($text, $key) || (grep { !/=/ } split /,/, $text)[0] }
sub replaced { my ($text, $pattern, $new) = @_; $text =~ s/$pattern/$new/g; return $text }
sub unescaped { my ($path) = @_; return replaced($path, qr/\\040/, ' ') }
sub found { my ($exists, $name) = @_; return ($exists ? 'present' : 'missing') . " $name" }

my %mounts = map { my @field = split; (unescaped($field[1]), [@field[0, 2]]) } lines_of("$root/proc/mounts");

# Looking at a file can hang on a network mount, which therefore counts as proof, and on a
# suspended pool.
sub usable {
 my ($path, $test) = @_;
 my $folder = $path;
 $folder =~ s{/?[^/]*$}{} while $folder && !$mounts{$folder};
 my ($source, $type) = @{ $mounts{ $folder || '/' } || [] };
 return 1 if $folder && $type =~ /^(nfs4?|cifs|smb3|ceph|gfs2|ocfs2|autofs|fuse\.(glusterfs|ceph-fuse|sshfs))$/;
 my $pool = replaced($source, qr{/.*}, '');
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

# "shared 1" is only the administrator's claim that every node has this folder.
sub disk_in_shared_folder {
 my ($volume) = @_;
 my ($id, $name) = $volume =~ m{^([^:/]+):(\d+/[^/]+)$} or return;
 my $storage = section('storage.cfg', $id);
 my ($folder) = $storage =~ /^\s+path\s+(.*\S)/m;
 return if !$folder || $storage !~ /^dir:/ || $storage !~ /^\s+shared( 1)?$/m || $name =~ /cloudinit/;
 my $file = "$folder/" . (option($storage, 'images') || 'images') . "/$name";
 return usable($file, sub { !!-e $_[0] }) ? () : found(0, $volume);
}

# The console checks the other volumes by their storage.
sub drive {
 my ($value) = @_;
 my $volume = option($value, 'volume') || main_option($value, 'file');
 return 'unchecked' if $volume eq 'cdrom';
 return stored_file($volume) if $volume =~ m{^[^:/]+:iso/};
 return disk_in_shared_folder($volume) if $volume !~ m{^/};
 return option($value, 'shared') =~ /^(1|on|yes|true)$/ ? path($volume) : ();
}

sub names_in { my ($path) = @_; opendir my $folder, $path or return; return sort grep { !/^\./ } readdir $folder }

sub has_usb_device {
 my ($id, $port) = @_;
 my $devices = "$root/sys/bus/usb/devices";
 return scalar grep {
  replaced(join(':', lines_of("$devices/$_/idVendor"), lines_of("$devices/$_/idProduct")), qr/\n/, '') eq lc $id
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

sub optional { my ($result) = @_; return replaced($result, qr/^missing/, 'optional') }

sub mount_entry {
 my ($value) = @_;
 my ($source, undef, undef, $options) = split ' ', $value;
 my $result = $source =~ m{^/} ? path(unescaped($source)) : '';
 return optional($result) || () if ",$options," =~ /,optional,/;
 # A folder of the same name may hold other data.
 return $source =~ m{^/dev/} || $result =~ /^missing/ ? $result : 'unchecked';
}

# QEMU waits for a USB device to be plugged in.
sub usb_device {
 my ($device) = @_;
 return if lc $device eq 'spice';
 return optional(found(has_usb_device($device), $device)) if $device =~ /:/;
 # The device in a port may not be the one that the guest expects.
 return -e "$root/sys/bus/usb/devices/$device" ? 'unchecked' : "optional $device";
}

my %custom_models;
sub custom_model {
 my ($name) = @_;
 return $custom_models{$name} //= section('virtual-guest/cpu-models.conf', replaced($name, qr/^custom-/, ''));
}

sub needs {
 my ($key, $value) = @_;
 my $mapping = option($value, 'mapping');
 if ($key eq 'cpu' && (my ($model) = main_option($value, 'cputype') =~ /^(custom-.*)/)) {
  return found(custom_model($model), $model);
 }
 return if $harmless{$key} || $key =~ $harmless_numbered;
 return drive($value) if $key =~ /^((ide|sata|scsi|virtio|mp)\d+|rootfs)$/;
 return if $key eq 'vga' && $value !~ /virtio-gl/;
 return if $key eq 'lxc.apparmor.profile' && $value =~ /^(unconfined|generated)$/;
 return if $key =~ /^numa\d+$/ && !option($value, 'hostnodes');
 return if $key eq 'rng0' && $value !~ /hwrng/;
 return stored_file($value, 'executable') if $key eq 'hookscript';
 return map { stored_file(replaced($_, qr/^\w+=/, '')) } split /,/, $value if $key eq 'cicustom';
 return $value eq 'socket' ? () : path($value) if $key =~ /^(serial|parallel)\d+$/;
 return path(main_option($value, 'path')) if $key =~ /^dev\d+$/;
 return mount_entry($value) if $key eq 'lxc.mount.entry';
 return mapping('directory', main_option($value, 'dirid')) if $key =~ /^virtiofs\d+$/;
 return mapping('pci', $mapping) if $key =~ /^hostpci\d+$/ && $mapping && $value !~ /romfile=|mdev=/;
 return 'unchecked' if $key !~ /^usb\d+$/;
 return mapping('usb', $mapping) if $mapping;
 return usb_device(replaced(scalar main_option($value, 'host'), qr/0x/, ''));
}

# Without a version, a Windows VM keeps that of the QEMU that created it, from 9.1 on. An older
# node uses its own version instead, so only an explicit one can prevent a start.
sub machine_version {
 my ($machine) = @_;
 return main_option($machine, 'type') =~ /-(\d+\.\d+)[.\d]*(\+pve\d+)?/ ? "$1$2" : '-';
}

sub virtual_hardware {
 my ($settings) = @_;
 my %value = map { $_ => ($settings->{$_} || [])->[-1] } qw(sockets smp cores cpu kvm machine);
 my $cpus = ($value{sockets} || $value{smp} || 1) * ($value{cores} || 1);
 $cpus = 1 if $cpus !~ /^[1-9]\d{0,8}$/;
 my $model = main_option($value{cpu}, 'cputype') || 'kvm64';
 my $flags = option($value{cpu}, 'flags');
 if ($model =~ /^custom-/) {
  my %custom = custom_model($model) =~ /^[ \t]+(\S+)[ \t]+(\S+)/mg;
  ($model, $flags) = ($custom{'reported-model'} || 'kvm64', "$custom{flags};$flags");
 }
 # An emulated processor needs nothing from the real one.
 ($model, $flags) = ('qemu64', '') if $value{kvm} =~ /^(0|no|off|false)$/;
 return join ' ', $cpus, machine_version($value{machine}), $model, $flags =~ /[^;]+/g;
}

sub text_of { my ($path) = @_; local $/; return join '', lines_of("$root$path") }

sub print_node {
 my $processors = text_of('/proc/cpuinfo');
 my $packages = text_of('/var/lib/dpkg/status');
 my $version_of = sub { $packages =~ /^Package: $_[0]\n(?:.+\n)*?Version: (?:\d+:)?([\d.]+)/m };
 my %machines = map { $_ => 1 } text_of('/usr/share/kvm/machine-versions-x86_64.json') =~ /"version"\s*:\s*"(\d+\.\d+)/g;
 my ($table) = text_of('/usr/share/perl5/PVE/QemuServer/Machine.pm') =~ /\$PVE_MACHINE_VERSION = \{(.*?)^\};/ms;
 my %revisions = $table =~ /'(\d+\.\d+)' => (?:\{\s*highest => )?(\d+)/g;
 print "node @$_\n" for grep { @$_ > 1 }
  [cpus => scalar(() = $processors =~ /^processor\s*:/mg)],
  [flags => $processors =~ /^flags\s*: *(.*)/m],
  [release => $version_of->('pve-manager')],
  [qemu => $version_of->('pve-qemu-kvm')],
  [machines => sort keys %machines],
  [revisions => map { "$_+pve$revisions{$_}" } sort keys %revisions];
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
  my %running = %current;
  delete @current{ map { split /[,;!\s]+/ } @{ delete $pending{delete} || [] } };
  %current = (%current, %pending);
  if ($folder =~ /qemu-server$/) {
   my ($now, $next) = map { virtual_hardware($_) } \%running, \%current;
   push @needs, "vm $guest next $next\n", $now eq $next ? () : "vm $guest current $now\n";
  }
  for my $key (keys %current) {
   push @needs, map { "$guest $key $_\n" } map { needs($key, $_) } @{ $current{$key} };
  }
 }
}
print_node();
print sort @needs;
