package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.ConsentOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.SelectorOption;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.targets.BackendHoldDto;
import dev.trimtab.contract.targets.BackendOutcomesDto;
import dev.trimtab.contract.targets.CorrectionDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code drift}: shows, corrects or adopts the differences between backends and their configuration. */
public final class DriftCommand {
    /** A correction may read its backends first. */
    private static final Duration READING = Duration.ofMinutes(2);

    private final Declaration drift;
    private final Supplier<String> target;
    private final SelectorOption selector;
    private final WaveOptions waves;
    private final Supplier<String> way;
    private final Supplier<Boolean> dryRun;
    private final Supplier<String> backend;
    private final Supplier<String> trust;
    private final Supplier<Boolean> deletesMost;
    private final Supplier<Boolean> frees;
    private final Supplier<String> access;
    private final Supplier<Boolean> yes;
    private final ApprovalOption approval;
    private final ConsentOption consent;
    private final OutputOptions output;

    private DriftCommand(Declaration drift) {
        this.drift = drift;
        target = drift.optionalArgument("TARGET", "the target's name", "");
        selector = drift.options(new SelectorOption());
        waves = drift.options(new WaveOptions());
        way = drift.oneOf(
                "--correct",
                "sends the configuration to the backend again, and ends its hold. With a selector, it ends only the holds that began after a restore or after observing",
                "--adopt",
                "changes the configuration to match the backend");
        dryRun = drift.flag("--dry-run", "only shows what --correct or --adopt would change");
        backend = drift.option("--backend NAME", "makes --correct write to only this backend of the target");
        trust = drift.option(
                "--trust NAME",
                "tells --correct that this system, or the device of this target, is the right one, although it has values that were sent to another. A system then loses those values");
        deletesMost =
                drift.flag("--delete-most", "allows --correct to delete most of the values of an exclusive device");
        frees = drift.flag(
                "--free-values",
                "makes --correct free the values that were found on the backend after a restore, so that pools can allocate them again");
        access = drift.oneOf(
                "--withhold-access",
                "makes --correct first adopt the access that the backend has revoked, such as SIM cards, accounts, passwords and SSH keys",
                "--restore-access",
                "allows --correct after a restore to give back the access that the backend has revoked");
        yes = drift.flag(
                "-y, --yes",
                "skips the preview and the question of --correct at a terminal. Destructive effects still need --allow-effects");
        consent = drift.options(new ConsentOption());
        approval = drift.options(new ApprovalOption());
        drift.reword(
                "--request-approval",
                "opens a change request if a second user must approve --adopt. See 'trimtab requests'");
        output = drift.output();
    }

    public static void drift(Declaration drift) {
        drift.describe(
                "Shows where a target's backend differs from the configuration. It can also correct or adopt this drift.");
        drift.runs(new DriftCommand(drift)::run);
    }

    private int run(ApiClient api) throws IOException {
        selector.requireThisOr(target.get());
        waves.check(selector);
        needs(approval.isGiven(), "--request-approval", "--adopt");
        needs(dryRun.get() && way.get().isEmpty(), "--dry-run", "--adopt or --correct");
        needs(consent.isGiven() && way.get().isEmpty(), "--allow-effects", "--adopt or --correct");
        needs(!backend.get().isEmpty(), "--backend", "--correct");
        needs(!trust.get().isEmpty(), "--trust", "--correct");
        if (!trust.get().isEmpty() && selector.isGiven()) {
            throw new WrongInputException("--trust needs one target, not a selector");
        }
        needs(deletesMost.get(), "--delete-most", "--correct");
        needs(frees.get(), "--free-values", "--correct");
        needs(!access.get().isEmpty(), access.get(), "--correct");
        return switch (way.get()) {
            case "--adopt" -> adopt(api);
            case "--correct" -> selector.isGiven() ? correctSelected(api) : correct(api);
            default -> compare(api);
        };
    }

    private void needs(boolean isGiven, String option, String needed) {
        if (isGiven && !way.get().equals(needed)) {
            throw new WrongInputException(option + " needs " + needed);
        }
    }

    private SelectedBackends selected() {
        return new SelectedBackends(drift.terminal(), output, waves);
    }

