"""link.py SITE: an HTTPS proxy that answers from this directory with the company's certificate, and the bastion's port.

All traffic passes through this process, so stopping it is a dead link. Prints the two ports, and ends with its input.
"""
import functools
import http.server
import socket
import socketserver
import ssl
import subprocess
import sys
import threading

tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("site.crt", "site.key")
site = functools.partial(http.server.SimpleHTTPRequestHandler, directory=sys.argv[1])


class Proxy(http.server.BaseHTTPRequestHandler):
    def do_CONNECT(self):
        self.send_response(200)
        self.end_headers()
        with tls.wrap_socket(self.connection, server_side=True) as inner:
            site(inner, self.client_address, self.server)


def copy(source, target):
    try:
        while data := source.recv(1 << 16):
            target.sendall(data)
    except OSError:
        pass
    try:
        target.shutdown(socket.SHUT_RDWR)
    except OSError:
        pass


class Bastion(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        near, far = socket.socketpair()
        sshd = "mount --bind pam /etc/pam.d && exec /usr/sbin/sshd -i -f $PWD/sshd_config -E $PWD/bastion.log"
        with near, subprocess.Popen(["unshare", "-m", "sh", "-c", sshd], stdin=far, stdout=far):
            far.close()
            threading.Thread(target=copy, args=(near, self.request), daemon=True).start()
            copy(self.request, near)


for handler in Proxy, Bastion:
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(server.server_address[1], flush=True)
sys.stdin.read()
