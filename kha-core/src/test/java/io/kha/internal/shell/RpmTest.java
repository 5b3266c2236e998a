package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What kha asks of dnf, and what it makes of the answers. */
class RpmTest {
    private static final String DNF = """
            W=$(mktemp -d)
            trap 'rm -rf "$W"' EXIT
            source=$W/kha-x.repo
            printf '[a]\\nname=A\\ngpgkey=file:///key\\n[b]\\nname=B\\n' >"$source"
            command() { case "$*" in '-v dnf') echo /usr/bin/dnf ;; *) builtin command "$@" ;; esac; }
            tool() { :; }
            gpg() { echo 'pub:-:4096:1:234654DA9A296436:1661352142:::-:::scSC::::::23::0:'; }
            rpm() { echo "rpm $*" >>"$W/said"; }
            x() {
                echo "$*" | sed 's/.*deps=0/dnf/' >>"$W/said"
                SAYING
            }
            rpms "$source" kubeadm-1.36.2-* && cat "$W/said"
            """;

    private static List<String> said(String saying) throws Exception {
        return Functions.said(Script.text("rpm") + DNF.replace("SAYING", saying));
    }

    @Test
    void theRepositoriesOfTheFileAreAskedFirst() throws Exception {
        var asked = "dnf --setopt=disable_excludes=all --disablerepo=* --enablerepo=a,b install kubeadm-1.36.2-*";
        assertEquals(List.of(asked, "status 0"), said("return 0"));
        assertEquals(
                List.of(
                        "Error: Unable to find a match: kubeadm",
                        asked,
                        "dnf --setopt=disable_excludes=all install kubeadm-1.36.2-*",
                        "status 0"),
                said("case $* in *enablerepo*) echo 'Error: Unable to find a match: kubeadm'; return 1 ;; esac"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The GPG keys are already installed but they are not correct for this package.",
                "Transaction failed: Signature verification failed."
            })
    void aKeyThatLivesLongerNowIsReadAgain(String error) throws Exception {
        var asked = "dnf --setopt=disable_excludes=all --disablerepo=* --enablerepo=a,b install kubeadm-1.36.2-*";
        assertEquals(
                List.of(asked, "rpm -e --allmatches gpg-pubkey-9a296436", asked, "status 0"),
                said("grep -q ^rpm \"$W/said\" || { echo '" + error + "'; return 1; }"));
    }

    @Test
    void aHostWithoutGpgGetsItToReadTheKey() throws Exception {
        var said = Functions.said(Script.text("rpm")
                + DNF.replace("*) builtin", "'-v gpg') false ;; *) builtin")
                        .replace(
                                "SAYING",
                                "grep -q ^rpm \"$W/said\" || { echo 'Signature verification failed'; return 1; }"));
        assertEquals(List.of("dnf install gnupg2", "rpm -e --allmatches gpg-pubkey-9a296436"), said.subList(1, 3));
    }

    @Test
    void whoHoldsTheLockIsNamed() throws Exception {
        assertEquals(
                List.of("Waiting for process with pid 1 to finish.", "status 137"),
                said("echo 'Waiting for process with pid 1 to finish.'; return 137").stream()
                        .filter(line -> !line.startsWith("the packages are locked by process 1: "))
                        .distinct()
                        .toList());
    }
}
