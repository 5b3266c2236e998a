package io.kha.internal.operations;

import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.internal.step.Symptom;
import io.kha.internal.step.Symptom.Sign;
import io.kha.step.Fleet;
import java.util.List;
import java.util.function.Predicate;

/** Makes a report tell what follows from an etcd without a quorum, or from expired certificates, in the finding of that cause. No other remedy would help with it. */
final class LostQuorum {
    private LostQuorum() {}

    /** Expired certificates stop the API by themselves, and are then the cause of the lost quorum too. */
    static List<Symptom> explain(List<Symptom> symptoms, ExpiredCertificates expired) {
        var rest = joined(
                symptoms,
                Sign.EXPIRED,
                symptom -> expired.mayCause(symptom) && (follows(symptom) || symptom.is(Sign.NO_QUORUM)));
        return joined(rest, Sign.NO_QUORUM, LostQuorum::follows);
    }

    private static List<Symptom> joined(List<Symptom> symptoms, Sign cause, Predicate<Symptom> follows) {
        var following = symptoms.stream().filter(follows).toList();
        if (symptoms.stream().noneMatch(symptom -> symptom.is(cause))) {
            return symptoms;
        }
        return symptoms.stream()
                .filter(follows.negate())
                .map(symptom -> symptom.is(cause) ? symptom.explaining(following) : symptom)
                .toList();
    }

    private static boolean follows(Symptom symptom) {
        return symptom.finding().host().equals(Fleet.API.name()) || symptom.is(Sign.NEEDS_QUORUM);
    }
}
