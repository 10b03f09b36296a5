package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** How each system behind an adapter stands to each target, as {@code trimtab-adapter:systems} tells it. Thread-safe. */
public final class SystemsHealth {
    private static final int REASON_CHARACTERS_MAX = 1024;
    private static final int LEFT_BEHIND_MAX = 100;
    private static final int ALARMS_MAX = 100;
    private static final int NODES_MAX = 100;

    /** A system that has failed for this long is unreachable, whatever it answers. */
    private static final Duration FAILING_MAX = Duration.ofSeconds(10);

    private final Clock clock;
    private final Consumer<TargetId> onChange;
    private final Optional<String> unverifiable;
    private final Map<TargetId, SortedMap<URI, Health>> targets = new HashMap<>();
    private final Map<TargetId, Map<URI, List<String>>> leftBehind = new HashMap<>();
    private final Map<TargetId, Map<URI, List<SystemAlarm>>> alarms = new HashMap<>();
    private final Map<URI, List<TargetId>> answering = new ConcurrentHashMap<>();

    /**
     * How one system is.
     *
     * @param reason empty for a system in sync
     * @param refusal what the system said to the last change, if it refused that; counts until it accepts one
     * @param failingSince the first of the failures in a row; null after any other outcome
     * @param about the only nodes that a waiting system lacks; empty if that is not known
     */
    private record Health(
            SystemStatus status,
            String reason,
            Instant since,
            @Nullable BackendRefusedException refusal,
            @Nullable Instant failingSince,
            List<Path> about) {
        Health about(List<Path> nodes) {
            return new Health(
                    status, reason, since, refusal, failingSince, nodes.size() > NODES_MAX ? List.of() : nodes);
        }
    }

    /**
     * Knows of no system yet.
     *
     * @param onChange is told which target's answer is another than before
     */
    public SystemsHealth(Clock clock, Consumer<TargetId> onChange) {
        this(clock, onChange, Optional.empty());
    }

    /** @param unverifiable why a system that has accepted everything is {@code not-verified}; empty if it is in sync then */
    public SystemsHealth(Clock clock, Consumer<TargetId> onChange, Optional<String> unverifiable) {
        this.unverifiable = unverifiable;
        this.clock = clock;
        this.onChange = onChange;
    }

    /** The adapter has not asked the system yet. */
    public void unknown(TargetId target, URI system) {
        String reason = "the adapter has not asked it yet since it started";
        change(target, system, before -> health(before, SystemStatus.WAITING, reason, null));
    }

    /**
     * A system was told of a change.
     *
     * @param failure what became of it; null if the system accepted it
     */
    public void changed(TargetId target, URI system, @Nullable BackendException failure) {
        BackendRefusedException refusal = failure instanceof BackendRefusedException refused ? refused : null;
        change(target, system, before -> health(before, failure, refusal));
    }

    /** The adapter has corrected drift by itself, so a target's systems are in sync only since now. The server asks for the correction then. */
    public void corrected(TargetId target) {
        synchronized (this) {
            targets.getOrDefault(target, new TreeMap<>())
                    .replaceAll((_, before) -> before.status == SystemStatus.IN_SYNC
                            ? health(null, before.status, before.reason, before.refusal)
                            : before);
        }
        onChange.accept(target);
    }

    /** A change is on its way to a system. One that does not answer stays unreachable. */
    public void pending(TargetId target, URI system) {
        change(
                target,
                system,
                before -> before != null && before.status == SystemStatus.UNREACHABLE
                        ? before
                        : health(before, SystemStatus.WAITING, "a change is on its way to it", null));
    }

    /** A system is in the middle of many writes. One that is unreachable stays so until some have succeeded, as does a refusal. */
    public void underWay(TargetId target, URI system, String progress) {
        change(
                target,
                system,
                before -> before != null
                                && (before.status == SystemStatus.UNREACHABLE || before.status == SystemStatus.REFUSED)
                        ? before
                        : health(before, SystemStatus.WAITING, progress, before == null ? null : before.refusal));
    }

