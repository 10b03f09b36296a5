package dev.trimtab.feature.alarms.source;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.proxy.ProxyList;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.Sync;
import dev.trimtab.southbound.state.SystemHealth;
import dev.trimtab.southbound.state.UnsavedCause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Backends and the systems behind them, as {@code /system/targets/target/state} shows them. */
public final class BackendAlarms implements AlarmSource {
    /** This alarm's qualifier is the name of a backend or of a system. */
    public static final AlarmType EXCHANGED = new AlarmType(
            "backend-exchanged",
            "Check the tunnel's port, the address and the cabling. Trimtab resumes its work as soon as the device identity check passes again.");

    private static final AlarmType NOT_VERIFIED = new AlarmType(
            "backend-not-verified", "Check that the server may read the backend, and that both have the same model.");
    private static final AlarmType UNREADABLE = new AlarmType(
            "backend-unreadable",
            "Give the server's account the right to read the device, or undo the changes that wait. If the device can never be read, set connection/read-back to false.");
    private static final AlarmType NOT_SAVED = new AlarmType(
            "backend-not-saved",
            "If somebody has edited the device, save it when their edit may stay. Otherwise check the login's rights and the device's storage; the server tries again every minute.");
    private static final AlarmType BEHIND =
            new AlarmType("backend-behind", "Check the target's status to see what its backend is waiting for.");
    private static final AlarmType LEFT_BEHIND = new AlarmType(
            "objects-left-behind",
            "Trimtab does not change these objects. Import them, or check the backend's list before you delete them, because they may be in use.");
    private static final AlarmType OF_ADAPTER = new AlarmType(
            "system-fault", "The adapter has found this in a system behind it. See the adapter's manual.");
    /** There is doubt after each new connection, until the backend is compared. */
    private static final Duration DOUBT = Duration.ofSeconds(10);

    private static final Duration STARTING = Duration.ofMinutes(1);
    private static final Duration BEHIND_AFTER = Duration.ofMinutes(15);

    /** Within this time an adapter has told which of its systems keeps failing. */
    private static final Duration SYSTEM_NAMED = Duration.ofSeconds(25);

    /** A system that has no URL, such as {@code fleet-manager:main}. */
    private static final Pattern KIND_AND_NAME = Pattern.compile("([a-z-]+):([^/]+)");

    private final Targets targets;
    private final InstantSource clock;
    private final Instant started;
    private final TargetFindings found;
    private final SystemSection<ProxyList> proxyList;
    private final Multiset<TargetId> unsettled = TreeMultiset.create();
    private ProxyAlarms proxies = ProxyAlarms.NONE;
    private volatile List<TargetId> notInSync = List.of();

    /** Made when this node begins to lead; adapters tell of their systems a little later. */
    public BackendAlarms(Targets targets, InstantSource clock) {
        this.targets = targets;
        this.clock = clock;
        this.found = new TargetFindings(targets, Aspect.STATUS);
        this.proxyList = ProxyList.section(targets);
        this.started = clock.instant();
    }

    /** The target of each backend that, at the last check, was neither in sync nor unverifiable by design. */
    public List<TargetId> notInSync() {
        return notInSync;
    }

    private static boolean isSettled(DataNode state) {
        Sync sync = Sync.in(state);
        return sync == Sync.IN_SYNC
                || (sync == Sync.NOT_VERIFIED
                        && (!state.at("cause").exists()
                                || Set.of(Cause.UNREADABLE, Cause.NOT_SHOWN).contains(Cause.in(state))));
    }

    @Override
    public String name() {
        return "backends";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(
                AlarmType.BACKEND_UNREACHABLE,
                AlarmType.PROXY_DOWN,
                AlarmType.BACKEND_REFUSED,
                EXCHANGED,
                AlarmType.BACKEND_DRIFTED,
                NOT_VERIFIED,
                UNREADABLE,
                NOT_SAVED,
                AlarmType.VALUE_OVERWRITTEN,
                BEHIND,
                LEFT_BEHIND,
                OF_ADAPTER);
    }

    @Override
    public boolean followsSystem() {
        return true;
    }

    /** A target's entry in the state of {@code /system/targets}. */
    public static DataNode status(Targets targets, TargetId target) {
        return DataNode.root(targets.require(TargetId.SYSTEM), Content.STATE)
                .at("system", "targets")
                .entry("target", "name", target.value())
                .at("state");
    }

    @Override
    public boolean isIdle() {
        return proxyList.in(targets).byName().isEmpty();
    }

