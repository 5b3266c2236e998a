package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.Kha;
import io.kha.Report;
import io.kha.internal.simulation.host.HostParts;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What somebody on call reads first: the risk, the cause and the next command. */
class RootCauseTest extends WithSnapshots {
    private static final String MASTERS = "ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3";
    private static final String KUBELET = "kubelet.service";
    private static final String NO_SANDBOX =
            "kubelet unit E0101 10:00:00.1 7 pod_workers.go:1] \"Error syncing pod, skipping\""
                    + " err=\"CreatePodSandboxError: rpc error: code = Unknown desc = failed to start sandbox ID:"
                    + " failed to create containerd task: failed to create shim task: OCI runtime create failed:"
                    + " runc did not terminate successfully: exit status 1\" pod=\"kube-system/etcd-NAME\" podUID=\"1\"";

    @BeforeEach
    void threeMasters() {
        cluster = cluster.with(c -> c.pki(Yearly::certificates));
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)).workers(hosts.subList(4, 6)));
        build("init");
    }

    @Test
    void aBrokenRunc() {
        etcdIsDownAndLogs(NO_SANDBOX);
        var report = begins("API DOWN", MASTERS + ": containerd cannot start etcd", "`journalctl -eu containerd`");
        says("runc did not terminate", report.toString().lines().toList().get(1));
        advisesNoRestore(report.findings());
        var plan = kha.plan(cluster).summary();
        says(
                "cause: " + MASTERS + ": containerd cannot start etcd",
                plan.lines().toList().get(1));
        says("steps cannot be decided", plan);
        assertFalse(plan.contains("decided during the apply"), plan);
        var joining = kha.plan(cluster.with(c -> c.masters(hosts.subList(0, 4))));
        says("runc did not terminate", joining.errors().getFirst());
        advisesNoRestore(joining.problems());
        advisesNoRestore(refusal(() -> kha.backup(cluster, newFile())));
    }

    @Test
    void aRuncThatKhaHasSentIsPutBackWithoutADrain() {
        for (var master : List.of(host(0), host(1), host(2))) {
            master.delete("/usr/local/sbin/runc");
            master.stop(KUBELET);
        }
        begins("API DOWN", MASTERS + ": /usr/local/sbin/runc is missing or damaged", "kha.plan(cluster)");
        var plan = kha.plan(cluster);
        assertFalse(plan.summary().contains("drains"), plan::summary);
        apply(plan);
        assertTrue(HostParts.of(host(0)).hasProgram("runc"));
        kha.verify(cluster).orThrow();
    }

    @Test
    void damagedDataStillLeadsToARestore() {
        etcdIsDownAndLogs("etcd /var/log/pods/etcd/3.log panic: freepages: page 7 has unexpected type/flags");
        says("kha.planRestore", begins("API DOWN", MASTERS + ": etcd exits: panic: freepages", "kha.diagnose"));
    }

    @Test
    void aFullDisk() {
        host(1).fillDisk();
        var report = begins("DEGRADED, can take", "ip-10-0-0-2: the disk is full", "`du ");
        says("DiskPressure", report.findings());
        assertFalse(report.toString().contains("DiskPressure"), report::toString);
    }

    @Test
    void stoppedKubeletsAreOneLine_butEachAFinding() {
        List.of(host(4), host(5)).forEach(worker -> worker.stop(KUBELET));
        var report = begins("DEGRADED, can take", "ip-10-0-0-5, ip-10-0-0-6: kubelet is stopped", "kha.plan(cluster)");
        says("ERROR kubelet/starts ip-10-0-0-5, ip-10-0-0-6: kubelet is stopped", report);
        says(" consequences)", report);
        assertFalse(report.toString().contains("nodes/healthy"), report::toString);
        says("kubelet/starts ip-10-0-0-6: ", report.findings());
        says("nodes/healthy (ip-10-0-0-6: ", report.findings());
        assertEquals(2, report.findings().size());
        host(5).stop("kha-nginx.service");
        says("proxy for the API does not run", kha.verify(cluster));
        apply(kha.plan(cluster));
        kha.verify(cluster).orThrow();
    }

    @Test
    void membersWithTheirDataNeedNoRestore() {
        List.of(host(0), host(1)).forEach(master -> master.stop(KUBELET));
        advisesNoRestore(begins("API DOWN", "ip-10-0-0-1, ip-10-0-0-2: kubelet is stopped", "kha.plan")
                .findings());
        host(0).delete("/etc/kubernetes/manifests/etcd.yaml");
        advisesNoRestore(begins("API DOWN", "ip-10-0-0-1: /etc/kubernetes/manifests/etcd.yaml is missing", "kha.plan")
                .findings());
        host(1).fillDisk();
        advisesNoRestore(begins("API DOWN", "ip-10-0-0-2: the disk of /var/lib/etcd is full", "`du ")
                .findings());
    }

    @Test
    void theNextApplyGoesWithoutADeadHost() {
        host(0).stop(KUBELET);
        fleet.crash(host(2));
        begins("API DOWN", "ip-10-0-0-1: kubelet is stopped", "as absent: kha.plan(cluster, Absent.hosts(name))");
    }

    @Test
    void expiredCertificates() {
        fleet.hosts().forEach(fleet::crash);
        fleet.advance(Duration.ofDays(400));
        fleet.hosts().forEach(fleet::boot);
        advisesNoRestore(begins("API DOWN", "certificates have expired", "kha.planRenewal(cluster)")
                .findings());
        advisesNoRestore(
                kha.plan(cluster.with(c -> c.masters(hosts.subList(0, 4)))).problems());
    }

    @Test
    void aDeadMasterComesBeforeAWorkersFault() {
        host(5).fillDisk();
        fleet.crash(host(1));
        says(
                "host/fit ip-10-0-0-6",
                begins("can take no failure", "ip-10-0-0-2: the host does not answer", ".leaving(..)"));
    }

    @Test
    void theNextStepIsForEachDeadHost() {
        List.of(host(0), host(1), host(2)).forEach(fleet::crash);
        var next = kha.verify(cluster).toString().lines().toList().get(2);
        says("make ip-10-0-0-1 reachable", next);
        says("(likewise ip-10-0-0-2, ip-10-0-0-3)", next);
        var reach = kha.verify(cluster)
                .rootCause()
                .orElseThrow()
                .remedies()
                .getFirst()
                .actions()
                .getFirst();
        assertEquals("manual make-reachable [" + MASTERS + "]", reach.toString());
    }

    @Test
    void aLostQuorum() {
        List.of(host(0), host(1)).forEach(fleet::crash);
        host(2).stop(KUBELET); // starting it would not help
        var report = begins(
                "API DOWN", "ip-10-0-0-1, ip-10-0-0-2: no answer", "kha.backup(cluster, backup, \"ip-10-0-0-3\")");
        says("ERROR host/answers ip-10-0-0-1, ip-10-0-0-2: ", report);
        says("kha.planRestore", report);
        assertFalse(report.toString().contains("leaders"), report::toString);
        says("--> ip-10-0-0-1, ip-10-0-0-2\n", kha.plan(cluster).summary());
    }

    private Report begins(String risk, String cause, String next) {
        var report = kha.verify(cluster);
        var lines = report.toString().lines().limit(3).toList();
        says(risk, lines.get(0));
        says(cause, lines.get(1));
        says(next, lines.get(2));
        lines.forEach(line -> assertTrue(line.length() <= 200, line));
        assertEquals(
                List.of("  cause", "  next"),
                lines.stream().skip(1).map(it -> it.split(":", 2)[0]).toList());
        return report;
    }

    private static void advisesNoRestore(Object said) {
        assertFalse(said.toString().contains("restore"), said::toString);
    }

    /** Simulated hosts have no runc and no logs. So the masters' kubelets are stopped, but answer as if they ran. */
    private void etcdIsDownAndLogs(String line) {
        var running = host(0).unit(KUBELET);
        List.of(host(0), host(1), host(2)).forEach(master -> master.stop(KUBELET));
        kha.close();
        var transport = changing(Transport.class, fleet, (connected, arguments) -> {
            if (!(connected instanceof Connection connection
                    && arguments[0] instanceof Host host
                    && cluster.masters().contains(host))) {
                return connected;
            }
            var log = line.replace("NAME", host.name()).replace(" ID", " " + "%064x".formatted(hosts.indexOf(host)));
            return changing(Connection.class, connection, (result, _) -> {
                if (!(result instanceof Reply reply)) {
                    return result;
                }
                var answers = new HashMap<>(reply.answers());
                answers.replace(new Read.Unit(KUBELET), running);
                answers.replaceAll((read, answer) ->
                        read instanceof Read.Command command && command.argv().contains("last-errors")
                                ? new CommandAnswer(0, log, "")
                                : answer);
                return new Reply(reply.results(), answers);
            });
        });
        kha = Kha.over(transport, o -> o.executor(Runnable::run));
    }

    private static <T> T changing(Class<T> type, T real, BiFunction<Object, Object[], Object> change) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> change.apply(method.invoke(real, arguments), arguments)));
    }
}
