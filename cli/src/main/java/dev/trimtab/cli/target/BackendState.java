package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.NameOrder;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.contract.targets.BackendStateDto;
import dev.trimtab.contract.targets.DeviceCheckDto;
import dev.trimtab.contract.targets.DeviceTestDto;
import dev.trimtab.contract.targets.SystemStateDto;
import dev.trimtab.contract.targets.TargetDto;
import dev.trimtab.contract.targets.TargetStateDto;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How one target's backends are, and each system behind them, for people. */
final class BackendState {
    private BackendState() {}

    /** @param answer the target as JSON, since the records lack its drift and whether a backend is partly applied */
    static List<String> lines(JsonNode answer) {
        TargetDto target = TargetDto.of(answer);
        TargetStateDto state = target.stateOr(new TargetStateDto());
        var facts = new Table("", "");
        fact(facts, "target", target.name());
        fact(facts, "model", target.model() + " " + target.version());
        String profile = answer.at("/connection/profile").asText();
        String encoding = answer.at("/connection/encoding").asText();
        // The default says nothing of an adapter, or of a NETCONF device whose profile is detected.
        fact(facts, "profile", profile.equals("standard") && encoding.isEmpty() ? "" : profile);
        fact(facts, "encoding", encoding);
        for (String form : List.of("scalar-leaves", "split-root")) {
            fact(facts, form, answer.path("connection").path(form).asText());
        }
        fact(facts, "revision", target.revision());
        fact(facts, "connection", state.connection());
        fact(facts, "health", health(target));
        String sync = sync(state.syncOr(""), state.partlyInEffectOr(false));
        fact(facts, "sync", sync.equals("none") ? "none (no backend)" : sync);
        fact(facts, "applied", state.appliedRevision());
        fact(facts, "reported", target.reported());
        fact(facts, "reason", state.lastError());
        fact(facts, "rebooting, back by", state.expectedBack());
        fact(facts, "mode", state.observeOnlyOr(false) ? "observed only: nothing is written to the device" : "");
        if (state.notImported() != null) {
            fact(
                    facts,
                    "not imported",
                    state.notImported() + "; 'trimtab import " + target.name() + " --dry-run' says why");
        }
        fact(facts, "no state", state.subscriptionError());
        fact(facts, "not saved", state.unsaved());
        state.setAsideOrEmpty().forEach(one -> fact(facts, "set aside", one));
        if (state.partlyInEffectOr(false) && state.setAsideOrEmpty().isEmpty()) {
            fact(facts, "not in effect", "see 'trimtab accounting " + target.name() + "'");
        }
        int differences = answer.at("/state/drift/differences").asInt();
        fact(
                facts,
                "drift",
                differences == 0 ? "" : "differences: " + differences + "; see 'drift " + target.name() + "'");
        fact(facts, "changed by", answer.at("/state/drift/authors").asText());
        fact(facts, "drift policy", answer.at("/state/drift-policy").asText());
        fact(facts, "drift is found", detection(state));
        fact(facts, "last test", lastTest(state.lastTest()));
        int additions = answer.at("/state/drift/additions").asInt();
        fact(facts, "added by others", additions == 0 ? "" : additions + "; see 'drift " + target.name() + "'");
        state.moduleDifferenceOrEmpty().forEach(one -> fact(facts, "differs", one));
        if (!state.moduleDifferenceOrEmpty().isEmpty()
                && answer.findValuesAsText("protocol").contains("netconf")) {
            fact(facts, "new modules", "'trimtab models update " + target.name() + " --version VERSION' fetches them");
        }
        state.leftBehindOrEmpty().forEach(one -> fact(facts, "left behind", one));
        for (SystemStateDto system : state.systemOrEmpty()) {
            system.leftBehindOrEmpty().forEach(one -> fact(facts, "left behind", one + " at " + system.name()));
        }
        if (!state.masterArbitrationOr(true)) {
            fact(
                    facts,
                    "arbitration",
                    "not supported, so the backend would not refuse a server that has been replaced");
        }
        Lines lines = new Lines().addAll(facts.lines().stream().skip(1).toList());
        if (!state.backendOrEmpty().isEmpty()) {
            lines.add("").addAll(backends(answer.at("/state/backend")));
        }
        if (!state.systemOrEmpty().isEmpty()) {
            var systems = new Table("system", "status", "since", "reason");
            state.systemOrEmpty().forEach(one -> systems.row(one.name(), one.status(), one.since(), one.reason()));
            lines.add("").addAll(systems.lines());
        }
        return lines.toList();
    }

    private static String lastTest(@Nullable DeviceTestDto test) {
        if (test == null) {
            return "";
        }
        List<String> failed = test.check().stream()
                .filter(one -> one.result().equals("does-not-work"))
                .sorted(Comparator.comparingInt(DeviceCheckDto::position))
                .map(DeviceCheckDto::name)
                .toList();
        return Plain.of(test.time())
                + (failed.isEmpty() ? ": nothing has failed" : ": does not work: " + String.join(", ", failed));
    }

    private static String detection(TargetStateDto state) {
        return switch (state.driftDetectionOr("")) {
            case "events" -> "by the device's events, and by the timer";
            case "timer" -> "only by the timer: " + state.noEventsOr("");
            default -> "";
        };
    }

    /** Empty for a target without a backend. */
    static String health(TargetDto target) {
        return target.healthOr("none").equals("none") ? "" : target.healthOr("");
    }

    static String sync(String sync, boolean isPartlyInEffect) {
        return isPartlyInEffect ? sync + ", partly applied" : sync;
    }

    private static void fact(Table facts, String name, @Nullable Object value) {
        if (!Plain.of(value).isEmpty()) {
            facts.row(name, value);
        }
    }

    private static List<String> backends(JsonNode backends) {
        var table = new Table("backend", "sync", "applied", "reason");
        backends.valueStream()
                .sorted(Comparator.comparing(json -> BackendStateDto.of(json).name(), NameOrder.NATURAL))
                .forEach(json -> {
                    var backend = BackendStateDto.of(json);
                    String sync = sync(
                            backend.syncOr(""), json.path("partly-in-effect").asBoolean());
                    table.row(backend.name(), sync, backend.appliedRevision(), backend.lastError());
                });
        return table.lines();
    }
}
