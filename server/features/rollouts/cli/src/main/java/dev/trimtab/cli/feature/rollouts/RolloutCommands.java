package dev.trimtab.cli.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ConsentOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.PlannedChange;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.RolloutOption;
import dev.trimtab.cli.grammar.StartOption;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.rollouts.NewRolloutDto;
import dev.trimtab.contract.rollouts.NewTemplateRolloutDto;
import dev.trimtab.contract.rollouts.RolloutAbortDto;
import dev.trimtab.contract.rollouts.RolloutDto;
import dev.trimtab.contract.rollouts.RolloutPreviewDto;
import dev.trimtab.contract.rollouts.RolloutUndoPreviewDto;
import dev.trimtab.contract.rollouts.RolloutsApi;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.contract.transactions.TransactionsApi;
import dev.trimtab.contract.workflows.ReasonDto;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code rollouts}. */
public final class RolloutCommands implements FeatureCommands, RolloutOption.Starter {
    @Override
    public int change(ApiClient api, JsonNode body, RolloutOption.Wanted wanted) {
        return start(api, Call.of(RolloutsApi.START_CHANGE_ROLLOUT).rawBody(body), wanted);
    }

    @Override
    public List<String> preview(ApiClient api, JsonNode body, RolloutOption.Wanted wanted) {
        ApiRequest request = Call.of(RolloutsApi.PREVIEW_CHANGE_ROLLOUT)
                .rawBody(body)
                .filter("policy", wanted.policy())
                .filter("waves", wanted.waves())
                .longerBy(PlannedChange.MANY_TARGETS)
                .request();
        var plan = RolloutPreviewDto.of(api.send(wanted.start().apply(request)).body());
        return RolloutText.waves(plan.waves())
                .addAll(ChangeText.watched(plan.watchedOrEmpty(), plan.unwatchedOrEmpty()))
                .addEach("warning: {}", plan.warnings())
                .toList();
    }

    @Override
    public int single(ApiClient api, JsonNode body, RolloutOption.Wanted wanted) {
        ApiRequest request = Call.of(TransactionsApi.COMMIT_TRANSACTION)
                .rawBody(body)
                .longerBy(PlannedChange.MANY_TARGETS)
                .request();
        JsonNode json =
                wanted.options().start(api, wanted.start().apply(request)).body();
        var answer = ApiChangeDto.of(json);
        if (!body.has("revisions")) { // otherwise its dry run has shown the same
            ChangeOutput.warn(wanted.terminal(), json);
            ChangeText.watched(answer.watchedOrEmpty(), answer.unwatchedOrEmpty())
                    .forEach(wanted.terminal().err()::println);
            wanted.terminal().err().flush();
        }
        String rollout = answer.rollout();
        if (rollout == null) {
            wanted.output().print(json, () -> ChangeText.committed(answer));
            return ExitCode.OK;
        }
        return printStarted(api, Call.of(RolloutsApi.GET_ROLLOUT, rollout).json(api), wanted.output(), true);
    }

    @Override
    public List<String> verification(ApiClient api, long transaction) {
        try {
            return VerificationText.lines(
                    Call.of(RolloutsApi.GET_VERIFICATION, Long.toString(transaction))
                            .send(api),
                    List.of());
        } catch (RefusedException e) {
            if (e.problem().status() != 404) {
                throw e;
            }
            return List.of();
        }
    }

    @Override
    public int template(ApiClient api, String service, String template, RolloutOption.Wanted wanted) {
        return start(
                api,
                Call.of(RolloutsApi.START_TEMPLATE_ROLLOUT).body(new NewTemplateRolloutDto(service, template)),
                wanted);
    }

    private static int start(ApiClient api, Call<?, RolloutDto> call, RolloutOption.Wanted wanted) {
        ApiRequest request = call.filter("policy", wanted.policy())
                .filter("waves", wanted.waves())
                .longerBy(PlannedChange.MANY_TARGETS)
                .request();
        JsonNode started =
                wanted.options().start(api, wanted.start().apply(request)).body();
        RolloutDto.of(started)
                .warningsOrEmpty()
                .forEach(warning -> wanted.terminal().warn(Plain.of(warning)));
        return printStarted(api, started, wanted.output(), !wanted.detaches());
    }

    @Override
    public List<TopCommand> commands() {
        return List.of(
                Job.AUTOMATE.declare(2, "rollouts", RolloutCommands::rollouts).noun("rollout"));
    }

