package dev.trimtab.southbound.check;

import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The {@link PlantedFault}s in what the planner gives to delivery. */
final class PlannerFaults {
    private PlannerFaults() {}

    static Stream<PlantedFault> all() {
        return Stream.of(
                new PlantedFault(
                        "a plan without its deletes",
                        Shape.LEAF,
                        "1 the device does not get what the preview showed",
                        plans(PlannerFaults::withoutDeletes)),
                new PlantedFault(
                        "a plan that saves nothing, as if it had not read",
                        Shape.LEAF,
                        "3 an undo does not restore",
                        plans(PlannerFaults::unsaved)),
                new PlantedFault(
                        "a consent that nobody has given",
                        Shape.LEAF,
                        "10 a colleague's edit is overwritten without consent",
                        new Plant() {
                            @Override
                            public LoggedChange delivered(LoggedChange change) {
                                Lineage allowing =
                                        change.lineage().with(Consent.of(DestructiveEffect.Kind.OVERWRITE), false);
                                return new LoggedChange(
                                        change.transaction(), change.change().with(allowing));
                            }
                        }));
    }

    private static Plant plans(UnaryOperator<DeliveryPlan> fault) {
        return Plants.event(Event.Planned.class, planned -> {
            Attempt one = planned.attempt();
            return new Event.Planned(new Attempt(
                    one.goal(), fault.apply(one.plan()), one.changes(), one.isWrite(), one.isDoubtful(), one.timer()));
        });
    }

    private static DeliveryPlan withoutDeletes(DeliveryPlan plan) {
        BackendChange change = plan.change();
        return plan.with(new BackendChange(change.term(), List.of(), change.replacements(), change.updates()));
    }

    private static DeliveryPlan unsaved(DeliveryPlan plan) {
        Restoration real = plan.restoration();
        List<Replay.Saving> savings = real.savings().stream()
                .map(one -> new Replay.Saving(one.change(), Optional.of(List.of()), one.named(), one.isNew()))
                .toList();
        return new DeliveryPlan(
                plan.change(),
                new Restoration(
                        real.route(),
                        real.restored(),
                        real.released(),
                        real.unrestored(),
                        real.drifted(),
                        savings,
                        real.hasImport()),
                plan.places(),
                plan.removed(),
                plan.moved(),
                plan.leftBehind(),
                plan.corrected(),
                plan.leavesDrift(),
                plan.reads(),
                plan.services());
    }
}
