package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.internal.pki.CertificateText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts that look at a host's keys and tokens, with a real openssl. */
class CredentialScriptsTest {
    private static final String KEYS = """
            mkdir -p etc/kubernetes/pki && cd etc/kubernetes/pki
            pair() { openssl req -x509 -newkey "${@:2}" -nodes -subj /CN=$1 -keyout $1.key -out $1.crt 2>/dev/null; }
            pair ca rsa:2048; pair ec ec -pkeyopt ec_paramgen_curve:prime256v1
            openssl pkey -in ca.key -pubout -out sa.pub
            for name in ca ec; do openssl pkey -in $name.key -traditional -out $name-old.key; done
            : >empty.key; head -c 300 ca.key >cut.key; cat ca.key ca.crt >both.crt
            printf 'server: x\\n  client-certificate-data: %s\\n  client-key-data: %s\\n' $(cat ca.crt ca.key | base64 -w0) $(base64 -w0 ca.key) >../admin.conf
            cd ../../..
            """;

    @TempDir
    Path root;

    private record Ran(int exit, String output) {
        List<String> values(String file, String kind) {
            return output.lines()
                    .map(line -> line.split(" "))
                    .filter(words -> words[0].endsWith("/" + file) && words[1].equals(kind))
                    .map(words -> words[2])
                    .toList();
        }
    }

    @BeforeEach
    void needsOpenssl() throws Exception {
        assumeTrue(bash("command -v openssl").exit() == 0, "openssl is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "openssl() { return 1; }"})
    void onlyPublicPartsArePrinted(String setup) throws Exception {
        var ran = publicKeys(setup);
        assertEquals(0, ran.exit(), ran.output());
        for (var name : List.of("ca", "ec")) {
            var certificate = CertificateText.read(
                            Files.readString(root.resolve("etc/kubernetes/pki/" + name + ".crt")))
                    .getFirst();
            var base64 = Base64.getEncoder();
            assertEquals(
                    List.of(base64.encodeToString(certificate.getEncoded())), ran.values(name + ".crt", "certificate"));
            assertEquals(
                    List.of(base64.encodeToString(certificate.getPublicKey().getEncoded())),
                    ran.values(name + ".key", "key"));
            assertEquals(ran.values(name + ".key", "key"), ran.values(name + "-old.key", "key"));
        }
        assertEquals(ran.values("ca.key", "key"), ran.values("sa.pub", "public"));
        assertEquals(ran.values("ca.key", "key"), ran.values("admin.conf", "key"));
        assertEquals(ran.values("ca.crt", "certificate"), ran.values("admin.conf", "certificate"));
        assertEquals(ran.values("ca.crt", "certificate"), ran.values("both.crt", "certificate"));
        assertEquals(List.of("-"), ran.values("admin.conf", "server"));
        for (var damaged : List.of("empty.key", "cut.key")) {
            assertEquals(1, ran.values(damaged, "digest").size());
            assertEquals(List.of(), ran.values(damaged, "key"));
        }
        assertFalse(ran.output()
                .contains(Files.readAllLines(root.resolve("etc/kubernetes/pki/ca.key"))
                        .get(12)));
    }

    @Test
    void withoutOpenssl_aKeyOfAnotherKindIsNotCalledDamaged() throws Exception {
        var other = "openssl genpkey -algorithm ed25519 -out etc/kubernetes/pki/other.key; ";
        assertNotEquals(0, publicKeys(other + "openssl() { return 1; }").exit());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "command() { false; }; timeout() { :; }"})
    void onlyATokenThatIsRefusedEachTimeIsReported(String withoutOpenssl) throws Exception {
        var pods = """
                pod() {
                  mkdir -p pods/$1/{containers/$2,volumes/kubernetes.io~projected/access}
                  printf kube-system >pods/$1/volumes/kubernetes.io~projected/access/namespace
                  printf $3 >pods/$1/volumes/kubernetes.io~projected/access/token
                }
                pod a kube-proxy stale; pod b coredns good; pod c web stale; pod d kube-flannel unbound; pod e coredns late
                sleep() { :; }
                curl() {
                  case "$* $(cat)" in
                    *'Bearer stale'*) status=401 ;;
                    */nodes*'Bearer unbound'*) status=403 ;;
                    *'Bearer late'*) if mkdir asked; then status=403; else status=200; fi ;;
                    *) status=200 ;;
                  esac
                  printf $status
                }
                timeout() { printf 'HTTP/1.0 %s Words\\r\\n\\r\\n' "$(curl)"; }
                set -- 127.0.0.1:6443 .
                """;
        assertEquals(
                List.of("401 kube-system a", "403 kube-system d"),
                bash(pods + withoutOpenssl + "\n" + Templates.text("pod-tokens"))
                        .output()
                        .lines()
                        .sorted()
                        .toList());
    }

    private Ran publicKeys(String setup) throws Exception {
        return bash(KEYS + setup + "\n" + Templates.text("public-keys").replaceAll(" /(etc|var)/", " $1/"));
    }

    private Ran bash(String script) throws Exception {
        var process = new ProcessBuilder("bash", "-c", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ran(process.waitFor(), output);
    }
}
