package io.kha.internal.remedy;

import io.kha.Diagnostic;
import io.kha.Wording;
import io.kha.step.Decision;

/** Adds the call to a remedy whose words ask to plan, apply or verify again. */
public final class Retry {
    private Retry() {}

    /** For words that ask a person to do something first. */
    public static Remedies after(String words) {
        return Remedies.manual(words).and(Remedy.RETRY.as(""));
    }

    /** The same for the words of a diagnostic's remedy, which suit both wordings. */
    public static Diagnostic after(Diagnostic it) {
        return after(it.remedy()).to(it, Wording.JAVA);
    }

    /** The same for a refusal. */
    public static Decision after(Decision it) {
        return it instanceof Decision.Refused refused ? new Decision.Refused(after(refused.why())) : it;
    }

    /** For a diagnostic whose remedy leaves work for a person if the call does not help. */
    public static Diagnostic first(Diagnostic it) {
        return Remedy.RETRY.as(it.remedy()).and(Remedies.manual("")).to(it, Wording.JAVA);
    }

    /** For a diagnostic whose remedy asks for nothing but the call. */
    public static Diagnostic now(Diagnostic it) {
        return Remedy.RETRY.as(it.remedy()).to(it, Wording.JAVA);
    }
}
