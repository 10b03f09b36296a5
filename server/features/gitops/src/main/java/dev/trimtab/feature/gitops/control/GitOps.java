package dev.trimtab.feature.gitops.control;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.policy.RestoredBindings;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.history.VisibleChanges;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.documents.Sealed;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.feature.gitops.authority.GitOwners;
import dev.trimtab.feature.gitops.authority.GitProtection;
import dev.trimtab.feature.gitops.authority.RepositoryValidation;
import dev.trimtab.feature.gitops.authority.StopRecords;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.latch.Observer;
import dev.trimtab.feature.gitops.plan.Exporter;
import dev.trimtab.feature.gitops.plan.Planner;
import dev.trimtab.feature.gitops.repository.GitCopies;
import dev.trimtab.feature.gitops.repository.Recovery;
import dev.trimtab.feature.gitops.repository.RepositoryController;
import dev.trimtab.feature.gitops.repository.Services;
import dev.trimtab.feature.gitops.repository.Unaccepted;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.state.Sync;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a controller for each repository in {@code /system/git}, and decides who may steer them. Thread-safe. */
public final class GitOps implements AutoCloseable {
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration SYNC_WAIT = Duration.ofSeconds(50);

    private final Services services;
    private final Authorizer authorizer;
    private final ReadService reads;
    private final Planner planner;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Supervisor by;
    private boolean isRunning;
    private @Nullable Repositories started;

    private record Running(RepositoryController controller, Supervised supervised) {}

    public GitOps(Services services, ReadService reads, Models models, Authorizer authorizer, Supervisor supervisor) {
        this.by = supervisor;
        this.services = services;
        this.reads = reads;
        this.authorizer = authorizer;
        planner = new Planner(
                services.transactions(),
                reads,
                new VisibleChanges(models, authorizer),
                services.authorities(),
                new Observer(services.targets()),
                services.keys());
        services.targets().needs().declare("latches", this::observedAt);
    }

    /** The paths that latches observe in a target. */
    private Stream<Path> observedAt(TargetView view) {
        TargetId target = view.snapshot().target();
        Repositories all = services.authorities().repositories();
        return all.all().stream()
                .flatMap(repository -> repository.latches().stream()
                        .flatMap(policy -> Stream.ofNullable(policy.observed())
                                .filter(observed -> observed.target() == null
                                        ? policy.isFor(target) && all.of(target).equals(Optional.of(repository))
                                        : observed.target().equals(target))))
                .map(observed -> observed.place().path());
    }

    public List<AdmissionCheck> checks() {
        return List.of(
                new RepositoryValidation(
                        services.authorities(), new RevisionMarks(services.store(), services.targets())),
                new StopRecords(services.authorities()),
                new GitCopies(services));
    }

    /** With this source, no edge can change what Git owns. */
    public OwnerSource owners() {
        return new GitOwners(
                services.authorities(),
                new GitProtection(
                        services.authorities(),
                        authorizer,
                        (repository, command) -> controller(repository.name()).pushBranch(command)),
                (repository, target, places) -> controller(repository.name()).requireNoSecrets(target, places));
    }

    /** Starts and stops the controllers of the repositories; none runs before it is asked for. */
    public synchronized Controller watcher() {
        isRunning = true;
        return Periodic.onLeader("git-settings", LOOK, this::followSettings)
                .startingNow()
                .idleWhile(() -> true, services.targets().changes()::watchConfigurations);
    }

    /** A controller whose settings have changed is replaced. */
    private synchronized void followSettings() {
        Repositories wanted = services.authorities().repositories();
        if (!isRunning || wanted.equals(started)) {
            return;
        }
        for (Running one : List.copyOf(running.values())) {
            if (!wanted.all().contains(one.controller().settings())) {
                one.supervised().close();
                running.remove(one.controller().subject());
            }
        }
        RepositoryController.forgetAllBut(
                services, wanted.all().stream().map(RepositorySettings::name).collect(Collectors.toSet()));
        for (RepositorySettings settings : wanted.all()) {
            if (!running.containsKey(settings.name())) {
                var controller = new RepositoryController(services, settings);
                running.put(settings.name(), new Running(controller, by.start(controller)));
            }
        }
        started = wanted;
    }

