package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a translation would change at its systems. Changes neither them nor the ledger. */
final class Previews {
    private final SystemClient client;
    private final TargetId target;
    private final ChangeSource source;
    private final Ledger ledger;
    private final Recognizer recognizer;
    private final ChangeInfo change;
    private final Comparison comparison;

    Previews(SystemClient client, ChangeSource source, Ledgers ledgers, Recognizer recognizer, ChangeInfo change) {
        this.change = change;
        this.source = source;
        this.target = source.target();
        this.recognizer = recognizer;
        this.client = client;
        this.comparison = new Comparison(client, SecretMembers.BY_CLIENT, key -> !ledgers.isOfOthers(target, key));
        this.ledger = ledgers.of(target);
    }

    List<Preview> of(Map<URI, SystemContent> wanted) {
        Set<URI> systems = new TreeSet<>(wanted.keySet());
        systems.addAll(ledger.presentSystems());
        List<Preview> previews = new ArrayList<>();
        for (Reroute reroute : Reroute.find(wanted, ledger, client)) {
            if (wanted.getOrDefault(reroute.to(), SystemContent.NOTHING).refusal() == null) {
                of(reroute, Change.objects(wanted, ledger, reroute.from())).ifPresent(preview -> {
                    previews.add(preview);
                    systems.removeAll(List.of(reroute.from(), reroute.to()));
                });
            }
        }
        for (URI system : systems) {
            BackendRefusedException refusal =
                    wanted.getOrDefault(system, SystemContent.NOTHING).refusal();
            try {
                var waiting = new StringBuilder(refusal == null ? "" : refusal.reason());
                String text = refusal != null ? "" : text(system, Change.objects(wanted, ledger, system), waiting);
                if (!text.isEmpty() || !waiting.isEmpty()) {
                    previews.add(new Preview(system.toString(), waiting + text, !waiting.isEmpty()));
                }
            } catch (BackendException e) {
                previews.add(failure(system, e));
            }
        }
        return previews;
    }

    /** Returns empty if the new route is a move to another system, or if that is not known. */
    private Optional<Preview> of(Reroute reroute, List<WantedObject> staying) {
        String text = "takes the place of " + reroute.from()
                + ", and nothing is deleted for that. Updates in the same change have no preview\n"
                + ledger.dropped(reroute.from(), staying).stream()
                        .map(WantedObject::key)
                        .filter(key -> !reroute.keys().containsKey(key)
                                && key.endpoint().equals(reroute.from()))
                        .map(key -> (isReleased(key) ? "release " : "delete ") + key + "\n")
                        .collect(Collectors.joining())
                + client.unverifiable()
                        .map(reason -> "it may be another system, and gets its objects all the same: " + reason + "\n")
                        .orElse("");
        try {
            recognizer.verify(target, reroute);
            return reroute.isSameSystem(target, recognizer.evidence())
                    ? Optional.of(new Preview(reroute.to().toString(), text, false))
                    : Optional.empty();
        } catch (BackendException e) {
            return Optional.of(failure(reroute.to(), e))
                    .filter(_ -> e instanceof BackendRefusedException || reroute.keepsAddress());
        }
    }

    private static Preview failure(URI system, BackendException e) {
        boolean isRefusal = e instanceof BackendRefusedException;
        String name = system.equals(Wanted.UNKNOWN) ? "" : system.toString();
        return new Preview(name, (isRefusal ? "" : "no preview: ") + e.reason(), isRefusal);
    }

    /** @param waiting gets a line for each update that is not sent */
    private String text(URI system, List<WantedObject> wanted, StringBuilder waiting) throws BackendException {
        Goal goal = ledger.goal(system, wanted, Optional.empty());
        Plan plan =
                Plan.of(goal.objects(), List.of(), ledger.present(system, goal).reversed(), ledger);
        Moves moves = ledger.moves(system, goal, client::movesInPlace);
        Map<Boolean, List<ObjectKey>> leaving = Stream.concat(plan.deletes().stream(), moves.displaced().stream())
                .filter(key -> !moves.to().containsKey(key))
                .collect(Collectors.partitioningBy(this::isReleased));
        Set<URI> endpoints = new TreeSet<>();
        plan.puts().forEach(object -> endpoints.add(object.key().endpoint()));
        plan.deletes().forEach(key -> endpoints.add(key.endpoint()));
        var text = new StringBuilder();
        for (URI endpoint : endpoints) {
            recognizer.require(target, endpoint);
            List<WantedObject> puts = plan.puts().stream()
                    .filter(object -> object.key().endpoint().equals(endpoint))
                    .filter(object -> !ledger.isLeftAsItIs(object, change))
                    .toList();
            List<ObjectKey> deletes = leaving.getOrDefault(false, List.of()).stream()
                    .filter(key -> key.endpoint().equals(endpoint))
                    .toList();
            Set<ObjectKey> gone = new HashSet<>();
            String drift = drift(endpoint, puts, deletes, gone);
            puts = sent(puts, gone, waiting);
            Optional<String> own = client.preview(endpoint, puts, deletes, change, source);
            text.append(own.isPresent() ? own.get() : names(endpoint, puts, deletes, moves, gone))
                    .append(drift);
            if (!deletes.isEmpty()) {
                List<ObjectKey> released = leaving.getOrDefault(true, List.of()).stream()
                        .filter(key -> key.endpoint().equals(endpoint))
                        .toList();
                try {
                    client.previewDeletions(endpoint, deletes, presentKeys(puts, moves), released);
                } catch (BackendUnavailableException e) {
                    text.append("the deletions are not checked: ")
                            .append(e.reason())
                            .append('\n');
                }
            }
        }
        leaving.getOrDefault(true, List.of())
                .forEach(key -> text.append("release ").append(key).append('\n'));
        return text.toString();
    }