    /**
     * Says which objects at a system carry the adapter's mark, but are in neither its ledger nor the configuration. Replaces the last
     * call. The first 100 by name are shown for as long as the system is.
     *
     * @param objects their names for people, such as {@code release 'edge/cache'}
     */
    public void leftBehind(TargetId target, URI system, Collection<String> objects) {
        List<String> now = objects.stream()
                .map(SystemsHealth::shortened)
                .distinct()
                .sorted()
                .limit(LEFT_BEHIND_MAX)
                .toList();
        replace(leftBehind, target, system, now);
    }

    /** Says which faults a system has now. Replaces the last call, so one that is left out clears. The worst 100 are shown. */
    public void alarms(TargetId target, URI system, Collection<SystemAlarm> faults) {
        Set<String> names = new HashSet<>();
        List<SystemAlarm> now = faults.stream()
                .sorted(Comparator.comparing(SystemAlarm::severity).reversed().thenComparing(SystemAlarm::name))
                .filter(alarm -> names.add(alarm.name()))
                .limit(ALARMS_MAX)
                .toList();
        replace(alarms, target, system, now);
    }

    /**
     * Says that another system answers at an address. The next outcome of each target shows it.
     *
     * @param owner the target of that system; empty if it is not known
     */
    public void exchanged(URI system, Optional<TargetId> owner) {
        answering.put(system, owner.stream().toList());
    }

    /** Whether the last call to one of a target's systems has found it unreachable. */
    public synchronized boolean isUnreachable(TargetId target, URI system) {
        Health health =
                targets.getOrDefault(target, Collections.emptySortedMap()).get(system);
        return health != null && health.status() == SystemStatus.UNREACHABLE;
    }

    /** Whether a system is one of a target's. */
    public synchronized boolean concerns(TargetId target, URI system) {
        return targets.getOrDefault(target, Collections.emptySortedMap()).containsKey(system);
    }

    /** The right system answers at an address. */
    public void recognised(URI system) {
        answering.remove(system);
    }

    private <T> void replace(Map<TargetId, Map<URI, List<T>>> all, TargetId target, URI system, List<T> now) {
        List<T> before;
        synchronized (this) {
            Map<URI, List<T>> systems = all.computeIfAbsent(target, _ -> new HashMap<>());
            before = now.isEmpty() ? systems.remove(system) : systems.put(system, now);
        }
        if (!now.equals(before == null ? List.of() : before)) {
            onChange.accept(target);
        }
    }

    /** A target's configuration does not concern a system any more. */
    public void remove(TargetId target, URI system) {
        boolean changed;
        synchronized (this) {
            var known = targets.get(target);
            changed = known != null && known.remove(system) != null;
            Optional.ofNullable(leftBehind.get(target)).ifPresent(all -> all.remove(system));
            Optional.ofNullable(alarms.get(target)).ifPresent(all -> all.remove(system));
        }
        if (changed) {
            onChange.accept(target);
        }
    }

    /** A change needed nothing of a system. That ends its refusal of an earlier one, and says nothing of whether it is there. */
    public void spared(TargetId target, URI system) {
        change(
                target,
                system,
                before -> before == null || (before.status == SystemStatus.REFUSED && before.refusal != null)
                        ? health(before, null, null)
                        : health(before, before.status, before.reason, null));
    }

    /**
     * A system was asked what it holds. One that the target's configuration does not concern any more is not taken up again by an answer that
     * comes late.
     *
     * @param failure what came of it; null if the system holds what it accepted last
     */
    public void checked(TargetId target, URI system, @Nullable BackendException failure) {
        boolean yieldsToRefusal = failure == null || SystemStatus.after(failure) == SystemStatus.WAITING;
        change(
                target,
                system,
                before -> before == null
                        ? null
                        : health(
                                before,
                                yieldsToRefusal && before.refusal != null ? before.refusal : failure,
                                before.refusal));
    }

    /** Keeps the health of these systems, which are all that the target's configuration concerns. */
    public void retain(TargetId target, Set<URI> systems) {
        boolean changed;
        synchronized (this) {
            var known = targets.get(target);
            changed = known != null && known.keySet().retainAll(systems);
            Optional.ofNullable(leftBehind.get(target))
                    .ifPresent(all -> all.keySet().retainAll(systems));
            Optional.ofNullable(alarms.get(target))
                    .ifPresent(all -> all.keySet().retainAll(systems));
        }
        if (changed) {
            onChange.accept(target);
        }
    }