    private int compare(ApiClient api) {
        if (selector.isGiven()) {
            return selected().run(api, selector.addTo(Call.of(TargetsApi.COMPARE_SELECTED)));
        }
        DriftDto found =
                output.print(api, Call.of(TargetsApi.GET_DRIFT, target.get()), one -> differences(one, target.get()));
        return found.known()
                        && (found.unknownOrEmpty().isEmpty() || !found.edits().isEmpty())
                ? ExitCode.OK
                : ExitCode.NO_VERDICT;
    }

    private int adopt(ApiClient api) {
        if (selector.isGiven()) {
            return selected().run(api, selector.addTo(approval.addTo(tried(Call.of(TargetsApi.ADOPT_SELECTED)))));
        }
        output.print(
                        api,
                        approval.addTo(tried(Call.of(TargetsApi.ADOPT_DRIFT, target.get()))),
                        dryRun.get() ? drift.printer()::wouldChange : ChangeText::committed)
                .warningsOrEmpty()
                .forEach(warning -> drift.terminal().warn(Plain.of(warning)));
        return ExitCode.OK;
    }

    private int correct(ApiClient api) throws IOException {
        Call<Void, CorrectionDto> call =
                correcting(Call.of(TargetsApi.CORRECT_DRIFT, target.get())).filter("trust", trust.get());
        if (dryRun.get() || asks()) {
            CorrectionDto plan = output.print(api, call.query("dry-run", true), this::plan);
            if (plan.refusal() != null) {
                return ExitCode.REFUSED;
            }
            if (dryRun.get()) {
                return plan.drift() != null && plan.drift().known() ? ExitCode.OK : ExitCode.NO_VERDICT;
            }
            if (!agrees()) {
                return ExitCode.REFUSED;
            }
            consent.agreeTo(plan.effectsOrEmpty());
        }
        JsonNode json = consent.addTo(call).json(api);
        var answer = CorrectionDto.of(json);
        output.print(
                json,
                () -> new Lines()
                        .addEach("access is withheld: {}", answer.withheldOrEmpty())
                        .add("the backend of {} gets the configuration again", target.get())
                        .addAll(skipped(answer))
                        .toList());
        return ExitCode.OK;
    }

    private int correctSelected(ApiClient api) throws IOException {
        Call<Void, BackendOutcomesDto> call = selector.addTo(correcting(Call.of(TargetsApi.CORRECT_SELECTED)));
        if (dryRun.get() || asks()) {
            int exitCode = selected().plan(api, call.query("dry-run", true));
            if (dryRun.get()) {
                return exitCode;
            }
            if (!agrees()) {
                return ExitCode.REFUSED;
            }
        }
        return selected().run(api, consent.addTo(call));
    }

    private <A> Call<Void, A> tried(Call<Void, A> call) {
        return consent.addTo(call).filter("dry-run", dryRun.get() ? "true" : "");
    }

    private <A> Call<Void, A> correcting(Call<Void, A> call) {
        return call.filter("backend", backend.get())
                .filter("delete-most", deletesMost.get() ? "true" : "")
                .filter("free-values", frees.get() ? "true" : "")
                .filter("access", access.get().replaceAll("^--|-access$", ""))
                .longerBy(READING);
    }

    private boolean asks() {
        return drift.terminal().isInteractive() && output.forPeople() && !yes.get();
    }

    private boolean agrees() throws IOException {
        boolean agrees = drift.terminal().agrees("Make this correction?");
        if (!agrees) {
            drift.terminal().err().println("trimtab: nothing was changed");
        }
        return agrees;
    }

    private List<String> plan(CorrectionDto plan) {
        DriftDto found = plan.driftOr(new DriftDto(false, List.of()));
        long deleted =
                found.edits().stream().filter(edit -> edit.after() == null).count();
        return new Lines()
                .addAll(differences(found, plan.target(), plan.effectsOrEmpty().isEmpty()))
                .addIf(
                        !found.edits().isEmpty(),
                        "nodes that the correction overwrites: {}; that it deletes: {}",
                        found.edits().size() - deleted,
                        deleted)
                .addIf(!found.known(), "the correction overwrites whatever the backend has at that moment")
                .addAll(effects(plan))
                .addAll(plan.refusal() == null ? skipped(plan) : List.of())
                .addIf(
                        !trust.get().isEmpty() && !trust.get().equals(plan.target()),
                        "it deletes the objects at {} that were meant for other systems, if those have them",
                        trust.get())
                .addPresent("it would be refused: {}", plan.refusal())
                .toList();
    }

