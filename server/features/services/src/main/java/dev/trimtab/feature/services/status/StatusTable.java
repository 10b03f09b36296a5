package dev.trimtab.feature.services.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimState;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.status.InstanceStatus.Share;
import dev.trimtab.feature.services.template.Controls;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The status of all instances of one catalog. A change costs what it touches. Not thread-safe. */
public final class StatusTable {
    private final Targets targets;
    private final Map<Offer.Id, OfferStatus> offers = new HashMap<>();
    private final ListMultimap<TargetId, OfferStatus> byHome = ArrayListMultimap.create();
    private final Map<TargetId, OutputStatus> outputs = new HashMap<>();
    private final Map<TargetId, TargetSnapshot> snapshots = new HashMap<>();
    private final Stacking stacking = new Stacking();
    private final Set<RenderInput> outdated = new TreeSet<>();

    StatusTable(Targets targets) {
        this.targets = targets;
    }

    /** All offers come before the first target. */
    void add(Offer offer, Template template) {
        var status = new OfferStatus(offer, template);
        offers.put(offer.id(), status);
        byHome.put(offer.home().id(), status);
    }

    void add(TargetSnapshot snapshot, Claims claims, BackendSync backends) {
        outputs.put(snapshot.target(), new OutputStatus(backends, outdated::add));
        follow(snapshot, List.of(Path.ROOT), claims, claims.all());
    }

    /** Takes the next configuration of a target. Returns false if the table has to be made anew. */
    boolean follow(TargetSnapshot next, List<Edit> edits) {
        TargetSnapshot known = snapshots.get(next.target());
        if (known == null || next.transaction() <= known.transaction()) {
            return true;
        }
        ClaimState state = next.renderState().ifKnown().map(ClaimState::of).orElse(null);
        if (state == null || !next.model().equals(known.model())) {
            return false;
        }
        Claims claims = state.claims();
        Optional<List<Claim>> changed =
                claims.equals(output(next.target()).claims()) ? Optional.of(List.of()) : state.changed();
        changed.ifPresent(some -> follow(next, edits.stream().map(Edit::path).toList(), claims, some));
        return changed.isPresent();
    }

    private void follow(TargetSnapshot next, List<Path> edited, Claims claims, Collection<Claim> changed) {
        snapshots.put(next.target(), next);
        OutputStatus output = output(next.target());
        for (OfferStatus offer : byHome.get(next.target())) {
            edited.forEach(path -> outdated.addAll(offer.follow(path, next)));
            for (Claim claim : changed) {
                int more = (claims.all().contains(claim) ? 1 : 0)
                        - (output.claims().all().contains(claim) ? 1 : 0);
                offer.instanceAt(claim.node().path())
                        .ifPresent(lower -> stacking.count(claim.by().instance(), lower, more));
            }
        }
        output.follow(claims, changed, next.revision().value());
    }

    private OutputStatus output(TargetId target) {
        return Objects.requireNonNull(outputs.get(target));
    }

    private Optional<OfferStatus> offerOf(RenderInput instance) {
        return Optional.ofNullable(offers.get(new Offer.Id(instance.service(), instance.target())));
    }

    /** Reads the backends, and shows what has changed as the state of the instances. */
    void show(Instant now) {
        outputs.values().forEach(OutputStatus::readBackends);
        outdated.stream()
                .flatMap(instance -> stacking.atAndAbove(instance).stream())
                .distinct()
                .forEach(this::update);
        outdated.clear();
        offers.values().forEach(offer -> offer.show(targets, now));
    }

    private void update(RenderInput instance) {
        boolean isOverriddenBelow = stacking.atAndBelow(instance).stream()
                .anyMatch(lower -> !lower.equals(instance) && isStoppedByHand(lower));
        Status worst = shares(instance).values().stream()
                .map(Share::status)
                .reduce(isOverriddenBelow ? Status.OVERRIDDEN : Status.NO_BACKEND, Status::orWorse);
        offerOf(instance)
                .ifPresent(offer ->
                        offer.update(instance, Objects.requireNonNull(snapshots.get(instance.target())), worst));
    }

    /** Whether an instance is suspended or detached, and no template says so. */
    private boolean isStoppedByHand(RenderInput instance) {
        TargetSnapshot home = Objects.requireNonNull(snapshots.get(instance.target()));
        return offerOf(instance)
                        .flatMap(offer -> offer.inactive(instance, home))
                        .isPresent()
                && output(instance.target()).claims().winner(NodeKey.of(Controls.modeAt(instance.path()))) == null;
    }

    private SortedMap<TargetId, Share> shares(RenderInput top) {
        SortedMap<TargetId, Share> shares = new TreeMap<>();
        for (RenderInput instance : stacking.atAndBelow(top)) {
            for (TargetId target :
                    offerOf(instance).map(one -> one.offer.reachable().keySet()).orElse(Set.of())) {
                OutputStatus output = output(target);
                int values = output.values(instance);
                if (values > 0) {
                    shares.merge(
                            target,
                            new Share(output.of(instance), values, Set.of(instance), output.unremovable(instance)),
                            Share::plus);
                }
            }
        }
        return shares;
    }

    /** Takes back the state of the offers that its successor lacks. */
    void withdraw(StatusTable successor, Instant now) {
        offers.forEach((id, offer) -> {
            if (!successor.offers.containsKey(id)) {
                offer.withdraw(targets, now);
            }
        });
    }

    /** The instances of an offer in the order of their paths. */
    public Stream<RenderInput> instances(Offer offer) {
        OfferStatus status = offers.get(offer.id());
        return status == null
                ? Stream.empty()
                : status.byEntry.keySet().stream().map(status::instance);
    }

    public Optional<InstanceStatus> find(RenderInput instance) {
        return offerOf(instance)
                .map(offer -> offer.byEntry.get(instance.entry()))
                .map(status -> new InstanceStatus(instance, status, shares(instance)));
    }

    /** By the name of the service. */
    Map<String, Multiset<Status>> counts() {
        Map<String, Multiset<Status>> counts = new TreeMap<>();
        offers.forEach((id, offer) -> counts.computeIfAbsent(id.service(), _ -> EnumMultiset.create(Status.class))
                .addAll(offer.counts));
        return counts;
    }
}
