package dev.trimtab.adapter.kit.objects;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has to be done at one endpoint for it to hold what one target wants there.
 *
 * @param puts what to send, each after what it refers to
 * @param returned those of them that others get back, as it was
 * @param deletes what to delete or release afterwards, each before what it refers to
 */
record Plan(List<WantedObject> puts, Set<ObjectKey> returned, List<ObjectKey> deletes) {

    /**
     * What is missing at an endpoint, and what is too much.
     *
     * @param wanted everything that is to be at this endpoint
     * @param overwritten those of it that the target does not want, but others
     */
    static Plan of(
            List<WantedObject> wanted, List<WantedObject> overwritten, Collection<ObjectKey> present, Ledger ledger) {
        Set<ObjectKey> keys = wanted.stream().map(WantedObject::key).collect(Collectors.toSet());
        return new Plan(
                wanted.stream().filter(object -> !ledger.isAccepted(object)).toList(),
                overwritten.stream().map(WantedObject::key).collect(Collectors.toSet()),
                present.stream()
                        .filter(key ->
                                !keys.contains(key) && ledger.borrowed(key).isEmpty())
                        .toList());
    }

    /** One plan for each list of keys. */
    List<Plan> split(List<List<ObjectKey>> batches) {
        Map<ObjectKey, WantedObject> objects =
                puts.stream().collect(Collectors.toMap(WantedObject::key, object -> object));
        return batches.stream()
                .map(keys -> new Plan(
                        keys.stream().map(objects::get).filter(Objects::nonNull).toList(),
                        returned,
                        keys.stream().filter(key -> !objects.containsKey(key)).toList()))
                .toList();
    }

    List<ObjectKey> keys() {
        return Stream.concat(puts.stream().map(WantedObject::key), deletes.stream())
                .toList();
    }

    boolean isEmpty() {
        return puts.isEmpty() && deletes.isEmpty();
    }
}
