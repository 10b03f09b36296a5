package dev.trimtab.core.read;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.StateNeeds;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gives principals their views of targets. Thread-safe; only the methods that ask devices for their state block. */
public final class ReadService {
    private static final JsonWriter.Options OBSERVED = new JsonWriter.Options(false, false, Content.STATE, 0);
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(false, false, Content.CONFIG, 0);
    private static final Path HINTS = Path.parse("/system/hints");

    private final Targets targets;

    private final Authorizer authorizer;
    private final Audit audit;
    private final OnDemandState state;

    /**
     * State that is updated when somebody reads it.
     *
     * @param derive updates the state that follows from a target's configuration, so that a writer reads its own change
     * @param devices gives the state of devices
     */
    public record OnDemandState(Consumer<TargetId> derive, StateSource devices) {}

    public ReadService(Targets targets, Authorizer authorizer) {
        this(targets, authorizer, Audit.NONE, new OnDemandState(_ -> {}, new StateSource() {}));
    }

    /** @param audit is told who asked for a target of which they may see nothing */
    public ReadService(Targets targets, Authorizer authorizer, Audit audit, OnDemandState state) {
        this.state = state;
        this.audit = audit;
        this.targets = targets;
        this.authorizer = authorizer;
    }

    /**
     * One target as {@code principal} may see it.
     *
     * @param action {@code READ} or {@code SUBSCRIBE}
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound}, also when all of it is hidden
     */
    public VisibleTarget read(Principal principal, Action action, TargetId target) {
        state.derive().accept(target);
        return find(principal, action, target).orElseThrow(() -> {
            if (!authorizer.decide(principal, action, target).allowsAnything()) {
                audit.record(new AuditEvent(principal, AuditEvent.Action.READ, "read " + target, Outcome.DENIED));
            }
            return Targets.notFound(target);
        });
    }

    /**
     * Reads the state that an answer about some paths will show, unless it is streamed. An answer without state calls no device.
     * {@link #with(VisibleTarget, FetchedState)} gives the target for that answer.
     *
     * @param depth levels below the paths; 0 for all
     */
    public FetchedState fetch(VisibleTarget visible, List<Path> paths, Content content, int depth) {
        if (content == Content.CONFIG
                || targets.backends(visible.view().snapshot().target()).isEmpty()) {
            return FetchedState.NONE;
        }
        SchemaNode root = visible.model().root();
        return fetch(
                visible,
                paths.stream()
                        .flatMap(path -> path.isRoot() && depth > 0
                                ? root.children().stream()
                                        .filter(top -> showsState(top, depth - 1, content))
                                        .map(SchemaNode::path)
                                : Stream.of(path)
                                        .filter(_ -> depth == 0
                                                || root.descendant(path)
                                                        .map(node -> showsState(node, depth, content))
                                                        .orElse(true)))
                        .toList(),
                StateSource.Age.RECENT);
    }

    private static boolean showsState(SchemaNode node, int levels, Content content) {
        return node.hasStateBelow()
                && (!node.config()
                        || content == Content.STATE
                        || (levels > 0
                                && node.children().stream().anyMatch(child -> showsState(child, levels - 1, content))));
    }

    public FetchedState fetch(VisibleTarget visible, List<Path> paths, StateSource.Age age) {
        if (paths.isEmpty()) {
            return FetchedState.NONE;
        }
        FetchedState fetched = state.devices()
                .fetch(visible.view().snapshot().target(), paths, age)
                .seenBy(visible);
        return exclusion(visible.view(), paths)
                .map(reason -> fetched.and(new FetchedState(
                        false, List.of(new FetchedState.Gap(Path.ROOT, reason, FetchedState.Gap.Cause.SETTING)))))
                .orElse(fetched);
    }

    /** Whether {@link #fetch} may have to wait for a device. */
    public boolean mayBlock(VisibleTarget visible, List<Path> paths) {
        return !targets.backends(visible.view().snapshot().target()).isEmpty()
                && !paths.stream().allMatch(visible.view()::knows);
    }

    /** Returns a target with the same configuration and rights, with the state that it shows now, and with what was fetched. */
    public VisibleTarget with(VisibleTarget visible, FetchedState fetched) {
        if (!fetched.isAsked()) {
            return visible;
        }
        TargetSnapshot configuration = visible.view().snapshot();
        TargetView present = targets.findLoaded(configuration.target())
                .map(now -> now.with(configuration))
                .orElseGet(visible::view);
        return new VisibleTarget(fetched.in(present), visible.visibility());
    }

    /** Returns a target with its state at a path, for a caller that looks again and again. State that cannot be read is missing. */
    public VisibleTarget withState(VisibleTarget visible, Path path) {
        return with(visible, fetch(visible, List.of(path), StateSource.Age.POLLED));
    }

