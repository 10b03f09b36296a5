package dev.trimtab.cli.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ConsentOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.config.SavedPlan;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.ShowVerb;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.gitops.GitopsApi;
import dev.trimtab.contract.gitops.RecoveryRequestDto;
import dev.trimtab.contract.gitops.RepositoryDto;
import dev.trimtab.contract.gitops.SyncRequestDto;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The feature's commands, and the verbs of {@code git}. */
public final class GitCommands implements FeatureCommands {

    @Override
    public List<TopCommand> commands() {
        return List.of(
                Job.GIT.declare(1, "export", FolderCommands::export),
                Job.GIT.declare(2, "plan", FolderCommands::plan),
                Job.GIT.declare(3, "git", GitCommands::git).noun("repositories", "repository"),
                Job.GIT.command(5, "seal", SealCommand::new),
                Job.GIT.declare(6, "recover", GitCommands::recover));
    }

    @Override
    public String examples() {
        return """
                trimtab export config/  # Write all targets to a folder.
                trimtab export config/ -t leaf-1 -t leaf-2  # Write only two targets.
                trimtab plan config/ --out plan.json  # Preview the changes, and save them for 'trimtab apply --plan'.
                trimtab plan config/ --prune --exit-code  # Check in a pipeline that the server matches the files.
                trimtab git list  # List the repositories.
                trimtab git sync network  # Sync from a repository now.
                trimtab git sync network --accept-rewrite  # Continue after a force push.
                trimtab git show network  # Show one repository.
                trimtab git accept network  # List the destructive effects of the commit that waits.
                trimtab git accept network --allow-effects delete  # Apply the commit, and allow its deletions.
                trimtab git release leaf-1 --allow-effects delete  # Resume delivery to a target, without a question.
                trimtab git release leaf-1 --empty  # Resume delivery although the target is empty.
                trimtab git key  # Print the public key.
                trimtab git key --save sealing.key  # Save the sealing key for a recovery.
                trimtab seal -t leaf-1 '/system/aaa/authentication/admin-user/config/admin-password'  # Encrypt a password that you type.
                trimtab seal -t leaf-1 '/snmp/communities' --json < communities.json  # Encrypt the values of a leaf-list from a file.
                trimtab recover https://git.example.org/network.git --credentials git --sealing-key sealing.key  # Restore a deployment with its secrets.
                trimtab recover https://git.example.org/network.git --branch production --folder trimtab  # Restore from one folder of another branch.
                """;
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of("git NAME", List.of(repositoryNames()));
    }

    private static Names repositoryNames() {
        return new Names(GitopsApi.LIST_REPOSITORIES.path(), "repositories/name");
    }

    private static void git(Declaration git) {
        git.describe(
                "Shows the repositories with their commits, errors and latched values, and the targets that are not restored.");
        git.prints(_ -> Call.of(GitopsApi.LIST_REPOSITORIES), GitText::repositories);
        ShowVerb.addTo(git, repositoryNames(), "repository", "NAME");
        sync(
                git.verb(
                        "sync",
                        "Syncs from a Git repository now: fetches its commits, applies them, and writes back. The exit code is 1 if the repository has an error afterwards."));
        accept(
                git.verb(
                        "accept",
                        "Applies the commit that waits because of its destructive effects. Without --allow-effects, it lists the effects, and asks at a terminal."));
        release(git.verb(
                "release",
                "Resumes delivery and write-back for a target that a recovery did not restore. Only administrators may run this command.",
                "The target's current configuration is then sent to its backends and written to its repository."));
        KeyCommand.declare(
                git.verb("key", "Prints the public key for sealing secrets; saves or replaces the sealing key."));
    }

    private static void sync(Declaration sync) {
        var name = sync.argument("NAME", "the repository");
        var rewrite = sync.flag(
                "--accept-rewrite",
                "accepts a rewritten branch. If it lacks values that Git owns, their deletion waits for 'git accept'");
        sync.prints(
                _ -> Call.of(GitopsApi.SYNC_REPOSITORY, name.get()).body(new SyncRequestDto(rewrite.get())),
                GitText::repository,
                repository -> repository.state().lastError() == null ? ExitCode.OK : ExitCode.REFUSED);
    }

