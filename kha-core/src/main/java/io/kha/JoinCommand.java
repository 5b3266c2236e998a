package io.kha;

import io.kha.internal.pki.PublicKeyDigest;
import io.kha.internal.recipe.kubeadm.JoinToken;
import io.kha.internal.render.Kubeconfig;
import java.time.Instant;

/**
 * The command that makes a host a worker of a cluster, for hosts that kha does not reach. Whoever has the text can join hosts until the
 * command {@link #ends() ends}. Immutable. {@link #toString()} does not show the token.
 */
public final class JoinCommand implements JsonDocument {
    private final String command;
    private final JoinToken token;

    private JoinCommand(String command, JoinToken token) {
        this.command = command;
        this.token = token;
    }

    /** Returns the command for a cluster that knows the token. */
    static JoinCommand of(Cluster cluster, Access access, JoinToken token) {
        var pin = "";
        if (cluster.kubernetes().atLeast(1, 8)) { // earlier kubeadms trust whoever knows the token
            var authority = Kubeconfig.authority(access.kubeconfig())
                    .orElseThrow(() -> ErrorCode.CERTIFICATE_PROBLEM.exception(
                            "the administrator's kubeconfig has no CA certificate", "make a new " + Kubeconfig.ADMIN));
            pin = " --discovery-token-ca-cert-hash sha256:" + PublicKeyDigest.of(authority);
        }
        return new JoinCommand("kubeadm join " + cluster.endpoint().hostPort() + " --token %s" + pin, token);
    }

    /** The command line, to be run as root on a host that has a container runtime, kubeadm and the kubelet. */
    public Secret text() {
        return Secret.of(String.format(command, token.token().revealText()));
    }

    /** The time from which on no host can join with this command. */
    public Instant ends() {
        return token.end();
    }

    @Override
    public String toString() {
        return String.format(command, token.token()) + " (until " + ends() + ")";
    }
}
