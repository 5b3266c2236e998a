package io.kha.internal.recipe.hardening;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.YamlTrees;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodStandardTest {
    private static String violations(String spec, boolean restricted, int minor) {
        return String.join(
                " ",
                PodStandard.violations(YamlTrees.read("{spec: {" + spec + "}}").getFirst(), restricted, minor));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            36 | hostNetwork: true, hostIPC: true, hostPID: false                                  | hostIPC hostNetwork
            36 | initContainers: [{securityContext: {privileged: true}}]                           | privileged
            36 | containers: [{securityContext: {privileged: false}, ports: [{containerPort: 1}]}] | ''
            36 | containers: [{ports: [{hostPort: 80}]}]                                           | hostPort
            36 | containers: [{securityContext: {capabilities: {add: [CHOWN]}}}]                   | ''
            36 | containers: [{securityContext: {capabilities: {add: [CHOWN, NET_RAW]}}}]          | capabilities
            36 | securityContext: {seccompProfile: {type: Unconfined}}                             | seccompProfile
            36 | securityContext: {appArmorProfile: {type: Unconfined}}                            | appArmorProfile
            36 | securityContext: {seLinuxOptions: {type: spc_t}}                                  | seLinuxOptions
            36 | securityContext: {seLinuxOptions: {type: container_init_t, level: s0}}            | ''
            29 | securityContext: {sysctls: [{name: net.ipv4.tcp_fin_timeout}]}                    | ''
            28 | securityContext: {sysctls: [{name: net.ipv4.tcp_fin_timeout}]}                    | sysctls
            33 | containers: [{livenessProbe: {httpGet: {host: a}}}]                               | ''
            34 | containers: [{livenessProbe: {httpGet: {host: a}}}]                               | host of a probe or hook
            34 | hostUsers: false, containers: [{securityContext: {procMount: Unmasked}}]          | procMount
            35 | hostUsers: false, containers: [{securityContext: {procMount: Unmasked}}]          | ''
            """)
    void baseline(int minor, String spec, String violated) {
        assertEquals(violated, violations(spec, false, minor));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [{name: a, emptyDir: {}}] | runAsNonRoot: true, runAsUser: 1000 | ''
            volumes: [{name: a, nfs: {}}]      | runAsNonRoot: true                  | type of a volume
            hostUsers: true                    | runAsNonRoot: false, runAsUser: 0   | runAsNonRoot runAsUser
            hostUsers: true                    | runAsUser: 1000                     | runAsNonRoot
            hostUsers: false                   | runAsUser: 0                        | ''
            """)
    void restricted(String ofPod, String ofContainer, String violated) {
        var spec =
                ofPod + ", securityContext: {seccompProfile: {type: RuntimeDefault}}, containers: [{securityContext: {"
                        + ofContainer
                        + ", allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}}]";
        assertEquals(violated, violations(spec, true, 36));
    }
}
