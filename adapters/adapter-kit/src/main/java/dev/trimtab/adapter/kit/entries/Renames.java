package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a target's entries its own when a migration renames their list, or a normaliser gives their keys another spelling. */
final class Renames {
    private Renames() {}

    /** An entry of a list that has lost its functions is known by its values. In doubt, it is not recognised. */
    static void follow(EntryEngine engine, TargetId target, List<WantedObject> wanted) {
        Set<ObjectKey> keys = wanted.stream().map(WantedObject::key).collect(Collectors.toSet());
        List<WantedObject> leaving = engine.settled(target).stream()
                .filter(object -> !keys.contains(object.key()))
                .toList();
        if (leaving.isEmpty()) {
            return;
        }
        List<WantedObject> added = wanted.stream()
                .filter(object -> engine.context().owner(object.key()).isEmpty())
                .toList();
        ListMultimap<Path, WantedObject> byNode = Multimaps.index(added, WantedObject::origin);
        ListMultimap<List<String>, WantedObject> byValues = Multimaps.index(added, Renames::values);
        ListMultimap<List<String>, WantedObject> orphans = Multimaps.index(
                leaving.stream()
                        .filter(object -> !engine.hasFunctions(object.key().kind()))
                        .toList(),
                Renames::values);
        for (WantedObject object : leaving) {
            List<WantedObject> atNode = byNode.get(object.origin());
            List<String> values = values(object);
            if (!atNode.isEmpty()
                    && atNode.getFirst().key().kind().equals(object.key().kind())) {
                rename(engine, target, object.key(), atNode.getFirst().with(object.body()));
            } else if (orphans.get(values).equals(List.of(object))
                    && byValues.get(values).size() == 1) {
                rename(engine, target, object.key(), byValues.get(values).getFirst());
            }
        }
    }

    private static void rename(EntryEngine engine, TargetId target, ObjectKey from, WantedObject to) {
        try {
            engine.client(target).system.outputs.move(from, to.key());
        } catch (BackendUnavailableException e) {
            throw new UncheckedIOException(new IOException("the adapter's storage cannot be written", e));
        }
        engine.objects.ledgers().rename(target, from, to);
    }

    /** What a rename leaves as it is: all values of an entry and the keys above it, without their names and their order. */
    private static List<String> values(WantedObject object) {
        return Stream.concat(
                        object.origin().parent().elements().stream()
                                .flatMap(element -> element.keys().values().stream()),
                        values(EntryObjects.entry(object.body())))
                .sorted()
                .toList();
    }

    private static Stream<String> values(JsonNode node) {
        return node.isContainerNode() ? node.valueStream().flatMap(Renames::values) : Stream.of(node.asText());
    }

    /** Refuses a change while the adapter and the model disagree about a list of the target's entries. They would be forgotten. */
    static void requireAgreement(EntryEngine engine, EntryModel model, TargetId target, JsonNode configuration)
            throws BackendRefusedException {
        Set<String> unsent = model.unsent(configuration).stream()
                .map(remark -> EntryList.nameOf(remark.path()) + "/")
                .collect(Collectors.toSet());
        for (WantedObject object : engine.settled(target)) {
            String list = EntryList.nameOf(object.origin());
            if (model.shape(object.key().kind().name()) != null) {
                continue;
            }
            if (engine.hasFunctions(object.key().kind())) {
                throw new BackendRefusedException("the target has entries in the list /" + list
                        + ", which its model lacks. Start the version of the adapter that knows the new model. If the"
                        + " entries are to go, undo the migration, and delete them first");
            }
            if (unsent.stream().anyMatch((list + "/")::startsWith)) {
                throw new BackendRefusedException("the adapter no longer has functions for the list /" + list
                        + ", in which the target has entries. Migrate the target, or delete those entries from its"
                        + " configuration, which leaves them in the system");
            }
        }
    }
}
