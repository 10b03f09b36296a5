package dev.trimtab.feature.approvals.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.policy.OpaServer;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the team's rules judge each target's share of a change. */
record PolicyCheck(SystemSection<JudgedTargets> section, Optional<OpaServer> opa, Targets targets)
        implements AdmissionCheck {
    private static final Logger log = LoggerFactory.getLogger(PolicyCheck.class);
    private static final Failure AWAY = new Failure.Unavailable("the admission policy", Duration.ofSeconds(5));

    @Override
    public Check place() {
        return Check.POLICY;
    }

    /** A target is judged if it is selected before the change or after it, so a change cannot exempt itself. */
    @Override
    public Verdict check(Write write) {
        JudgedTargets before = section.in(write.system());
        JudgedTargets after = section.in(write.systemAfter());
        if (before.isEmpty() && after.isEmpty()) {
            return Verdict.ALLOW;
        }
        LoadedModel system = targets.require(TargetId.SYSTEM).model();
        var labelsBefore = new TargetLabels(system, write.system());
        var labelsAfter = new TargetLabels(system, write.systemAfter());
        List<Mistake> mistakes = new ArrayList<>();
        List<Write.Approval> approvals = new ArrayList<>();
        write.parts().forEach((target, part) -> {
            Map<String, String> old = labelsBefore.of(target);
            Map<String, String> now = labelsAfter.of(target);
            if (part.change().ownEdits().isEmpty() || !(before.includes(target, old) || after.includes(target, now))) {
                return;
            }
            write.letOthersPass();
            Ruling ruling = judge(target, PolicyInput.of(write.command().principal(), part, now.isEmpty() ? old : now));
            approvals.addAll(ruling.approvals());
            if (!ruling.denials().isEmpty()) {
                mistakes.add(new Mistake(0, target, new Failure.Invalid(target, ruling.denials())));
            }
        });
        return mistakes.isEmpty() ? new Verdict.Refer(approvals) : new Verdict.Deny(new MistakesException(mistakes));
    }

    private Ruling judge(TargetId target, JsonNode input) {
        JsonNode answer;
        try {
            answer = opa.orElseThrow().judge(input);
        } catch (RuntimeException _) {
            throw AWAY.asException(); // PolicyWatch tells the cause
        }
        if (answer.has("errors")) {
            throw faulty(target, answer.path("errors").toString());
        }
        if (!answer.has("result")) {
            throw AWAY.asException();
        }
        try {
            return Ruling.read(target, answer.path("result"));
        } catch (IllegalArgumentException e) {
            throw faulty(target, String.valueOf(e.getMessage()));
        }
    }

    /** The cause may quote values that the author may not read. */
    private static FailureException faulty(TargetId target, String cause) {
        UUID reference = UUID.randomUUID();
        log.atError()
                .addKeyValue("reference", reference)
                .addKeyValue("target", target)
                .addKeyValue("cause", cause)
                .log("a rule of the admission policy is faulty");
        return new Failure.FailedPrecondition(
                        "a rule of the admission policy cannot judge this change; an administrator finds the cause in the server's log, with the reference "
                                + reference)
                .asException();
    }
}
