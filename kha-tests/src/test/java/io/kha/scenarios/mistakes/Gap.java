package io.kha.scenarios.mistakes;

import io.kha.internal.recipe.base.Notes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepSeries;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import io.kha.testing.SimulatedFleet;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A protection that is taken out of kha: a step names no losses any more, or the hosts lack one of kha's notes. */
enum Gap {
    CHART_UPGRADE("chart/shop", "", "shop/templates/.*", "(Deployment|StatefulSet|Secret) shop/\\w+ is gone"),
    TAINT("nodes/marks", "", "/pools/0/taints/0: .* becomes .*NoExecute.", "Pod default/import is gone"),
    FEWER_SNAPSHOTS("timer/set", "", "/maintenance/snapshots/keep.*", "snapshot \\d+ of \\S+ is gone"),
    HOSTS_OWN_FILE("", Notes.ORIGINALS, ".*sshd_config is (lost|renamed).*", "sshd_config of \\S+ is gone"),
    OLD_PLAN("", Notes.HISTORY, "the saved plan.*", "an old plan has changed");

    private final String step;
    private final String note;
    /** The mistakes among which it is found soon. */
    final String aim;

    final String finding;

    Gap(String step, String note, String aim, String finding) {
        this.step = step;
        this.note = note;
        this.aim = aim;
        this.finding = finding;
    }

    Recipe recipe() {
        return Recipe.of(Recipe.standard(new KubernetesApi()).placements().stream()
                .map(this::silenced)
                .toList());
    }

    void open(SimulatedFleet fleet) {
        fleet.hosts().stream().filter(_ -> !note.isEmpty()).forEach(host -> host.delete(note));
    }

    private Placement silenced(Placement placement) {
        var its = placement.step();
        var next = its instanceof StepSeries series
                ? series.with(this::silenced)
                : its.id().equals(step) ? silent(its) : its;
        return new Placement(next, placement.where(), placement.after(), placement.rolling(), placement.gate());
    }

    private static Step silent(Step step) {
        var types = Stream.<Class<?>>iterate(step.getClass(), type -> type != null, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getInterfaces()))
                .distinct()
                .toArray(Class<?>[]::new);
        InvocationHandler handler = (_, method, arguments) -> {
            // A chart's step compares its losses with the plan once more before Helm runs, so that goes too.
            if (method.getName().equals("decide") && arguments[1] instanceof Fleet fleet) {
                arguments[1] = Proxy.newProxyInstance(
                        Fleet.class.getClassLoader(),
                        new Class<?>[] {Fleet.class},
                        (_, asked, its) ->
                                asked.getName().equals("approvedLosses") ? Optional.empty() : call(fleet, asked, its));
            }
            return method.getName().equals("losses") ? List.of() : call(step, method, arguments);
        };
        return (Step) Proxy.newProxyInstance(Step.class.getClassLoader(), types, handler);
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
