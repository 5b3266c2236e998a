# The same as probe.pl, for Python 3.6 and later. The class Probe describes the arguments.
import array, contextlib, errno, os, select, signal, socket, struct, sys, time
action, name, *rest = sys.argv[1:]
control = '\0' + name

def family(address): return socket.AF_INET6 if ':' in address else socket.AF_INET
def packed(address): return socket.inet_pton(family(address), address)
def bound(address, kind, protocol):
    made = socket.socket(family(address), kind | socket.SOCK_NONBLOCK, protocol)
    made.bind((address, 0))
    return made
def received(tap):
    with contextlib.suppress(BlockingIOError):
        for _ in range(10000): yield tap.recvfrom(65535)

def listen(seconds, peers, *filters):
    peers = {packed(peer): peer for peer in peers.split()}
    taps, largest, ready = {}, {}, []
    os.closerange(3, 256)
    for where, address, protocol, *words in map(str.split, filters):
        v6 = ':' in address
        tap = (socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(0x86dd if v6 else 0x800)) if where == 'before'
               else socket.socket(family(address), socket.SOCK_RAW, int(protocol)))
        tap.setblocking(False)
        code = array.array('B', struct.pack('HBBI' * (len(words) // 4), *map(int, words)))
        tap.setsockopt(socket.SOL_SOCKET, 26, struct.pack('HP', len(words) // 4, code.buffer_info()[0]))  # SO_ATTACH_FILTER
        try: tap.setsockopt(socket.SOL_SOCKET, 33, 1 << 23)  # SO_RCVBUFFORCE
        except PermissionError: tap.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 23)
        for _ in received(tap): pass  # these came before the filter
        taps[tap] = where, protocol, v6
    server = socket.socket(socket.AF_UNIX)
    server.bind(control)
    server.listen(1)
    if os.fork(): return print('end')
    signal.alarm(int(seconds))
    os.setsid()
    os.closerange(0, 3)
    while server not in ready:
        ready = select.select([server, *taps], [], [])[0]
        for tap, (where, protocol, v6) in taps.items():
            for data, sender in received(tap):
                if v6 and where != 'before': data = bytes(8) + packed(sender[0].split('%')[0]) + bytes(16) + data
                source, port = struct.unpack_from('!8x16s18xH' if v6 else '!12x4s6xH', data)
                if source in peers:
                    key = '%s %s/%d' % (peers[source], protocol, port)
                    largest[key] = max(len(data), largest.get(key, 0))
    server.accept()[0].sendall((''.join('%s %d\n' % each for each in largest.items()) + 'end\n').encode())

def collect():
    client = socket.socket(socket.AF_UNIX)
    if client.connect_ex(control): sys.exit('the listener has ended before it was asked')
    print(client.makefile().read(), end='')

def pending(connection, to, port):
    result = connection.connect_ex((to, port))
    if result in (0, errno.EISCONN, errno.ECONNREFUSED): print(to, '6/%d' % port, 'refused' if result == errno.ECONNREFUSED else 'open')
    return result in (errno.EINPROGRESS, errno.EALREADY)

def send(steps, *links):
    probes = [(source, to, *map(int, one.split('/'))) for source, to, *wanted in map(str.split, links) for one in wanted]
    token = bytes.fromhex(name[-8:])
    waiting = [(bound(source, socket.SOCK_STREAM, 0), to, port) for source, to, protocol, port, _ in probes if protocol == 6]
    for turn in range(20):
        if turn >= 3 and not waiting: break
        waiting = [each for each in waiting if pending(*each)]
        for source, to, protocol, port, top in probes if turn < 3 else []:
            out = bound(source, socket.SOCK_DGRAM if protocol == 17 else socket.SOCK_RAW, protocol)
            header, level, option = (40, 41, 23) if ':' in to else (20, 0, 10)
            out.setsockopt(level, option, 3)  # IP_PMTUDISC_PROBE
            for size in (size for size in map(int, steps.split()) if size <= top):
                length = size - header - (8 if protocol == 17 else 0)
                data = bytes(8) + token
                if protocol == 6:
                    data = struct.pack('!HH4sIHH', 61999, port, token, 0, 0x5002, 1024)
                    data += struct.pack('!H', 65535 - (int.from_bytes(packed(source) + packed(to) + data, 'big') + 6 + length) % 65535)
                with contextlib.suppress(OSError):  # what cannot be sent is missed there
                    out.sendto(data.ljust(length, b'\0'), (to, port if protocol == 17 else 0))
        time.sleep(0.2)
    print('end')

{'listen': listen, 'collect': collect, 'send': send}[action](*rest)
