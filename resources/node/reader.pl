# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The reader: runs probes on a machine when the console requests them, and reports changes to their traces.
# core/collect/probescript.h describes the protocol. The console sends traces.pl and this file as one
# `perl -e` program, without indentation and comment lines.
#
# Arguments: NONCE MARKER MAY_HOLD, then @PROBE_FIELDS for each probe.
# It must run on Perl 5.10.1 (RHEL 6) with only the strict and warnings modules.
# Times are centiseconds since boot, unless a name says otherwise.
package main;
use strict;
use warnings;

my @PROBE_FIELDS = qw(timeout_seconds output_cap id file script cache_seconds traces busy_pattern
    complete_pattern complete_factor);

# The console sends a line at least every 15 seconds.
my $CONSOLE_TIMEOUT = 4500;
# The console is told at once that an output is unchanged if the probe took longer than this.
my $LONGEST_HELD_PROBE = 50;
# A daemon may log a change before it completes it, so output is not cached this soon after a change.
my ($SETTLE_WITH_EVENTS, $SETTLE_WITHOUT_EVENTS) = (50, 200);
# Each request checks the traces of its probes too, so a quiet machine needs few other checks.
my ($QUIET_INTERVAL, $CHECK_INTERVAL, $POLLING_INTERVAL, $PAUSE_AFTER_EVENT) = (1500, 300, 30, 5);
# See throttle_reports(). The largest debt results in a pause of two seconds.
my ($DEBT_PER_COMMAND, $LARGEST_DEBT) = (40, 1400);
my $KILLED_CHILD_INTERVAL = 10;
my ($READ_SIZE, $ERRORS_CAP) = (65536, 4096);

# The exit statuses of timeout(1) and the shell.
my ($STATUS_TIMED_OUT, $STATUS_NOT_FOUND, $STATUS_SIGNAL_BASE) = (124, 127, 128);
my ($STATUS_KILLED, $STATUS_TERMINATED) = (137, 143);

# Linux constants. The modules that define them are missing from a minimal Perl.
my ($EAGAIN, $F_SETFL, $O_NONBLOCK, $SEEK_SET, $WNOHANG, $SIGNAL_MASK) = (11, 4, 0x800, 0, 1, 127);

my ($nonce, $marker, $may_hold, @probe_words) = @ARGV;

# Each probe has @PROBE_FIELDS and:
#   index         its number in the protocol
#   last_reply    its last status and output
#   fingerprint   of its traces at the last request; undefined once a change has been reported
#   settled_at    output from before this time is not cached
#   cached_until  last_reply is valid until this time
my @probes;

my ($console_in, $console_out, $console_errors, $console_deadline, $console_is_gone);
my ($incoming, $outgoing, $holds_echo) = ('', '', 0);
my ($uptime_file, $now);
my $child = 0;    # the running probe's process id, which is also its process group
my ($debt_until, $next_report, $next_check, $checked_events) = (0, 0, 0, 0);

END { kill 'TERM', -$child if $child }

# ---- Time

# Unlike the wall clock, the uptime never jumps.
sub uptime {
    my $text = '';
    sysread $uptime_file, $text, 64 if $uptime_file && sysseek $uptime_file, 0, $SEEK_SET;
    return $text =~ /^(\d+)\.(\d\d)/ ? 100 * $1 + $2 : 100 * time;
}

sub catch_up {
    $now = uptime();
    Traces::read_events();
    return;
}

# ---- The console

# Moves the channel to private handles, because probes inherit the standard ones.
sub open_console {
    open $console_in, '<&', \*STDIN or die "stdin: $!\n";
    open $console_out, '>&', \*STDOUT or die "stdout: $!\n";
    open $console_errors, '>&', \*STDERR or die "stderr: $!\n";
    open STDIN, '<', '/dev/null' or die "/dev/null: $!\n";
    fcntl $console_out, $F_SETFL, $O_NONBLOCK;
    $SIG{PIPE} = 'IGNORE';
    $console_deadline = uptime() + $CONSOLE_TIMEOUT;
    return;
}

