package dev.trimtab.feature.sims;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.trimtab.api.sequence.BrokenInvariant;
import dev.trimtab.api.sequence.Step;
import dev.trimtab.api.sequence.Steps;
import dev.trimtab.api.sequence.Values;
import dev.trimtab.api.sequence.Verbs;
import dev.trimtab.api.sequence.World;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The erasure of SIM keys. An erased key is in no tree, history, record or request to a backend. */
public final class SimSteps implements Steps {
    /** Every key that each card has had. */
    private final SetMultimap<Path, String> keys = HashMultimap.create();

    private final Set<String> erased = new HashSet<>();
    private World world;

    @Override
    @Initializer
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.verb("erase", this::erase)
                .draw(
                        "erase $card",
                        "erase $card",
                        "set $instance $order ; override $card ; erase $card ; end-override",
                        "set $instance $order ; delete $instance ; erase $card ; undo 1");
    }

    /** {@code erase TARGET CARD} */
    private void erase(Step step) {
        ObjectNode input = JsonNodeFactory.instance.objectNode().put("confirm", true);
        input.putArray("card").add(step.path().elements().getLast().keys().get("sim-id"));
        world.platform()
                .actions()
                .call(
                        World.ANN,
                        step.target(),
                        step.path().parent().child("erase-sim-keys"),
                        Step.value(input),
                        false,
                        true);
        world.settle();
        world.targetsWithDevices().forEach(target -> world.device(target).takePayloads());
        erased.addAll(keys.get(step.path()));
    }

    @Override
    public void check(Step step, List<Transaction> committed) {
        committed.forEach(transaction -> transaction.targets().values().forEach(this::noteKeys));
        for (TargetId target : world.targetsWithDevices()) {
            world.device(target).takePayloads().forEach(payload -> requireErased("a request to " + target, payload));
        }
        if (!erased.isEmpty()) {
            ConfigStore store = world.platform().kernel().store();
            world.targets()
                    .forEach(target -> requireErased(
                            "target " + target,
                            Values.of(world.snapshot(target)).toString()));
            world.targetsWithDevices()
                    .forEach(target -> requireErased(
                            "the device " + target,
                            world.device(target).values().toString()));
            store.read(1, 10_000)
                    .forEach(one -> requireErased("transaction " + one.index(), new String(one.payload(), UTF_8)));
            store.records("")
                    .forEach(record -> requireErased("the record " + record.key(), new String(record.value(), UTF_8)));
        }
    }

    private void noteKeys(TargetChange change) {
        if (change.model().name().equals(SiteCards.MODEL)) {
            change.edits()
                    .forEach(edit -> Values.changedBy(edit, world.model(change)).forEach((node, value) -> {
                        if (node.name().equals("/k")) {
                            value.filter(key -> key.matches("\\p{XDigit}{32}"))
                                    .ifPresent(
                                            key -> keys.put(node.path().parent().parent(), key));
                        }
                    }));
        }
    }

    private void requireErased(String where, String text) {
        erased.forEach(key ->
                BrokenInvariant.unless(!text.contains(key), "an erased key stays erased", where + " has " + key));
    }
}
