package dev.trimtab.feature.loops;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The control loops of a server, as people see them. Thread-safe. */
public final class Loops {
    private static final Duration CLEANING = Duration.ofMinutes(1);

    private final SystemSection<SortedMap<String, Loop>> section;
    private final RecordStore store;
    private final MarkStore marks;
    private final Targets targets;
    private final Authorizer authorizer;
    private final ChangeSets changeSets;
    private final ChangeRequests requests;
    private final InstantSource clock;
    private final Refusals refusals;

    /** A place that a loop must leave alone, because somebody has changed it. */
    public record BackOff(TargetId target, Path path, String by, Instant until) {}

    public Loops(
            RecordStore store,
            Targets targets,
            Authorizer authorizer,
            ChangeSets changeSets,
            ChangeRequests requests,
            InstantSource clock) {
        this.section = new SystemSection<>(
                targets.require(TargetId.SYSTEM).model(), "loops", Loop.All.class, Loop.All::byName);
        this.store = store;
        this.marks = new MarkStore(store);
        this.targets = targets;
        this.authorizer = authorizer;
        this.changeSets = changeSets;
        this.requests = requests;
        this.clock = clock;
        this.refusals = new Refusals(clock);
    }

    /** Puts the guard rails in force, and lets reviewers at the proposals. Called once, before any request. */
    List<AdmissionCheck> guard() {

        return List.of(
                new LoopSettings(section),
                new BackOffs(section, marks, targets),
                new GuardRails(section, marks, targets, requests.gate(), refusals, store));
    }

    /** Removes what is kept of loops that are gone. */
    public Controller cleaner() {
        return Periodic.onLeader("loops", CLEANING, () -> {
            marks.removeUnused(() -> section.in(targets), clock.instant());
            refusals.keepOnly(section.in(targets).keySet());
        });
    }

    /** In the order of their names, whoever may see them. */
    public Collection<Loop> all() {
        return Collections.unmodifiableCollection(section.in(targets).values());
    }

    /** A loop is seen by itself, by its reviewers, and by those who may read its entry in {@code system}. */
    public List<Loop> all(Principal principal) {
        PolicyDecision reader = authorizer.decide(principal, Action.READ, TargetId.SYSTEM);
        return all().stream()
                .filter(loop -> loop.name().equals(principal.subject())
                        || loop.isReviewedBy(principal)
                        || reader.allows(loop.path()))
                .toList();
    }

    /** One loop; a hidden one is not found. */
    public Loop require(Principal principal, String name) {
        return all(principal).stream()
                .filter(loop -> loop.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("loop " + name + " does not exist").asException());
    }

    /** The back-offs that are in force, at places that {@code principal} may read. */
    public List<BackOff> backOffs(Principal principal, Loop loop) {
        List<BackOff> backOffs = new ArrayList<>();
        for (TargetId target : new TreeSet<>(loop.targets())) {
            PolicyDecision reader = authorizer.decide(principal, Action.READ, target);
            marks.holds(loop, target).after(clock.instant().minus(loop.hold())).stream()
                    .filter(mark -> reader.access(mark.path()) != PolicyDecision.Access.NONE)
                    .forEach(mark -> backOffs.add(new BackOff(
                            target, mark.path(), mark.by(), mark.time().plus(loop.hold()))));
        }
        return backOffs;
    }

    /** Ends all back-offs of a loop. It is for those who may change its entry in {@code system}, and never for a loop. */
    public void release(Principal principal, Loop loop) {
        if (section.in(targets).containsKey(principal.subject())
                || !authorizer
                        .decide(principal, Action.WRITE, TargetId.SYSTEM)
                        .allows(loop.path().child("hold"))) {
            throw new Failure.Denied(principal.subject() + " may not release loop " + loop.name()).asException();
        }
        List<RecordChange> removals = loop.targets().stream()
                .flatMap(target -> marks.holds(loop, target).removal().stream())
                .toList();
        if (!removals.isEmpty() && !store.change(removals)) {
            throw new Failure.FailedPrecondition(
                            "somebody has just changed a leaf of the loop. Check its new value, and then try again")
                    .asException();
        }
    }

    /** Its newest refusals. They name places, so they are for itself and for those who may read all of its leaves. */
    public List<Refusals.Refusal> refusals(Principal principal, Loop loop) {
        boolean maySee = loop.name().equals(principal.subject())
                || loop.targets().stream()
                        .allMatch(target -> loop.rules().stream()
                                .allMatch(rule -> authorizer
                                        .decide(principal, Action.READ, target)
                                        .allows(rule.leaves().path())));
        return maySee ? refusals.of(loop.name()) : List.of();
    }

    public Refusals refusals() {
        return refusals;
    }

    /** What waits for {@code principal} to review it. */
    public List<ChangeSet> proposals(Principal principal, Loop loop) {
        return requests.submittedBy(loop.name(), principal).stream()
                .filter(ChangeRequests.View::mayDecide)
                .flatMap(view -> changeSets.find(principal, view.request().id()).stream())
                .toList();
    }

    /** How many proposals wait that {@code principal} may see. */
    public int waiting(Principal principal, Loop loop) {
        return requests.submittedBy(loop.name(), principal).size();
    }

    /** How many proposals wait. */
    public int waiting(Loop loop) {
        return changeSets.submitted().of(loop.name()).size();
    }

    Optional<Predicate<Principal>> reviewers(String author) {
        return Optional.ofNullable(section.in(targets).get(author)).map(loop -> loop::isReviewedBy);
    }
}
