package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.alarm.AlarmId;
import dev.trimtab.core.alarm.AlarmSource;
import dev.trimtab.core.alarm.AlarmType;
import dev.trimtab.core.store.BackendId;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.core.read.DataNode;
import java.time.Duration;
import dev.trimtab.core.alarm.Finding;
import dev.trimtab.core.alarm.Findings;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import com.google.common.collect.Maps;
import dev.trimtab.core.alarm.Resource;
import java.util.Set;
import dev.trimtab.core.alarm.Severity;
import dev.trimtab.core.southbound.state.StateReport;
import java.util.stream.Stream;
import dev.trimtab.model.TargetId;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
/** Backends and the systems behind them, as {@code /system/targets/target/state} shows them. */
public record BackendAlarms(Targets targets) implements AlarmSource {
    private static final AlarmType DRIFTED = new AlarmType(
            "backend-drifted", "Look at the differences. Send the configuration again, or adopt what the backend has.");
    private static final AlarmType NOT_VERIFIED = new AlarmType(
            "backend-not-verified", "Check that the server may read the backend, and that both have the same model.");
    private static final AlarmType BEHIND = new AlarmType(
            "backend-behind", "Look at what the backend is waiting for.");
    private static final AlarmType OF_ADAPTER = new AlarmType(
            "system-fault", "The adapter has found this in a system behind it. See the adapter's manual.");
    /** There is doubt after each new connection, until the backend is compared. */
    private static final Duration DOUBT = Duration.ofSeconds(10);
    private static final Duration BEHIND_AFTER = Duration.ofMinutes(15);

    @Override
    public String name() { return "backends"; }

    @Override
    public List<AlarmType> types() {
        return List.of(AlarmType.BACKEND_UNREACHABLE, AlarmType.BACKEND_REFUSED, DRIFTED, NOT_VERIFIED, BEHIND, OF_ADAPTER);
    }

    @Override
    public boolean followsSystem() { return true; }

    /** The state of each target, by its name. */
    public static Map<String, DataNode> states(Targets targets) {
        DataNode all = DataNode.root(targets.require(TargetId.SYSTEM), Content.STATE).at("system", "targets");
        return Maps.transformValues(all.entries("target", "name"), entry -> entry.at("state"));
    }

    @Override
    public void check(Findings findings) {
        Map<String, DataNode> states = states(targets);
        Unknown unknown = new Unknown(new HashSet<>(), new HashSet<>(), new HashSet<>());
        for (TargetView view : targets.all()) {
            TargetId target = view.snapshot().target();
            DataNode state = states.getOrDefault(target.value(), DataNode.MISSING);
            Map<String, DataNode> named = state.entries("backend", "name");
            for (String name : targets.backends(target)) {
                DataNode own = named.isEmpty() ? state : named.getOrDefault(name, DataNode.MISSING);
                new OneBackend(target, name, own, findings, unknown).check();
            }
        }
        findings.keep(unknown::lasts);
        findings.keepBriefly(unknown::passes);
    }

    /**
     * What cannot be told now. A qualifier is taken for a system's if it is no backend's.
     *
     * @param unconnected the targets with a backend that tells nothing of its systems
     * @param lasting alarms of backends and systems that are out of reach
     * @param passing alarms of those that are being sent something
     */
    private record Unknown(Set<TargetId> unconnected, Set<AlarmId> lasting, Set<AlarmId> passing) {
        boolean lasts(AlarmId id) {
            return lasting.contains(id) || (unconnected.contains(id.target()) && id.qualifier().contains(":"));
        }

        boolean passes(AlarmId id) { return passing.contains(id); }
    }

