// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/nodereader.h"

namespace Core
{
namespace
{
// Each Proxmox VE and each Debian has Perl, and there a question costs one process, and none where
// its files say that the last answer still stands: see Traces. A file of the kernel's memory costs
// none either. Modules of Perl may be missing.
constexpr auto reader = R"(my ($nonce, $marker, $holds, @questions) = @ARGV;
my ($input, $held, $child, $ended, $now, $owed, $free) = ('', '', 0, 0, 0, 0, 0);
my (@last, @told, @calm, @until);
open my $from, '<&', \*STDIN; # 0, 1 and 2 are what a question is given
open my $to, '>&', \*STDOUT;
open STDIN, '<', '/dev/null';
$SIG{PIPE} = 'IGNORE';
END { kill 'TERM', -$child if $child }

sub put {
 my $text = $held . $_[0];
 $held = '';
 while (length $text) { substr($text, 0, syswrite($to, $text) || exit, '') }
}
sub hear {
 my $more;
 unless (sysread($from, $more, 4096)) {
  exit unless $child; # else it stays as long as that does: nobody may start a second one
  $ended = 1;
  kill 'TERM', -$child;
  return;
 }
 put("!\n") for 1 .. ($more =~ tr/!//d);
 $input .= $more;
}
# What is touched behind the fork is copied: the child does next to nothing.
sub begin {
 my ($id, $script, $out, $err) = @_;
 my $plain = qr/[\w.\/-]+|'[^']*'/;
 my @words = ('sh', '-c', $script, "$marker$id");
 @words = map { s/^'|'$//g; $_ } $1 =~ /$plain/g if $script =~ /^exec ($plain(?: $plain)*)$/;
 $ENV{BINOME} = "$marker$id";
 $ENV{BINOME_NOW} = time;
 $SIG{PIPE} = 'DEFAULT';
 open STDOUT, '>&', $out;
 open STDERR, '>&', $err;
 pipe(my $gone, my $here) or exit;
 $child = fork;
 if (defined $child && !$child) {
  setpgrp;
  exec { $words[0] } @words;
  syswrite STDERR, "$words[0]: $!\n";
  exit 127;
 }
 close $here;
 sysread($gone, my $nothing, 1); # until it is another program: each page touched before is copied
 $SIG{PIPE} = 'IGNORE';
 open STDOUT, '>', '/dev/null';
 open STDERR, '>', '/dev/null';
 defined $child or exit;
}
sub run {
 my ($seconds, $cap, $id, $script) = @_;
 my ($output, $errors, $late) = ('', '', 0);
 pipe(my $out, my $toOut) && pipe(my $err, my $toErr) or exit;
 begin($id, $script, $toOut, $toErr);
 close $toOut;
 close $toErr;
 local $SIG{ALRM} = sub { kill $late++ ? 'KILL' : 'TERM', -$child; alarm 1 };
 alarm $seconds;
 my ($status, $gone) = (0, 0);
 while ($out || $err) {
  my $ready = '';
  vec($ready, fileno $_, 1) = 1 for grep { $_ } $ended ? () : $from, $out, $err;
  my $any = select($ready, undef, undef, $late ? 0.1 : undef);
  last if $late && ($gone = waitpid($child, 1) > 0); # what it left behind may hold the pipe
  next if $any < 1;
  hear() if !$ended && vec($ready, fileno $from, 1);
  $out && vec($ready, fileno $out, 1) && !sysread($out, $output, 65536, length $output) and undef $out;
  $err && vec($ready, fileno $err, 1) && !sysread($err, $errors, 65536, length $errors) and undef $err;
  substr($errors, 0, -4096, '') if length $errors > 4096;
  last if length $output > $cap;
 }
 kill 'KILL', -$child if length $output > $cap;
 until ($gone) { $gone = waitpid($child, 0) > 0 }
 $status = $? & 127 ? 128 + ($? & 127) : $? >> 8;
 alarm 0;
 $child = 0;
 ($late ? ($late > 1 ? 137 : 124) : $status, $output, $errors);
}
sub look {
 open my $file, '<', $_[0] or return (1, '', "$_[0]: $!\n");
 my $text = '';
 1 while sysread($file, $text, 65536, length $text);
 (0, $text, '');
}
my ($failed, $machine) = look('/etc/machine-id');
$machine = '' unless $machine =~ s/^(\w+)\s*$/$1/;
# The kernel tells of files that change, by its own numbers, since modules of Perl may be missing.
# Where it does not, and on other machines, they are looked at three times a second.
my ($heard, $seen, $look, %traced, %ends) = (0, 0, 0);
my ($begin, $watch) = map { /^x86_64/ ? (294, 254) : /^i\d86/ ? (332, 292) : /^aarch64/ ? (26, 27) : () }
 eval { require Config; $Config::Config{archname} } || '';
my ($notes, $kernel, $links, %watched, %stirred, %isPidWatch, %folders);
my $pidEvents = 0;
# A user may have 128 of these, all programs together: none where no question has traces.
my $network = '/sys/class/net';
my $traced = grep { length && $_ ne $network } map { $questions[9 * $_ + 6] } 0 .. @questions / 9 - 1;
my $blind = !$begin || !$traced || !open $notes, '<&=', syscall($begin, 0x80800);
undef $notes if $blind;
sub logged { # its own log, from now on; before 3.5 it let nobody read that
 my ($path) = @_;
 if ($notes && !$watched{$path}++) {
  sysopen $kernel, $path, 0x800 and sysseek $kernel, 0, 2;
  undef $kernel unless $kernel && (sysread($kernel, my $line, 8192) || $! == 11);
 }
 $kernel ? ($stirred{kernel} || 0) . "\n" : '';
}
sub linked { # of each interface and address that comes, goes or changes
 defined $links
  or socket($links, 16, 0x803, 0) && bind($links, pack 'S2 L2', 16, 0, 0, 0x111)
  or $links = 0;
 $links ? ($stirred{links} || 0) . "\n" : '';
}
sub stirred { # how often it told of this one; else its size and second
 my ($path, $inode, @else) = @_;
 my $known = $watched{$path} ||= [0, -1];
 if ($notes && $known->[0] != $inode) { # a log was turned over
  @$known = ($inode, syscall($watch, fileno $notes, $path, -d _ ? 0xfc0 : 0xfc6));
  $blind = 1 if $known->[1] < 0 && $! != 2; # else it went just now
 }
 "@$known " . ($known->[1] < 0 ? "@else" : ($stirred{$known->[1]} || 0) + ($stirred{-1} || 0));
}
sub notice {
 my $read;
 while ($kernel && ($read = sysread($kernel, my $line, 8192))) {
  ++$heard, ++$stirred{kernel} if $line =~ /drbd|d-con/;
 }
 ++$heard, ++$stirred{kernel} if $kernel && !defined $read && $! == 32; # lines are gone that nobody read
 ++$heard, ++$stirred{links} while $links && (sysread($links, my $one, 65536) || $! == 105); # or lost
 return unless $notes && sysread($notes, my $text, 1 << 20); # all that it keeps
 ++$heard;
 while (length $text) {
  my ($which, $what, $name) = unpack 'i I x4 I', $text; # -1: it could not keep all
  ++$stirred{$which};
  ++$pidEvents if $isPidWatch{$which};
  # A file is gone, and the next one may have its inode: each is watched anew, if it is not yet.
  if ($what & 0xc000) { $_->[0] = 0 for grep { ref } values %watched }
  substr($text, 0, 16 + $name, '');
 }
}
open my $uptime, '<', '/proc/uptime';
sub wake { # after each wait: the time in hundredths of a second, and what was told meanwhile
 my $text = '';
 $uptime && sysseek($uptime, 0, 0) && sysread($uptime, $text, 64);
 $now = $text =~ /^(\d+)\.(\d\d)/ ? 100 * $1 + $2 : 100 * time;
 notice();
}
wake();
my $booted = time - $now / 100;
sub lives { # by its folder in /proc; since 5.3 the kernel tells of the end of a process
 my ($process, $often) = @_;
 return '' unless -d $process;
 open $ends{$process}, '<&=', $1 if !exists $ends{$process} && -d "$process/task"
  && syscall(434, $process =~ /(\d+)$/ ? 0 + $1 : 0, 0) =~ /^(\d+)/;
 return $ends{$process} ? "runs\n" : '' if exists $ends{$process};
 $often ? "lives\n" : "lived\n";
}
# A folder may hold hundreds of pid files. Where the kernel reports every change to them and the end
# of each process, they are read again only after such an event.
sub listing {
 my ($path, $events) = ($_[0], "$_[1] $pidEvents");
 return $folders{$path}[1] if $folders{$path} && $folders{$path}[0] eq $events && !$blind;
 opendir my $folder, $path or return '';
 my $text = join '', map { /\.pid$/ ? trace("$path/$_", 1) : "$_\n" } sort readdir $folder;
 $folders{$path} = $text =~ /^runs$/m && $text !~ /^lives$/m ? [$events, $text] : undef;
 $text;
}
sub trace { # of a folder the names, of a pid file also whether that process lives
 my ($path, $often) = @_;
 return linked() if $path eq $network;
 my @at = stat $path or return '';
 return logged($path) unless -f _ || -d _;
 my $trace = "$path " . stirred($path, @at[1, 7, 9]) . "\n";
 if (-d $path) {
  $trace .= listing($path, $trace);
 } elsif ($path =~ m{^(.*?)(?:/var)?/run/.*\.pid$}) {
  my $proc = "$1/proc";
  $isPidWatch{$watched{$path}[1]} = 1;
  my (undef, $pid) = look($path);
  $trace .= lives("$proc/$1", $often) if $pid =~ /^(\d+)/;
 }
 $trace;
}
# The kernel tells of what is there, and not of a file that is yet to come. A log that nobody wrote to
# since the machine has started gives way to what follows it.
sub traced {
 my ($traces) = @_;
 my ($told, $when, $until) = @{$traced{$traces} || ['', -1, 0]};
 return $told if $when == $heard && $now < $until;
 my @choices = split /\n\n/, $traces;
 for ($told = ''; @choices && !length $told;) {
  my @files = split /\n/, shift @choices;
  s/%m/$machine/g for @files;
  next if @choices && !grep { my @at = stat; @at && (!-f _ || $at[9] > $booted) } @files;
  $told = join '', map { trace($_) } @files;
 }
 # What moved just now may be gone in a moment, as when a log is turned over.
 my $holds = $blind || $told =~ /^lives/m ? 0 : $when == $heard ? 200 : 20;
 $traced{$traces} = [$told, $heard, $now + $holds];
 $told;
}
sub stands {
 my ($i, $traces) = @_;
 my $told = traced($traces);
 if (!defined $told[$i] || $told[$i] ne $told) {
  $told[$i] = $told;
  $calm[$i] = $now + ($blind ? 200 : 50); # who writes that it begins may not have done it yet
  $until[$i] = 0;
 }
 length $told && $now < ($until[$i] || 0);
}
sub same {
 my ($i, $status, $took) = @_;
 $held .= "$i $status $took =\n";
 put('') if !$holds || $took > 50;
}
sub ask {
 my ($i, $really) = @_;
 my ($seconds, $cap, $id, $file, $script, $good, $traces, $underWay, $whole)
  = @questions[9 * $i .. 9 * $i + 8];
 if (length $traces && stands($i, $traces) && !$really) {
  same($i, 0, 0);
  return 0;
 }
 $until[$i] = 0;
 my $begun = $now;
 my ($status, $output, $errors)
     = length $file ? look($file) : run($seconds, $cap, $id, $script);
 wake();
 my $took = $now - $begun;
 owe() if length $traces && !length $file;
 $errors = '' unless $status;
 if (length $output > $cap) {
  undef $last[$i];
  put("$i 0 $took !\n");
  return 0;
 }
 $good *= 3 if length $whole && $told[$i] =~ /$whole/;
 $until[$i] = $begun + 100 * $good
  if length $traces && !$status && $begun > $calm[$i] && !(length $underWay && $output =~ /$underWay/);
 my $answer = length($output) . ' ' . length($errors) . "\n$output$errors\n";
 if (defined $last[$i] && $last[$i] eq "$status $answer") {
  same($i, $status, $took);
 } else {
  $last[$i] = "$status $answer";
  put("$i $status $took $answer");
 }
 $status;
}
sub moved { # the questions whose traces did; each is named once until it is asked
 my (%now, @moved);
 for my $i (grep { defined $told[$_] } 0 .. $#told) {
  my $traces = $questions[9 * $i + 6];
  $now{$traces} = traced($traces) unless exists $now{$traces};
  next if $now{$traces} eq $told[$i];
  undef $told[$i];
  push @moved, $i;
 }
 @moved;
}
# What moves is told at once. The more was asked for that, the longer it rests behind an answer, up to
# the pace at which it is asked anyway: a log that never rests costs no more than that.
sub owe {
 $owed = ($owed > $now ? $owed : $now) + 40;
 $owed = $now + 1400 if $owed > $now + 1400; # two seconds of rest, however much was asked
 $free = $now + (($owed - $now) / 100) ** 2;
}
sub rest { # until there is something to hear
 while (1) {
  my $waits = grep { defined } @told;
  if ($waits && $now >= $free && ($seen != $heard || $now >= $look)) {
   my @moved = moved();
   put(join '', map { "~$_\n" } @moved) if @moved;
   $free = $now + 5 if $seen != $heard; # not at each word of a file
   $look = $now + ($blind && $traced || grep({ defined($_) && /^lives/m } @told) ? 30 : 300);
   $seen = $heard;
   next;
  }
  my ($until, $ready) = ($now < $free ? $free : $look, '');
  vec($ready, fileno $_, 1) = 1
   for $from, $waits && $now >= $free ? grep { $_ } $notes, $kernel, $links, values %ends : ();
  my $any = select($ready, undef, undef, $waits ? ($until - $now) / 100 : undef);
  wake();
  for (grep { $any > 0 && $ends{$_} && vec($ready, fileno $ends{$_}, 1) } keys %ends) {
   $ends{$_} = 0;
   ++$pidEvents;
   ++$heard;
  }
  return if $any > 0 && vec($ready, fileno $from, 1);
 }
}
put("$nonce 1 ok\n");
while (1) {
 rest(), hear() until $input =~ s/^ ?(\+?)(.*)\n//;
 my $really = $1;
 for my $i (split ' ', $2) { last if ask($i, $really) =~ /^(124|137|143)$/ }
 put('');
}
)";

} // namespace

const char *nodeReader()
{
    return reader;
}
} // namespace Core
