# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: zfs-replicas.pl ROOT NODE
#
# Prints the guest volumes of each ZFS storage with their replication snapshots, and this node's
# role for each guest meanwhile. core/parse/zfs.h describes the output.
use strict;
my ($root, $node) = @ARGV;
my ($pve, $kstat) = ("$root/etc/pve", "$root/proc/spl/kstat/zfs");
my ($dataset_count, $snapshot_count) = (0, 0);
my (%pools, %saved_guids);

sub text_of { my ($path) = @_; open my $file, '<', $path or return ''; local $/; return scalar <$file> }
sub names_in { my ($path) = @_; opendir my $folder, $path or return; return readdir $folder }
sub print_row { print join("\t", @_), "\n" }
sub is_reported { my ($name, $guid) = @_; return $name =~ /^__replicate_\d/ || $saved_guids{$guid} }
sub has_suspended_pool { return grep { text_of("$kstat/$_/state") =~ /SUSPENDED/ } names_in($kstat) }

# Returns the lines of output, and sets $?. zfs can block forever while a pool is suspended.
sub zfs {
 die "a pool is suspended\n" if has_suspended_pool();
 open my $output, '-|', 'zfs', @_ or die "zfs: $!\n";
 chomp(my @lines = <$output>);
 close $output;
 return @lines;
}

# Output in another format must not be taken for an empty pool.
sub zfs_list {
    my @lines = zfs('list', '-Hp', @_);
    exit 1 if $?;
    die "zfs list printed other columns than requested\n" if grep { tr/\t// != 1 } @lines;
    return @lines;
}

# A migration hands over the job's state before the guest, so the guests are read first. Loading a
# JSON parser would cost more than the rest of this program.
sub guest_roles {
 my %owners = text_of("$pve/.vmlist") =~ /"(\d+)":\s*\{[^{}]*"node":\s*"([^"]*)"/g;
 my $state = text_of("$root/var/lib/pve-manager/pve-replication-state.json");
 $state =~ s/"error":\s*"(?:[^"\\]+|\\.)*"//g;
 my (undef, %jobs) = split /"(\d+)":/, $state;
 my %roles = map { /^(\d+)\.pid$/ ? ($1, 'moving') : () } names_in("$root/var/run/qemu-server");
 for my $guest (grep { $owners{$_} eq $node } keys %owners) {
  $roles{$guest} = 'owner';
  $roles{$guest} = 'migrated' if $jobs{$guest} =~ /"last_node":\s*"(?!\Q$node\E")/;
  $roles{$guest} = 'unsynced' if $jobs{$guest} !~ /"last_sync":\s*"?[1-9]/;
 }
 return %roles;
}

# Maps each dataset to its snapshots from the first replicated or saved one on. Since OpenZFS 2.2,
# these columns are listed without loading each snapshot's properties.
sub recent_snapshots {
 my ($storage) = @_;
 my %snapshots;
 for (zfs_list('-t', 'snapshot', '-o', 'name,guid', '-s', 'createtxg', '-d', 2, $storage)) {
  ++$snapshot_count;
  my ($dataset, $name, $guid) = split /[\@\t]/;
  next if !$snapshots{$dataset} && !is_reported($name, $guid);
  push @{ $snapshots{$dataset} }, { path => "$dataset\@$name", name => $name, guid => $guid };
 }
 return %snapshots;
}

# "written" counts from the previous snapshot, so the later snapshots are added. A snapshot that was
# destroyed meanwhile makes the sum unknown.
sub print_snapshots {
 my ($sum, $written, @snapshots) = @_;
 for my $snapshot (reverse @snapshots) {
  print_row('snapshot', @$snapshot{qw(name guid)}, $sum // '-') if is_reported(@$snapshot{qw(name guid)});
  my $bytes = $written->{ $snapshot->{path} };
  $sum = defined $sum && defined $bytes ? $sum + $bytes : undef;
 }
}

# A copy that is still being received has no snapshot; see zfs-saved-writes.sh.
sub print_saved_copies {
 my ($folder) = @_;
 for (zfs_list('-t', 'snapshot', '-o', 'name,referenced', '-d', 2, $folder)) {
  print_row('saved', $2, $1) if /^(.*)\@binome-saved\t(\d+)$/;
 }
 for (zfs_list('-t', 'snapshot', '-o', 'name,guid', '-d', 2, $folder)) {
  $saved_guids{$1} = 1 if /\@binome-saved\t(\d+)$/;
 }
}

sub print_storage {
 my ($storage) = @_;
 my ($pool) = split m{/}, $storage;
 return print_row('unavailable', $storage) if !-d "$kstat/$pool" || has_suspended_pool();
 my $datasets = $pools{$pool}
  //= { map { split /\t/ } zfs_list('-t', 'filesystem,volume', '-o', 'name,written', '-r', $pool) };
 print_row('storage', $storage);
 print_saved_copies("$storage/binome-saved") if exists $datasets->{"$storage/binome-saved"};
 my @volumes = sort grep { m{^\Q$storage\E/(?:vm|subvol|base|basevol)-\d+-[^/]+$} } keys %$datasets;
 return if !@volumes;
 my %snapshots = recent_snapshots($storage);
 my @later = map { $_->{path} } map { @$_[1 .. $#$_] } values %snapshots;
 $dataset_count += @later;
 my %written;
 while (my @batch = splice @later, 0, 1000) {
  %written = (%written, map { split /\t/ } zfs('get', '-Hp', '-o', 'name,value', 'written', sort @batch));
 }
 for my $volume (@volumes) {
  print_row('volume', $volume);
  print_snapshots($datasets->{$volume}, \%written, @{ $snapshots{$volume} || [] });
 }
}

sub storage_datasets {
 my @sections = grep { /^zfspool:/ } split /^(?=\w+:)/m, text_of("$pve/storage.cfg");
 my %datasets = map { /^\s+pool\s+([A-Za-z].*?)\s*$/m ? ($1, 1) : () } @sections;
 return sort keys %datasets;
}

print_row('volumes', 0 + qx(date +%s));
# A node outside the cluster does not know the jobs.
if (text_of("$pve/replication.cfg") =~ /^local:/m || text_of("$pve/.members") !~ /"cluster"/) {
 my %before = guest_roles();
 print_storage($_) for storage_datasets();
 my %after = guest_roles();
 my %guests = (%before, %after);
 print_row('guest', $_, $before{$_} eq $after{$_} ? $after{$_} : 'moving') for sort keys %guests;
}
$dataset_count += keys %$_ for values %pools;
print_row('listed', $dataset_count, $snapshot_count);
