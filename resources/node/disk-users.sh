#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# diskUsers PROC DEVICE... prints "reads|writes DEVICE NAME[PID]" for each process that holds one of the
# devices open. PROC is the mount point of procfs. Only root sees the processes of other accounts.
#
# Devices are compared by number, because libvirt and containers give a guest its own /dev. A process
# must still hold the device a second later, as udev and LVM open every disk briefly.
diskUsers() {
  # shellcheck disable=SC2016
  timeout 12 perl -e 'chdir shift or exit 1;
    sub identity { my @stat = stat shift or return ""; -b _ ? $stat[6] : "@stat[0, 1]" }
    my %devices = map { identity($_) => $_ } grep { -e } @ARGV;
    sub device { readlink($_[0]) =~ m{\bdev/} && $devices{identity($_[0])} }
    my @handles = grep { device($_) } glob "[0-9]*/fd/*";
    sleep 1 if @handles;
    my %printed;
    for my $handle (@handles) {
      my $device = device($handle) or next;
      my ($pid) = $handle =~ /(\d+)/;
      open my $status, "<", "$pid/status" or next;
      my ($name) = <$status> =~ /\t(.*)/;
      next if $name =~ /udev|^(multipathd|smartd|mdmon)$/;
      my $mode = (lstat $handle)[2] & 0200 ? "writes" : "reads";
      print "$mode $device $name\[$pid]\n" unless $printed{"$mode $device $pid"}++;
    }' "$@"
}
