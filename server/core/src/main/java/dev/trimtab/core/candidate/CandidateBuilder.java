package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.port.plugin.Plugin;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.catalog.DenyCheck;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.KeysWithSecrets;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.tree.StrayMasks;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.engine.validation.Link;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Builds and validates one command's candidate on top of the ones before it.
 *
 * <p>The target {@code system} comes first, so that one transaction can add a target and configure it; a target that it removes
 * loses its configuration in the same transaction.
 */
public final class CandidateBuilder {

    private final WorkingTrees trees;
    private final Plugins plugins;
    private final Authorizer authorizer;

    private final PendingCommand pending;
    private final WorkingTree.BaseSnapshot systemBase;
    private final List<Violation> violations = new ArrayList<>();
    private final Mistakes mistakes;
    private final Map<TargetId, TargetDraft> drafts = new LinkedHashMap<>();
    private final Map<TargetId, Base> reads = new HashMap<>();
    private final ModelChanges models;
    private final CatalogChanges targets;
    private final Map<TargetId, Candidate.Part> parts = new LinkedHashMap<>();
    private final Map<TargetId, List<Link>> written = new HashMap<>();
    private final LinkCheck links;
    private final WorkingMemory memory;
    private final PartBuilder partBuilder;
    private final Tolerances tolerances;
    private final Map<TargetId, BrokenRules> broken = new HashMap<>();
    private Notices notices = Notices.NONE;

    public CandidateBuilder(Catalogs catalogs, WorkingTrees trees, PendingCommand pending) {
        this(catalogs, trees, pending, new Mistakes(pending.command()));
    }

    /** @param mistakes get what is wrong; where they are tolerated, the candidate has what could be made all the same */
    public CandidateBuilder(Catalogs catalogs, WorkingTrees trees, PendingCommand pending, Mistakes mistakes) {
        this.trees = trees;
        this.plugins = catalogs.plugins();
        this.authorizer = catalogs.authorizer();

        this.pending = pending;
        this.mistakes = mistakes;
        this.memory = pending.command().mustPass(Check.MEMORY) ? pending.memory() : WorkingMemory.UNBOUNDED;
        this.systemBase = trees.require(TargetId.SYSTEM).baseSnapshot();
        this.models = catalogs.changes(pending.answers(), violations);
        this.targets = new CatalogChanges(catalogs, models, trees, pending.answers(), violations);
        this.tolerances = new Tolerances(pending.command(), trees, targets, models);
        this.partBuilder = new PartBuilder(pending, targets, catalogs.authorizer(), memory);
        this.links = new LinkCheck(
                trees,
                targets,
                parts,
                target -> !pending.command().mustPass(Check.RIGHTS)
                        ? PolicyDecision.EVERYTHING
                        : pending.command().principal().mayReferTo(target)
                                ? catalogs.authorizer().decide(pending.command().principal(), Action.READ, target)
                                : PolicyDecision.NOTHING);
    }

    /**
     * Builds the candidate.
     *
     * @throws MistakesException with everything that is wrong, of every target; with that of {@code system} alone if there is any
     * @throws UnansweredException when it depends on what takes time to find out
     */
    public Candidate build() {
        Map<TargetId, List<Operation>> byTarget = new LinkedHashMap<>();
        for (Operation operation : pending.command().operations()) {
            byTarget.computeIfAbsent(operation.target(), _ -> new ArrayList<>()).add(operation);
        }
        List<Operation> system = byTarget.remove(TargetId.SYSTEM);
        if (system != null) {
            attempt(TargetId.SYSTEM, () -> {
                finish(draft(trees.require(TargetId.SYSTEM), system));
                followCatalog(byTarget);
            });
            mistakes.failIfAny(); // what the other targets are depends on it
            targets.migrating().forEach(target -> byTarget.putIfAbsent(target, List.of()));
        }
        byTarget.forEach((target, operations) -> attempt(target, () -> draft(target, operations)));
        Map<TargetId, Rendered> rendered =
                trees.renderStates().renderer().map(this::render).orElse(Map.of());
        drafts.forEach((target, draft) -> {
            if (!target.equals(TargetId.SYSTEM)) {
                attempt(target, () -> finish(draft));
            }
        });
        rendered.forEach((target, output) -> parts.computeIfPresent(target, (_, part) -> part.with(output)));
        pending.command()
                .expected()
                .forEach((target, revision) -> attempt(target, () -> checkRevision(target, revision)));
        pending.answers().requireAll();
        mistakes.failIfAny();
        checkLinks();
        links.reads().forEach(reads::putIfAbsent);
        reads.put(TargetId.SYSTEM, systemBase.base());
        return new Candidate(
                trees.nextAppend(),
                pending,
                parts,
                reads,
                links.readsAllTargets() || links.reads().containsKey(TargetId.SYSTEM),
                models,
                models.told(notices).withBroken(broken));
    }

