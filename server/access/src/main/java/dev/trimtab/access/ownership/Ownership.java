package dev.trimtab.access.ownership;

import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The one place that knows who owns a value: people, Git, the environment, services or loops. Thread-safe. */
public final class Ownership {
    /** The right to change these settings includes the right to override owners. */
    private static final Path SETTINGS = Path.parse("/system/git/repository");

    private final Supplier<List<OwnerSource>> sources;
    private final Overrides overrides;
    private final ClaimIndex claims;
    private final ReadService reads;
    private final Authorizer authorizer;

    public Ownership(Kernel kernel, Supplier<List<OwnerSource>> sources) {
        this.overrides = new Overrides(kernel.store(), kernel.clock());
        this.claims = new ClaimIndex(kernel.transactions());
        this.reads = kernel.reads();
        this.authorizer = kernel.authorizer();
        this.sources = sources;
    }

    /** The check that keeps writers off the values of other owners. */
    public AdmissionCheck check() {
        return new OwnershipCheck(new ClaimProtection(claims, authorizer), sources.get(), overrides);
    }

    public Overrides overrides() {
        return overrides;
    }

    /** As {@link ClaimIndex#of}. */
    public Claims claims(TargetSnapshot snapshot) {
        return claims.of(snapshot);
    }

    /** The leaves of a target that get a value from the server if they have none. */
    public List<RulePattern> allocated(TargetId target) {
        return sources.get().stream()
                .flatMap(source -> source.allocated(target).stream())
                .toList();
    }

    /** As {@link OwnerSource#requireNoSecrets}, for all owners. */
    public void requireNoSecrets(Principal principal, TargetSnapshot target, Set<Path> places) {
        sources.get().forEach(source -> source.requireNoSecrets(principal, target, places));
    }

    public SecretFlows secretFlows(TargetId target) {
        var all = new SecretFlows();
        sources.get().forEach(source -> all.addAll(source.secretFlows(target)));
        return all;
    }

    /** Whether the backend decides a leaf, so that another value there is no drift. */
    public boolean isOfEnvironment(TargetId target, Path leaf) {
        return byRules(target, leaf).getFirst() == Owner.ENVIRONMENT;
    }

    /** The owners of the node at a canonical path and of its subtree, its own owner first. Fails as {@link #claims} does. */
    public List<Owner> owners(VisibleTarget target, Path node) {
        TargetSnapshot snapshot = target.view().snapshot();
        List<Owner> owners = byRules(snapshot.target(), node);
        Claims claimed = claims(snapshot);
        if (claimed.isEmpty()
                || claimed.within(node)
                        .noneMatch(claim ->
                                target.visibility().visible(claim.node().path()))) {
            return owners;
        }
        NodeKey key = NodeKey.of(node);
        if (claimed.isRenderedOnly(key) && target.resolve(node).schema().kind() == SchemaNode.Kind.LEAF) {
            owners.removeIf(Owner::isAuthority);
        }
        owners.add(claimed.winner(key) == null ? owners.size() : 0, Owner.SERVICE);
        return owners;
    }

    /** Whether Git or a service would give a leaf its own value again, unless an override covers the leaf. */
    public boolean wouldBeSetBack(TargetSnapshot target, Path leaf) {
        return byRules(target.target(), leaf).getFirst() == Owner.GIT
                || claims(target).winner(NodeKey.of(leaf)) != null;
    }

    private List<Owner> byRules(TargetId target, Path node) {
        List<Owner> owners = new ArrayList<>();
        sources.get().forEach(source -> owners.addAll(source.owners(target, node)));
        if (owners.stream().noneMatch(Owner::isAuthority)) {
            owners.add(Owner.TRIMTAB);
        }
        owners.sort(Comparator.comparing(owner -> !owner.isAuthority()));
        return owners;
    }

    /** The owners of a target's values, as far as somebody may see them. */
    public OwnersView view(Principal reader, TargetId target) {
        VisibleTarget visible = reads.read(reader, Action.READ, target);
        var services = new ServiceShares(
                visible, claims(visible.view().snapshot()), instance -> instance.isVisibleTo(reader, authorizer));
        return new OwnersView(reader, visible, services, sources.get(), overrides);
    }

    /** Allows writes to the values that Git and services own at a path, for a time. */
    public Overrides.Entry override(Principal principal, TargetId target, Path path, String reason, Duration duration) {
        TargetSnapshot snapshot =
                reads.read(principal, Action.READ, target).view().snapshot();
        RulePattern place = overridable(principal, snapshot, path);
        if (!byRules(target, place.path()).contains(Owner.GIT)
                && claims(snapshot)
                        .within(Path.ROOT)
                        .noneMatch(claim -> place.covers(claim.node().path()))) {
            throw new Failure.FailedPrecondition(
                            "Git owns nothing at " + path + " of target " + target + ", and no service does")
                    .asException();
        }
        return overrides.begin(target, place, principal.subject(), reason, duration);
    }

    public void endOverride(Principal principal, TargetId target, Path path) {
        TargetSnapshot snapshot =
                reads.read(principal, Action.READ, target).view().snapshot();
        overrides.end(target, overridable(principal, snapshot, path));
    }

    private RulePattern overridable(Principal principal, TargetSnapshot snapshot, Path path) {
        requireAdministrator(principal, "override the owner of a value");
        if (path.hasWildcard() || snapshot.model().root().descendant(path).isEmpty()) {
            throw new Failure.UnknownNode(
                            path, "the model has no node " + path + "; leave out the keys to name all entries")
                    .asException();
        }
        return new RulePattern(snapshot.canonical(path));
    }

    /** Refuses whoever may not change who owns what. */
    public void requireAdministrator(Principal principal, String what) {
        if (!authorizer.decide(principal, Action.ADMIN, TargetId.SYSTEM).isEverything()
                || !authorizer.decide(principal, Action.WRITE, TargetId.SYSTEM).allows(SETTINGS)) {
            throw new Failure.Denied(principal.subject() + " may not " + what).asException();
        }
    }
}
