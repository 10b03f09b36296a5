package dev.trimtab.cli;

import dev.trimtab.cli.account.AccountCommands;
import dev.trimtab.cli.account.LoginCommand;
import dev.trimtab.cli.account.LogoutCommand;
import dev.trimtab.cli.account.PasswordCommand;
import dev.trimtab.cli.account.PolicyCommand;
import dev.trimtab.cli.account.SessionCommands;
import dev.trimtab.cli.backup.FindBackupCommand;
import dev.trimtab.cli.common.Failures;
import dev.trimtab.cli.config.ApplyCommand;
import dev.trimtab.cli.config.AskCommand;
import dev.trimtab.cli.config.CallCommand;
import dev.trimtab.cli.config.EditCommand;
import dev.trimtab.cli.config.ReadCommands;
import dev.trimtab.cli.config.ViolationsCommand;
import dev.trimtab.cli.config.WriteCommands;
import dev.trimtab.cli.credentials.CredentialsCommands;
import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.cli.history.ArchiveCommand;
import dev.trimtab.cli.history.AuditCommand;
import dev.trimtab.cli.history.CompareCommand;
import dev.trimtab.cli.history.HistoryCommands;
import dev.trimtab.cli.history.PendingCommands;
import dev.trimtab.cli.history.TransactionsCommand;
import dev.trimtab.cli.history.VersionCommands;
import dev.trimtab.cli.history.WatchCommand;
import dev.trimtab.cli.keys.KeyCommands;
import dev.trimtab.cli.local.LocalCommands;
import dev.trimtab.cli.model.ModelCommands;
import dev.trimtab.cli.request.RequestCommands;
import dev.trimtab.cli.target.AuthorityCommand;
import dev.trimtab.cli.target.DriftCommand;
import dev.trimtab.cli.target.ImportCommand;
import dev.trimtab.cli.target.TargetCommands;
import dev.trimtab.cli.workflow.WorkflowCommands;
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
            Job.SEE.declare(2, "targets", TargetCommands::targets).noun("target"),
            Job.SEE.command(5, "watch", WatchCommand::new),
            Job.READ.declare(1, "get", ReadCommands::get),
            Job.READ.declare(2, "explain", ReadCommands::explain),
            Job.READ.declare(3, "pick", ReadCommands::pick),
            Job.READ.declare(4, "ask", AskCommand::declare),
            Job.CHANGE.declare(1, "set", WriteCommands::set),
            Job.CHANGE.declare(2, "delete", WriteCommands::delete),
            Job.CHANGE.command(3, "edit", EditCommand::new),
            Job.CHANGE.command(4, "apply", ApplyCommand::new),
            Job.CHANGE.declare(5, "diff", WriteCommands::diff),
            Job.CHANGE.declare(6, "allocate", WriteCommands::allocate),
            Job.CHANGE.declare(7, "call", CallCommand::declare),
            Job.REVIEW.declare(1, "history", TransactionsCommand::declare).noun("transactions", "transaction"),
            Job.REVIEW.declare(2, "compare", CompareCommand::declare),
            Job.REVIEW.declare(3, "blame", HistoryCommands::blame),
            Job.REVIEW.declare(4, "undo", HistoryCommands::undo).alias("rollback"),
            Job.READ.declare(5, "archive", ArchiveCommand::declare),
            Job.REVIEW.declare(8, "go-back", VersionCommands::goBack),
            Job.REVIEW.declare(5, "pending", PendingCommands::pending).noun("pending-commits", "pending-commit"),
            Job.REVIEW.declare(6, "requests", RequestCommands::requests).noun("request"),
            Job.CONNECT.command(1, "import", ImportCommand::new),
            Job.CONNECT.declare(2, "drift", DriftCommand::drift),
            Job.CONNECT.declare(3, "accounting", TargetCommands::accounting),
            Job.CONNECT
                    .declare(4, "credentials", CredentialsCommands::credentials)
                    .noun("credential"),
            Job.CONNECT.declare(5, "models", ModelCommands::models).noun("model"),
            Job.CONNECT.declare(6, "migrate", TargetCommands::migrate),
            Job.CONNECT.declare(7, "violations", ViolationsCommand::declare),
            Job.AUTOMATE.declare(3, "workflows", WorkflowCommands::workflows).noun("workflow"),
            Job.GIT.declare(4, "authority", AuthorityCommand::declare),
            Job.PEOPLE.declare(1, "users", AccountCommands::users).noun("user"),
            Job.PEOPLE
                    .declare(2, "service-accounts", AccountCommands::serviceAccounts)
                    .noun("service-account"),
            Job.PEOPLE.command(3, "password", PasswordCommand::new),
            Job.PEOPLE.declare(4, "sessions", SessionCommands::sessions).noun("session"),
            Job.PEOPLE.command(5, "policy", PolicyCommand::of),
            Job.PEOPLE.declare(6, "audit", AuditCommand::declare),
            Job.SEE.declare(9, "doctor", DoctorCommand::declare),
            Job.OPERATE.declare(1, "backup", BackupCommand::declare),
            Job.OPERATE.declare(2, "restore-report", RestoreReportCommand::declare),
            Job.OPERATE.declare(4, "keys", KeyCommands::keys).noun("key"),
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
