package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The place in a recipe of steps that depend on the definition, such as those of its add-ons. They run one after the other, on hosts or on
 * the API, and in the API's turn: after the earlier steps on the API, and before the later ones. The series itself does nothing.
 */
public final class StepSeries extends FixedReadsStep implements MaintenanceStep {
    private final Function<Cluster, List<Placement>> members;

    private StepSeries(StepId id, String title, Function<Cluster, List<Placement>> members) {
        super(id, title, List.of());
        this.members = members;
    }

    /** Places a series. What the placement waits for, its members wait for. */
    public static Placement of(StepId id, String title, Function<Cluster, List<Placement>> members) {
        return Placement.on(_ -> List.of(), new StepSeries(id, title, members));
    }

    /** The series with other members in the place of its own. */
    public StepSeries with(UnaryOperator<Placement> instead) {
        return new StepSeries(
                StepId.of(id()).orElseThrow(),
                title(),
                cluster -> members.apply(cluster).stream().map(instead).toList());
    }

    /** A step whose work depends on which other steps its recipe has. */
    public interface Linked {
        Step in(Recipe recipe, Cluster cluster);
    }

    /** The recipe with its steps linked, and with the members that its series have in a cluster. */
    public static Recipe expanded(Recipe given, Cluster cluster) {
        var recipe = Recipe.of(given.placements().stream()
                .map(it -> it.step() instanceof Linked step
                        ? new Placement(step.in(given, cluster), it.where(), it.after(), it.rolling(), it.gate())
                        : it)
                .toList());
        if (recipe.placements().stream()
                .allMatch(placement -> members(placement, cluster).isEmpty())) {
            return recipe;
        }
        var all = new ArrayList<Placement>();
        var onApi = new ArrayList<String>();
        var members = new ArrayList<String>();
        var series = new ArrayList<String>();
        for (var placement : recipe.placements()) {
            for (var member : members(placement, cluster)) {
                all.add(after(after(after(member, List.copyOf(placement.after())), onApi), members));
                members.add(member.step().id());
                series.add(placement.step().id());
            }
            boolean api = placement.where().apply(cluster).contains(Fleet.API);
            all.add(
                    api || series.stream().anyMatch(placement.after()::contains)
                            ? after(placement, members)
                            : placement);
            if (api) {
                onApi.add(placement.step().id());
            }
        }
        return Recipe.of(all);
    }

    private static List<Placement> members(Placement placement, Cluster cluster) {
        return placement.step() instanceof StepSeries series ? series.members.apply(cluster) : List.of();
    }

    private static Placement after(Placement placement, List<String> ids) {
        return placement.after(ids.toArray(String[]::new));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Decision.satisfied();
    }
}
