package io.kha.internal.checks;

import io.kha.internal.model.Draft;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;

/** Checks that the cluster's name is an RFC 1123 label, and the DNS domain an RFC 1123 subdomain. */
final class NameCheck implements Check {
    @Override
    public void check(Draft draft, Findings findings) {
        if (!NameForms.label(draft.name())) {
            findings.error("name", Shown.quoted(draft.name()) + " is not an RFC 1123 label", NameForms.LABEL_REMEDY);
        }
        if (!NameForms.domain(draft.dnsDomain())) {
            findings.error(
                    "dnsDomain",
                    Shown.quoted(draft.dnsDomain()) + " is not an RFC 1123 subdomain",
                    NameForms.DOMAIN_REMEDY);
        }
    }
}
