package io.kha;

import java.time.Instant;

/**
 * The command that makes a host a worker of a cluster, for hosts that kha does not reach. Whoever has the text can join hosts until the
 * command ends. {@link #toString()} does not show the token.
 *
 * @param text the command line, to be run as root on a host that has a container runtime, kubeadm and the kubelet
 * @param ends the time from which on no host can join with this command
 */
public record JoinCommand(Secret text, Instant ends) implements JsonDocument {
    @Override
    public String toString() {
        return text.revealText().replaceAll("(?<=--token[ =])\\S+", "******") + " (until " + ends + ")";
    }
}