# The reader outlives a probe that cannot be killed, so that the console does not start a second one.
sub lose_console {
    exit unless $child;
    $console_is_gone = 1;
    kill 'TERM', -$child;
    return;
}

sub read_console {
    sysread $console_in, my $text, $READ_SIZE or return lose_console();
    $console_deadline = uptime() + $CONSOLE_TIMEOUT;
    my $pings = $text =~ tr/!//d;
    $incoming .= $text;
    return unless $pings;
    $outgoing .= "!\n" x $pings;
    # An echo shares a packet with the cached replies to its request, but never waits for a probe.
    $holds_echo = !$child && $text =~ /\d\n\z/;
    send_output() unless $holds_echo;
    return;
}

sub select_bits {
    my @handles = @_;
    my $bits = '';
    vec($bits, fileno $_, 1) = 1 for @handles;
    return $bits;
}

# Waits until a handle is ready, the console sends something, or `limit` has passed. All waiting for input and
# output happens here, so the console's timeout always applies. Returns the bits of the readable handles.
sub wait_for {
    my %wanted = (read => [], read_bits => '', write => [], @_);
    my $limit = $wanted{limit};
    if (!$console_is_gone) {
        my $remaining = $console_deadline - uptime();
        $limit = $remaining if !defined $limit || $remaining < $limit;
        $limit = 0 if $limit < 0;
    }
    my $readable = $wanted{read_bits} | select_bits(@{ $wanted{read} }, $console_is_gone ? () : $console_in);
    my $writable = select_bits(@{ $wanted{write} });
    return '' if select($readable, $writable, undef, defined $limit ? $limit / 100 : undef) < 0;
    return $readable if $console_is_gone;
    if (vec $readable, fileno $console_in, 1) {
        read_console();
    } elsif (uptime() >= $console_deadline) {
        lose_console();
        alarm 1;    # brings the probe's timeout forward, in case it ignores SIGTERM
    }
    return $readable;
}

# Also sends the replies that were held back.
sub send_output {
    my @texts = @_;
    $outgoing .= $_ for @texts;
    $holds_echo = 0;
    while (length $outgoing) {
        if (my $written = syswrite $console_out, $outgoing) {
            substr $outgoing, 0, $written, '';
            next;
        }
        exit if $! != $EAGAIN || $console_is_gone;
        wait_for(write => [$console_out]);
    }
    return;
}

# ---- Running a probe

# A script that only executes one program with literal arguments needs no shell.
sub command_of {
    my ($probe) = @_;
    my $word = qr{[\w./%+-]+|'[^']*'};
    my ($line) = $probe->{script} =~ /^exec ($word(?: $word)*)$/
        or return ('sh', '-c', $probe->{script}, "$marker$probe->{id}");
    return map { /^'(.*)'\z/s ? "$1" : $_ } $line =~ /$word/g;
}

# Each memory page that either process writes between fork and exec is copied. The parent therefore prepares
# everything first, and then waits for the exec, which closes $exec_writer.
sub start_child {
    my ($probe, $output_writer, $errors_writer) = @_;
    my @command = command_of($probe);
    $ENV{BINOME} = "$marker$probe->{id}";
    $ENV{BINOME_NOW} = time;
    pipe my $exec_reader, my $exec_writer or die "pipe: $!\n";
    local $SIG{PIPE} = 'DEFAULT';
    open STDOUT, '>&', $output_writer or die "stdout: $!\n";
    open STDERR, '>&', $errors_writer or die "stderr: $!\n";
    $child = fork;
    if (defined $child && $child == 0) {
        no warnings 'exec';
        setpgrp;
        exec { $command[0] } @command or syswrite STDERR, "$command[0]: $!\n";
        exit $STATUS_NOT_FOUND;
    }
    close $exec_writer;
    sysread $exec_reader, my $nothing, 1;
    open STDOUT, '>', '/dev/null' or exit;
    open STDERR, '>&', $console_errors or exit;
    defined $child or die "cannot start a process\n";
    return;
}