    /** Says which setting keeps some of the state at these paths from the server; empty if none does. A dial may bring it all the same. */
    public Optional<String> exclusion(TargetView view, List<Path> paths) {
        List<ConnectionSettings.Telemetry> settings = paths.isEmpty()
                ? List.of()
                : targets.settings(view.snapshot().target()).stream()
                        .flatMap(one -> one.backends().values().stream())
                        .map(ConnectionSettings::telemetry)
                        .toList();
        if (settings.isEmpty()
                || settings.stream()
                        .anyMatch(one -> one.isEnabled() && one.paths().isEmpty())) {
            return Optional.empty();
        }
        return StatePlaces.of(view.model(), paths).places().stream()
                .flatMap(place -> {
                    List<Path> allowed = settings.stream()
                            .flatMap(one -> StatePlaces.allowed(view.model(), one, List.of(place)).stream())
                            .toList();
                    if (StatePlaces.covers(allowed, place) || (allowed.isEmpty() && view.knows(place))) {
                        return Stream.empty();
                    }
                    return Stream.of(
                            settings.stream().noneMatch(ConnectionSettings.Telemetry::isEnabled)
                                    ? "the setting connection/telemetry is off"
                                    : "the setting connection/telemetry-path leaves out "
                                            + (allowed.isEmpty() ? "" : "a part of ") + StatePlaces.withoutKeys(place));
                })
                .findFirst();
    }

    /** The state that features and clients follow. */
    public StateNeeds needs() {
        return targets.needs();
    }

    /** See {@link StateSource#awaitStreams}. */
    public void awaitStreams(TargetId target, List<Path> paths, Duration patience) throws InterruptedException {
        state.devices().awaitStreams(target, paths, patience);
    }

    /** The targets of which {@code principal} may see anything, in the order of their names. */
    public List<VisibleTarget> all(Principal principal, Action action) {
        return targets.all().stream()
                .map(TargetView::snapshot)
                .flatMap(snapshot -> find(principal, action, snapshot.target()).stream())
                .toList();
    }

    /** The targets that {@link #all} leaves out because their model is still being loaded. */
    public List<TargetId> loading(Principal principal) {
        return targets.loading().stream()
                .filter(target ->
                        authorizer.decide(principal, Action.READ, target).allowsAnything())
                .toList();
    }

    /** As {@link #all}, for work that must leave none out: {@code Unavailable} while one is {@link #loading}. */
    public List<VisibleTarget> every(Principal principal) {
        targets.requireLoaded(loading(principal)::contains);
        return all(principal, Action.READ);
    }

    /**
     * The targets that match and of which {@code principal} may read anything, in the order of their names. One whose model is still
     * being loaded is among them, and {@code Unavailable} when it is read or changed.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} if there is none, whether or not hidden ones match
     */
    public List<TargetId> select(Principal principal, Selector selector) {
        List<TargetId> selected = targets.matching(selector).stream()
                .filter(target ->
                        authorizer.decide(principal, Action.READ, target).allowsAnything())
                .toList();
        if (selected.isEmpty()) {
            throw new Failure.NotFound("selector '" + selector + "' matches no target that you may read").asException();
        }
        return selected;
    }

    /** One target as {@code principal} may see it; empty if there is nothing that it may see. */
    public Optional<VisibleTarget> find(Principal principal, Action action, TargetId target) {
        PolicyDecision decision = authorizer.decide(principal, action, target);
        return decision.allowsAnything()
                ? targets.find(target).map(view -> seen(principal, decision, view))
                : Optional.empty();
    }

    /** As {@link #find}, for work on one node. A node with {@linkplain Authorizer#delegated delegated} rights needs none on its target. */
    public Optional<VisibleTarget> toward(Principal principal, TargetId target, Path node) {
        return find(principal, Action.READ, target)
                .or(() -> authorizer
                        .delegated(principal, Action.READ, target, node)
                        .filter(Boolean::booleanValue)
                        .map(_ -> seen(principal, PolicyDecision.NOTHING, targets.require(target))));
    }

    /** Shows of {@code system} only the nodes that {@code principal} sees by delegated rights. */
    public Visibility delegated(Principal principal) {
        return authorizer.visibility(
                PolicyDecision.NOTHING,
                principal,
                TargetId.SYSTEM,
                targets.require(TargetId.SYSTEM).model().root());
    }