    /** The puts without the updates of objects that stay deleted. */
    private List<WantedObject> sent(List<WantedObject> puts, Set<ObjectKey> gone, StringBuilder waiting) {
        List<WantedObject> sent = new ArrayList<>();
        for (WantedObject object : puts) {
            ObjectKey key = object.key();
            JsonNode accepted = ledger.accepted(key).orElse(null);
            if (!change.reportsDrift() || !gone.contains(key) || accepted == null || !comparison.staysDeleted(key)) {
                sent.add(object);
            } else if (!client.onlyRemoves(accepted, object.body())) {
                waiting.append(Comparison.waits(target, key)).append('\n');
            }
        }
        return sent;
    }

    /**
     * Where the objects that are about to be updated or deleted are not as the system accepted them.
     *
     * @param gone gets those that the system lacks
     */
    private String drift(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, Set<ObjectKey> gone) {
        List<WantedObject> known = Stream.concat(puts.stream().map(WantedObject::key), deletes.stream())
                .flatMap(key -> ledger.lastSent(key).stream())
                .toList();
        return compare("drift: it has ", known, some -> {
                    Map<ObjectKey, JsonNode> held = comparison.read(endpoint, some);
                    some.stream()
                            .map(WantedObject::key)
                            .filter(key -> !held.containsKey(key))
                            .forEach(gone::add);
                    return held;
                })
                + client.unverifiable()
                        .map(reason -> "not compared: " + reason + "\n")
                        .orElse("");
    }

    private interface Read {
        Map<ObjectKey, JsonNode> of(List<WantedObject> objects) throws BackendException;
    }

    /** A line for each object that differs, of as many as one request reads. */
    private String compare(String prefix, List<WantedObject> objects, Read read) {
        List<WantedObject> all = objects.stream()
                .filter(object -> object.key().kind().isReadable())
                .toList();
        List<WantedObject> some = all.subList(0, Math.min(all.size(), client.readsAtOnce()));
        try {
            Map<ObjectKey, JsonNode> held = some.isEmpty() ? Map.of() : read.of(some);
            return some.stream()
                            .filter(object -> held.containsKey(object.key())
                                    || ledger.settledBody(object.key()).isPresent()
                                    || ledger.accepted(object.key()).isPresent())
                            .flatMap(object -> comparison.of(object, held.get(object.key())).stream())
                            .map(one ->
                                    prefix + Objects.requireNonNull(one.found()).asText() + "\n")
                            .collect(Collectors.joining())
                    + (some.size() < all.size()
                            ? "not compared: " + (all.size() - some.size()) + " more objects\n"
                            : "");
        } catch (BackendException e) {
            return "not compared: " + e.reason() + "\n";
        }
    }

    private static List<ObjectKey> presentKeys(List<WantedObject> puts, Moves moves) {
        Map<ObjectKey, ObjectKey> from = new HashMap<>();
        moves.to().forEach((old, key) -> from.put(key, old));
        return puts.stream()
                .map(object -> from.getOrDefault(object.key(), object.key()))
                .toList();
    }

    private boolean isReleased(ObjectKey key) {
        return ledger.ownership(key)
                .filter(own -> Ledger.wasImported(key, change)
                        || !own.provenance()
                                .isDeletedOnRemoval(
                                        change.isUndo() || ledger.isUndone(key) || !client.deletesAdopted()))
                .isPresent();
    }

    /** The text leaves out the objects' bodies, since they may have secrets. */
    private String names(
            URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, Moves moves, Set<ObjectKey> gone) {
        Set<ObjectKey> missing = ledger.missing(puts);
        missing.addAll(moves.to().keySet());
        moves.to().values().forEach(missing::remove);
        List<WantedObject> added = puts.stream()
                .filter(object -> missing.contains(object.key())
                        && (!ledger.knows(object.key()) || ledger.isGone(object.key()))
                        && !comparison.isBulk(object.key()))
                .toList();
        String overwritten = compare("overwrites: it has ", added, some -> {
            Map<ObjectKey, JsonNode> found = client.find(endpoint, some);
            missing.removeAll(found.keySet());
            return found;
        });
        missing.addAll(gone);
        var text = new StringBuilder();
        puts.forEach(object -> text.append(missing.contains(object.key()) ? "create " : "update ")
                .append(object.key())
                .append('\n'));
        deletes.forEach(key -> text.append("delete ").append(key).append('\n'));
        return text + overwritten;
    }
}
