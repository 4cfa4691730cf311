# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: zfs-replicas.pl ROOT NODE
#
# Prints replication snapshots. Listing them is slow, so it happens in two cases only. While a node
# is offline and cannot report its jobs, all are printed. Otherwise, only those of this node's guests
# that it has never replicated: such a snapshot was received before a failover.
use strict;
my ($root, $node) = @ARGV;
my $pve = "$root/etc/pve";

sub text_of { my ($path) = @_; open my $file, '<', $path or return ''; return join '', <$file> }

# Maps each such guest to the time of its last attempt, which names that attempt's own snapshot.
sub never_replicated {
 my @guests = grep { -e "$pve/nodes/$node/qemu-server/$_.conf" || -e "$pve/nodes/$node/lxc/$_.conf" }
  text_of("$pve/replication.cfg") =~ /^local:\s*(\d+)-/mg;
 return if !@guests;
 require JSON::PP;
 my $state = JSON::PP::decode_json(text_of("$root/var/lib/pve-manager/pve-replication-state.json") || '{}');
 my %attempts;
 for my $guest (@guests) {
  my @jobs = values %{ $state->{$guest} || {} };
  $attempts{$guest} = $jobs[0]{last_try} || 0 if !grep { $_->{last_sync} } @jobs;
 }
 return %attempts;
}

sub snapshots {
 my @names = qx(zfs list -H -t snapshot -o name);
 exit 1 if $?;
 return grep { /\@__replicate_/ } @names;
}

if (text_of("$pve/.members") =~ /"online": *0/) {
 print snapshots();
} elsif (my %attempts = never_replicated()) {
 my @names = snapshots();
 # A first run may have started or ended meanwhile.
 %attempts = never_replicated();
 print grep { /\@__replicate_(\d+)-\d+_(\d+)__/ && exists $attempts{$1} && $attempts{$1} != $2 } @names;
}
