package dev.trimtab.feature.services.render;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects what is likely a mistake in one command, as far as its principal may read it. Not thread-safe. */
final class Warnings {
    private static final int MAX = 100;
    private static final Path ROLES = Path.parse("/system/roles");

    private final Workspace workspace;
    private final Refusals refusals;
    private final Set<String> found = new LinkedHashSet<>();

    /** What was so before the command. */
    private final Set<String> known = new HashSet<>();

    Warnings(Workspace workspace, Refusals refusals) {
        this.workspace = workspace;
        this.refusals = refusals;
    }

    List<String> all() {
        return List.copyOf(found);
    }

    /** Looks at the definitions that are new or changed. */
    void ofDefinitions(CatalogChange change) {
        if (change.before().definitions().equals(change.after().definitions())) {
            return;
        }
        change.after().definitions().forEach((name, definition) -> {
            if (!definition.equals(change.before().definitions().get(name))
                    && refusals.mayRead(TargetId.SYSTEM, definition.entry())) {
                Template template = change.templates().compiled().get(name);
                if (template != null) {
                    template.declared().warnings().forEach(warning -> add("service " + name + ", " + warning));
                }
                ofReach(definition, change.after());
            }
        });
    }

    private void ofReach(Definition definition, Catalog catalog) {
        Set<TargetId> targets = new HashSet<>();
        for (String name : new TreeSet<>(definition.sharedTargets())) {
            var target = new TargetId(name);
            targets.add(target);
            if (workspace.after().apply(target).isEmpty()) {
                add("service " + definition.name() + ": there is no target " + name + " to share");
            }
        }
        catalog.offers().values().stream()
                .filter(offer -> offer.definition().equals(definition))
                .forEach(offer -> targets.addAll(offer.reachable().keySet()));
        // The policy does not know yet what this command does to the roles.
        boolean writesRoles = workspace.command().operations().stream()
                .anyMatch(one -> one.target().equals(TargetId.SYSTEM) && Nodes.overlap(one.path(), ROLES));
        if (!writesRoles && !targets.isEmpty() && targets.stream().noneMatch(target -> mayWrite(definition, target))) {
            add("service " + definition.name() + ": the role '" + definition.role()
                    + "' does not exist, or may write none of the service's targets");
        }
    }

    private boolean mayWrite(Definition definition, TargetId target) {
        return refusals.authorizer()
                        .decide(definition.principal(), Action.WRITE, target)
                        .access(Path.ROOT)
                != PolicyDecision.Access.NONE;
    }

    /** Notes what a rule did not find before the command. That is repeated only to who writes the instance. */
    void ofEarlierRun(InstanceScope scope) {
        if (!scope.unmatched().isEmpty() && !refusals.isWritten(scope.name())) {
            unmatched(scope).forEach(known::add);
        }
    }

    void ofRun(InstanceScope scope) {
        unmatched(scope)
                .filter(warning -> !known.contains(warning) && refusals.mayRead(scope.name()))
                .forEach(this::add);
    }

    private static Stream<String> unmatched(InstanceScope scope) {
        return scope.unmatched().stream()
                .map(labels -> scope.name() + ": no target has " + labels + ", so nothing is configured for it");
    }

    /** The device of a new target cannot be asked for a preview. */
    void ofNewClaim(TargetId target, Claim claim) {
        if (claim.ownsList()
                && workspace.before(target).isEmpty()
                && refusals.mayRead(target, claim.node().path())) {
            add(
                    "a service owns " + refusals.place(target, claim.node().path())
                            + ", so whatever else its device has there is removed. The device was not asked, since the target is new");
        }
    }

    /** To be called before anything is rendered. */
    void ofRedeploy() {
        if (workspace.drafted().stream()
                .anyMatch(target -> !workspace.draft(target).edits().isEmpty())) {
            add(
                    "this change also redeploys outdated values. Its undo renders again, and so cannot bring back what only an earlier release rendered; a redeploy by itself can be undone");
        }
    }

    void ofFreed(RenderInput instance, String value) {
        if (refusals.mayRead(instance)) {
            add(instance + " is detached, so its output stays, but " + value
                    + " becomes free for other instances; keep the instance while that is in use");
        }
    }

    void ofMoved(TargetId target, Path list) {
        if (refusals.mayRead(target, list)) {
            add("adopting changes the order of " + refusals.place(target, list)
                    + "; check that its entries still match as they should");
        }
    }

    private void add(String warning) {
        if (found.size() < MAX) {
            found.add(warning);
        }
    }
}