    @Override
    public void check(Findings findings) {
        boolean isStarting = clock.instant().isBefore(started.plus(STARTING));
        proxies = proxies.next(ProxyAlarms.errors(targets), clock.instant());
        proxies.check(proxyList.in(targets).byName().keySet(), findings);
        found.check(
                List.of(isStarting, proxies),
                (view, own) -> check(view.snapshot().target(), new Unknown(isStarting), own),
                findings);
        unsettled.elementSet().removeIf(target -> targets.findLoaded(target).isEmpty());
        notInSync = List.copyOf(unsettled);
    }

    private void check(TargetId target, Unknown unknown, Findings findings) {
        DataNode state = status(targets, target);
        Map<String, DataNode> named = state.entries("backend", "name");
        unsettled.setCount(target, 0);
        for (String name : targets.backends(target)) {
            DataNode own = named.isEmpty() ? state : named.getOrDefault(name, DataNode.MISSING);
            new OneBackend(targets, target, name, own, findings, unknown, proxies).check();
            if (!isSettled(own)) {
                unsettled.add(target);
            }
        }
        if (unknown.exists()) {
            findings.keep(unknown::lasts);
            findings.keepBriefly(unknown::passes);
        }
    }

    /** What cannot be told of one target now. A qualifier begins with the name of a backend or of a system. */
    private static final class Unknown {
        private final boolean isStarting;
        private final Set<String> told = new HashSet<>();
        /** Whether a backend tells nothing of its systems, and whether one may not have told of all yet. */
        private boolean isUnconnected;

        private boolean isUnsettled;
        /** The systems that their adapter may not have asked for faults yet. */
        private final Set<String> untoldFaults = new HashSet<>();
        /** Alarms of what is out of reach, and of what is being sent something. */
        private final Set<AlarmId> lasting = new HashSet<>();

        private final Set<AlarmId> passing = new HashSet<>();

        Unknown(boolean isStarting) {
            this.isStarting = isStarting;
        }

        boolean exists() {
            return isUnconnected || isUnsettled || !lasting.isEmpty() || !passing.isEmpty() || !untoldFaults.isEmpty();
        }

        boolean lasts(AlarmId id) {
            return lasting.contains(id) || (isUnconnected && isUntold(id));
        }

        boolean passes(AlarmId id) {
            boolean isFault = id.type().equals(OF_ADAPTER.name()) || id.type().equals(LEFT_BEHIND.name());
            return passing.contains(id)
                    || (isFault && untoldFaults.contains(subject(id)))
                    || (isUnsettled && isUntold(id));
        }

        private boolean isUntold(AlarmId id) {
            return !told.contains(subject(id));
        }

        private static String subject(AlarmId id) {
            return id.qualifier().split(" ", 2)[0];
        }
    }

