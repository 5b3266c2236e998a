# The same as probe.py, with only the modules of Debian's perl-base. The class Probe describes the arguments.
use strict;
use POSIX ();
use Socket qw(:DEFAULT inet_pton pack_sockaddr_in6 unpack_sockaddr_in6);
my ($action, $name, @rest) = @ARGV;
my $control = pack_sockaddr_un("\0$name");
my $nonblocking = 2048;

sub family { $_[0] =~ /:/ ? AF_INET6 : AF_INET }
sub packed { inet_pton(family($_[0]), $_[0]) }
sub place { $_[0] =~ /:/ ? pack_sockaddr_in6($_[1], packed($_[0])) : pack_sockaddr_in($_[1], packed($_[0])) }
sub opened { socket(my $socket, $_[0], $_[1], $_[2]) or die "no socket: $!\n"; $socket }
sub bound {
    my $socket = opened(family($_[0]), $_[1] | $nonblocking, $_[2]);
    bind($socket, place($_[0], 0)) or die "cannot send from $_[0]: $!\n";
    $socket;
}

if ($action eq 'listen') {
    my ($seconds, $peers, @filters) = @rest;
    my %peers = map { packed($_) => $_ } split / /, $peers;
    my (@taps, %largest);
    POSIX::close($_) for 3 .. 255;
    for (@filters) {
        my ($where, $address, $protocol, @code) = split / /;
        my $v6 = $address =~ /:/;
        my $tap = $where eq 'before' ? opened(17, SOCK_DGRAM | $nonblocking, unpack('S', pack('n', $v6 ? 0x86dd : 0x800)))
            : opened(family($address), SOCK_RAW | $nonblocking, $protocol);
        my $code = pack('(SCCL)*', @code);
        setsockopt($tap, SOL_SOCKET, 26, pack('S x![P] P', @code / 4, $code)) or die "no packet filter: $!\n"; # SO_ATTACH_FILTER
        setsockopt($tap, SOL_SOCKET, 33, 1 << 23) or setsockopt($tap, SOL_SOCKET, SO_RCVBUF, 1 << 23); # SO_RCVBUFFORCE
        1 while defined recv($tap, my $unfiltered, 1, 0);
        push @taps, [$tap, $where, $protocol, $v6];
    }
    my $server = opened(AF_UNIX, SOCK_STREAM, 0);
    bind($server, $control) and listen($server, 1) or die "cannot listen: $!\n";
    if (fork() // die "cannot fork: $!\n") { print "end\n"; exit }
    alarm $seconds;
    POSIX::setsid();
    POSIX::close($_) for 0 .. 2;
    my ($all, $ready) = ('', '');
    vec($all, fileno $_, 1) = 1 for $server, map { $_->[0] } @taps;
    until (vec($ready, fileno $server, 1)) {
        select($ready = $all, undef, undef, undef);
        for (@taps) {
            my ($tap, $where, $protocol, $v6) = @$_;
            for (1 .. 10000) {
                my $from = recv($tap, my $data, 65535, 0) // last;
                $data = "\0" x 8 . (unpack_sockaddr_in6($from))[1] . "\0" x 16 . $data if $v6 && $where ne 'before';
                my ($source, $port) = unpack($v6 ? 'x8 a16 x18 n' : 'x12 a4 x6 n', $data);
                my $key = ($peers{$source} // next) . " $protocol/$port";
                $largest{$key} = length $data if length $data > ($largest{$key} // 0);
            }
        }
    }
    accept(my $client, $server);
    print $client map("$_ $largest{$_}\n", keys %largest), "end\n";
} elsif ($action eq 'collect') {
    my $client = opened(AF_UNIX, SOCK_STREAM, 0);
    connect($client, $control) or die "the listener has ended before it was asked\n";
    print <$client>;
} else {
    my @steps = split / /, shift @rest;
    my @probes = map { my ($from, $to, @wanted) = split / /; map { [$from, $to, split m{/}] } @wanted } @rest;
    my $token = pack('H*', substr($name, -8));
    my @waiting = map { [bound($_->[0], SOCK_STREAM, 0), @$_[1, 3]] } grep { $_->[2] == 6 } @probes;
    for (my $turn = 0; $turn < 3 || @waiting && $turn < 20; $turn++) {
        @waiting = grep {
            my ($socket, $to, $port) = @$_;
            my $open = connect($socket, place($to, $port)) || $! == POSIX::EISCONN;
            my $pending = !$open && ($! == POSIX::EINPROGRESS || $! == POSIX::EALREADY);
            print "$to 6/$port ", $open ? "open\n" : "refused\n" if $open || $! == POSIX::ECONNREFUSED;
            $pending;
        } @waiting;
        for ($turn < 3 ? @probes : ()) {
            my ($from, $to, $protocol, $port, $top) = @$_;
            my $socket = bound($from, $protocol == 17 ? SOCK_DGRAM : SOCK_RAW, $protocol);
            my ($header, $level, $option) = $to =~ /:/ ? (40, 41, 23) : (20, 0, 10);
            setsockopt($socket, $level, $option, 3) or die "cannot forbid fragments: $!\n"; # IP_PMTUDISC_PROBE
            for my $size (grep { $_ <= $top } @steps) {
                my $length = $size - $header - ($protocol == 17 ? 8 : 0);
                my $data = "\0" x 8 . $token;
                if ($protocol == 6) {
                    $data = pack('n n a4 N n n', 61999, $port, $token, 0, 0x5002, 1024);
                    $data .= pack('n', 65535 - (unpack('%32n*', packed($from) . packed($to) . $data) + 6 + $length) % 65535);
                }
                send($socket, pack("a$length", $data), 0, place($to, $protocol == 17 ? $port : 0)); # what cannot be sent is missed there
            }
        }
        select(undef, undef, undef, 0.2);
    }
    print "end\n";
}