    private RepositoryController controller(String name) {
        followSettings();
        Running one = running.get(name);
        if (one == null) {
            throw new Failure.NotFound("there is no repository " + name).asException();
        }
        return one.controller();
    }

    public Exporter exporter() {
        return new Exporter(reads, services.authorities(), services.keys());
    }

    public Planner planner() {
        return planner;
    }

    /** The controllers of the repositories whose entries somebody may read, by name. */
    public List<RepositoryController> repositories(Principal principal) {
        followSettings();
        PolicyDecision reader = authorizer.decide(principal, Action.READ, TargetId.SYSTEM);
        return running.values().stream()
                .map(Running::controller)
                .filter(one -> reader.allows(Repositories.entry(one.subject())))
                .sorted(Comparator.comparing(RepositoryController::subject))
                .toList();
    }

    /** The targets of a followed repository whose backends refuse their configuration, as far as the caller may see that. */
    public List<String> refusing(Principal principal, RepositoryController repository) {
        if (repository.settings().follow() == null) {
            return List.of();
        }
        PolicyDecision reader = authorizer.decide(principal, Action.READ, TargetId.SYSTEM);
        DataNode all = DataNode.root(services.targets().require(TargetId.SYSTEM), Content.STATE)
                .at("system", "targets");
        return repository.targets().stream()
                .filter(name -> Sync.in(all.entry("target", "name", name).at("state")) == Sync.REFUSED)
                .filter(name ->
                        reader.allows(TargetOperations.path(new TargetId(name)).child("state")))
                .sorted()
                .toList();
    }

    /** All controllers, for the metrics. */
    public List<RepositoryController> controllers() {
        return running.values().stream().map(Running::controller).toList();
    }

