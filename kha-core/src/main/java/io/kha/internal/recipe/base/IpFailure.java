package io.kha.internal.recipe.base;

import io.kha.Diagnostic;
import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.remedy.Retry;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;

/** The finding for a host on which ip(8) failed or timed out. Addresses and routes are then unknown, not missing. */
public final class IpFailure {
    private IpFailure() {}

    public static Diagnostic finding(String check, Host host, String what, Read.Command asked, CommandAnswer answer) {
        var said = answer.err().strip().lines().findFirst().map(line -> " (" + line + ")");
        return Retry.after(Diagnostic.finding(
                Severity.ERROR,
                check,
                host.name(),
                what + ", because `" + String.join(" ", asked.argv()) + "` failed with exit status " + answer.exit()
                        + said.orElse(""),
                answer.exit() == CommandAnswer.NO_PROGRAM
                        ? "install iproute2 on the host, then verify again"
                        : "run this command on the host to see why it fails, then verify again"));
    }
}
