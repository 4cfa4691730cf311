# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Change detection for reader.pl. A probe's traces are the files, processes and kernel events that its output
# depends on (Traces in core/provider/provider.h). Their fingerprint is a text that changes whenever they do.
# Times are centiseconds since boot.
package Traces;
use strict;
use warnings;

# Linux constants. The modules that define them are missing from a minimal Perl.
my %INOTIFY_CALLS = (
    x86_64  => { init1 => 294, add_watch => 254 },
    i386    => { init1 => 332, add_watch => 292 },
    aarch64 => { init1 => 26,  add_watch => 27 },
);
my $SYS_PIDFD_OPEN = 434;
my ($ENOENT, $EAGAIN, $EPIPE, $ENOBUFS) = (2, 11, 32, 105);
my ($O_RDONLY, $O_NONBLOCK, $O_CLOEXEC, $SEEK_END) = (0, 0x800, 0x80000, 2);
my ($IN_MODIFY, $IN_ATTRIB, $IN_MOVED_FROM, $IN_MOVED_TO) = (0x2, 0x4, 0x40, 0x80);
my ($IN_CREATE, $IN_DELETE, $IN_DELETE_SELF, $IN_MOVE_SELF) = (0x100, 0x200, 0x400, 0x800);
my ($IN_Q_OVERFLOW, $IN_IGNORED) = (0x4000, 0x8000);
my ($INOTIFY_HEADER_SIZE, $OVERFLOW_WATCH) = (16, -1);
my ($AF_NETLINK, $SOCK_RAW, $NETLINK_ROUTE) = (16, 3, 0);
my ($RTMGRP_LINK, $RTMGRP_IPV4_IFADDR, $RTMGRP_IPV6_IFADDR) = (0x1, 0x10, 0x100);

my $FOLDER_EVENTS = $IN_MOVED_FROM | $IN_MOVED_TO | $IN_CREATE | $IN_DELETE | $IN_DELETE_SELF | $IN_MOVE_SELF;
my $FILE_EVENTS = $FOLDER_EVENTS | $IN_MODIFY | $IN_ATTRIB;
my $NETWORK_TRACE = '/sys/class/net';
my ($KERNEL_RECORD_SIZE, $NETLINK_MESSAGE_SIZE, $INOTIFY_QUEUE_SIZE) = (8192, 65536, 1 << 20);

# How long a fingerprint is reused without an event. A file that just changed may be replaced next, as in a log rotation.
my ($REUSE_AFTER_EVENT, $REUSE_WHEN_IDLE, $REUSE_WHEN_QUIET) = (20, 200, 1500);
my $QUIET_AFTER = 2000;

# The line that a running process adds to a fingerprint depends on how its exit will be noticed.
my ($EXIT_REPORTED, $EXIT_POLLED_OFTEN, $EXIT_POLLED_RARELY) = ("/reported\n", "/polled-often\n", "/polled-rarely\n");

my ($inotify, $inotify_calls, $kernel_log, $kernel_log_tried, $netlink);
my ($has_files, $inotify_failed, $machine_id, $boot_time);
my ($all_events, $kernel_events, $link_events, $process_events) = (0, 0, 0, 0);
my ($last_event_count, $last_event_time) = (-1, 0);
my %watches;         # path => { inode, id }; the id is negative if inotify does not watch the path
my %watch_events;    # watch id => number of events
my %is_pid_watch;    # watch id => true for a pid file
my %pidfds;          # folder in /proc => handle; undefined once the process has exited
my %listings;        # folder => { version, text }
my %fingerprints;    # traces => { text, events, expires }

# The open %pidfds, as bits for select(). There may be hundreds, too many to walk through at each request.
my $pidfd_bits = '';

sub first_word {
    my ($path) = @_;
    open my $file, '<', $path or return '';
    sysread($file, my $text, 64) or return '';
    return $text =~ /^(\w+)/ ? $1 : '';
}

sub open_inotify {
    no warnings 'once';
    my $architecture = eval { require Config; $Config::Config{archname} } || '';
    $architecture =~ s/-.*//;
    $architecture =~ s/^i\d86$/i386/;
    $inotify_calls = $INOTIFY_CALLS{$architecture} or return;
    my $descriptor = syscall $inotify_calls->{init1}, $O_CLOEXEC | $O_NONBLOCK;
    return if $descriptor < 0;
    open my $handle, '<&=', $descriptor or return;
    return $handle;
}

# A user has only 128 inotify instances, so a channel without file traces opens none.
sub start {
    my ($now, @all_traces) = @_;
    $boot_time = time - $now / 100;
    $machine_id = first_word('/etc/machine-id');
    $has_files = grep { length $_ && $_ ne $NETWORK_TRACE } @all_traces;
    $inotify = open_inotify() if $has_files;
    $inotify_failed = !$inotify;
    return;
}