    /** Fetches, applies and writes now, and returns when that is over. */
    public RepositoryController sync(Principal principal, String name, boolean acceptRewrite) {
        requireVisible(principal, name);
        if (acceptRewrite) {
            requireAdministrator(principal, "accept a rewritten branch");
        }
        RepositoryController controller = controller(name);
        try {
            controller.sync(acceptRewrite).get(SYNC_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException _) {
            throw new Failure.Throttled("the repository " + name + " is still being worked on", Duration.ofSeconds(10))
                    .asException();
        }
        // A commit may have changed the repository's own settings.
        return services.authorities()
                        .repositories()
                        .named(name)
                        .filter(now -> !now.equals(controller.settings()))
                        .isPresent()
                ? sync(principal, name, false)
                : controller;
    }

    private void requireVisible(Principal principal, String name) {
        if (repositories(principal).stream().noneMatch(one -> one.subject().equals(name))) {
            throw new Failure.NotFound("there is no repository " + name).asException();
        }
    }

    /** Applies the commit that waits for consent, and returns when that is over. */
    public RepositoryController accept(Principal principal, String name, String commit, Consent consent) {
        requireVisible(principal, name);
        RepositoryController controller = controller(name);
        Unaccepted waiting = controller
                .unaccepted()
                .filter(one -> one.commit().equals(commit))
                .orElseThrow(() -> new Failure.FailedPrecondition(
                                "that commit does not wait for consent; 'trimtab git' shows what does")
                        .asException());
        if (!waiting.byTarget().keySet().stream()
                .allMatch(target ->
                        authorizer.decide(principal, Action.WRITE, target).isEverything())) {
            throw new Failure.Denied(principal.subject()
                            + " may not change all of the targets that wait, and so not accept the commit")
                    .asException();
        }
        services.transactions().requireConsent(principal, consent, waiting.effects());
        controller.accept(waiting);
        return sync(principal, name, false);
    }

    /**
     * Has a repository fetched for a forge.
     *
     * @param knows whether the request proves that it knows a secret
     */
    public void webhook(String name, Predicate<String> knows) {
        Optional<String> secret = services.authorities()
                .repositories()
                .named(name)
                .map(RepositorySettings::webhookCredentials)
                .filter(folder -> !folder.isEmpty())
                .flatMap(this::webhookSecret);
        if (secret.filter(knows).isEmpty()) {
            throw new Failure.Unauthenticated("the request is not signed with the repository's webhook-secret")
                    .asException();
        }
        var _ = controller(name).sync(false);
    }

    private Optional<String> webhookSecret(String folder) {
        try {
            String secret = services.credentials().named(folder).text("webhook-secret");
            return Optional.of(secret).filter(text -> !text.isEmpty());
        } catch (CredentialsException _) {
            return Optional.empty();
        }
    }

    public String publicKey() {
        return services.keys().current().publicKey();
    }

    /** The private keys open every secret of every target. */
    public String sealingKeys(Principal principal) {
        requireKeyHolder(principal);
        return services.keys().export();
    }

    private void requireKeyHolder(Principal principal) {
        requireAdministrator(principal, "read the sealing key");
        if (!services.targets().all().stream()
                .allMatch(view -> authorizer
                        .decide(principal, Action.REVEAL, view.snapshot().target())
                        .isEverything())) {
            throw new Failure.Denied(
                            principal.subject() + " may not reveal every secret, and so not read the sealing key")
                    .asException();
        }
    }

    public void addSealingKeys(Principal principal, List<Sealed.Key> keys) {
        requireKeyHolder(principal); // whoever chooses the key can open what is sealed to it
        services.keys().add(keys);
    }

    /** Restores a deployment. The request is decoded only if the principal may do that. */
    public Recovery.Result recover(Principal principal, Supplier<Recovery.Request> request) {
        requireAdministrator(principal, "recover a deployment");
        requireKeyHolder(principal);
        return new Recovery(services, planner, restoredBindings()).run(principal, request.get());
    }

    private RestoredBindings restoredBindings() {
        return new RestoredBindings(services.store(), services.targets());
    }

    /** The targets that are not restored, each with the reason. A reason tells of repositories, so it is for those who may read them. */
    public SortedMap<TargetId, String> unrestored(Principal principal) {
        if (!authorizer.decide(principal, Action.READ, TargetId.SYSTEM).allows(Repositories.PATH)) {
            return new TreeMap<>();
        }
        SortedMap<TargetId, String> all = services.unrestored().all();
        all.keySet()
                .removeIf(target -> services.targets().settings(target).isEmpty()
                        || !authorizer.decide(principal, Action.READ, target).allowsAnything());
        return all;
    }

    /** Has a target that is not restored sent to its backends and written back, as it is now. */
    public void release(Principal principal, TargetId target, boolean mayBeEmpty, Consent consent) {
        VisibleTarget present = reads.read(principal, Action.READ, target);
        requireAdministrator(principal, "release a target");
        if (services.unrestored().reason(target).isEmpty()) {
            throw new Failure.FailedPrecondition("target " + target + " does not wait for a release").asException();
        }
        Optional<RepositorySettings> repository =
                services.authorities().of(target).repository();
        boolean hasCopies =
                repository.isPresent() || !services.targets().backends(target).isEmpty();
        if (!mayBeEmpty && hasCopies && LiveFiles.of(present.view().snapshot()).isEmpty()) {
            throw new Failure.FailedPrecondition(
                            "target " + target
                                    + " is empty, so its backends and its repository would lose its configuration. Apply the configuration first, or allow an empty target. On the command line, give --empty")
                    .asException();
        }
        if (hasCopies && !consent.allows(DestructiveEffect.Kind.DELETE)) {
            String loss = "its backends and its repository lose whatever the target does not have now";
            throw new ConsentRequiredException(
                    List.of(new DestructiveEffect(target, "", "", DestructiveEffect.Kind.DELETE, Path.ROOT, loss)),
                    consent);
        }
        services.unrestored().release(target);
        repository.ifPresent(one -> {
            var _ = controller(one.name()).sync(false);
        });
    }

    private void requireAdministrator(Principal principal, String what) {
        services.authorities().ownership().requireAdministrator(principal, what);
    }

    @Override
    public synchronized void close() {
        isRunning = false;
        running.values().forEach(one -> one.supervised().close());
        running.clear();
    }
}