    private record OneBackend(
            Targets targets,
            TargetId target,
            String name,
            DataNode state,
            Findings findings,
            Unknown unknown,
            ProxyAlarms proxies) {
        void check() {
            Sync sync = Sync.in(state);
            boolean isConnected = state.text("connection").equals("connected");
            Set<Sync> ofSystems = EnumSet.noneOf(Sync.class);
            unknown.told.add(name);
            if ((sync == Sync.PENDING && state.at("sync").exists())
                    || (unknown.isStarting && !state.at("system").exists())) {
                unknown.isUnsettled = true;
            }
            if (isConnected) {
                state.entries("system").forEach(system -> ofSystems.add(check(system)));
            } else {
                unknown.isUnconnected = true;
            }

            if (state.at("set-aside").exists() && sync != Sync.REFUSED) {
                findings.raise(finding(
                        AlarmType.BACKEND_REFUSED,
                        Severity.MAJOR,
                        "refuses the change of a service instance",
                        "it is set aside, and other changes go on"));
            }

            checkSaved(isConnected);
            state.entries("overwritten").forEach(this::overwritten);
            String error = state.text("last-error");
            switch (sync) {
                case UNREACHABLE -> {
                    if (!ofSystems.contains(sync)) {
                        // Without a reason, the first attempt to connect is still under way.
                        Duration delay = error.isEmpty()
                                ? STARTING
                                : isConnected && ofSystems.contains(Sync.PENDING) ? SYSTEM_NAMED : Duration.ZERO;
                        raiseUnreachable(unreachable(isConnected, error).after(delay));
                    }
                    add(unknown.lasting, name, EXCHANGED, AlarmType.BACKEND_DRIFTED, NOT_VERIFIED);
                    if (!isConnected
                            && name.equals(BackendId.DEFAULT)
                            && !state.at("name").exists()) { // the alarms of its systems are from before
                        findings.explain(
                                AlarmType.BACKEND_UNREACHABLE.at(Resource.of(target), name),
                                AlarmType.BACKEND_UNREACHABLE.at(Resource.of(target)));
                    }
                }
                case REFUSED -> {
                    if (!ofSystems.contains(sync)) {
                        raiseRefused(
                                finding(AlarmType.BACKEND_REFUSED, Severity.MAJOR, refusal(Cause.in(state)), error));
                    }
                }
                case DRIFTED -> drifted(state.at("drift"));
                case NOT_VERIFIED -> {
                    if (!isSettled(state)) {
                        if (Cause.in(state) == Cause.NO_ANSWER) {
                            raiseUnreachable(unreachable(isConnected, error).after(DOUBT));
                        } else {
                            findings.raise(
                                    finding(NOT_VERIFIED, Severity.WARNING, "may not have the configuration", error)
                                            .after(DOUBT));
                        }
                        add(unknown.passing, name, AlarmType.BACKEND_DRIFTED);
                    }
                }
                case HELD -> {
                    if (Cause.in(state) == Cause.ANOTHER) {
                        findings.raise(finding(EXCHANGED, Severity.CRITICAL, "gets no changes", error));
                    } else if (!ofSystems.contains(Sync.HELD)) {
                        findings.raise(finding(AlarmType.BACKEND_DRIFTED, Severity.MAJOR, "gets no changes", error));
                    }
                }
                case IN_SYNC -> {}
                case PENDING, NONE -> {
                    pending(isConnected);
                    if (ofSystems.isEmpty()) { // a new connection is no evidence that it works
                        add(unknown.passing, name, AlarmType.BACKEND_UNREACHABLE);
                    }
                }
            }
        }

        /** Drift that the policy ends at its next check is no fault. */
        private void drifted(DataNode drift) {
            if (drift.at("awaits-policy").exists()) {
                add(unknown.passing, name, AlarmType.BACKEND_DRIFTED);
                return;
            }
            String authors = drift.text("authors");
            findings.raise(finding(
                    AlarmType.BACKEND_DRIFTED,
                    Severity.MINOR,
                    "differs from the configuration",
                    differences(drift.number("differences")) + (authors.isEmpty() ? "" : "; " + authors)));
        }

        private void raiseRefused(Finding finding) {
            findings.raise(finding);
            findings.explain(finding.id(), EffectAlarms.ENTRY_REFUSED.at(Resource.of(target)));
        }

        /** The address of a system, in its name or its error, says which proxy it is behind. */
        private void raiseUnreachable(Finding finding) {
            if (state.at("expected-back").exists()) {
                return;
            }
            connection()
                    .map(ConnectionSettings::proxy)
                    .or(() -> ProxiedUri.proxyIn(finding.text()))
                    .or(() -> lostProxyOfAdapter()
                            .filter(_ -> finding.id().qualifier().equals(name)))
                    .ifPresentOrElse(
                            proxy -> proxies.raiseBehind(proxy, finding, findings), () -> findings.raise(finding));
        }

        /** An adapter does not answer in time while it waits for a frozen tunnel. */
        private Optional<String> lostProxyOfAdapter() {
            return connection().stream()
                    .flatMap(ProxyList::ofAdapter)
                    .filter(proxies::isDown)
                    .findFirst();
        }

        private Optional<ConnectionSettings> connection() {
            return targets.settings(target).map(settings -> settings.backends().get(name));
        }

        private void overwritten(DataNode notice) {
            String transaction = notice.text("transaction");
            findings.raise(new Finding(
                            AlarmType.VALUE_OVERWRITTEN.at(Resource.of(target), name + " " + transaction),
                            Severity.MINOR,
                            "Transaction " + transaction + " has overwritten what somebody had set at " + target + ": "
                                    + notice.text("text"))
                    .mendedAt("/history/" + transaction));
        }

        private void checkSaved(boolean isConnected) {
            UnsavedCause cause = UnsavedCause.in(state).orElse(null);
            if (cause == UnsavedCause.FAILED || cause == UnsavedCause.WITHHELD) {
                findings.raise(
                        finding(NOT_SAVED, Severity.MINOR, "would lose changes at a restart", state.text("unsaved")));
            } else if (!isConnected || cause == UnsavedCause.WAITING) {
                add(unknown.lasting, name, NOT_SAVED);
            }
        }

        private Finding unreachable(boolean isConnected, String error) {
            return finding(
                    AlarmType.BACKEND_UNREACHABLE,
                    Severity.MAJOR,
                    isConnected ? "keeps failing" : "cannot be reached",
                    error);
        }

        private void pending(boolean isConnected) {
            add(
                    isConnected ? unknown.passing : unknown.lasting,
                    name,
                    AlarmType.BACKEND_REFUSED,
                    EXCHANGED,
                    AlarmType.BACKEND_DRIFTED,
                    NOT_VERIFIED);
            if (isConnected && state.text("cause").equals(Cause.UNREADABLE.word())) {
                findings.raise(finding(UNREADABLE, Severity.MAJOR, "gets no changes", state.text("last-error"))
                        .after(DOUBT));
            } else if (isConnected) {
                String applied = state.text("applied-revision");
                findings.raise(new Finding(
                                BEHIND.at(Resource.of(target), name + " " + applied),
                                Severity.WARNING,
                                subject() + " has confirmed nothing since revision "
                                        + (applied.isEmpty() ? "0" : applied) + ", and changes wait")
                        .mendedAt(page())
                        .after(BEHIND_AFTER));
            } else {
                add(unknown.lasting, name, AlarmType.BACKEND_UNREACHABLE);
            }
        }

        /** Returns what a system makes of its backend's state. */
        private Sync check(DataNode system) {
            Sync status = Cause.in(system) == Cause.ANOTHER
                    ? Sync.HELD
                    : SystemHealth.Status.in(system).sync();
            String id = system.text("name");
            String subject = title(id) + " of " + target;
            unknown.told.add(id);
            switch (status) {
                case UNREACHABLE ->
                    raiseUnreachable(ofSystem(AlarmType.BACKEND_UNREACHABLE, id, subject + " is unavailable", system));
                case REFUSED ->
                    raiseRefused(
                            ofSystem(AlarmType.BACKEND_REFUSED, id, subject + " " + refusal(Cause.in(system)), system));
                case HELD ->
                    findings.raise(new Finding(
                                    EXCHANGED.at(Resource.of(target), id),
                                    Severity.CRITICAL,
                                    because("A system of " + target + " gets no changes", system.text("reason")))
                            .mendedAt(page()));
                case PENDING -> add(unknown.passing, id, AlarmType.BACKEND_UNREACHABLE, AlarmType.BACKEND_REFUSED);
                default -> {}
            }
            if (system.at("left-behind").exists()) {
                findings.raise(new Finding(
                                LEFT_BEHIND.at(Resource.of(target), id),
                                Severity.WARNING,
                                subject + " has objects of Trimtab that the configuration lacks")
                        .mendedAt(page()));
            }
            if (status == Sync.PENDING) {
                unknown.untoldFaults.add(id);
            }
            for (DataNode alarm : system.entries("alarm")) {
                findings.raise(new Finding(
                                OF_ADAPTER.at(Resource.of(target), id + " " + alarm.text("name")),
                                Severity.of(alarm.text("severity")),
                                subject + ": " + alarm.text("text"))
                        .mendedAt(page()));
            }
            return status;
        }

        /** A system as people speak of it. */
        private String title(String system) {
            Matcher parts = KIND_AND_NAME.matcher(system);
            if (parts.matches()) {
                return "The " + parts.group(1).replace('-', ' ') + " " + parts.group(2);
            }
            return connection()
                    .map(ConnectionSettings::adapter)
                    .map(adapter -> "The " + adapter.name() + " system at " + system)
                    .orElse(system);
        }

        private Finding ofSystem(AlarmType type, String id, String text, DataNode system) {
            return new Finding(type.at(Resource.of(target), id), Severity.MAJOR, because(text, system.text("reason")))
                    .mendedAt(page());
        }

        private Finding finding(AlarmType type, Severity severity, String what, String why) {
            return new Finding(type.at(Resource.of(target), name), severity, because(subject() + " " + what, why))
                    .mendedAt(page());
        }

        private void add(Set<AlarmId> ids, String qualifier, AlarmType... types) {
            Stream.of(types).forEach(type -> ids.add(type.at(Resource.of(target), qualifier)));
        }

        private String subject() {
            return "The backend " + (name.equals(BackendId.DEFAULT) ? "" : name + " ") + "of " + target;
        }

        private String page() {
            return BackendAlarms.page(target);
        }
    }

    /** Words the refusal of a backend, or of a system. */
    static String refusal(Cause cause) {
        return switch (cause) {
            case ACCESS -> "is blocked by Trimtab's allow-list";
            case LOGIN -> "refuses the login";
            default -> "refuses the configuration";
        };
    }

    static String page(TargetId target) {
        return "/targets/" + target + "/backend";
    }

    private static String because(String text, String reason) {
        return reason.isEmpty() ? text : text + ": " + reason;
    }

    private static String differences(long count) {
        return count + (count == 1 ? " difference" : " differences");
    }
}
