package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.Rotation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All authorities and the service-account keys are rotated under load, and the controller dies in each stage. With {@code KHA_LAB_LAYOUT=binaries}, from binaries. */
@Tag("proof")
@Tag("kept")
class RotationTest extends OnTheLab {
    /** A pod that reads its authority and token only once, and asks with its host's curl. */
    private static final String OBJECTS = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: asking}
        spec:
          selector: {matchLabels: {app: asking}}
          template:
            metadata: {labels: {app: asking}}
            spec:
              nodeName: worker-1
              terminationGracePeriodSeconds: 1
              containers:
              - name: curl
                image: kha.lab/busybox:1
                command:
                - sh
                - -c
                - >-
                  cd /var/run/secrets/kubernetes.io/serviceaccount; cp ca.crt /host/root/$HOSTNAME.crt;
                  exec chroot /host /usr/bin/curl -s --rate 10/s -m 5 --cacert /root/$HOSTNAME.crt -H "Authorization: Bearer $(cat token)"
                  -w '%{stderr}%{http_code} %{exitcode} %header{retry-after}\\n' "https://$KUBERNETES_SERVICE_HOST/api?turn=[1-999999]" >/dev/null 2>>/host/root/answers
                volumeMounts: [{name: host, mountPath: /host}]
              volumes: [{name: host, hostPath: {path: /}}]
        ---
        apiVersion: v1
        kind: Secret
        type: kubernetes.io/service-account-token
        metadata: {name: lasting, annotations: {kubernetes.io/service-account.name: default}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: open}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: everybody}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
        subjects: [{kind: User, name: "system:anonymous"}]
        """;

    private Cluster defined() {
        var archives = Stream.concat(
                        cluster.images().archives().stream(), Stream.of(Path.of(lab.get("LAB_IMAGES"), "busybox.tar")))
                .toArray(Path[]::new);
        return cluster.with(c -> c.images(i -> i.archives(archives)).kubeadm(k -> k.kubectlUsers("root")));
    }

    @Test
    void oldKeysAreRefusedAtTheEndAndNobodyBefore() throws Exception {
        var defined = defined();
        become(defined);
        kubectl(new String[] {"apply", "-f", "-"}, OBJECTS).orFail("kubectl apply");
        persistently("rollout", "status", "deployment/asking", "--timeout=2m");
        script.ssh(
                "master-1",
                "cp -r /etc/kubernetes/pki old && kubectl get secret lasting -o 'jsonpath={.data.token}' | base64 -d >old/token");
        assertEquals("200 200 200 200", answersTo("old"));

        try (var load = load()) {
            stage(defined, Rotation.TRUST_BOTH, "master-2", "trust-both/control-plane");
            load.assertOnlyReconnects();
        }
        try (var load = load()) { // with both authorities
            stage(defined, Rotation.ISSUE_NEW, "worker-1", "issue-new/nodes");
            assertEquals("200 200 200 200", answersTo("old"));
            stage(defined, Rotation.DISTRUST_OLD, "master-2", "restart kha-etcd");
            load.assertOnlyReconnects();
        }

        assertEquals("401 401 000 401", answersTo("old"));
        script.ssh(
                "master-1",
                "cp -r /etc/kubernetes/pki new && kubectl get secret lasting -o 'jsonpath={.data.token}' | base64 -d >new/token");
        assertEquals("200 200 200 200", answersTo("new"));
        assertEquals(
                "",
                script.ssh(
                        "master-1",
                        "kubectl logs deployment/asking && kubectl get cm -A -o json >all && { tail -qn 3 old/*ca.crt | grep -E '.{64}' | grep -oFf - all; true; }"));
        var answers = script.ssh("worker-1", "cat answers")
                .lines()
                .collect(Collectors.groupingBy(String::strip, Collectors.counting()));
        System.out.println("  from a pod, by status, curl's exit code and Retry-After: " + answers);
        // A restart cuts the connection that curl keeps open; curl's 60 would be a wrong certificate.
        // Just before that, the apiserver answers 503 with Retry-After: 1 on it
        // (k8s.io/apiserver, pkg/server/filters/waitgroup.go).
        long good = answers.remove("200 0");
        assertTrue(
                answers.keySet().stream()
                                .allMatch(answer -> answer.equals("503 0 1")
                                        || (answer.startsWith("000 ") && !answer.endsWith(" 60")))
                        && answers.values().stream().mapToLong(n -> n).sum() < good / 100,
                answers::toString);
    }

    private Load load() throws Exception {
        return Load.onApi(cluster, script.ssh("master-1", "cat /etc/kubernetes/pki/ca.crt"), new String[] {
            "/api/v1/namespaces/default/configmaps/open"
        });
    }

    private void stage(Cluster defined, Rotation stage, String host, String operation) throws IOException {
        var plan = kha.planRotation(defined, stage, Rotation.Key.values());
        System.out.print(plan.diff());
        Dying.in(defined, stage.name(), host, operation, stage == Rotation.DISTRUST_OLD ? 0 : 3);
        kha.apply(confirmed(Plan.read(defined, plan.toJson())), Progress.console())
                .orThrow();
        eventually(
                "no errors after " + stage,
                Duration.ofMinutes(3),
                () -> kha.verify(defined).findings().stream()
                        .filter(Diagnostic::isError)
                        .map(Object::toString)
                        .collect(Collectors.joining()));
        var ordinary = kha.plan(defined);
        assertTrue(
                ordinary.errors().isEmpty()
                        && ordinary.steps().stream().allMatch(step -> step.id().startsWith("dns/")),
                ordinary::diff);
    }

    /** The statuses for a folder's clients of the cluster, the front proxy and etcd, and for its token. */
    private String answersTo(String folder) {
        return script.ssh(
                "master-1",
                "cd " + folder
                        + "; api=https://127.0.0.1:6443/api; ask() { curl -sko /dev/null -w '%{http_code} ' \"$@\"; }; as() { ask --cert $1.crt --key $1.key \"${@:2}\"; };"
                        + " as apiserver-kubelet-client $api; as front-proxy-client -H 'X-Remote-User: somebody' $api; as apiserver-etcd-client https://127.0.0.1:2379/version;"
                        + " ask -H \"Authorization: Bearer $(cat token)\" $api");
    }
}