    private static void accept(Declaration accept) {
        var name = accept.argument("NAME", "the repository");
        var commit = accept.option("--commit ID", "the full ID of the commit. The default is the commit that waits");
        var consent = accept.options(new ConsentOption());
        var yes = accept.flag("-y, --yes", ConsentOption.YES);
        var output = accept.output();
        accept.runs(api -> {
            String id = commit.get().isEmpty() ? unaccepted(api, name.get()) : commit.get();
            var call = Call.of(GitopsApi.ACCEPT_COMMIT, name.get()).query("commit", id);
            JsonNode json = consent.sendAsking(api, call.request(), accept.terminal(), yes.get())
                    .body();
            var after = RepositoryDto.of(json);
            output.print(json, () -> GitText.repository(after));
            return after.state().lastError() == null ? ExitCode.OK : ExitCode.REFUSED;
        });
    }

    private static String unaccepted(ApiClient api, String name) {
        return Call.of(GitopsApi.LIST_REPOSITORIES).send(api).repositories().stream()
                .filter(one -> one.name().equals(name))
                .flatMap(one -> Stream.ofNullable(one.state().unacceptedCommit()))
                .findFirst()
                .orElseThrow(() -> new WrongInputException("no commit of a repository " + name + " waits for consent"));
    }

    private static void release(Declaration release) {
        var target = release.argument("TARGET", "the target");
        var empty = release.flag(
                "--empty", "allows an empty target: its backends and its repository lose its configuration");
        var consent = release.options(new ConsentOption());
        var yes = release.flag("-y, --yes", ConsentOption.YES);
        Terminal terminal = release.terminal();
        release.runs(api -> {
            var call = Call.of(GitopsApi.RELEASE_TARGET, target.get()).filter("empty", empty.get() ? "true" : "");
            consent.sendAsking(api, call.request(), terminal, yes.get());
            terminal.out().println("released " + target.get());
            return ExitCode.OK;
        });
    }

    private static void recover(Declaration recover) {
        recover.describe(
                "Restores a whole deployment from Git into an empty server. It also reads the other repositories that this repository names. Only administrators may run this command.");
        var url = recover.argument("URL", "the repository, as the server reaches it");
        var branch = recover.option("--branch NAME", "the branch to read. The default is main", "main");
        var folder = recover.option("--folder PATH", "the folder in the repository");
        var credentials = recover.option("--credentials NAME", "the name of the credentials for the repository");
        var key = recover.optionOf(
                "--sealing-key FILE",
                "the file that 'trimtab git key --save' has written. It is needed if the repository has secrets",
                Path.class);
        var inherits =
                recover.flag("--inherit-bindings", "gives existing accounts the restored bindings that name them");
        var allocates = recover.flag(
                "--allocate-again", "allocates new values for service instances whose files lack an allocated leaf");
        var commit = recover.option(
                "--commit ID", "the whole ID of the newest commit, which you have checked. It then needs no signature");
        var way = recover.oneOf(
                "--hold",
                "sends nothing to a backend that differs, and pauses all background work, until you decide. This is the default",
                "--no-hold",
                "sends the repository's configuration to every backend");
        recover.prints(
                _ -> {
                    RecoveryRequestDto body = new RecoveryRequestDto(url.get())
                            .withBranch(branch.get())
                            .withFolder(folder.get())
                            .withCredentials(credentials.get())
                            .withSealingKey(
                                    key.get().isPresent()
                                            ? recover.terminal().text(key.get().get())
                                            : null)
                            .withInheritBindings(inherits.get() ? true : null)
                            .withAllocateAgain(allocates.get() ? true : null)
                            .withHold(!way.get().equals("--no-hold"))
                            .withCommit(commit.get().isEmpty() ? null : commit.get());
                    return Call.of(GitopsApi.RECOVER).body(body).longerBy(SavedPlan.LARGE);
                },
                GitText::recovery);
    }
}
