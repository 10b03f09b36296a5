package dev.trimtab.southbound.gnmi;

import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.ext.Commit;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.NamedCommits;
import dev.trimtab.southbound.backend.ReportListener;
import dev.trimtab.southbound.backend.Systems;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gNMI client of one device or adapter. {@link AdapterClient} makes the calls that only adapters answer, and {@link GnoiSystem} those of gNOI. */
final class GnmiBackend implements Backend {
    private static final Logger log = LoggerFactory.getLogger(GnmiBackend.class);

    private final TargetId target;
    private final GnmiConnection connection;
    private final DeviceValues values;
    private final LearnedProfile learned;
    private final DeviceReader reader;
    private final SetSender sets;
    private final GnmiCapabilities capabilities;
    private final AdapterClient adapter;
    private final Duration timeout;
    private final Encoding encoding;
    private final ConnectionSettings.Telemetry telemetry;
    private final boolean isEmbeddedAdapter;
    private final boolean sendsInParts;

    /** Whether a Get of several top nodes has failed. Their answer may be too large or too slow, so each is then read by itself. */
    private volatile boolean readsTopsSingly;

    GnmiBackend(DevicePaths paths, LearnedProfile learned, GnmiConnection connection, ConnectionSettings settings) {
        this.learned = learned;
        this.target = paths.target();
        this.values = new DeviceValues(paths);
        this.reader = new DeviceReader(connection, values, settings.requestTimeout());
        this.connection = connection;
        this.timeout = settings.requestTimeout();
        this.sets = new SetSender(connection, values, settings);
        this.capabilities = new GnmiCapabilities(connection, timeout, learned::recognise);
        this.adapter = new AdapterClient(target, connection, sets, capabilities);
        this.telemetry = settings.telemetry();
        this.isEmbeddedAdapter = settings.adapter() != null;
        this.sendsInParts = settings.messages().sendInParts();
        DeviceProfile profile = settings.profile();
        this.encoding = new Encoding(
                profile.origin().getBytes(StandardCharsets.UTF_8).length, profile.lacksRoot(), profile.wrapsValues());
    }

    /** Allows reads to lag behind a change, since many devices answer a Get from a cache. */
    @Override
    public Habits habits() {
        return new Habits(
                _ -> true,
                _ -> false,
                Duration.ofSeconds(2),
                values.paths().has(DeviceProfile.Habit.DEACTIVATES),
                leaf -> LeafOperations.needsDefault(values.paths(), leaf));
    }

    @Override
    public Encoding encoding() {
        return encoding;
    }

    @Override
    public long session() {
        return connection.session();
    }

    @Override
    public String problem() {
        return connection.problem();
    }

    @Override
    public String identity() throws BackendUnavailableException {
        return capabilities.identity();
    }

    /**
     * Logs in, and probes the right to write with an empty Set that carries the term. A device whose profile turns off master arbitration
     * gets no probe.
     */
    @Override
    public Backend.Access logIn(long term) throws BackendUnavailableException {
        boolean isRefusedAnyway = capabilities.wasRefused();
        return connection.logIn(
                timeout,
                status -> switch (status.getCode()) {
                    case UNAUTHENTICATED, UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> false;
                    default -> isRefusedAnyway || GnmiStatuses.isThrottling(status);
                },
                channel -> term > 0 && values.paths().profile().checksTerm()
                        ? sets.probe(channel, term)
                        : Backend.Access.LOGIN);
    }

    @Override
    public boolean limitsCalls() {
        return connection.throttling.isRecent() && !values.paths().has(DeviceProfile.Habit.REFUSES_WITH_EXHAUSTED);
    }

    @Override
    public boolean arbitrates() {
        return values.paths().profile().checksTerm() && sets.takesTerm();
    }

    @Override
    public void set(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        if (values.paths().has(DeviceProfile.Habit.SETS_LEAVES)) {
            setLeaves(change);
        } else {
            send(change, UnaryOperator.identity());
        }
    }

    /** Sends a Set that begins a confirmed commit, or decides on one. */
    void set(BackendChange change, Commit commit) throws BackendRefusedException, BackendUnavailableException {
        send(
                change,
                request -> request.toBuilder()
                        .addExtension(Extension.newBuilder().setCommit(commit))
                        .build());
    }

    /** Sends a change. If a device cannot handle the Set, it gets the change once more in plainer forms. */
    private void send(BackendChange change, UnaryOperator<SetRequest> extended)
            throws BackendRefusedException, BackendUnavailableException {
        try {
            sets.send(withTerm -> extended.apply(sets.request(change, withTerm)));
        } catch (BackendRefusedException refusal) {
            List<String> forms = plainerForms(change, refusal);
            if (forms.isEmpty()) {
                throw refusal;
            }
            try {
                sets.sendInstead(withTerm -> extended.apply(sets.request(operations(change, forms), change, withTerm)));
            } catch (BackendRefusedException _) {
                throw refusal;
            }
            learned.learn(forms);
        }
    }

