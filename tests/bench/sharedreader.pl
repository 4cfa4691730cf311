#!/usr/bin/perl
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Replaces the node reader on a training machine that many profiles share, so that one host can simulate 150 machines.
# It speaks the same protocol and reads files at each request, but all connections share the output of a command.
use strict;
use warnings;

my $SHARED_SECONDS = 10;
my $WORDS_PER_PROBE = 10;

my (undef, undef, $nonce, undef, undef, @probes) = @ARGV;

sub read_file {
    open my $file, '<', $_[0] or return;
    local $/;
    return scalar <$file>;
}

# Returns the exit status and the output.
sub shared_output {
    my ($id, $script) = @_;
    my $path = "$ENV{HOME}/.shared-$id";
    $path .= "-$nonce" if $id =~ /^binome\./;    # discovery and the clock belong to one connection
    my $is_current = sub { time - ((stat $path)[9] // 0) < $SHARED_SECONDS };
    if (!$is_current->()) {
        open my $lock, '>', "$path.lock" or die "$path.lock: $!";
        flock $lock, 2;
        system 'sh', '-c', 'sh -c "$1" </dev/null >"$2.new" 2>/dev/null; printf %03d $? >>"$2.new"; mv "$2.new" "$2"',
            'sh', $script, $path
            unless $is_current->();
    }
    my $text = read_file($path);
    return (0 + substr($text, -3), substr($text, 0, -3));
}

my %last;

sub answer {
    my ($index) = @_;
    my ($id, $file, $script) = @probes[map { $WORDS_PER_PROBE * $index + $_ } 2 .. 4];
    my ($status, $output) = length $file && -e $file ? (0, read_file($file)) : shared_output($id, $script);
    return "$index $status 0 =\n" if ($last{$index} // '') eq "$status $output";
    $last{$index} = "$status $output";
    return "$index $status 0 " . length($output) . " 0\n$output\n";
}

syswrite STDOUT, "$nonce 1 ok\n";
while (my $request = <STDIN>) {
    my $pings = $request =~ tr/!//;
    syswrite STDOUT, "!\n" x $pings . join '', map { answer($_) } $request =~ /\d+/g;
}
