package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program that asks apiservers, in a network with three of them, and a connection to the etcd of the first. */
class ReadyApiserversRunTest {
    @TempDir
    Path folder;

    @Tag("slow")
    @Test
    void itListsThoseThatAreReadyAndLetsGoOfAMasterThatFellSilent() throws IOException {
        Tool.of("ip");
        Tool.of("curl");
        Tool.of("ss");
        Tool.of("openssl");
        Tool.of("iptables");
        Tool.of("conntrack");
        var namespace = new Namespace();
        Files.writeString(
                folder.resolve("program"),
                ReadyApiservers.program().replace(ReadyApiservers.FOLDER, folder.toString()));
        var output = namespace.run(folder, """
                cd %s
                openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -subj /CN=apiserver 2>errors
                unshare --net sleep 600 & masters=$!
                there() { nsenter --net=/proc/$masters/ns/net "$@"; }
                soon() { for ((turn = 0; turn < 150; turn++)); do ! "$@" 2>/dev/null || return 0; sleep 0.2; done; echo "not: $*"; cat errors; exit 1; }
                ip link set lo up
                soon ip link add eth0 type veth peer name eth0 netns $masters
                ip addr add 10.0.0.99/24 dev eth0
                ip link set eth0 up
                there ip link set eth0 up
                there ip route add 10.0.0.99 dev eth0
                serve() { exec nsenter --net=/proc/$masters/ns/net openssl s_server -accept "$1" -key key -cert certificate -www -quiet; }
                declare -A server
                for at in 10.0.0.11:6443 10.0.0.12:6443 10.0.0.13:6443 10.0.0.11:2379; do
                    there ip addr replace "${at%%:*}/32" dev eth0
                    serve "$at" >>log 2>&1 & server[$at]=$!
                done
                connect() { exec 3<>/dev/tcp/10.0.0.11/2379; }
                soon connect
                open() { [ -n "$(ss -tnH state established dst 10.0.0.11 dport = :2379)" ]; }
                closed() { ! open; }
                lists() { [ "$(grep -o '10.0.0.1.' ready.conf | xargs)" = "$*" ]; }

                READY=/readyz ETCD=2379 RELOAD="touch reloaded" bash program 10.0.0.11:6443 10.0.0.12:6443 10.0.0.13:6443 2>>errors &
                soon lists 10.0.0.11 10.0.0.12 10.0.0.13
                soon rm reloaded
                kill -STOP ${server[10.0.0.11:6443]}
                begun=$SECONDS
                soon lists 10.0.0.12 10.0.0.13
                [ $((SECONDS - begun)) -gt 12 ] || echo 'one hangs: it is out before it was asked four times'
                sleep 2
                open && echo 'its host is there: the connection to its etcd stays'
                kill -CONT ${server[10.0.0.11:6443]}
                soon lists 10.0.0.11 10.0.0.12 10.0.0.13
                kill ${server[10.0.0.13:6443]}
                soon lists 10.0.0.11 10.0.0.12
                soon rm reloaded
                open && echo 'one refuses: the others keep their connections'
                iptables -t nat -A OUTPUT -p tcp -d 10.0.0.1 --dport 443 -j DNAT --to 10.0.0.11:6443
                service() { curl --noproxy '*' -ksm 0.5 --local-port 40000 -o answer https://10.0.0.1; }
                there ip addr del 10.0.0.11/32 dev eth0
                ! service || echo 'the silent one answered'
                iptables -t nat -R OUTPUT 1 -p tcp -d 10.0.0.1 --dport 443 -j DNAT --to 10.0.0.12:6443
                soon service
                echo 'a port from which a Service led to the silent one reaches another'
                soon lists 10.0.0.12
                soon closed
                echo 'one is silent: what was open to it is closed'
                kill ${server[10.0.0.12:6443]}
                soon lists 10.0.0.11 10.0.0.12 10.0.0.13
                echo 'none is ready: all are listed'
                there ip addr add 10.0.0.11/32 dev eth0
                soon lists 10.0.0.11
                """.formatted(folder));
        assertEquals("""
                one hangs: it is out before it was asked four times
                its host is there: the connection to its etcd stays
                one refuses: the others keep their connections
                a port from which a Service led to the silent one reaches another
                one is silent: what was open to it is closed
                none is ready: all are listed
                """, output);
    }

    @Test
    void oneThatShutsDownIsOutAfterTwoAnswers() throws IOException {
        Files.writeString(
                folder.resolve("program"),
                ReadyApiservers.program().replace(ReadyApiservers.FOLDER, folder.toString()));
        // The second apiserver is ready once. Each reload notes the turn and the list; the fifth turn ends the program.
        var output = new Namespace().run(folder, """
                cd %s
                echo 0 >turn
                sleep() { echo $(($(<turn) + 1)) >turn; (($(<turn) < 5)); }
                curl() {
                    echo 200 0.001000 0.020000
                    echo $(($(<turn) == 1 ? 200 : 500)) 0.001000 0.020000
                }
                reload() { echo "$(<turn):" $(grep -o '10.0.0.1.' ready.conf); }
                export -f sleep curl reload
                READY=/readyz ETCD=2379 RELOAD=reload bash program 10.0.0.11:6443 10.0.0.12:6443
                """.formatted(folder));
        assertEquals("1: 10.0.0.11 10.0.0.12\n3: 10.0.0.11\n", output);
    }
}
