package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.PlannedStep;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Recipe;
import io.kha.transport.Op;
import java.util.List;
import java.util.function.Function;

/**
 * A step that brings refusals or warnings which only the whole plan can tell. It is asked whether or not the plan shows it. What it needs
 * and no step has read is read for it.
 */
public interface Reviewer {
    Review review();

    record Review(Topic topic, ErrorCode code, Function<Draft, List<Diagnostic>> problems) {
        public Review(Topic topic, Function<Draft, List<Diagnostic>> problems) {
            this(topic, topic.usualCode(), problems);
        }
    }

    /**
     * A plan whose steps have all decided.
     *
     * @param fleet the hosts without the plan's changes
     * @param ops the operations of a planned step
     */
    record Draft(
            Recipe recipe,
            Fleet fleet,
            List<PlannedStep> steps,
            Function<PlannedStep, List<Op>> ops,
            Agenda.Requests requests) {
        /** The warning for work that is due, but that no step of this plan can do. The apply then ends as postponed. */
        public Diagnostic skipped(String headline, Remedies remedies, String... details) {
            var it = remedies.error(ErrorCode.POSTPONED, fleet.cluster().wording(), "", headline, details);
            return Diagnostics.postponed(it);
        }

        public void postpone(String step, String what, Remedies remedies) {
            postpone(step, Diagnostics.of(what), remedies);
        }

        public void postpone(String step, Diagnostic what, Remedies remedies) {
            requests.postponed().putIfAbsent(step, Diagnostics.postponed(Reported.warning(fleet, "", what, remedies)));
        }
    }

    /** In the order in which a plan lists its problems. */
    enum Topic {
        ROOT_CAUSE,
        NEWER_KHA,
        FILES_TO_SEND,
        ROTATION,
        REPAIR,
        FILES_OF_FLAGS,
        NETWORK,
        OTHER_INSTALLERS,
        LEFTOVERS,
        IMAGES,
        UPGRADE,
        ADDONS,
        DISRUPTION,
        TAINTS,
        ADOPTION,
        RESET,
        EXISTING_ETCD,
        PACKAGES,
        PURGE,
        OPERATION,
        PORTS;

        private ErrorCode usualCode() {
            return switch (this) {
                case ROOT_CAUSE, EXISTING_ETCD -> ErrorCode.ETCD_PROBLEM;
                case NEWER_KHA, UPGRADE -> ErrorCode.VERSION_SKEW;
                case FILES_TO_SEND -> ErrorCode.INVALID_DEFINITION;
                case ROTATION, REPAIR -> ErrorCode.UNFINISHED_WORK;
                case FILES_OF_FLAGS, PACKAGES -> ErrorCode.HOST_UNFIT;
                case NETWORK, PORTS -> ErrorCode.NETWORK_PROBLEM;
                case OTHER_INSTALLERS, IMAGES, TAINTS -> ErrorCode.NODE_PROBLEM;
                case LEFTOVERS, DISRUPTION, RESET, PURGE, OPERATION -> ErrorCode.UNSAFE_CHANGE;
                case ADDONS -> ErrorCode.ADDON_PROBLEM;
                case ADOPTION -> ErrorCode.DRIFT;
            };
        }

        /** Whether a refused plan goes without this topic, because an error may say the same in other words. */
        public boolean yieldsToErrors() {
            return compareTo(LEFTOVERS) >= 0 && this != PORTS;
        }
    }
}
