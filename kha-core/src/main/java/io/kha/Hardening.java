package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.List;

/**
 * Makes a cluster pass the automated checks of the CIS Kubernetes benchmark. Immutable: every setter returns a new value. Values are
 * checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Hardening extends Setting {

    private String podSecurity = "baseline";
    private List<String> exempt = List.of();

    private Hardening() {}

    /**
     * Sets the benchmark's flags and file modes, keeps an audit log, enforces a pod security standard, gives kubelets serving certificates,
     * and runs etcd as the user {@code etcd}. Needs Kubernetes 1.25 or later. A flag that the definition sets itself stays, and is among
     * the {@linkplain Cluster#warnings() warnings} if it fails a check.
     */
    public static Hardening cis() {
        return new Hardening();
    }

    /**
     * Sets the pod security standard of namespaces that have no label {@code pod-security.kubernetes.io/enforce}.
     *
     * @param level {@code baseline}, which is the default, {@code restricted} or {@code privileged}
     */
    public Hardening podSecurity(String level) {
        return with(this, v -> v.podSecurity = Given.word("podSecurity", level));
    }

    /**
     * Sets further namespaces in which no pod security standard is enforced. {@code kube-system} is always exempt, and so are the
     * namespaces of the pod network and of the cloud controller manager.
     */
    public Hardening exempt(String... namespaces) {
        return with(this, v -> v.exempt = Given.list("exempt", namespaces));
    }

    /** The pod security standard. The default is {@code baseline}. */
    public String podSecurity() {
        return podSecurity;
    }

    /** The further exempt namespaces, in the order given. The default is none. */
    public List<String> exempt() {
        return exempt;
    }

    @Override
    public String toString() {
        return "cis";
    }
}
