/*
 * Stands in for CoreDNS and kube-dns, which no Debian package holds. It answers their health and readiness questions over
 * HTTP, and DNS over UDP and TCP: an A or AAAA question for kubernetes.default.svc.<any domain> gets the API's service address, which every
 * pod knows from its environment, and any other name does not exist.
 * Its arguments are ignored; DNS_PORTS and HTTP_PORTS in the environment say where to listen.
 */
#include <arpa/inet.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

enum kind { HTTP, DNS_UDP, DNS_TCP };
struct place { int socket; enum kind kind; };
static struct place places[32];
static int count;

static void listen_on(const char *ports, enum kind kind) {
    char *copy = strdup(ports);
    for (char *port = strtok(copy, " "); port && count < 32; port = strtok(NULL, " ")) {
        struct sockaddr_in6 at = {.sin6_family = AF_INET6, .sin6_port = htons(atoi(port))};
        int s = socket(AF_INET6, kind == DNS_UDP ? SOCK_DGRAM : SOCK_STREAM, 0), on = 1, off = 0;
        setsockopt(s, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        setsockopt(s, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
        if (bind(s, (struct sockaddr *)&at, sizeof at) || (kind != DNS_UDP && listen(s, 64))) {
            fprintf(stderr, "port %s: ", port);
            perror("cannot listen");
            exit(1);
        }
        places[count++] = (struct place){s, kind};
    }
    free(copy);
}

/* Turns the question in m into its answer, in place. Returns the answer's length, 0 for none. */
static int answer(unsigned char *m, int length) {
    char name[256] = "";
    int at = 12, n = 0;
    if (length < 17 || (m[2] & 0x80)) return 0;
    while (at < length && m[at]) {
        int part = m[at++];
        if (part > 63 || at + part >= length || n + part + 1 > 254) return 0;
        memcpy(name + n, m + at, part);
        n += part;
        name[n++] = '.';
        at += part;
    }
    name[n] = 0;
    if (at + 5 > length) return 0;
    int type = m[at + 1] << 8 | m[at + 2], end = at + 5;
    unsigned char api[16];
    const char *host = getenv("KUBERNETES_SERVICE_HOST");
    int six = host && strchr(host, ':'), size = six ? 16 : 4;
    int known = !strncasecmp(name, "kubernetes.default.svc.", 23) && host && inet_pton(six ? AF_INET6 : AF_INET, host, api) == 1;
    m[2] = 0x84 | (m[2] & 1);
    m[3] = known ? 0x80 : 0x83;
    memset(m + 6, 0, 6);
    if (known && type == (six ? 28 : 1)) {
        const unsigned char record[] = {0xc0, 12, 0, type, 0, 1, 0, 0, 0, 5, 0, size};
        m[7] = 1;
        memcpy(m + end, record, sizeof record);
        memcpy(m + end + sizeof record, api, size);
        end += sizeof record + size;
    }
    return end;
}

static void serve(struct place p) {
    unsigned char m[4096];
    if (p.kind == DNS_UDP) {
        struct sockaddr_in6 from;
        socklen_t size = sizeof from;
        int n = recvfrom(p.socket, m, 2048, 0, (struct sockaddr *)&from, &size);
        if ((n = answer(m, n)) > 0) sendto(p.socket, m, n, 0, (struct sockaddr *)&from, size);
        return;
    }
    int c = accept(p.socket, NULL, NULL), n;
    struct timeval patience = {.tv_sec = 2};
    if (c < 0) return;
    setsockopt(c, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    n = read(c, m, 2048);
    if (p.kind == HTTP && n > 0) {
        static const char ok[] = "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 3\r\nConnection: close\r\n\r\nok\n";
        n = write(c, ok, sizeof ok - 1);
    } else if (p.kind == DNS_TCP && n > 2 && (n = answer(m + 2, n - 2)) > 0) {
        m[0] = n >> 8;
        m[1] = n;
        n = write(c, m, n + 2);
    }
    close(c);
}

static void end(int signal) { (void)signal; _exit(0); }

int main(void) {
    struct pollfd polled[32];
    const char *dns = getenv("DNS_PORTS"), *http = getenv("HTTP_PORTS");
    signal(SIGPIPE, SIG_IGN);
    signal(SIGTERM, end);
    signal(SIGINT, end);
    listen_on(dns ? dns : "53", DNS_UDP);
    listen_on(dns ? dns : "53", DNS_TCP);
    listen_on(http ? http : "8080 8181 9153", HTTP);
    for (int i = 0; i < count; i++) polled[i] = (struct pollfd){places[i].socket, POLLIN, 0};
    puts("listening");
    fflush(stdout);
    for (;;)
        if (poll(polled, count, -1) > 0)
            for (int i = 0; i < count; i++)
                if (polled[i].revents) serve(places[i]);
}
