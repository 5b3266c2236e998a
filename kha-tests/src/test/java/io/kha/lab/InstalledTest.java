package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What bin/release has made, used by an ordinary user of the lab's one worker, which has no Java. */
@Tag("proof")
@Tag("kept")
class InstalledTest {
    private final Lab lab = Lab.ofThisProcess();
    private final String login = "ops@" + lab.get("LAB_WORKERS");

    @BeforeEach
    void downloadsTheRelease() {
        types("sudo dpkg --purge kha; sudo rm -rf release /opt/kha-* /usr/local/bin/kha");
        assertEquals("", types("command -v java kha; ls -d /usr/lib/jvm /etc/ssl/certs/java 2>/dev/null; true"));
        Command.run(withKey("scp", "-r", "../target/release", login + ":")).orFail("copying the files of bin/release");
        types("cd release && sha256sum --check --ignore-missing SHA256SUMS");
    }

    @Test
    void archive_runsTheTutorial() throws IOException {
        types("sudo tar -xzf release/kha-*.tar.gz -C /opt && sudo ln -s /opt/kha-*/bin/kha /usr/local/bin/kha");
        types("KHA_JAVA_OPTS=-XX:AOTMode=on kha --version"); // fails unless the AOT cache fits
        followsTheTutorial("from-archive");
    }

    @Test
    void package_runsTheTutorial_completes_andLeavesNothing() throws IOException {
        types("sudo apt-get install -y ./release/kha_*.deb");
        types("KHA_JAVA_OPTS=-XX:AOTMode=on kha --version");
        followsTheTutorial("from-package");
        types("bash -c '. /usr/share/bash-completion/completions/kha && complete -p kha'");
        assertEquals("", types("dpkg --verify kha"));
        types("sudo dpkg --remove kha && test ! -e /usr/lib/kha");
    }

    /** Simulated hosts need neither SSH, nor TLS, nor downloads of the runtime. */
    @Test
    void package_buildsARealCluster() throws IOException {
        var version = lab.get("LAB_VERSION");
        var labsLines = new LabSite(version).lines();
        types("sudo apt-get install -y ./release/kha_*.deb && mkdir -p .ssh");
        writes(".ssh/id_ed25519", Files.readString(Path.of(lab.get("LAB_KEY"))));
        writes(".ssh/known_hosts", Files.readString(Path.of(lab.get("LAB_KNOWN_HOSTS"))));
        writes("cluster.yaml", """
                name: prod
                kubernetes: %s
                masters: [%s]
                network: {bridge: 10.244.0.0/16}
                """.formatted(version, lab.get("LAB_MASTERS")) + labsLines);
        types("kha apply --user root");
        types("for try in 1 2 3 4 5; do kha verify --user root && exit; sleep 10; done; exit 1");
        assertTrue(types("kha plan --user root").contains("prod: no changes"));
        assertTrue(types("kha history --user root").contains("kha 99.0.0 ("));
    }

    private void followsTheTutorial(String folder) throws IOException {
        // An older release would connect to the page's addresses.
        types("kha apply --help | grep KHA_SIMULATED && mkdir " + folder);
        for (var action : Tutorial.actions(Tutorial.page())) {
            if (action instanceof Tutorial.Write write) {
                writes(folder + "/" + write.file(), write.text());
            } else if (action instanceof Tutorial.Type written
                    && !written.command().startsWith("export ")) {
                var type = SimulatedTutorialTest.withoutMachines(written);
                var printed = types("cd " + folder + " && KHA_SIMULATED=simulated " + type.command());
                assertEquals(List.of(), type.missingIn(printed.replace("to go on: ", "to go on: yes\n")), printed);
            }
        }
    }

    private void writes(String file, String text) {
        Command.run(withKey("ssh", login, "umask 077 && cat >" + file), text).orFail("writing " + file);
    }

    /** Answers its question with yes. */
    private String types(String line) {
        var begun = System.nanoTime();
        var printed = Command.run(withKey("ssh", login, line), "yes\n").orFail(line);
        System.out.printf("$ %s    # %.0f s%n%s%n", line, (System.nanoTime() - begun) / 1e9, printed);
        return printed;
    }

    private List<String> withKey(String program, String... arguments) {
        var knownHosts = "-oUserKnownHostsFile=" + lab.get("LAB_KNOWN_HOSTS");
        var start = Stream.of(
                program, "-Fnone", "-oBatchMode=yes", "-oIdentitiesOnly=yes", knownHosts, "-i", lab.get("LAB_KEY"));
        return Stream.concat(start, Stream.of(arguments)).toList();
    }
}
