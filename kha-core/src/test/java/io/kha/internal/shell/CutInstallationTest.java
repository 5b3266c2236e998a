package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An installation counts only once it is flushed, and one that was cut off is done again. */
class CutInstallationTest {
    /** The machine's own files are left alone: rm only works in the test's folder, and the policy's file is moved there. */
    private static final String HOST = """
            W=$S
            command() { [ "$1" = -v ] && echo "/usr/bin/$2"; return 0; }
            rm() { case $3 in "$S"/*) /bin/rm "$@" ;; *) echo "rm ${3%/*}" >>"$S/said" ;; esac; }
            dpkg-query() { printf '%s\\n' 'ii  bash=5' 'iHR kubelet=1.36' 'rc  gone=1'; }
            rpm() { printf '%s\\n' bash-5.x86_64 kubelet-1.36.x86_64 gpg-pubkey-1-2; }
            tool() { [ "$1" != sync ] || echo "sync, noted: $(sed 1q "$S/installing")" >>"$S/said"; }
            x() {
                echo "$*" | sed 's/ -y .*-packages//; s/.*excludes=all/dnf/' >>"$S/said"
                case "$*" in *"$FAILS"*) [ -e "$S/failed" ] || { echo "$SAYING" | tee "$S/failed" >&2; return 100; } ;; esac
            }
            FAILS=nothing
            """;

    @TempDir
    Path folder;

    private List<String> calls(String script, int status) throws Exception {
        var apt = Script.text("apt").replace("/usr/sbin/policy-rc.d", folder + "/policy");
        var said = Functions.said(
                "S=" + folder + "\n" + apt + Script.text("rpm") + Script.text("install") + HOST + script);
        assertEquals("status " + status, said.get(said.size() - 1), said::toString);
        return Files.readAllLines(folder.resolve("said"));
    }

    private Path note() {
        return folder.resolve("installing");
    }

    @Test
    void theNoteStaysUntilAllIsFlushed() throws Exception {
        assertEquals(
                List.of("apt-get install socat", "apt-mark -- unhold socat", "sync, noted: socat"),
                calls("installing socat debs packages unhold - socat", 0));
        assertFalse(Files.exists(note()));
    }

    @Test
    void aptFetchesAndInstallsAgainWhatHasChangedSinceTheNote() throws Exception {
        Files.writeString(note(), "kubelet\nbash=5\nkubelet=1.35\n");
        assertEquals(
                List.of(
                        "apt-get clean",
                        "rm /var/lib/apt/lists",
                        "apt-get update",
                        "apt-get install --reinstall kubelet=1.36",
                        "apt-get install --fix-broken --no-remove",
                        "apt-get install --reinstall kubelet=1.36",
                        "apt-get install socat",
                        "apt-mark -- unhold socat",
                        "sync, noted: socat kubelet"),
                calls("FAILS=--reinstall; installing socat debs packages unhold - socat", 0));
        assertFalse(Files.exists(note()));
    }

    @Test
    void aDamagedListWithoutANoteIsFetchedAgain() throws Exception {
        var calls = calls(
                "FAILS=sourcelist SAYING='E: Problem with MergeList'; installing a debs packages hold /x.list a", 0);
        assertEquals(List.of("apt-get clean", "rm /var/lib/apt/lists"), calls.subList(1, 3));
    }

    @Test
    void aFailureThatOnlyLooksLikeAPowerCutLeavesNoNote() throws Exception {
        var proxy = "x() { echo 'E: Clearsigned file is not valid' >&2; case $* in *clean) ;; *) return 1 ;; esac; }\n";
        assertEquals(
                List.of("rm /var/lib/apt/lists", "sync, noted: kubelet"),
                calls(proxy + "installing kubelet debs packages hold /x.list kubelet", 1));
        assertFalse(Files.exists(note()));
    }

    @Test
    void dnfDoesTheSame_andAFailureKeepsTheNote() throws Exception {
        Files.writeString(note(), "kubelet\nbash-5.x86_64\n");
        var install = "FAILS=reinstall; installing kubelet nevras rpms /none kubelet";
        assertEquals(List.of("dnf clean all", "dnf reinstall kubelet-1.36.x86_64"), calls(install, 100));
        assertTrue(Files.exists(note()));
        assertEquals("dnf install kubelet", calls(install, 0).get(4));
        assertFalse(Files.exists(note()));
    }
}