    private VisibleTarget seen(Principal principal, PolicyDecision decision, TargetView view) {
        TargetId target = view.snapshot().target();
        Visibility visibility =
                authorizer.visibility(decision, principal, target, view.model().root());
        return new VisibleTarget(
                view,
                target.equals(TargetId.SYSTEM) && !visibility.seesAllOf(Path.ROOT)
                        ? new TargetStatusVisibility(visibility, name -> readsAll(principal, name))
                        : visibility);
    }

    /** A name in a request's path may be no target's. */
    private boolean readsAll(Principal principal, String target) {
        try {
            return BackendText.isFor(authorizer.decide(principal, Action.READ, new TargetId(target)), Path.ROOT);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    public Authorizer authorizer() {
        return authorizer;
    }

    /** Whether {@code principal} may change everything in a target. */
    public boolean mayChangeAll(Principal principal, TargetId target) {
        return authorizer.decide(principal, Action.WRITE, target).allows(Path.ROOT);
    }

    /** As {@link #read}, and fails with {@code Denied} unless the principal may change all of the target. */
    public VisibleTarget readToChangeAll(Principal principal, TargetId target) {
        VisibleTarget visible = read(principal, Action.READ, target);
        if (!mayChangeAll(principal, target)) {
            throw new Failure.Denied(principal.subject() + " may not change all of target " + target).asException();
        }
        return visible;
    }

    /** Whether {@code snapshot} is what its target has now. */
    @SuppressWarnings("ReferenceEquality") // each commit makes a snapshot of its own
    public boolean isPresent(TargetSnapshot snapshot) {
        return targets.find(snapshot.target())
                .filter(view -> view.snapshot() == snapshot)
                .isPresent();
    }

    /**
     * A target with a configuration that is not committed, as {@code principal} may see it; empty if there is nothing that it may see. What
     * the target has reported is shown with it, unless its model would be another one.
     */
    public Optional<VisibleTarget> with(Principal principal, TargetSnapshot configuration) {
        PolicyDecision decision = authorizer.decide(principal, Action.READ, configuration.target());
        if (!decision.allowsAnything()) {
            return Optional.empty();
        }
        TargetView view = targets.find(configuration.target())
                .map(present -> present.with(configuration))
                .orElseGet(() -> TargetView.of(configuration));
        return Optional.of(seen(principal, decision, view));
    }

    /**
     * The observed state of a target or a model, as JSON.
     *
     * @param entry in the tree of {@code system}
     * @return what its container {@code state} says; empty where there is none that {@code principal} may see
     */
    public Optional<String> observed(Principal principal, Path entry) {
        return find(principal, Action.READ, TargetId.SYSTEM)
                .flatMap(system -> system.find(entry.child("state"), Content.STATE, false).stream()
                        .findFirst()
                        .map(match -> new String(system.json(match, OBSERVED), StandardCharsets.UTF_8)));
    }

    /** The hints that are configured for a model, each as JSON. Whoever may read the model may read them. */
    public List<byte[]> hints(String model) {
        var system = new VisibleTarget(targets.require(TargetId.SYSTEM), Visibility.ALL);
        var ofModel = new PathElement("hint", Map.of("model", model, "path", PathElement.ANY));
        return system.find(HINTS.child(ofModel), Content.CONFIG, false).stream()
                .map(hint -> system.json(hint, CONFIGURED))
                .toList();
    }

    /** Whether a target has a backend or dials, which may report its state. */
    public boolean hasBackend(TargetId target) {
        return !targets.backends(target).isEmpty() || targets.isReported(target);
    }

    /** The targets that have one, whoever may see them. */
    public List<TargetId> withBackend() {
        return targets.all().stream()
                .map(view -> view.snapshot().target())
                .filter(this::hasBackend)
                .toList();
    }

    /** The change of a target's reported state since {@code seen}; the follower filters it by its principal's rights. */
    public Optional<Change> reportedSince(TargetView seen) {
        return targets.find(seen.snapshot().target()).flatMap(now -> now.reportedSince(seen));
    }

    /** A view with what was reported then, and the configuration of now; the same view if the target has another model by now. */
    public TargetView withPresentConfiguration(TargetView seen) {
        return targets.findLoaded(seen.snapshot().target())
                .filter(now -> now.model().equals(seen.model()))
                .map(now -> seen.with(now.snapshot()))
                .orElse(seen);
    }

    /** The change feed; a follower filters it by its principal's rights. */
    public ChangeFeed feed() {
        return targets.feed();
    }

    /** The {@linkplain Selector#warnings warnings} of a selector, judged by the targets that a principal may read. */
    public List<String> warnings(Principal principal, Selector selector) {
        return selector.warnings(label -> targets.matching(label).stream()
                .anyMatch(target ->
                        authorizer.decide(principal, Action.READ, target).allowsAnything()));
    }
}
