package dev.trimtab.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.api.sequence.BrokenInvariant;
import dev.trimtab.api.sequence.Leader;
import dev.trimtab.api.sequence.Step;
import dev.trimtab.api.sequence.Steps;
import dev.trimtab.api.sequence.Values;
import dev.trimtab.api.sequence.Verbs;
import dev.trimtab.api.sequence.World;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.documents.Sealed;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.repository.Recovery;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.adapter.AdapterHost;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;

/** A repository with all targets. Where it is followed, each write becomes a branch that is merged at once. A recovery from it succeeds. */
public final class GitSteps implements Steps {
    private static final String ENTRY = "/system/git/repository[name=main]";
    private static final String MAIN = "refs/heads/main";

    private World world;
    private File bare;

    @Override
    @Initializer
    public void addTo(World given, Verbs verbs) {
        world = given;
        bare = world.folder().resolve("origin.git").toFile();
        verbs.verb("write-back", _ -> use("write-back: {}"))
                .verb("follow", _ -> {
                    use("write-back: {}");
                    world.settle();
                    use(
                            "write-back: {}, follow: {role: administrator, on-write: propose}, authority: [{name: own, target: [system], path: /system, owner: trimtab}]");
                })
                .drawIf(() -> !isInUse(), "write-back", "follow", "follow");
        verbs.verb("push", this::push).drawIf(this::isFollowed, "push $file");
        verbs.verb("recover", _ -> recover())
                .drawIf(this::isInUse, "recover", "set $instance $order ; override $place ; $emergency ; recover");
    }

    private JsonNode settings() {
        return world.system("git").path("repository").path(0);
    }

    private boolean isInUse() {
        return !settings().isMissingNode();
    }

    private boolean isFollowed() {
        return settings().has("follow");
    }

    private static GitOps gitOps(Leader leader) {
        return leader.feature(GitOpsFeature.class).gitOps();
    }

    private void use(String settings) {
        if (!bare.exists()) {
            try {
                Git.init()
                        .setBare(true)
                        .setInitialBranch("main")
                        .setDirectory(bare)
                        .call()
                        .close();
            } catch (GitAPIException e) {
                throw new IllegalStateException(e);
            }
        }
        String targets = world.targets().stream().map(TargetId::value).collect(Collectors.joining(", "));
        world.perform(new Step(
                "set system %s {url: '%s', target: [system, %s], %s}".formatted(ENTRY, bare, targets, settings)));
    }

    /** {@code push FILE YAML} */
    private void push(Step step) {
        if (!isFollowed()) {
            return;
        }
        var settings = new GitSettings(bare.toString(), "main", "", "");
        var access = AdapterHost.access(
                new AdapterAccess(List.of(), List.of(settings.repository()), List.of()), CredentialSource.NONE);
        try (var remote = new Remote(settings, "", access, world.folder().resolve("work.git"))) {
            String head = remote.fetch().orElseThrow();
            var note = new Remote.Note("ann", world.now(), "Change " + step.word(1));
            remote.push(remote.write(head, Map.of(step.word(1), Optional.of(step.from(2) + "\n")), note), head);
        } catch (BackendException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void settle() {
        if (isInUse()) {
            mergeBranches();
            GitOps gitOps = gitOps(world.leader());
            gitOps.sync(World.ANN, "main", false);
            // A target that has missed a commit is held back when its repository is no longer followed.
            world.targets()
                    .forEach(target -> World.attempt(
                            () -> gitOps.release(World.ANN, target, true, Consent.of(DestructiveEffect.Kind.DELETE))));
        }
    }

    private void mergeBranches() {
        try (Git git = Git.open(bare)) {
            Repository repository = git.getRepository();
            for (Ref branch : repository.getRefDatabase().getRefsByPrefix("refs/heads/trimtab/")) {
                RefUpdate main = repository.updateRef(MAIN);
                main.setNewObjectId(branch.getObjectId());
                main.update();
                git.branchDelete()
                        .setBranchNames(branch.getName())
                        .setForce(true)
                        .call();
            }
        } catch (IOException | GitAPIException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Recovers into a second server. Unless an override is in the way, that has the same values. */
    private void recover() {
        world.settle();
        if (!isInUse()
                || world.platform()
                        .kernel()
                        .transactions()
                        .confirmedCommits()
                        .firstLocking(_ -> true)
                        .isPresent()
                || gitOps(world.leader()).sync(World.ANN, "main", false).state().has("last-error")) {
            return;
        }
        List<Sealed.Key> keys = SealingKeys.parse(gitOps(world.leader()).sealingKeys(World.ANN));
        var request = new Recovery.Request(
                new GitSettings(bare.toString(), "main", "", ""), keys, Set.of(), Set.of(), false, false, "");
        try (Leader second = world.newServer()) {
            try {
                gitOps(second).recover(World.ANN, () -> request);
            } catch (FailureException | FileException e) {
                // A recovery redeploys. It is refused like a redeploy where the new renderings contradict each other.
                if (String.valueOf(e.getMessage()).contains("conflict at")
                        && world.targets().stream()
                                .anyMatch(target -> !world.claims(world.snapshot(target))
                                        .outdated()
                                        .isEmpty())) {
                    return;
                }
                throw new BrokenInvariant("a recovery succeeds", e.getMessage());
            }
            if (world.platform().ownership().overrides().active().isEmpty()) {
                world.targets().forEach(target -> compare(target, second));
            }
        }
    }

    private void compare(TargetId target, Leader second) {
        Claims claims = world.claims(world.snapshot(target));
        Predicate<NodeKey> isMet = node ->
                !claims.overridden().contains(node) && !claims.outdated().contains(node);
        Map<NodeKey, String> own = Maps.filterKeys(Values.of(world.snapshot(target)), isMet::test);
        Map<NodeKey, String> recovered = Maps.filterKeys(
                Values.of(second.platform().kernel().targets().require(target).snapshot()), isMet::test);
        BrokenInvariant.unless(
                own.equals(recovered), "a recovery gives the same values", Maps.difference(own, recovered));
    }
}