    private record OneBackend(TargetId target, String name, DataNode state, Findings findings, Unknown unknown) {
        void check() {
            String sync = state.text("sync");
            boolean isConnected = state.text("connection").equals("connected");
            Set<String> ofSystems = new HashSet<>();
            if (isConnected) {
                state.entries("system").forEach(system -> ofSystems.add(check(system)));
            } else {
                unknown.unconnected.add(target);
            }
            if (sync.equals("in-sync") || (ofSystems.contains(sync) && !state.at("last-error").exists())) {
                return;
            }
            String error = state.text("last-error");
            switch (sync) {
                case "unreachable" -> {
                    if (!ofSystems.contains(sync)) {
                        // Without a reason, the first attempt to connect is still under way.
                        findings.raise(finding(AlarmType.BACKEND_UNREACHABLE, Severity.MAJOR, "does not answer", error)
                                .after(error.isEmpty() ? DOUBT : Duration.ZERO));
                    }
                    add(unknown.lasting, name, DRIFTED, NOT_VERIFIED);
                }
                case "refused" -> {
                    if (!ofSystems.contains(sync)) {
                        findings.raise(finding(AlarmType.BACKEND_REFUSED, Severity.MAJOR, "refuses the configuration", error));
                    }
                }
                case "drifted" -> findings.raise(finding(DRIFTED, Severity.MINOR, "differs from the configuration",
                        state.at("drift").number("differences") + " differences"));
                case "not-verified" -> {
                    if (!error.isEmpty() && !error.startsWith(StateReport.CANNOT_BE_READ)) {
                        findings.raise(finding(NOT_VERIFIED, Severity.WARNING, "may not have the configuration", error).after(DOUBT));
                        add(unknown.passing, name, DRIFTED);
                    }
                }
                default -> pending(isConnected);
            }
        }

        private void pending(boolean isConnected) {
            add(isConnected ? unknown.passing : unknown.lasting, name, AlarmType.BACKEND_REFUSED, DRIFTED, NOT_VERIFIED);
            if (isConnected) {
                String applied = state.text("applied-revision");
                findings.raise(new Finding(BEHIND.at(Resource.of(target), name + " " + applied), Severity.WARNING,
                        subject() + " has confirmed nothing since revision " + (applied.isEmpty() ? "0" : applied) + ", and changes wait")
                        .mendedAt(page())
                        .after(BEHIND_AFTER));
            } else {
                add(unknown.lasting, name, AlarmType.BACKEND_UNREACHABLE);
            }
        }

        /** Gives its status. */
        private String check(DataNode system) {
            String status = system.text("status");
            String id = system.text("name");
            String subject = id + " of " + target;
            switch (status) {
                case "unreachable" -> findings.raise(ofSystem(AlarmType.BACKEND_UNREACHABLE, id, subject + " does not answer", system));
                case "refused" -> findings.raise(ofSystem(AlarmType.BACKEND_REFUSED, id, subject + " refuses the configuration", system));
                case "waiting" -> add(unknown.passing, id, AlarmType.BACKEND_UNREACHABLE, AlarmType.BACKEND_REFUSED);
                default -> {}
            }
            for (DataNode alarm : system.entries("alarm")) {
                findings.raise(new Finding(OF_ADAPTER.at(Resource.of(target), id + " " + alarm.text("name")),
                        Severity.of(alarm.text("severity")), subject + ": " + alarm.text("text")).mendedAt(page()));
            }
            return status;
        }

        private Finding ofSystem(AlarmType type, String id, String text, DataNode system) {
            return new Finding(type.at(Resource.of(target), id), Severity.MAJOR, because(text, system.text("reason"))).mendedAt(page());
        }

        private Finding finding(AlarmType type, Severity severity, String what, String why) {
            return new Finding(type.at(Resource.of(target), name), severity, because(subject() + " " + what, why)).mendedAt(page());
        }

        private void add(Set<AlarmId> ids, String qualifier, AlarmType... types) {
            Stream.of(types).forEach(type -> ids.add(type.at(Resource.of(target), qualifier)));
        }

        private String subject() {
            return "The backend " + (name.equals(BackendId.DEFAULT) ? "" : name + " ") + "of " + target;
        }

        private String page() { return BackendAlarms.page(target); }
    }

    static String page(TargetId target) { return "/targets/" + target + "/backend"; }

    private static String because(String text, String reason) { return reason.isEmpty() ? text : text + ": " + reason; }
}