    @Override
    public String examples() {
        return """
                trimtab rollouts list  # List the rollouts.
                trimtab rollouts list -t edge  # List the rollouts of one target.
                trimtab rollouts show 7c41d09b2e --follow  # Show the progress of a rollout until it ends.
                trimtab rollouts show core  # Show the newest rollout of the deployment core.
                trimtab rollouts start core 1.4.0 -t edge  # Roll out version 1.4.0 of the deployment core.
                trimtab rollouts start core 1.4.0 -t edge --start-at 'Sunday 02:00'  # Schedule the rollout.
                trimtab rollouts move 7c41d09b2e 'Sunday 02:00'  # Move a scheduled rollout to Sunday night.
                trimtab rollouts move 7c41d09b2e now  # Start a scheduled rollout now.
                trimtab rollouts pause 7c41d09b2e -m 'checking leaf-3'  # Pause a rollout.
                trimtab rollouts pause core -t edge -m 'change freeze'  # Pause the newest rollout of a deployment.
                trimtab rollouts resume 7c41d09b2e  # Resume a rollout.
                trimtab rollouts resume 7c41d09b2e --follow  # Resume it, and show the progress.
                trimtab rollouts abort 7c41d09b2e -m 'wrong MTU'  # Abort a rollout, and undo its changes.
                trimtab rollouts abort 7c41d09b2e --keep -m 'finishing by hand'  # Abort a rollout, and keep its changes.
                trimtab rollouts undo 7c41d09b2e --dry-run  # Preview the undo of a finished rollout.
                trimtab rollouts undo 7c41d09b2e --comment 'wrong MTU'  # Undo the rollout.
                """;
    }

    @Override
    public Map<String, List<Names>> names() {
        var rollouts = new Names(RolloutsApi.LIST_ROLLOUTS.path(), "rollouts/deployment");
        var deployments = new Names(TargetsApi.GET_DATA.path() + "?path=/deployment&depth=1", "name");
        var versions =
                new Names(TargetsApi.GET_PICK_LIST.path() + "?path=/deployment[name={name}]/version", "values/value");
        return Map.of(
                "ROLLOUT",
                List.of(rollouts),
                "--rollout",
                List.of(new Names(TargetsApi.GET_DATA.url("system") + "?path=/system/rollouts/policy&depth=1", "name")),
                "DEPLOYMENT",
                List.of(deployments),
                "rollouts VERSION",
                List.of(versions));
    }

    private static void rollouts(Declaration rollouts) {
        rollouts.describe("Lists, starts, shows, moves, pauses, resumes, aborts and undoes rollouts.");
        var target = rollouts.optionalTarget("lists only the entries of this target");
        rollouts.prints(_ -> Call.of(RolloutsApi.LIST_ROLLOUTS).filter("target", target.get()), RolloutText::table);
        start(rollouts.verb(
                "start",
                "Rolls a version out over the clusters of a deployment, and shows the progress until it ends."));

        var show = new Action(rollouts.verb("show", "Shows a rollout with its waves, and their targets or clusters."));
        show.verb.spec().aliases("status");
        show.sends(id -> Call.of(RolloutsApi.GET_ROLLOUT, id));

        MoveCommand.declare(
                rollouts.verb(
                        "move",
                        "Gives a scheduled rollout another start time. If its difference has changed, this shows the new difference and asks first."));

        var pause = new Action(rollouts.verb(
                "pause", "Pauses a rollout. It changes nothing until you resume it, but a rollback timer runs on."));
        var whyPaused = pause.reason();
        pause.sends(id -> Call.of(RolloutsApi.PAUSE_ROLLOUT, id).body(new ReasonDto(whyPaused.get())));

        var resume = new Action(
                rollouts.verb(
                        "resume",
                        "Resumes a paused or failed rollout. If it is rolling back or is an undo, this shows the progress until it ends."));
        var consent = resume.verb.options(new ConsentOption());
        var detach = resume.verb.flag("--detach", "returns at once, also from a rollback or an undo");
        resume.sends(
                id -> consent.addTo(Call.of(RolloutsApi.RESUME_ROLLOUT, id)),
                resumed -> !detach.get()
                        && (resumed.undoes() != null
                                || Set.of("going-back", "rolled-back", "failed").contains(resumed.status())));

        var abort = new Action(
                rollouts.verb(
                        "abort",
                        "Aborts a rollout, and undoes its changes. A rollout that is catching up only stops waiting. A scheduled rollout is cancelled."));
        var whyAborted = abort.reason();
        var keep = abort.verb.flag("--keep", "leaves every cluster or target as it is");
        abort.sends(
                id -> Call.of(RolloutsApi.ABORT_ROLLOUT, id).body(new RolloutAbortDto(whyAborted.get(), !keep.get())));
        undo(rollouts.verb(
                "undo",
                "Undoes a finished rollout in waves, the last wave first, and shows the progress. Newer values stay."));
    }

