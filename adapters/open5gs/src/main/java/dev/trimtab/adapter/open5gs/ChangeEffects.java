package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What people should know before they commit changes of one target's subscribers. Asks no database. */
record ChangeEffects(TargetId target, Owners owners, List<ObjectChange> changes) {
    static final String SESSION_LASTS =
            "Open5GS neither changes nor ends a running 5G session: it lasts until the device attaches again.";

    private static final String CAPPED =
            "A group's mbr is above open5gs/subscriber-mbr, which limits all sessions of a device together.";

    /** The subscribers whose documents are deleted. */
    List<ObjectChange.Deleted> deletions() {
        Set<ObjectKey> relocated = relocated();
        return changes.stream()
                .filter(change -> change instanceof ObjectChange.Deleted(WantedObject before, Ownership _)
                        && Open5gsClient.isSubscriber(before)
                        && !relocated.contains(before.key())
                        && !owners.isOfOthers(target, before.system(), before.key().name()))
                .map(ObjectChange.Deleted.class::cast)
                .toList();
    }

    List<DestructiveEffect> destructive() {
        List<DestructiveEffect> effects = new ArrayList<>();
        deletions().forEach(one -> effects.add(effect(one.before(), "deletes the subscriber %s")));
        for (ObjectChange change : changes) {
            if (change instanceof ObjectChange.Updated(WantedObject before, WantedObject after)
                    && Subscriber.of(after.body()).sessions().size()
                            < Subscriber.of(before.body()).sessions().size()) {
                effects.add(effect(before, "deletes a session of the subscriber %s"));
            }
        }
        return effects;
    }

    /** While a site's new endpoint is not accepted, its subscribers are still in the old database. */
    private DestructiveEffect effect(WantedObject object, String text) {
        String imsi = object.key().name();
        URI database = owners.has(target, object.system(), imsi)
                ? object.system()
                : owners.otherDatabases(target, object.system(), List.of(imsi)).stream()
                        .findFirst()
                        .orElse(object.system());
        return new DestructiveEffect(
                database.toString(), DestructiveEffect.Kind.DELETE, object.origin(), text.formatted(imsi));
    }

    /** Where a subscriber will not get what its groups seem to say. */
    private static Stream<String> surprises(ObjectChange change) {
        if (!(change instanceof ObjectChange.Updated(WantedObject was, WantedObject now))) {
            return Stream.of();
        }
        Subscriber before = Subscriber.of(was.body());
        Subscriber after = Subscriber.of(now.body());
        List<String> found = new ArrayList<>();
        if (after.isCapped()
                && !(after.total().equals(before.total()) && after.highestRate().equals(before.highestRate()))) {
            found.add(CAPPED);
        }
        boolean dropsOption = after.sessions().stream()
                .anyMatch(session -> session
                        .in(before.sessions())
                        .map(List::of)
                        .orElseGet(() -> before.sessions().stream()
                                .filter(one -> one.in(after.sessions()).isEmpty())
                                .toList())
                        .stream()
                        .anyMatch(
                                one -> !one.options().within(session.options()).equals(one.options())));
        if (dropsOption || !after.total().choose(before.total(), Limit.NONE).equals(before.total())) {
            found.add(
                    "Where a group no longer sets an option under open5gs, each subscriber has its original value. To remove PCC rules, keep pcc-rules and empty it.");
        }
        return found.stream();
    }

    /** @param timing says when a change reaches the attached devices of a database */
    List<String> warnings(Function<URI, String> timing) {
        return Stream.concat(
                        ofDelivery(timing).stream(),
                        changes.stream().flatMap(ChangeEffects::surprises).distinct())
                .toList();
    }

    private List<String> ofDelivery(Function<URI, String> timing) {
        if (!relocated().isEmpty()) {
            return List.of(
                    "The new endpoint must have the subscribers already. If it is another database, the old one keeps its documents, unmanaged.");
        }
        if (changes.stream()
                .anyMatch(change -> change instanceof ObjectChange.Released(WantedObject before)
                        && Open5gsClient.isSubscriber(before))) {
            return List.of("Adopted subscribers stay in the database, and keep their service.");
        }
        return changes.stream()
                .flatMap(ChangeEffects::withSession)
                .filter(Open5gsClient::isSubscriber)
                .map(WantedObject::system)
                .distinct()
                .map(timing)
                .distinct()
                .toList();
    }

    private static Stream<WantedObject> withSession(ObjectChange change) {
        return switch (change) {
            case ObjectChange.Updated(WantedObject before, WantedObject _) ->
                Open5gsClient.isSubscriber(before)
                                && !Subscriber.of(before.body()).isSuspended()
                        ? Stream.of(before)
                        : Stream.empty();
            case ObjectChange.Deleted(WantedObject before, Ownership _) -> Stream.of(before);
            case ObjectChange.Added _, ObjectChange.Released _ -> Stream.empty();
        };
    }

    /** The subscribers that leave an address, but whose documents stay; see {@link Relocation}. */
    private Set<ObjectKey> relocated() {
        Set<Path> movedSites = new HashSet<>();
        Map<String, WantedObject> added = new HashMap<>();
        List<WantedObject> deleted = new ArrayList<>();
        for (ObjectChange change : changes) {
            if (change instanceof ObjectChange.Added(WantedObject after)) {
                added.put(after.key().name(), after);
            } else if (change instanceof ObjectChange.Deleted(WantedObject before, Ownership _)) {
                if (Open5gsClient.isSubscriber(before)) {
                    deleted.add(before);
                } else {
                    movedSites.add(before.origin().parent());
                }
            }
        }
        return deleted.stream()
                .filter(before -> {
                    WantedObject after = added.get(before.key().name());
                    return after != null
                            && (movedSites.contains(after.origin().parent())
                                    || owners.aliases(before.system()).anyMatch(after.system()::equals));
                })
                .map(WantedObject::key)
                .collect(Collectors.toSet());
    }
}