sub event_count { return $all_events }
sub lacks_events { return $inotify_failed }
sub event_handles { return grep { $_ } $inotify, $kernel_log, $netlink }
sub process_bits { return $pidfd_bits }

# True if no event has been noticed for a while.
sub is_quiet {
    my ($now) = @_;
    ($last_event_count, $last_event_time) = ($all_events, $now) if $last_event_count != $all_events;
    return $now - $last_event_time > $QUIET_AFTER;
}

sub has_polled_process {
    my ($fingerprint) = @_;
    return index($fingerprint, $EXIT_POLLED_OFTEN) >= 0;
}

sub needs_polling {
    my @fingerprints = @_;
    return 1 if $inotify_failed && $has_files;
    return scalar grep { has_polled_process($_) } @fingerprints;
}

sub read_kernel_events {
    my ($events, $size) = (0);
    while ($size = sysread($kernel_log, my $record, $KERNEL_RECORD_SIZE)) {
        ++$events if $record =~ /drbd|d-con/;
    }
    ++$events if !defined $size && $! == $EPIPE;    # unread records were overwritten
    $kernel_events += $events;
    $all_events += $events;
    return;
}

sub read_link_events {
    while (1) {
        my $size = sysread($netlink, my $message, $NETLINK_MESSAGE_SIZE);
        my $lost_messages = !defined $size && $! == $ENOBUFS;
        return if !$size && !$lost_messages;
        ++$link_events;
        ++$all_events;
    }
}

sub read_file_events {
    sysread($inotify, my $queue, $INOTIFY_QUEUE_SIZE) or return;
    ++$all_events;
    while (length $queue) {
        my ($id, $mask, $name_size) = unpack 'i I x4 I', $queue;
        substr $queue, 0, $INOTIFY_HEADER_SIZE + $name_size, '';
        # Pacemaker's tools set the mode of its log whenever an agent runs them. file_version() sees a real change.
        ++$watch_events{$id} if $mask != $IN_ATTRIB;
        ++$process_events if $is_pid_watch{$id};
        next unless $mask & ($IN_IGNORED | $IN_Q_OVERFLOW);
        # A new file may get the inode of a deleted one, so every watch is renewed.
        $_->{inode} = 0 for values %watches;
    }
    return;
}

sub read_events {
    read_kernel_events() if $kernel_log;
    read_link_events() if $netlink;
    read_file_events() if $inotify;
    return;
}

# $readable is the result of select().
sub note_exits {
    my ($readable) = @_;
    return unless ($readable & $pidfd_bits) =~ /[^\0]/;
    for my $pidfd (values %pidfds) {
        next unless $pidfd && vec $readable, fileno $pidfd, 1;
        vec($pidfd_bits, fileno $pidfd, 1) = 0;
        undef $pidfd;
        ++$process_events;
        ++$all_events;
    }
    return;
}

# /dev/kmsg is readable since Linux 3.5.
sub open_kernel_log {
    my ($path) = @_;
    sysopen my $log, $path, $O_RDONLY | $O_NONBLOCK or return;
    sysseek $log, 0, $SEEK_END;
    my $size = sysread($log, my $record, $KERNEL_RECORD_SIZE);
    return $size || $! == $EAGAIN ? $log : undef;
}

sub kernel_log_state {
    my ($path) = @_;
    $kernel_log = open_kernel_log($path) if $inotify && !$kernel_log_tried++;
    return $kernel_log ? "$kernel_events\n" : '';
}

sub open_netlink {
    my $groups = $RTMGRP_LINK | $RTMGRP_IPV4_IFADDR | $RTMGRP_IPV6_IFADDR;
    socket my $socket, $AF_NETLINK, $SOCK_RAW | $O_NONBLOCK, $NETLINK_ROUTE or return 0;
    bind $socket, pack 'S2 L2', $AF_NETLINK, 0, 0, $groups or return 0;
    return $socket;
}

sub network_state {
    $netlink //= open_netlink();
    return $netlink ? "$link_events\n" : '';
}