    /** Returns the settings that would change a Set which the device has not understood. */
    private List<String> plainerForms(BackendChange change, BackendRefusedException refusal) {
        boolean isNotUnderstood = refusal.status().equals("UNIMPLEMENTED")
                || (refusal.status().equals("INTERNAL")
                        && !values.paths().has(DeviceProfile.Habit.REFUSES_WITH_INTERNAL));
        if (!isNotUnderstood
                || isEmbeddedAdapter
                || mayForecast()
                || features().areOfAdapter()
                || values.paths().model().get().isEmpty()) {
            return List.of();
        }
        SetRequest failed = values.operations(change).build();
        return Stream.of("scalar-leaves", "split-root")
                .filter(form -> !operations(change, List.of(form)).build().equals(failed))
                .toList();
    }

    private SetRequest.Builder operations(BackendChange change, List<String> forms) {
        return new DeviceValues(new DevicePaths(
                        target, learned.with(forms), values.paths().model()))
                .operations(change);
    }

    @Override
    public Map<String, String> learnedSettings() {
        return learned.settings();
    }

    @Override
    public Optional<NamedCommits> namedCommits(long term) {
        return isEmbeddedAdapter ? Optional.empty() : Optional.of(new GnmiCommits(this, term));
    }

    /** Only the setting turns the timer on. Capabilities do not announce the commit-confirmed extension, and a device may ignore it. */
    @Override
    public boolean usesTimer() {
        return values.paths().profile().confirmsCommits() && obstacleToTimer().isEmpty();
    }

    @Override
    public boolean mayRollBack() {
        return usesTimer();
    }

    @Override
    public Optional<String> whyNoRollbackTimer() {
        return obstacleToTimer().filter(_ -> values.paths().profile().confirmsCommits());
    }

    /** A change that needs several Sets cannot have a timer: the device would refuse the second Set while the timer of the first runs. */
    @Override
    public Optional<String> obstacleToTimer() {
        return sendsInParts
                ? Optional.of("with connection/send-in-parts, a change may need several Sets")
                : Optional.of("at such devices, a change may need several Sets")
                        .filter(_ -> values.paths().has(DeviceProfile.Habit.SETS_LEAVES));
    }