# Appends to $$text. Closes and undefines $$pipe at its end.
sub read_pipe {
    my ($pipe, $text, $readable) = @_;
    return unless $$pipe && vec $readable, fileno $$pipe, 1;
    undef $$pipe unless sysread $$pipe, $$text, $READ_SIZE, length $$text;
    return;
}

# Returns the exit status, the output and the end of the error output.
sub run_command {
    my ($probe) = @_;
    pipe my $output_pipe, my $output_writer or die "pipe: $!\n";
    pipe my $errors_pipe, my $errors_writer or die "pipe: $!\n";
    start_child($probe, $output_writer, $errors_writer);
    close $output_writer;
    close $errors_writer;

    my ($output, $errors, $signals_sent, $has_exited) = ('', '', 0, 0);
    local $SIG{ALRM} = sub {
        kill $signals_sent++ ? 'KILL' : 'TERM', -$child;
        alarm 1;
    };
    alarm $probe->{timeout_seconds};
    while ($output_pipe || $errors_pipe) {
        my @pipes = grep { $_ } $output_pipe, $errors_pipe;
        my $readable = wait_for(read => \@pipes, limit => $signals_sent ? $KILLED_CHILD_INTERVAL : undef);
        # A process that left the group may keep the pipes open.
        $has_exited = $signals_sent && waitpid($child, $WNOHANG) > 0;
        last if $has_exited;
        read_pipe(\$output_pipe, \$output, $readable);
        read_pipe(\$errors_pipe, \$errors, $readable);
        substr $errors, 0, -$ERRORS_CAP, '' if length $errors > $ERRORS_CAP;
        next if length $output <= $probe->{output_cap};
        kill 'KILL', -$child;
        last;
    }
    $has_exited = waitpid($child, 0) > 0 until $has_exited;
    my $signal = $? & $SIGNAL_MASK;
    my $status = $signal ? $STATUS_SIGNAL_BASE + $signal : $? >> 8;
    alarm 0;
    $child = 0;
    $status = $STATUS_TIMED_OUT if $signals_sent == 1;
    $status = $STATUS_KILLED if $signals_sent > 1;
    return ($status, $output, $errors);
}

# Returns the same values as run_command().
sub read_file {
    my ($path) = @_;
    open my $file, '<', $path or return (1, '', "$path: $!\n");
    my $text = '';
    1 while sysread $file, $text, $READ_SIZE, length $text;
    return (0, $text, '');
}

# ---- Reporting changes

# Each reported change makes the console request a command. The pause before the next report grows with the
# square of the recent commands, so a busy log costs no more than polling.
sub throttle_reports {
    $debt_until = $now if $debt_until < $now;
    $debt_until += $DEBT_PER_COMMAND;
    $debt_until = $now + $LARGEST_DEBT if $debt_until > $now + $LARGEST_DEBT;
    $next_report = $now + int((($debt_until - $now) / 100)**2);
    return;
}

sub watched_probes {
    return grep { defined $_->{fingerprint} } @probes;
}

# A probe is reported once, until the console requests it again.
sub report_changes {
    my (%current, @reports);
    for my $probe (watched_probes()) {
        my $fingerprint = $current{ $probe->{traces} } //= Traces::fingerprint($probe->{traces}, $now);
        next if $fingerprint eq $probe->{fingerprint};
        undef $probe->{fingerprint};
        push @reports, "~$probe->{index}\n";
    }
    send_output(@reports) if @reports;
    $next_report = $now + $PAUSE_AFTER_EVENT if $checked_events != Traces::event_count();
    $checked_events = Traces::event_count();
    my $needs_polling = Traces::needs_polling(map { $_->{fingerprint} } watched_probes());
    my $interval = Traces::is_quiet($now) ? $QUIET_INTERVAL : $CHECK_INTERVAL;
    $next_check = $now + ($needs_polling ? $POLLING_INTERVAL : $interval);
    return;
}

