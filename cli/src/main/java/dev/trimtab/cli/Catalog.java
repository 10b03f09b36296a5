package dev.trimtab.cli;

import dev.trimtab.cli.account.AccountsCommand;
import dev.trimtab.cli.account.LoginCommand;
import dev.trimtab.cli.account.LogoutCommand;
import dev.trimtab.cli.account.PasswordCommand;
import dev.trimtab.cli.account.PolicyCommand;
import dev.trimtab.cli.backup.FindBackupCommand;
import dev.trimtab.cli.common.Failures;
import dev.trimtab.cli.config.AllocateCommand;
import dev.trimtab.cli.config.ApplyCommand;
import dev.trimtab.cli.config.CallCommand;
import dev.trimtab.cli.config.DeleteCommand;
import dev.trimtab.cli.config.DiffCommand;
import dev.trimtab.cli.config.EditCommand;
import dev.trimtab.cli.config.ExplainCommand;
import dev.trimtab.cli.config.GetCommand;
import dev.trimtab.cli.config.PickCommand;
import dev.trimtab.cli.config.SetCommand;
import dev.trimtab.cli.credentials.CredentialsCommand;
import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.cli.history.AuditCommand;
import dev.trimtab.cli.history.BlameCommand;
import dev.trimtab.cli.history.CompareCommand;
import dev.trimtab.cli.history.PendingCommand;
import dev.trimtab.cli.history.RollbackCommand;
import dev.trimtab.cli.history.TransactionsCommand;
import dev.trimtab.cli.history.WatchCommand;
import dev.trimtab.cli.local.LocalCommands;
import dev.trimtab.cli.model.ModelsCommand;
import dev.trimtab.cli.request.RequestsCommand;
import dev.trimtab.cli.target.AccountingCommand;
import dev.trimtab.cli.target.AuthorityCommand;
import dev.trimtab.cli.target.DriftCommand;
import dev.trimtab.cli.target.ImportCommand;
import dev.trimtab.cli.target.MigrateCommand;
import dev.trimtab.cli.target.TargetsCommand;
import dev.trimtab.cli.workflow.WorkflowsCommand;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** All commands: those of this module, and those that features add. */
final class Catalog {
    static final List<TopCommand> LOCAL = LocalCommands.all();

    private static final List<TopCommand> CLIENTS = List.of(
            Job.START.command(3, Failures.LOGIN, LoginCommand::new),
            Job.START.command(4, "logout", LogoutCommand::new),
            Job.START.command(5, "completion", CompletionCommand::new),
            Job.SEE.command(2, "targets", TargetsCommand::new).noun("target"),
            Job.SEE.command(5, "watch", WatchCommand::new),
            Job.READ.command(1, "get", GetCommand::new),
            Job.READ.command(2, "explain", ExplainCommand::new),
            Job.READ.command(3, "pick", PickCommand::new),
            Job.CHANGE.command(1, "set", SetCommand::new),
            Job.CHANGE.command(2, "delete", DeleteCommand::new),
            Job.CHANGE.command(3, "edit", EditCommand::new),
            Job.CHANGE.command(4, "apply", ApplyCommand::new),
            Job.CHANGE.command(5, "diff", DiffCommand::new),
            Job.CHANGE.command(6, "allocate", AllocateCommand::new),
            Job.CHANGE.command(7, "call", CallCommand::new),
            Job.REVIEW.command(1, "transactions", TransactionsCommand::new).noun("transaction"),
            Job.REVIEW.command(2, "compare", CompareCommand::new),
            Job.REVIEW.command(3, "blame", BlameCommand::new),
            Job.REVIEW.command(4, "rollback", RollbackCommand::new),
            Job.REVIEW.command(5, "pending", PendingCommand::of).noun("pending-commits", "pending-commit"),
            Job.REVIEW.command(6, "requests", RequestsCommand::requests).noun("request"),
            Job.REVIEW.command(7, "approvals", RequestsCommand::approvals).noun("approval"),
            Job.CONNECT.command(1, "import", ImportCommand::new),
            Job.CONNECT.command(2, "drift", DriftCommand::new),
            Job.CONNECT.command(3, "accounting", AccountingCommand::new),
            Job.CONNECT.command(4, "credentials", CredentialsCommand::of).noun("credential"),
            Job.CONNECT.command(5, "models", ModelsCommand::of).noun("model"),
            Job.CONNECT.command(6, "migrate", MigrateCommand::new),
            Job.AUTOMATE.command(3, "workflows", WorkflowsCommand::of).noun("workflow"),
            Job.GIT.command(4, "authority", AuthorityCommand::new),
            Job.PEOPLE.command(1, "users", AccountsCommand::users).noun("user"),
            Job.PEOPLE
                    .command(2, "service-accounts", AccountsCommand::serviceAccounts)
                    .noun("service-account"),
            Job.PEOPLE.command(3, "password", PasswordCommand::new),
            Job.PEOPLE.command(4, "policy", PolicyCommand::of),
            Job.PEOPLE.command(5, "audit", AuditCommand::new),
            Job.OPERATE.command(1, "backup", BackupCommand::new),
            TopCommand.hidden(FindBackupCommand.NAME, FindBackupCommand::new),
            TopCommand.hidden(
                    CompleteCommand.NAME, terminal -> new CompleteCommand(terminal, () -> Main.commandLine(terminal))));

    private Catalog() {}

    /** A feature is loaded only when the stream is read that far, which keeps the start of the other commands quick. */
    static Stream<TopCommand> all() {
        return Stream.concat(
                Stream.concat(LOCAL.stream(), CLIENTS.stream()),
                FeatureCommands.all().flatMap(feature -> feature.commands().stream()));
    }

    /** The names of the commands under a heading, in their order. */
    static List<String> namesOf(Job job) {
        return all().filter(command -> command.job() == job)
                .sorted(Comparator.comparingInt(TopCommand::rank))
                .map(TopCommand::name)
                .toList();
    }
}