    /** Whether the command gives a target another model, as far as it was built. */
    public boolean migrates() {
        return !targets.migrating().isEmpty();
    }

    /** References between targets are checked last, on what all targets come to. */
    private void checkLinks() {
        written.forEach(links::checkWritten);
        links.checkRemoved(models::all);
        links.violations()
                .forEach((target, found) ->
                        mistakes.add(target, steps(target), new Failure.Invalid(target, List.copyOf(found))));
        mistakes.failIfAny();
    }

    /** Records a target's mistakes, so that the other targets are checked too. */
    private void attempt(TargetId target, Runnable work) {
        try {
            work.run();
        } catch (MistakesException _) {
            // They are noted.
        } catch (FailureException e) {
            mistakes.add(target, steps(target), e.failure());
        }
        violations.clear();
    }

    private WorkingTree tree(TargetId target) {
        return targets.fresh(target).orElseGet(() -> trees.require(target));
    }

    /** The trees of targets that the candidate adds or gives another model, also those that it does not configure. */
    Collection<WorkingTree> fresh() {
        return targets.fresh();
    }

    /** The trees of targets that the candidate removes. */
    Collection<WorkingTree> removed() {
        return targets.removed();
    }

    private void draft(TargetId target, List<Operation> operations) {
        trees.requireLoaded(target);
        if (targets.fresh(target).isEmpty() && trees.find(target).isEmpty()) {
            FailureException missing = Targets.notFound(target);
            operations.forEach(operation -> mistakes.add(operation, missing.failure()));
        } else {
            draft(tree(target), operations);
        }
    }

    private void checkRevision(TargetId target, Revision expected) {
        Revision actual = tree(target).baseSnapshot().base().revision();
        if (!actual.equals(expected)) {
            throw new Failure.Conflict(target, expected, actual).asException();
        }
    }

    private TargetDraft draft(WorkingTree tree, List<Operation> operations) {
        plugins.find(tree.served().model().id()).ifPresent(Plugin::requireAvailable);
        List<Step> own = steps(tree, operations);
        mistakes.failIfAny(tree.target());
        var draft = new TargetDraft(
                tree.baseSnapshot(), targets.migrating(tree.target()), own, trees.usedValues(), tolerances, mistakes);
        draft.keepEntriesHiddenFrom(author(tree));
        if (targets.migrating(tree.target())
                .filter(begun -> begun.root().isEmpty())
                .isPresent()) {
            requireNoHiddenEntries(trees.require(tree.target()));
        }
        drafts.put(tree.target(), draft);
        return draft;
    }

    /** What the source of the command's values sees of secret keys. Those of an undo, an import and Git's plans are made from all entries. */
    private Visibility author(WorkingTree tree) {
        Command command = pending.command();
        SchemaNode root = tree.served().model().root();
        Lineage lineage = command.lineageAt(tree.target());
        return !root.hasSecretLists()
                        || !command.mustPass(Check.RIGHTS)
                        || command.is(Source.Trait.FROM_FILES)
                        || lineage.importedFrom() != null
                        || !lineage.undone().equals(Revision.NONE)
                ? Visibility.ALL
                : authorizer.visibility(PolicyDecision.EVERYTHING, command.principal(), tree.target(), root);
    }

    /** A replace that brings another model cannot keep them. */
    private void requireNoHiddenEntries(WorkingTree old) {
        NormalizedNode root = old.baseSnapshot().root();
        if (root != null
                && !SecretLeaves.hiddenEntries(Instance.root(old.served().model()), root, author(old))
                        .isEmpty()) {
            throw new Failure.FailedPrecondition("this replace would delete entries of target " + old.target()
                            + " whose keys are secrets that you may not see; migrate the target first")
                    .asException();
        }
    }

    private void finish(TargetDraft draft) {
        WorkingTree tree = draft.baseSnapshot().tree();
        Optional<Plugin> plugin = plugins.find(tree.served().model().id());
        plugin.ifPresent(Plugin::requireAvailable);
        Candidate.Part part = memory.charging(() -> validate(draft));
        plugin.ifPresent(one -> ask(one, part));
        parts.put(tree.target(), part);
    }

