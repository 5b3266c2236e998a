package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.List;
import java.util.Objects;

/**
 * Makes a cluster pass the automated checks of the CIS Kubernetes benchmark. Immutable: every setter returns a new value. Values are
 * checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Hardening {
    private static final Hardening CIS = new Hardening("baseline", List.of());

    private final String podSecurity;
    private final List<String> exempt;

    private Hardening(String podSecurity, List<String> exempt) {
        this.podSecurity = podSecurity;
        this.exempt = exempt;
    }

    /**
     * Sets the benchmark's flags and file modes, keeps an audit log, enforces a pod security standard, gives kubelets serving certificates,
     * and runs etcd as the user {@code etcd}. Needs Kubernetes 1.25 or later. A flag that the definition sets itself stays, and is among
     * the {@linkplain Cluster#warnings() warnings} if it fails a check.
     */
    public static Hardening cis() {
        return CIS;
    }

    /**
     * Sets the pod security standard of namespaces that have no label {@code pod-security.kubernetes.io/enforce}.
     *
     * @param level {@code baseline}, which is the default, {@code restricted} or {@code privileged}
     */
    public Hardening podSecurity(String level) {
        return new Hardening(Given.word("podSecurity", level), exempt);
    }

    /**
     * Sets further namespaces in which no pod security standard is enforced. {@code kube-system} is always exempt, and so are the
     * namespaces of the pod network and of the cloud controller manager.
     */
    public Hardening exempt(String... namespaces) {
        return new Hardening(podSecurity, Given.list("exempt", namespaces));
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
    public boolean equals(Object o) {
        return o instanceof Hardening h && podSecurity.equals(h.podSecurity) && exempt.equals(h.exempt);
    }

    @Override
    public int hashCode() {
        return Objects.hash(podSecurity, exempt);
    }

    @Override
    public String toString() {
        return "cis";
    }
}