    private static List<String> skipped(CorrectionDto correction) {
        return new Lines()
                .addEach(
                        "except for {}, which is held and gets nothing",
                        correction.holdsOrEmpty().stream()
                                .filter(hold -> !hold.ends())
                                .map(BackendHoldDto::backend)
                                .toList())
                .toList();
    }

    /** What a correction does beside writing values. */
    static List<String> effects(CorrectionDto plan) {
        var lines = new Lines();
        plan.holdsOrEmpty().stream()
                .filter(BackendHoldDto::ends)
                .forEach(hold -> lines.add(
                        "it ends the hold of {}{}, which began with {}",
                        plan.target(),
                        hold.backend().equals("default") ? "" : " at " + hold.backend(),
                        hold.since()));
        lines.addEach("it withholds access: {}", plan.withheldOrEmpty());
        lines.addIf(!plan.effectsOrEmpty().isEmpty(), "it delivers the changes that wait for {}", plan.target());
        ChangeText.effects(plan.effectsOrEmpty()).forEach(line -> lines.add("{}", line.text()));
        return lines.toList();
    }

    /** The configured value of a difference, or the default in its place. */
    static String intended(ApiEditDto edit) {
        JsonNode unset = edit.defaultValue();
        return unset == null ? Plain.of(edit.after()) : Plain.of(unset) + " (the default)";
    }

    public static List<String> differences(DriftDto drift, String target) {
        return differences(drift, target, true);
    }

    /** @param isAll false if changes wait whose effects a comparison may not show */
    private static List<String> differences(DriftDto drift, String target, boolean isAll) {
        var lines = new Lines().addEach("a correction would give access again: {}", drift.revokedOrEmpty());
        drift.backendsOrEmpty().stream()
                .filter(one -> !one.known())
                .forEach(one -> lines.add("backend {} is not compared: {}", one.name(), one.reasonOr("see its state")));

        if (!drift.known()) {
            return lines.add("drift is not known now; see 'trimtab targets {}'", target)
                    .toList();
        }
        if (!drift.additionsOrEmpty().isEmpty()) {
            var added = new Table("added by others (not counted as drift)", "backend has");
            drift.additionsOrEmpty().forEach(edit -> added.row(edit.path(), edit.before()));
            lines.addAll(added.lines()).add("");
        }
        drift.unknownOrEmpty().forEach(path -> lines.add("not shown by the device, or not readable: {}", path));
        drift.backendsOrEmpty().stream()
                .filter(one -> one.known() && one.reason() != null)
                .forEach(one -> lines.add("{}", one.reason()));
        if (drift.edits().isEmpty() && drift.moreOr(false)) {
            return lines.add("compared at {}: the target has drifted at paths that you may not read", drift.checked())
                    .toList();
        }
        if (drift.edits().isEmpty()) {
            return lines.addIf(
                            isAll,
                            "compared at {}: no difference{}",
                            drift.checked(),
                            drift.unknownOrEmpty().isEmpty() ? "" : " in the rest")
                    .toList();
        }
        if (drift.backendsOrEmpty().size() > 1) {
            var table = new Table("backend", "path", "backend has", "intended");
            var names = drift.backendsOrEmpty().stream()
                    .flatMap(one -> Stream.generate(one::name).limit(one.differences()))
                    .iterator();
            drift.edits().forEach(edit -> table.row(names.next(), edit.path(), edit.before(), intended(edit)));
            lines.addAll(table.lines());
        } else {
            var table = new Table("path", "backend has", "intended");
            drift.edits().forEach(edit -> table.row(edit.path(), edit.before(), intended(edit)));
            lines.addAll(table.lines());
        }
        if (drift.changedBy() != null) {
            lines.add("{}", drift.changedBy().text());
        }
        return lines.add("compared at {}{}", drift.checked(), drift.moreOr(false) ? "; there are more differences" : "")
                .toList();
    }
}