sub watch_traces {
    if (!watched_probes()) {
        wait_for();
    } elsif ($now < $next_report) {
        wait_for(limit => $next_report - $now);
    } elsif ($checked_events != Traces::event_count() || $now >= $next_check) {
        return report_changes();
    } else {
        my %sources = (read => [Traces::event_handles()], read_bits => Traces::process_bits());
        Traces::note_exits(wait_for(%sources, limit => $next_check - $now));
    }
    catch_up();
    return;
}

# ---- Answering requests

sub is_cached {
    my ($probe) = @_;
    return 0 unless length $probe->{traces};
    my $fingerprint = Traces::fingerprint($probe->{traces}, $now);
    if (!defined $probe->{fingerprint} || $probe->{fingerprint} ne $fingerprint) {
        $probe->{fingerprint} = $fingerprint;
        $probe->{settled_at} = $now + (Traces::lacks_events() ? $SETTLE_WITHOUT_EVENTS : $SETTLE_WITH_EVENTS);
        $probe->{cached_until} = 0;
    }
    return length $fingerprint && $now < $probe->{cached_until};
}

sub cache_output {
    my ($probe, $started, $output) = @_;
    my ($busy, $complete) = @{$probe}{qw(busy_pattern complete_pattern)};
    return if !length $probe->{traces} || $started <= $probe->{settled_at};
    return if length $busy && $output =~ /$busy/;
    my $factor = length $complete && $probe->{fingerprint} =~ /$complete/ ? $probe->{complete_factor} : 1;
    $probe->{cached_until} = $started + 100 * $factor * $probe->{cache_seconds};
    return;
}

# Holding these replies back saves network packets.
sub reply_unchanged {
    my ($probe, $status, $duration) = @_;
    $outgoing .= "$probe->{index} $status $duration =\n";
    send_output() if !$may_hold || $duration > $LONGEST_HELD_PROBE;
    return;
}

# Returns the probe's exit status.
sub answer {
    my ($probe, $bypass_cache) = @_;
    if (is_cached($probe) && !$bypass_cache) {
        reply_unchanged($probe, 0, 0);
        return 0;
    }
    $probe->{cached_until} = 0;
    send_output() if $holds_echo;
    my $started = $now;
    my $is_file = length $probe->{file};
    my ($status, $output, $errors) = $is_file ? read_file($probe->{file}) : run_command($probe);
    catch_up();
    my $duration = $now - $started;
    throttle_reports() if length $probe->{traces} && !$is_file;
    if (length $output > $probe->{output_cap}) {
        $probe->{last_reply} = '';
        send_output("$probe->{index} 0 $duration !\n");
        return 0;
    }
    if ($status == 0) {
        $errors = '';
        cache_output($probe, $started, $output);
    }
    my $body = length($output) . ' ' . length($errors) . "\n$output$errors\n";
    if ($probe->{last_reply} eq "$status $body") {
        reply_unchanged($probe, $status, $duration);
    } else {
        $probe->{last_reply} = "$status $body";
        send_output("$probe->{index} $status $duration $body");
    }
    return $status;
}

sub answer_request {
    my ($request) = @_;
    my $bypass_cache = $request =~ /\+/;
    for my $index ($request =~ /\d+/g) {
        my $status = answer($probes[$index], $bypass_cache);
        last if $console_is_gone || grep { $status == $_ } $STATUS_TIMED_OUT, $STATUS_KILLED, $STATUS_TERMINATED;
    }
    send_output();
    return;
}

while (my @values = splice @probe_words, 0, scalar @PROBE_FIELDS) {
    my %probe = (index => scalar @probes, last_reply => '', settled_at => 0, cached_until => 0);
    @probe{@PROBE_FIELDS} = @values;
    push @probes, \%probe;
}
open $uptime_file, '<', '/proc/uptime' or undef $uptime_file;
$now = uptime();
open_console();
Traces::start($now, map { $_->{traces} } @probes);
send_output("$nonce 1 ok\n");
until ($console_is_gone) {
    if ($incoming =~ s/^(.*)\n//) {
        answer_request("$1");
    } else {
        watch_traces();
    }
}