    private static void undo(Declaration undo) {
        var id = idOf(undo);
        var comment = undo.option("--comment TEXT", "the reason for the undo, kept in the history");
        var dryRun = undo.flag("--dry-run", "prints the waves and the difference. Nothing is changed");
        var yes = undo.flag("-y, --yes", ConsentOption.YES);
        var consent = undo.options(new ConsentOption());
        var detach = undo.flag("--detach", "returns at once. The undo runs in the server either way");
        OutputOptions output = undo.output();
        undo.runs(api -> {
            String found = id.apply(api);
            JsonNode json = Call.of(RolloutsApi.PREVIEW_ROLLOUT_UNDO, found)
                    .longerBy(PlannedChange.MANY_TARGETS)
                    .json(api);
            var plan = RolloutUndoPreviewDto.of(json);
            ChangeOutput.warn(undo.terminal(), json.path("change"));
            List<String> lines = RolloutText.waves(plan.waves())
                    .addAll(undo.printer().wouldChange(plan.change()))
                    .toList();
            if (dryRun.get() || output.forPeople()) {
                output.print(json, () -> lines);
            } else if (!yes.get()) {
                lines.forEach(undo.terminal().err()::println);
            }
            if (dryRun.get()) {
                return ChangeOutput.exitCodeOfPlan(json.path("change"));
            }
            if (!consent.confirms(undo.terminal(), yes.get(), "Undo this rollout?", plan.change(), false)) {
                return ExitCode.REFUSED;
            }
            var call = Call.of(RolloutsApi.UNDO_ROLLOUT, found)
                    .filter("comment", comment.get())
                    .header("Idempotency-Key", UUID.randomUUID().toString())
                    .longerBy(PlannedChange.MANY_TARGETS);
            return print(api, consent.addTo(call), output, !detach.get());
        });
    }

    /** Declares the arguments that name a rollout, and returns how to find its id. */
    static Function<ApiClient, String> idOf(Declaration verb) {
        var name = verb.argument(
                "ROLLOUT", "the ID of a rollout. The name of a deployment or a service stands for its newest rollout");
        var target = verb.optionOf(
                "-t, --target TARGET",
                "the deployment's target. It is needed if several targets have a deployment of this name",
                String.class);
        return api -> id(api, name.get(), target.get().orElse(null));
    }

    private static void start(Declaration start) {
        var target = start.target();
        var deployment = start.argument("DEPLOYMENT", "the name of the deployment");
        var version = start.argument("VERSION", "a version of the deployment's bundle");
        var consent = start.options(new ConsentOption());
        var downgrade = start.flag("--downgrade", "allows a version that is lower than the present one");
        var detach = start.flag("--detach", "returns at once. The rollout runs in the server either way");
        var time = start.options(new StartOption());
        OutputOptions output = start.output();
        start.runs(api -> {
            var body = new NewRolloutDto(target.get(), deployment.get(), version.get(), downgrade.get());
            var call = Call.of(RolloutsApi.START_ROLLOUT)
                    .body(body)
                    .header("Idempotency-Key", UUID.randomUUID().toString());
            return printStarted(
                    api, api.send(time.addTo(consent.addTo(call).request())).body(), output, !detach.get());
        });
    }

    /** A verb that finds a rollout, sends a request for its id, and shows how it stands. */
    private static final class Action {
        private final Declaration verb;
        private final Function<ApiClient, String> id;
        private final Supplier<Boolean> follow;

        Action(Declaration verb) {
            this.verb = verb;
            id = idOf(verb);
            follow = verb.flag(
                    "--follow", "shows the progress until the rollout ends. The exit code is 0 only if it succeeds");
        }

        Supplier<String> reason() {
            return verb.requiredOption("-m, --reason WHY", "your reason, which is shown with the rollout");
        }

        void sends(Function<String, Call<?, RolloutDto>> request) {
            sends(request, _ -> false);
        }

        /** @param isFollowed whether an answer is followed without the option */
        void sends(Function<String, Call<?, RolloutDto>> request, Predicate<RolloutDto> isFollowed) {
            OutputOptions output = verb.output();
            verb.runs(api -> {
                JsonNode answer = request.apply(id.apply(api)).json(api);
                return print(api, answer, output, follow.get() || isFollowed.test(RolloutDto.of(answer)));
            });
        }
    }

    /** Nobody waits at a terminal for a rollout with a start time. */
    private static int printStarted(ApiClient api, JsonNode rollout, OutputOptions output, boolean follows) {
        return print(api, rollout, output, follows && RolloutDto.of(rollout).schedule() == null);
    }

    private static int print(ApiClient api, Call<?, RolloutDto> call, OutputOptions output, boolean follows) {
        return print(api, call.json(api), output, follows);
    }

    private static int print(ApiClient api, JsonNode rollout, OutputOptions output, boolean follows) {
        if (follows) {
            return new RolloutFollower(api, output).follow(rollout);
        }
        output.print(rollout, () -> RolloutText.details(RolloutDto.of(rollout)));
        return ExitCode.OK;
    }

    private static String id(ApiClient api, String name, @Nullable String target) {
        List<RolloutDto> found = Call.of(RolloutsApi.LIST_ROLLOUTS)
                .query("deployment", name)
                .query("limit", 1000)
                .query("target", target)
                .send(api)
                .rollouts();
        List<String> targets =
                found.stream().map(RolloutDto::target).distinct().sorted().toList();
        if (targets.size() > 1) {
            throw new WrongInputException("the targets " + String.join(", ", targets) + " have rollouts of '" + name
                    + "'; name one with --target");
        }
        if (found.isEmpty() && !name.matches("[0-9a-z][0-9a-z.-]*")) {
            throw new WrongInputException("there is no rollout of '" + name + "'; 'trimtab rollouts' lists them");
        }
        return found.isEmpty() ? name : found.getFirst().id();
    }
}
