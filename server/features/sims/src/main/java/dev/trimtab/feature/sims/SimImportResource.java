package dev.trimtab.feature.sims;

import com.google.common.base.Splitter;
import com.google.common.hash.HashFunction;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.api.table.Faults;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.RandomNames;
import dev.trimtab.feature.sims.file.Layout;
import dev.trimtab.feature.sims.file.SimFile;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** {@code POST /api/v1/targets/{target}/sims/import}: the body is a vendor's file, and becomes one transaction. */
record SimImportResource(
        ReadService reads,
        TransactionService transactions,
        ChangeService changes,
        ChangeCodec codec,
        Supplier<HashFunction> keyed) {

    /** A header, because URLs end up in logs. */
    private static final int GROUPS_MAX = 32;

    private static final String OP = "Trimtab-Sim-Op";

    private static final Set<String> STATUSES = Set.of("active", SiteCards.IN_STOCK);

    /** How often the import is planned anew because somebody else changed the target meanwhile. */
    private static final int ATTEMPTS = 3;

    void post(Call<?> call) {
        Query query = call.query();
        Options write = codec.options(call).orCommented("import of SIM cards");
        TargetId target = call.target();
        String site = query.text("site");
        if (site == null || site.isEmpty() || site.equals(PathElement.ANY)) {
            throw Json.malformed("query parameter 'site' is missing: the site that gets the cards");
        }
        ImportOptions options = options(call.ctx(), query);
        VisibleTarget visible = reads.read(call.principal(), Action.READ, target);
        byte[] body = call.file(SimFile.BYTES_MAX);
        var layout = new Layout(query.text("sheet", ""), query.pairs("columns"));
        for (int attempt = 1; ; attempt++) {
            try {
                run(call, new SiteCards(visible, site), SimFile.read(body, layout), options, write, layout);
                return;
            } catch (FailureException e) {
                if (e.failure() instanceof Failure.Malformed || e.failure() instanceof Failure.Invalid) {
                    // Another sheet, or another meaning of a column, may mend it.
                    throw new ProblemException(Problems.of(e.failure())
                            .with("sheets", layout.sheets())
                            .with("columns", ImportJson.columns(layout)));
                }
                if (!(e.failure() instanceof Failure.Conflict) || attempt == ATTEMPTS) {
                    throw e;
                }
                visible = reads.read(call.principal(), Action.READ, target);
            }
        }
    }

    private void run(Call<?> call, SiteCards site, SimFile file, ImportOptions options, Options write, Layout layout) {
        requireNoFaults(file, site); // the plan would only repeat them
        // Each user gets other names, so that nobody finds out with a dry run which IMSI another user's card has had.
        var cards = new ImportPlan(
                file,
                site,
                options,
                card -> RandomNames.of(
                        "sim",
                        keyed.get(),
                        List.of(
                                call.principal().subject(),
                                site.id().value(),
                                site.path().toString(),
                                card)));
        var json = new ImportJson(file, cards, new DevicePlan(file, cards, site, options), options);
        requireNoFaults(file, site);
        List<Operation> operations = List.of(
                new Operation.Require(site.id(), site.path()),
                new Operation.Update(site.id(), site.path(), json.value()));
        var effects = new ImportEffects(site, cards);
        var change = new Change(
                call.principal(), new What.Operations(operations, Map.of(site.id(), site.revision())), write);
        Consent consent = write.terms().consent();
        Answer answer;
        try {
            if (!change.isDryRun() && !consent.lackingFor(effects.resumptions()).isEmpty()) {
                // The dry run checks the rights first, and lets one refusal name all effects.
                CommitResult tried =
                        effects.addTo(changes.make(change.asDryRun()).result(), true);
                transactions.requireConsent(call.principal(), consent, tried.effects());
            }
            answer = changes.make(change);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Invalid invalid) {
                locate(invalid.violations(), cards, file.faults());
                requireNoFaults(file, site);
            }
            throw e;
        }
        answer = answer.with(effects.addTo(answer.result(), change.isDryRun()));
        ChangeCodec.send(call.ctx(), json.summary(codec.created(call.ctx(), answer, false), site.network(), layout));
    }

    /** Names the line of each card that breaks the model. */
    private static void locate(List<Violation> violations, ImportPlan cards, Faults faults) {
        for (Violation violation : violations) {
            List<PathElement> elements = violation.path().elements();
            String id = elements.size() < 2 ? null : elements.get(1).keys().get("sim-id");
            Optional.ofNullable(id)
                    .flatMap(cards::entry)
                    .ifPresent(entry ->
                            faults.add(entry.card().line(), elements.getLast().name() + ": " + violation.message()));
        }
    }

    private static void requireNoFaults(SimFile file, SiteCards site) {
        if (!file.faults().isEmpty()) {
            throw file.faults().refusal(site.id(), site.path().child("sim-card"));
        }
    }

    private static ImportOptions options(Context ctx, Query query) {
        String status = query.text("status");
        if (status != null && !STATUSES.contains(status)) {
            throw Json.malformed("query parameter 'status' is active or in-stock");
        }
        String op = ctx.header(OP);
        if (op != null && !op.matches("[0-9a-fA-F]{32}")) {
            throw Json.malformed("the OP has " + op.length() + " characters, and must have 32 hexadecimal digits");
        }
        String named = query.text("group");
        List<String> groups = named == null
                ? List.of()
                : Splitter.on(',').trimResults().splitToStream(named).distinct().toList();
        if (groups.contains("") || groups.size() > GROUPS_MAX) {
            throw Json.malformed(
                    "query parameter 'group' names 1 to " + GROUPS_MAX + " device groups, with commas between them");
        }
        return new ImportOptions(
                query.truth("devices", false) || !groups.isEmpty(),
                groups,
                status,
                op == null ? null : op.toLowerCase(Locale.ROOT));
    }
}
