package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.Recognition;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks each system whether it is the one that the adapter has written to, and keeps everything from another one. As the allow-list, it
 * refuses such a system by its last answer. Thread-safe. Source: ADR 148.
 */
final class Recognizer implements AllowedHosts, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Recognizer.class);

    /** The pauses between two searches for the objects of other systems. They begin anew when any system's answer changes. */
    private static final Backoff SEARCHES = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));

    private static final int NAMED_MAX = 10;

    private final SharedClient client;
    private final Ledgers ledgers;
    private final AllowedHosts hosts;
    private final SystemsHealth health;
    private final Neighbours neighbours;
    private final Routes routes;
    private final Evidence evidence;
    private final Map<URI, Known> systems = new ConcurrentHashMap<>();
    private final Strays strays;
    private final Map<TargetId, JsonNode> configurations = new ConcurrentHashMap<>();

    /** What is known of one system. Its monitor is held while the system is asked. */
    private final class Known implements Neighbours.Neighbour {
        private final URI system;
        private final Runnable leave;
        private volatile boolean isAnother;
        private boolean isTrusted;

        private volatile Instant searchAt = Instant.MIN;
        private final AtomicInteger searches = new AtomicInteger();

        /** The address of the system that answers in its place; null if that is not known. */
        private volatile @Nullable URI other;

        Known(URI system) {
            this.system = system;
            this.isTrusted = routes.trustedFor(system).isPresent();
            this.leave = neighbours.add(ProxiedUri.proxy(system).orElse(""), this);
        }

        @Override
        public boolean isAnother() {
            for (TargetId target : ledgers.targets().stream()
                    .filter(one -> ledgers.of(one).isPresent(system))
                    .limit(1)
                    .toList()) {
                try {
                    var _ = ask(target, system, List.of());
                } catch (BackendException _) {
                    // The last answer stands.
                }
            }
            return isAnother;
        }

        @Override
        public boolean isAnotherBehind(String proxy, String name, String site) {
            return Reroute.leadsElsewhere(new TargetId(name), system, proxy, site, evidence);
        }
    }

    Recognizer(
            SharedClient client,
            Ledgers ledgers,
            AllowedHosts hosts,
            SystemsHealth health,
            Storage storage,
            Neighbours neighbours)
            throws IOException {
        this.client = client;
        this.ledgers = ledgers;
        this.hosts = hosts;
        this.health = health;
        this.neighbours = neighbours;
        this.routes = new Routes(storage);
        this.strays = new Strays(ledgers, routes, client.kinds());
        this.evidence = new Evidence(client, ledgers, routes, hosts, strays);
    }

    Evidence evidence() {
        return evidence;
    }

    /** From now on, the systems that cannot be read ask this system who answers. */
    void watch(URI system) {
        if (client.mayBeExchanged() && client.unverifiable().isEmpty()) {
            systems.computeIfAbsent(system, Known::new);
        }
    }

    /** The newest configuration of a target, whose suspensions may have to wait. */
    void configure(TargetId target, @Nullable JsonNode configuration) {
        configurations.compute(target, (_, _) -> configuration);
    }

    /** Returns a target with its newest configuration. */
    ChangeSource source(TargetId target) {
        return new ChangeSource(
                target, ConfigNode.root(configurations.getOrDefault(target, MissingNode.getInstance())));
    }

    @Override
    public void require(TargetId target, URI endpoint) throws BackendException {
        hosts.require(target, endpoint);
        if (isAnother(endpoint)) {
            List<String> waiting = client
                    .forTarget(target)
                    .suspensions(
                            ledgers.of(target).settled(endpoint), source(target).configuration())
                    .stream()
                    .map(node ->
                            String.join(" ", node.elements().getLast().keys().values()))
                    .toList();
            URI other = Objects.requireNonNull(systems.get(endpoint)).other;
            throw BackendUnavailableException.another(reason(endpoint)
                    + (other != null && ledgers.of(target).isPresent(other) ? ". It has the objects of " + other : "")
                    + (waiting.isEmpty()
                            ? ""
                            : ". These suspensions wait, so the cards still have service: "
                                    + String.join(", ", waiting.subList(0, Math.min(waiting.size(), NAMED_MAX)))
                                    + (waiting.size() > NAMED_MAX
                                            ? " and " + (waiting.size() - NAMED_MAX) + " more"
                                            : ""))
                    + ". If it is an intended replacement, run " + trustCommand(target, endpoint));
        }
    }

    void requireRecognised(URI system) throws BackendUnavailableException {
        if (isAnother(system)) {
            throw BackendUnavailableException.another(reason(system));
        }
    }

    private boolean isAnother(URI system) {
        Known known = systems.get(system);
        return known != null && known.isAnother;
    }

    private static String reason(URI system) {
        return "another system answers at " + system + ", and gets nothing until the right one is back";
    }

    static String trustCommand(TargetId target, URI system) {
        return "'trimtab drift " + target + " --correct --trust " + system + "'";
    }

    /**
     * Asks a system anew, and fails unless it is the right one. One that shows nothing of its own asks its neighbours.
     *
     * @param puts the objects that are about to be written
     */
    void verify(TargetId target, URI system, List<WantedObject> puts) throws BackendException {
        hosts.require(target, system);
        String proxy = ProxiedUri.proxy(system).orElse("");
        boolean hasOwn = systems.containsKey(system) && ask(target, system, puts);
        require(target, system);
        if (!proxy.isEmpty()
                && !hasOwn
                && client.mayBeExchanged()
                && neighbours.any(proxy, one -> !one.equals(systems.get(system)) && one.isAnother())
                && evidence.shown(target, system, evidence.own(system).toList()).isEmpty()) {
            throw BackendUnavailableException.unfinished(system + " gets nothing: " + Neighbours.reason(proxy));
        }
    }

    /** Fails if a system that cannot be read gets a new proxy, and the site's other systems are different ones there. */
    void verify(TargetId target, Reroute reroute) throws BackendUnavailableException {
        String proxy = ProxiedUri.proxy(reroute.to()).orElse("");
        Set<String> sites = reroute.keys().keySet().stream()
                .flatMap(key -> ledgers.of(target).origin(key).stream())
                .map(Reroute::site)
                .collect(Collectors.toSet());
        if (client.unverifiable().isPresent()
                && reroute.keepsAddress()
                && !proxy.isEmpty()
                && neighbours.any(
                        ProxiedUri.proxy(reroute.from()).orElse(""),
                        one -> sites.stream().anyMatch(site -> one.isAnotherBehind(proxy, target.value(), site)))) {
            throw BackendUnavailableException.unfinished(reroute.to() + " gets nothing: " + Neighbours.reason(proxy));
        }
    }

    /** Returns whether the system has shown an object of its own. Only silence or a new identity makes a failed read block a write. */
    private boolean ask(TargetId target, URI system, List<WantedObject> puts) throws BackendException {
        Known known = Objects.requireNonNull(systems.get(system));
        List<WantedObject> readable =
                puts.stream().filter(object -> object.key().kind().isReadable()).toList();
        if (readable.isEmpty() && !evidence.hasSent(system)) {
            known.isAnother = false;
            return false;
        }
        synchronized (known) {
            boolean isNew = false;
            boolean hasOwn = false;
            try {
                String identity = client.forTarget(target).identity(system).orElse("");
                isNew = !identity.isEmpty()
                        && !routes.identity(system).isEmpty()
                        && !identity.equals(routes.identity(system));
                if (isNew || known.isAnother || ledgers.hasOtherSystems(system)) {
                    hasOwn = (!isNew && !known.isAnother && isPlainlySame(target, known, readable))
                            || search(target, known, isNew);
                }
                if (!known.isAnother && !identity.isEmpty()) {
                    routes.setIdentity(system, identity);
                }
            } catch (BackendException e) {
                if (isNew
                        || (e instanceof BackendUnavailableException failure
                                && failure.isSilence()
                                && !known.isAnother)) {
                    throw e;
                }
            }
            return hasOwn;
        }
    }

    /** One object of its own is enough, but for a search now and then. Drift that is to be repaired may come by a second route. */
    private boolean isPlainlySame(TargetId target, Known known, List<WantedObject> puts) throws BackendException {
        return Instant.now().isBefore(known.searchAt)
                && puts.stream()
                        .noneMatch(object ->
                                ledgers.of(target).settledBody(object.key()).equals(Optional.of(object.body())))
                && !evidence.shown(
                                target,
                                known.system,
                                evidence.own(known.system).limit(1).toList())
                        .isEmpty();
    }

    /** A system that was sent nothing yet, and has another one's objects, may be that one by a second route. Returns whether it has its own. */
    private boolean search(TargetId target, Known known, boolean hasNewIdentity) throws BackendException {
        URI system = known.system;
        List<WantedObject> sent = evidence.any(system);
        boolean hasOwn =
                !evidence.shown(target, system, evidence.own(system).toList()).isEmpty();
        List<WantedObject> foreign = evidence.foreign(target, system, routes.aliases(system), Strays.FOUND_MAX);
        Optional<WantedObject> proof =
                foreign.stream().filter(evidence::isProof).findFirst();
        boolean hasOtherValues = hasNewIdentity
                && !hasOwn
                && evidence.read(target, system, sent).size()
                        > evidence.shown(target, system, sent).size();
        boolean isAnother = new Recognition(
                        hasOwn, proof.isPresent() && !sent.isEmpty(), hasNewIdentity, hasOtherValues)
                .isAnother();
        if (isAnother && !known.isAnother) {
            log.atWarn()
                    .addKeyValue("system", system)
                    .addKeyValue("to", proof.map(WantedObject::system).orElse(null))
                    .log("another system answers");
        }
        if (isAnother != known.isAnother || (hasNewIdentity && !isAnother)) {
            searchSoon();
        }
        known.other = proof.map(WantedObject::system).orElse(null);
        known.isAnother = isAnother;
        if (isAnother) {
            health.exchanged(system, proof.flatMap(object -> ledgers.owner(object.key())));
            return false;
        }
        health.recognised(system);
        sortOut(target, known, foreign);
        return hasOwn;
    }

    /** The objects of another address either show a second route to this system, or are strays. */
    private void sortOut(TargetId target, Known known, List<WantedObject> foreign) throws BackendException {
        URI system = known.system;
        Set<URI> others = routes.aliases(system);
        foreign.forEach(object -> others.add(object.system()));
        Map<URI, Boolean> areSame = new HashMap<>();
        for (URI other : others) {
            (known.isTrusted ? Optional.of(false) : evidence.leadsTo(target, system, other))
                    .ifPresent(isSame -> areSame.put(other, isSame));
        }
        for (Map.Entry<URI, Boolean> other : areSame.entrySet()) {
            routes.setAlias(system, other.getKey(), other.getValue());
        }
        strays.set(
                system,
                foreign.stream()
                        .filter(object -> !areSame.getOrDefault(object.system(), !strays.isAt(system, object.key()))));
        known.searchAt = Instant.now().plus(SEARCHES.after(known.searches.incrementAndGet()));
    }

    Optional<SystemAlarm> alarm(TargetId target, URI system) {
        return strays.alarm(target, system, this::isAnother);
    }

    /** Takes a person's word that the right system answers, and that it is no other one's by a second route. */
    void trust(TargetId target, URI system) throws BackendException {
        Known known = systems.get(system);
        if (known == null) {
            throw new BackendRefusedException("the adapter does not ask it who it is");
        }
        synchronized (known) {
            strays.claim(target, system, evidence);
            routes.forget(system);
            known.isAnother = false;
            known.isTrusted = true;
            routes.setTrustedFor(system, alarm(target, system).isPresent() ? target : null);
        }
        searchSoon();
        health.recognised(system);
    }

    /**
     * Claims the strays that {@link #trust} had to leave. A system that was filled by mistake looks like the right one by a second route,
     * until it has an object of its own.
     */
    void finishTrust(TargetId target, URI system) throws BackendException {
        Known known = systems.get(system);
        if (known != null
                && routes.trustedFor(system).equals(Optional.of(target))
                && !evidence.shown(target, system, evidence.own(system).toList())
                        .isEmpty()) {
            synchronized (known) {
                strays.claim(target, system, evidence);
                routes.setTrustedFor(system, null);
            }
        }
    }

    private void searchSoon() {
        for (Known known : systems.values()) {
            known.searches.set(0);
            known.searchAt = Instant.MIN;
        }
    }

    /**
     * The plan without the deletions of objects that are wanted by another route to the same system.
     *
     * @throws BackendRefusedException if it would overwrite such an object of another target or node
     */
    Plan besideOtherRoutes(TargetId target, URI system, Plan plan) throws BackendRefusedException {
        Set<URI> aliases = client.handlesNewAddresses() ? Set.of() : routes.aliases(system);
        if (aliases.isEmpty()) {
            return plan;
        }
        Function<ObjectKey, Stream<WantedObject>> twins = key -> ledgers.namesakes(key)
                .filter(other -> aliases.contains(other.key().endpoint()));
        for (WantedObject object : plan.puts()) {
            if (twins.apply(object.key())
                    .anyMatch(other -> !other.origin().equals(object.origin())
                            || !ledgers.owner(other.key()).equals(Optional.of(target)))) {
                throw new BackendRefusedException(object.key()
                        + " belongs to another target or site, which reaches the same system by another route."
                        + " Give it another name, or check the proxy. If they are two systems, run "
                        + trustCommand(target, system));
            }
        }
        Map<Boolean, List<ObjectKey>> stay = plan.deletes().stream()
                .collect(Collectors.partitioningBy(
                        key -> twins.apply(key).findAny().isPresent()));
        stay.getOrDefault(true, List.of()).forEach(key -> ledgers.of(target).noteReleased(system, key));
        return new Plan(plan.puts(), plan.returned(), stay.getOrDefault(false, List.of()));
    }

    /** Forgets a system at which no target has objects any more. */
    void forget(URI system) {
        try {
            strays.set(system, Stream.empty());
            routes.forget(system);
        } catch (BackendUnavailableException e) {
            log.atWarn()
                    .addKeyValue("system", system)
                    .addKeyValue("reason", e.reason())
                    .log("the identity of an unused system stays stored");
        }
        Optional.ofNullable(systems.get(system)).ifPresent(known -> known.isAnother = false);
        health.recognised(system);
    }

    @Override
    public void close() {
        systems.values().forEach(known -> known.leave.run());
    }
}