    @Override
    public Optional<String> objection(BackendChange change)
            throws BackendRefusedException, BackendUnavailableException {
        if (!values.paths().has(DeviceProfile.Habit.SETS_LEAVES)) {
            return Optional.empty();
        }
        LeafChange trees = LeafChange.of(this, values.model(), change);
        try {
            var _ = new LeafOperations(values.paths(), trees);
            return Optional.empty();
        } catch (BackendRefusedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void setLeaves(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        var leaves = new LeafOperations(values.paths(), LeafChange.of(this, values.model(), change));
        sendUnlessEmpty(leaves.change(), change);
        try {
            sendUnlessEmpty(leaves.cleanUp(), change);
        } catch (BackendRefusedException _) {
            // The change is in effect, so it must not count as refused.
            log.atWarn().addKeyValue("target", target).log("the device keeps some defaults or emptied entries");
        }
    }

    private void sendUnlessEmpty(SetRequest.Builder operations, BackendChange change)
            throws BackendRefusedException, BackendUnavailableException {
        if (operations.getDeleteCount() + operations.getUpdateCount() > 0) {
            sets.send(withTerm -> sets.request(operations.clone(), change, withTerm));
        }
    }

    /** gNMI cannot ask a device whether it saves its configuration. */
    @Override
    public Saving saving() {
        return Saving.UNKNOWN;
    }

    /** Saves the configuration with the vendor's command, under the origin {@code cli}. */
    @Override
    public void save(long term) throws BackendRefusedException, BackendUnavailableException {
        Update.Builder command = Update.newBuilder();
        command.getPathBuilder().setOrigin("cli");
        command.getValBuilder().setAsciiVal(values.paths().profile().vendor().saveCommand());
        var nothing = new BackendChange(term, List.of(), List.of(), List.of());
        sets.send(withTerm ->
                sets.request(nothing, withTerm).toBuilder().addUpdate(command).build());
    }

    @Override
    public List<Reading> read(Path at) throws BackendRefusedException, BackendUnavailableException {
        return read(values.paths().readable(List.of(at)).getFirst(), GetRequest.DataType.CONFIG);
    }

    @Override
    public List<Reading> read(List<Path> wanted) throws BackendRefusedException, BackendUnavailableException {
        List<Path> places = values.paths().readable(wanted);
        boolean areTops = places.stream().allMatch(place -> place.elements().size() == 1);
        if (places.size() < 2 || places.contains(Path.ROOT) || (areTops && readsTopsSingly)) {
            return Backend.super.read(places);
        }
        Optional<List<Reading>> together = Optional.empty();
        try {
            together = reader.readTogether(places);
        } finally {
            if (areTops && together.isEmpty()) {
                readsTopsSingly = true;
            }
        }
        return together.isPresent() ? together.get() : Backend.super.read(places);
    }

    @Override
    public String login() throws BackendUnavailableException {
        return connection.login();
    }

    @Override
    public Optional<OwnText> ownText() throws BackendRefusedException, BackendUnavailableException {
        String command = values.paths().profile().vendor().textCommand();
        return command.isEmpty()
                ? Optional.empty()
                : Optional.of(new OwnText("the output of '" + command + "'", reader.output(command), ""));
    }

    @Override
    public List<Reading> readState(Path at) throws BackendRefusedException, BackendUnavailableException {
        return read(at, GetRequest.DataType.STATE);
    }

    @Override
    public List<Reading> readAll(SchemaNode node) throws BackendRefusedException, BackendUnavailableException {
        return capabilities.hasModuleOf(node) ? read(node.path(), GetRequest.DataType.ALL) : List.of();
    }

    private List<Reading> read(Path at, GetRequest.DataType type)
            throws BackendRefusedException, BackendUnavailableException {
        List<Reading> readings = new ArrayList<>();
        if (values.paths().profile().lacks(at)) {
            capabilities.tryModules();
        }
        for (var part : values.paths().parts(at, node -> node.config() && capabilities.hasModuleOf(node))) {
            readings.addAll(reader.read(part, type));
        }
        return readings;
    }

    @Override
    public List<Module> modules() throws BackendRefusedException, BackendUnavailableException {
        return capabilities.modules();
    }

    @Override
    public boolean mayChangeModules() {
        return false;
    }

    @Override
    public Features features() {
        return capabilities.features();
    }

    @Override
    public Optional<Set<Path>> actions() {
        return capabilities.actions();
    }

    @Override
    public String call(Path action, ActionCall call) {
        return new GnmiActions(connection).call(action, call);
    }

    @Override
    public Optional<Gnoi> gnoi() {
        return Optional.of(new GnoiSystem(connection));
    }

    @Override
    public void release(long term, boolean deletes, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        capabilities.tryModules(); // it finds the engine of an adapter for entries
        adapter.release(term, deletes, isUndo);
    }

    @Override
    public boolean hasEngine() {
        return connection.hasEngine();
    }

    @Override
    public Optional<Inspection> inspection() {
        return adapter.inspection();
    }

    @Override
    public Optional<Systems> systems() {
        return adapter.systems();
    }

    @Override
    public List<SystemPreview> preview(BackendChange change)
            throws BackendRefusedException, BackendUnavailableException {
        return adapter.preview(change);
    }

    @Override
    public Optional<List<SystemEffect>> effects(
            String base, BackendChange toBefore, BackendChange change, boolean isUndo, Scope scope)
            throws BackendRefusedException, BackendUnavailableException {
        return adapter.effects(base, toBefore, change, isUndo, scope);
    }

    @Override
    public Optional<Forecast> forecast(String base, BackendChange toBefore, BackendChange change, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        return adapter.forecast(base, toBefore, change, isUndo);
    }

    @Override
    public boolean mayForecast() {
        return features().hasPreview();
    }

    @Override
    public void follow(Path path, ReportListener follower) {
        subscriptions().follow(path, follower);
    }

    @Override
    public Runnable subscribe(List<Path> places, Topic topic, ReportListener follower) {
        if (values.paths().has(DeviceProfile.Habit.LACKS_SUBSCRIBE)) {
            follower.failed(true, "the device has no Subscribe");
            return () -> {};
        }
        return subscriptions().subscribe(places, topic, follower);
    }

    private Subscriptions subscriptions() {
        return new Subscriptions(connection, values, telemetry, isEmbeddedAdapter, capabilities::hasModuleOf);
    }

    @Override
    public List<FetchedState.Gap> fetchState(List<Path> places, ReportListener state) {
        return reader.fetchState(subscriptions().served(places), state);
    }

    @Override
    public boolean hasJustWritten() {
        return connection.sets.isRecent();
    }

    @Override
    public void close() {
        connection.close();
    }
}