    /** Adds the renderer's output to the drafts. If that fails, a preview goes on without it. */
    private Map<TargetId, Rendered> render(Renderer renderer) {
        if (!drafts.containsKey(TargetId.SYSTEM) && !isRendered(renderer)) {
            return Map.of();
        }
        drafts.forEach((target, draft) -> attempt(target, () -> memory.charging(draft::validated)));
        mistakes.failIfAny();
        var workspace = new Workspace(pending.command(), systemBase, trees, targets, models, drafts, mistakes);
        try {
            Map<TargetId, Rendered> rendered = Map.copyOf(memory.charging(() -> renderer.render(workspace)));
            notices = workspace.notices();
            return rendered;
        } catch (RecordChangedException | MistakesException e) {
            throw e;
        } catch (FailureException e) {
            TargetId target = e.failure() instanceof Failure.Invalid invalid
                    ? invalid.target()
                    : drafts.keySet().iterator().next();
            mistakes.add(target, steps(target), e.failure());
            mistakes.failIfAny();
            drafts.values().forEach(draft -> draft.setOutput(_ -> {}));
            return Map.of();
        } finally {
            reads.putAll(workspace.reads());
            reads.keySet().stream()
                    .filter(target -> !target.equals(TargetId.SYSTEM))
                    .forEach(pending.dependencies()::add);
        }
    }

    private boolean isRendered(Renderer renderer) {
        for (TargetId target : drafts.keySet()) {
            if (renderer.concerns(systemBase.root(), target)) {
                return true;
            }
        }
        return false;
    }

    private List<Step> steps(TargetId target) {
        TargetDraft draft = drafts.get(target);
        return draft == null ? List.of() : draft.steps();
    }

    private void ask(Plugin plugin, Candidate.Part part) {
        var question = PluginValidation.of(plugin, pending.command(), part);
        if (!question.change().changed().isEmpty()) {
            pending.answers().find(question).ifPresent(violations::addAll);
            failIfInvalid(part.tree().target());
        }
    }

    private List<Step> steps(WorkingTree tree, List<Operation> operations) {
        LoadedModel model = tree.served().model();
        PendingCommand.DecodedSteps decoded = pending.decoded().get(tree.target());
        if (decoded != null && decoded.model() == model) {
            return decoded.steps();
        }
        NormalizedNode root = tree.baseSnapshot()
                .modify()
                .readNode(YangInstanceIdentifier.of())
                .orElse(null);
        return Step.decode(model, root, operations, mistakes);
    }

    private Candidate.Part validate(TargetDraft draft) {
        TargetId target = draft.baseSnapshot().tree().target();
        ValidatedChange change = draft.validated();
        written.put(target, change.verdict().links());
        violations.addAll(change.violations());
        failIfInvalid(target);
        Candidate.Part part = partBuilder.of(draft);
        if (hasNewValues(target)) {
            NormalizedNode before = draft.baseSnapshot().root();
            NormalizedNode after = part.tip().getRootNode().dataAfter();
            violations.addAll(StrayMasks.in(draft.model(), part.edits(), before, after));
            violations.addAll(KeysWithSecrets.in(draft.model(), part.edits(), before, after));
            failIfInvalid(target);
        }
        BrokenRules told = tolerances.told(draft);
        if (!told.listed().isEmpty()) {
            broken.put(target, told);
        }
        return part;
    }

    /** False if the values were stored before, or come from the backend. */
    private boolean hasNewValues(TargetId target) {
        Command command = pending.command();
        return !command.is(Source.Trait.UNDO)
                && !command.is(Source.Trait.RESTORES_SERVER)
                && command.lineageAt(target).importedFrom() == null
                && targets.migrating(target).isEmpty();
    }

    private void failIfInvalid(TargetId target) {
        if (!violations.isEmpty()) {
            mistakes.add(target, steps(target), new Failure.Invalid(target, violations));
            violations.clear();
            mistakes.failIfAny(target);
        }
    }

    /** Makes the set of targets what {@code /system/targets} says now. */
    private void followCatalog(Map<TargetId, List<Operation>> byTarget) {
        Candidate.Part system = parts.get(TargetId.SYSTEM);
        if (system == null || system.edits().isEmpty()) {
            return;
        }
        NormalizedNode after = system.tip().getRootNode().dataAfter();
        if (!mistakes.has(TargetId.SYSTEM)) { // an entry that breaks rules may lack what makes a model
            models.follow(system.edits(), after);
            failIfInvalid(TargetId.SYSTEM);
            NormalizedNode before = system.tip().getRootNode().dataBefore();
            violations.addAll(new DenyCheck(system.tree().served(), models::all, after).of(system.edits(), before));
            failIfInvalid(TargetId.SYSTEM);
        }
        targets.follow(system.edits(), after, byTarget);
        targets.removed().forEach(tree -> parts.put(tree.target(), partBuilder.emptied(tree)));
        failIfInvalid(TargetId.SYSTEM);
        var protection = new RemovalProtection(plugins, pending, system);
        targets.removed()
                .forEach(tree -> protection
                        .check(Objects.requireNonNull(parts.get(tree.target())))
                        .ifPresent(violations::add));
        failIfInvalid(TargetId.SYSTEM);
        pending.answers().requireAll(); // the rest of the candidate builds on what a migration makes
    }
}
