package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches the manual for topics from the tables of contents of other installers. */
class SearchTermsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # kubeadm
            Windows                | reference/support.md
            package repository     | guides/build/downloads.md
            cgroup driver          | reference/hosts.md
            certificate renewal    | guides/operate/certificates.md
            reconfigure            | guides/operate/settings.md
            dual-stack             | guides/build/addresses.md
            stacked etcd           | guides/operate/etcd.md
            external etcd          | guides/operate/etcd.md
            control plane flags    | guides/operate/settings.md
            kubelet configuration  | guides/operate/settings.md
            add a node             | guides/operate/nodes.md
            troubleshooting        | guides/recover/failures.md
            # kubespray
            air-gap                | guides/build/offline.md
            large cluster          | reference/performance.md
            Multus                 | reference/support.md
            MetalLB                | guides/build/platform.md
            cloud provider         | guides/build/clouds.md
            vSphere                | reference/support.md
            Flatcar                | reference/support.md
            Rocky Linux            | reference/hosts.md
            CRI-O                  | reference/support.md
            gVisor                 | guides/build/containerd.md
            HTTP proxy             | guides/build/proxies.md
            cert-manager           | guides/build/addons.md
            local registry         | guides/build/offline.md
            ingress controller     | guides/build/platform.md
            # k0s
            Raspberry Pi           | guides/build/clouds.md
            custom CA              | guides/operate/certificates.md
            system requirements    | reference/hosts.md
            version skew           | guides/operate/upgrading.md
            uninstall              | guides/operate/nodes.md
            Helm chart             | guides/build/addons.md
            shell completion       | reference/command.md
            user management        | guides/operate/certificates.md
            OpenID Connect         | guides/build/configuration.md
            SELinux                | reference/hosts.md
            Pod Security Standards | guides/build/hardening.md
            GitOps                 | guides/operate/ci.md
            Longhorn               | guides/build/system.md
            kube-bench             | guides/build/hardening.md
            """)
    void aTermLeadsToThePageThatAnswersIt(String term, String page) throws IOException {
        var text = Files.readString(Path.of("../docs", page)).toLowerCase(Locale.ROOT);
        assertTrue(text.contains(term.toLowerCase(Locale.ROOT)), page + " does not mention " + term);
    }
}