    /** The value of the container {@code trimtab-adapter:systems}. */
    public synchronized ObjectNode systems(TargetId target) {
        ObjectNode systems = JsonNodeFactory.instance.objectNode();
        ArrayNode list = systems.putArray("system");
        targets.getOrDefault(target, Collections.emptySortedMap()).forEach((system, health) -> {
            ObjectNode entry = list.addObject()
                    .put("name", system.toString())
                    .put("status", health.status.toString())
                    .put("since", health.since.toString());
            if (!health.reason.isEmpty()) {
                entry.put("reason", health.reason);
            }
            if (health.refusal != null && health.reason.equals(shortened(health.refusal.reason()))) {
                entry.put("cause", health.refusal.code().name().toLowerCase(Locale.ROOT));
            }
            if (health.status == SystemStatus.WAITING && answering.containsKey(system)) {
                entry.put("cause", "another");
                answering.getOrDefault(system, List.of()).forEach(owner -> entry.put("other-target", owner.value()));
            }
            entry.put("address", system.toString());
            health.about.forEach(node -> entry.withArrayProperty("about").add(node.toString()));
            leftBehind
                    .getOrDefault(target, Map.of())
                    .getOrDefault(system, List.of())
                    .forEach(object -> entry.withArrayProperty("left-behind").add(object));
            alarms.getOrDefault(target, Map.of())
                    .getOrDefault(system, List.of())
                    .forEach(alarm -> entry.withArrayProperty("alarm")
                            .addObject()
                            .put("name", alarm.name())
                            .put("severity", alarm.severity().name().toLowerCase(Locale.ROOT))
                            .put("text", shortened(alarm.text().replaceAll("\\p{Cntrl}", " "))));
        });
        return systems;
    }

    private Health health(
            @Nullable Health before, @Nullable BackendException failure, @Nullable BackendRefusedException refusal) {
        SystemStatus accepted = unverifiable.isPresent() ? SystemStatus.NOT_VERIFIED : SystemStatus.IN_SYNC;
        if (failure == null) {
            return health(before, accepted, unverifiable.orElse(""), refusal, null);
        }
        if (!(failure instanceof BackendUnavailableException unavailable) || unavailable.isUnfinished()) {
            return health(before, SystemStatus.after(failure), failure.reason(), refusal, null)
                    .about(failure instanceof BackendUnavailableException waiting ? waiting.nodes() : List.of());
        }
        Instant now = clock.instant();
        Instant first = before == null || before.failingSince == null ? now : before.failingSince;
        boolean lasts =
                !now.isBefore(first.plus(FAILING_MAX)) || (before != null && before.status == SystemStatus.UNREACHABLE);
        return health(
                before,
                lasts ? SystemStatus.UNREACHABLE : SystemStatus.after(failure),
                failure.reason(),
                refusal,
                first);
    }

    /** This overload has no outcome of a request, so a row of failures goes on. */
    private Health health(
            @Nullable Health before, SystemStatus status, String reason, @Nullable BackendRefusedException refusal) {
        return health(before, status, reason, refusal, before == null ? null : before.failingSince);
    }

    private Health health(
            @Nullable Health before,
            SystemStatus status,
            String reason,
            @Nullable BackendRefusedException refusal,
            @Nullable Instant failingSince) {
        Instant since = before != null && before.status == status
                ? before.since
                : clock.instant().truncatedTo(ChronoUnit.MILLIS);
        return new Health(status, shortened(reason), since, refusal, failingSince, List.of());
    }

    /** @param news gets what was known of the system, null for nothing, and gives what is known now */
    private void change(TargetId target, URI system, Function<@Nullable Health, @Nullable Health> news) {
        Health before;
        Health now;
        synchronized (this) {
            var systems = targets.computeIfAbsent(target, _ -> new TreeMap<>());
            before = systems.get(system);
            now = news.apply(before);
            if (now != null) {
                systems.put(system, now);
            }
        }
        if (now != null && !now.equals(before)) {
            onChange.accept(target);
        }
    }

    private static String shortened(String reason) {
        return reason.length() <= REASON_CHARACTERS_MAX ? reason : reason.substring(0, REASON_CHARACTERS_MAX);
    }
}
