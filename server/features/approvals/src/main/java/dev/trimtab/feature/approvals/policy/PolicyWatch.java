package dev.trimtab.feature.approvals.policy;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.policy.OpaServer;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.runtime.controller.Controller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Asks Open Policy Agent every few seconds, so that the health and an alarm tell of an outage before a user meets it. Thread-safe. */
final class PolicyWatch implements Controller, AlarmSource {
    private static final AlarmType UNAVAILABLE = new AlarmType(
            "policy-unavailable",
            "Check that Open Policy Agent runs at the address in opa-url, and that it has loaded Trimtab's policy and your rules.");

    private static final String AWAY = "Open Policy Agent gives no decisions, so requests are refused: ";
    private static final Duration INTERVAL = Duration.ofSeconds(4);

    private final Optional<OpaServer> opa;
    private final BooleanSupplier judgesTargets;

    /** Empty while all is well. */
    private volatile String problem = "";

    PolicyWatch(Optional<OpaServer> opa, BooleanSupplier judgesTargets) {
        this.opa = opa;
        this.judgesTargets = judgesTargets;
    }

    @Override
    public String name() {
        return "policy";
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public void run(Context context) throws InterruptedException {
        do {
            problem = probe(opa.orElseThrow());
        } while (context.sleep(INTERVAL));
    }

    private String probe(OpaServer server) {
        try {
            server.probe();
            JsonNode answer = judgesTargets.getAsBoolean() ? server.judge(JSON.createObjectNode()) : null;
            return answer == null || answer.has("result") || answer.has("errors")
                    ? ""
                    : "Open Policy Agent has no rules for changes, so all changes of the judged targets are refused."
                            + " It needs admission.rego, and your rules 'deny' or 'needs_approval' in the package trimtab.rules";
        } catch (RuntimeException e) {
            return AWAY + OpaServer.cause(e);
        }
    }

    @Override
    public Optional<String> health() {
        return Optional.of(
                        opa.isEmpty() && judgesTargets.getAsBoolean()
                                ? "The setting opa-url is missing, so all changes of the targets in /system/approvals/policy are refused"
                                : problem)
                .filter(text -> !text.isEmpty());
    }

    @Override
    public List<AlarmType> types() {
        return List.of(UNAVAILABLE);
    }

    @Override
    public void check(Findings findings) {
        health().ifPresent(text -> findings.raise(new Finding(UNAVAILABLE.at(Resource.SERVER), Severity.CRITICAL, text)
                .causing(Set.of(AlarmType.CONTROLLER_FAILING.at(Resource.SERVER, name())))));
    }

    @Override
    public boolean isIdle() {
        return opa.isEmpty();
    }
}