# A file's attributes, with the number of inotify events or, without inotify, its size.
sub file_version {
    my ($path, $is_folder, @status) = @_;
    my ($inode, $mode, $owner, $group, $size, $modified) = @status[1, 2, 4, 5, 7, 9];
    my $watch = $watches{$path} //= { inode => 0, id => -1 };
    if ($inotify && $watch->{inode} != $inode) {
        my $mask = $is_folder ? $FOLDER_EVENTS : $FILE_EVENTS;
        $watch->{inode} = $inode;
        $watch->{id} = syscall $inotify_calls->{add_watch}, fileno $inotify, $path, $mask;
        $inotify_failed = 1 if $watch->{id} < 0 && $! != $ENOENT;
    }
    return "$inode $mode $size $modified" if $watch->{id} < 0;
    my $events = ($watch_events{ $watch->{id} } // 0) + ($watch_events{$OVERFLOW_WATCH} // 0);
    my $attributes = $is_folder ? '' : " $mode $owner $group $modified";
    return "$inode watch $watch->{id} $events$attributes";
}

# pidfd_open exists since Linux 5.3. The simulated processes of the training cluster have no "task" folder.
sub process_state {
    my ($root, $pid, $poll_often) = @_;
    my $folder = "$root/proc/$pid";
    return '' unless -d $folder;
    if (!exists $pidfds{$folder} && -d "$folder/task") {
        my $descriptor = syscall $SYS_PIDFD_OPEN, 0 + $pid, 0;
        # Unbuffered, because Perl flushes every buffered handle before each fork and exec.
        if ($descriptor >= 0 && open my $pidfd, '<&=:unix', $descriptor) {
            $pidfds{$folder} = $pidfd;
            vec($pidfd_bits, $descriptor, 1) = 1;
        }
    }
    if (exists $pidfds{$folder}) {
        return $pidfds{$folder} ? $EXIT_REPORTED : '';
    }
    return $poll_often ? $EXIT_POLLED_OFTEN : $EXIT_POLLED_RARELY;
}

# A folder may hold hundreds of pid files. If the kernel reports every change to them and the exit of each
# process, they are read again only after such an event.
sub folder_state {
    my ($path, $folder_version) = @_;
    my $version = "$folder_version $process_events";
    my $cached = $listings{$path};
    return $cached->{text} if $cached && $cached->{version} eq $version && !$inotify_failed;
    opendir my $folder, $path or return '';
    my $text = join '', map { /\.pid$/ ? path_state("$path/$_", 'in folder') : "$_\n" } sort readdir $folder;
    my $is_reported = index($text, $EXIT_REPORTED) >= 0 && !has_polled_process($text);
    $listings{$path} = $is_reported ? { version => $version, text => $text } : undef;
    return $text;
}

sub path_state {
    my ($path, $is_in_folder) = @_;
    return network_state() if $path eq $NETWORK_TRACE;
    my @status = stat $path or return '';
    my $is_folder = -d _;
    return kernel_log_state($path) unless $is_folder || -f _;
    my $state = "$path " . file_version($path, $is_folder, @status) . "\n";
    return $state . folder_state($path, $state) if $is_folder;
    my ($root) = $path =~ m{^(.*?)(?:/var)?/run/.*\.pid$} or return $state;
    $is_pid_watch{ $watches{$path}{id} } = 1;
    my ($pid) = first_word($path) =~ /^(\d+)/ or return $state;
    return $state . process_state($root, $pid, $is_in_folder);
}

# A log that has not been written since boot is a leftover.
sub is_in_use {
    my ($path) = @_;
    my $modified = (stat $path)[9] // return 0;
    return !-f _ || $modified > $boot_time;
}

# No event announces a file that does not exist yet, so every fingerprint expires. The folders of the kernel,
# which list the running containers, may change without an event too.
sub reuse_time {
    my ($traces, $text, $is_idle, $now) = @_;
    return 0 if $inotify_failed || has_polled_process($text);
    return $REUSE_AFTER_EVENT unless $is_idle;
    my $is_polled = $traces =~ m{/proc/|/sys/fs/} || index($text, $EXIT_POLLED_RARELY) >= 0;
    return is_quiet($now) && !$is_polled ? $REUSE_WHEN_QUIET : $REUSE_WHEN_IDLE;
}

# $traces has one path per line. Empty lines separate alternatives, and the first one in use applies.
# The result is empty if none of the paths exists.
sub fingerprint {
    my ($traces, $now) = @_;
    my $cached = $fingerprints{$traces};
    my $is_idle = $cached && $cached->{events} == $all_events;
    return $cached->{text} if $is_idle && $now < $cached->{expires};

    my @alternatives = split /\n\n/, $traces;
    my $text = '';
    while (@alternatives && !length $text) {
        my @paths = split /\n/, shift @alternatives;
        s/%m/$machine_id/g for @paths;
        next if @alternatives && !grep { is_in_use($_) } @paths;
        $text = join '', map { path_state($_) } @paths;
    }
    my $reuse = reuse_time($traces, $text, $is_idle, $now);
    $fingerprints{$traces} = { text => $text, events => $all_events, expires => $now + $reuse };
    return $text;
}
