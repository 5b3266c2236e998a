package io.kha.internal.definition;

import io.kha.Hardening;
import java.util.Optional;
import java.util.function.Function;

/** The keys for hardening. */
final class HardeningSettings {
    private static final Section<Hardening, Hardening> CIS = Section.of(Hardening::cis)
            .key(
                    "podSecurity",
                    "restricted",
                    "The Pod Security Standard for namespaces that do not set one: baseline, restricted or privileged. Default: baseline.",
                    Scalars.TEXT,
                    Hardening::podSecurity,
                    Hardening::podSecurity)
            .key(
                    "exempt",
                    "[monitoring]",
                    "Additional namespaces that are exempt from the Pod Security Standard. kube-system and the namespaces of the CNI plugin and the cloud controller manager are always exempt.",
                    new ListCodec<>(Scalars.TEXT),
                    Hardening::exempt,
                    (hardening, namespaces) -> hardening.exempt(namespaces.toArray(String[]::new)));

    static final ChoiceCodec<Hardening> HARDENING = ChoiceCodec.<Hardening>correcting(_ -> Optional.empty())
            .or(
                    Section.by(
                            Hardening.cis(),
                            "cis",
                            "{podSecurity: restricted}",
                            "Makes the cluster pass the automated checks of the CIS Kubernetes benchmark.",
                            new SectionCodec<>(CIS),
                            Function.identity(),
                            Function.identity()),
                    Optional::of)
            .or("cis", Hardening.cis());

    private HardeningSettings() {}
}
