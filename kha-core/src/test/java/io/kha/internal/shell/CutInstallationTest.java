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
    /** The machine's own files are left alone: apt's folders and the policy's file are moved to the test's folder. */
    private static final String HOST = """
            W=$S
            command() { [ "$1" = -v ] && echo "/usr/bin/$2"; return 0; }
            mkdir -p "$S/lists" "$S/archives"
            apt-cache() { grep -ls damaged "$S"/lists/* | sed 's/.*/E: Unable to parse package file & (1)/' >&2; }
            dpkg-deb() { ! grep -q damaged "$2" || return 2; }
            dpkg-query() { printf '%s\\n' 'ii  bash=5' 'iHR kubelet=1.36' 'rc  gone=1'; }
            rpm() { printf '%s\\n' bash-5.x86_64 kubelet-1.36.x86_64 gpg-pubkey-1-2; }
            tool() { [ "$1" != sync ] || echo "sync, noted: $(sed 1q "$S/installing")" >>"$S/said"; }
            x() {
                echo "$*" | sed 's/ -y .*-packages//; s/.*excludes=all/dnf/; s/ -o Dir::State.*/ apart/' >>"$S/said"
                case "$*" in *lists.kha*) echo new >"$S/lists.kha/online_Packages" ;; esac
                case "$*" in *"$FAILS"*) [ -e "$S/failed" ] || { echo "$SAYING" | tee "$S/failed" >&2; return 100; } ;; esac
            }
            FAILS=nothing
            """;

    @TempDir
    Path folder;

    private List<String> calls(String script, int status) throws Exception {
        var apt = Script.text("apt")
                .replace("/usr/sbin/policy-rc.d", folder + "/policy")
                .replaceAll("/var/(lib|cache)/apt", folder.toString());
        var said = Functions.said(
                "S=" + folder + "\n" + apt + Script.text("rpm") + Script.text("install") + HOST + script);
        assertEquals("status " + status, said.getLast(), said::toString);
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
    void theHoldWaitsForAnotherApt() throws Exception {
        var locked = "clock() { now=0; }; end=900 FAILS=apt-mark SAYING='dpkg frontend is locked by another process'; ";
        assertEquals(
                List.of("apt-get install a", "apt-mark -- hold a", "apt-mark -- hold a", "sync, noted: a"),
                calls(locked + "installing a debs packages hold - a", 0));
    }

    @Test
    void aptFetchesAndInstallsAgainWhatHasChangedSinceTheNote() throws Exception {
        Files.writeString(note(), "kubelet\nbash=5\nkubelet=1.35\n");
        assertEquals(
                List.of(
                        "apt-get update apart",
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
        assertEquals("apt-get update apart", calls.get(1));
        assertEquals("new\n", Files.readString(folder.resolve("lists/online_Packages")));
    }

    @Test
    void whatCannotBeFetchedAgainStaysUnlessItIsDamaged() throws Exception {
        Files.writeString(note(), "kubelet\n");
        var files = """
                echo old | tee "$S"/lists/{online,cdrom}_Packages "$S/archives/good.deb"
                echo damaged | tee "$S"/lists/{a,b}_Packages "$S/archives/bad.deb" "$S/pkgcache.bin"
                """;
        calls(files + "installing socat debs packages unhold - socat", 0);
        try (var left = Files.walk(folder)) {
            assertEquals(
                    List.of("cdrom_Packages", "good.deb", "online_Packages"),
                    left.map(file -> String.valueOf(file.getFileName()))
                            .filter(name -> name.matches(".*(_Packages|deb|bin|kha)"))
                            .sorted()
                            .toList());
        }
        assertEquals("new\n", Files.readString(folder.resolve("lists/online_Packages")));
    }

    @Test
    void aFailureThatOnlyLooksLikeAPowerCutLeavesNoNote() throws Exception {
        var proxy = "x() { echo 'E: Clearsigned file is not valid' >&2; return 1; }\n";
        assertEquals(
                List.of("sync, noted: kubelet"),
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
