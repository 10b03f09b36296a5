package dev.trimtab.southbound.backend;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.target.Setting;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The connection to one target's backend.
 *
 * <p>Connects by itself and again after a loss, until it is closed. Used by one reconciler; {@link #session} may be asked from any
 * thread.
 */
public interface Backend extends AutoCloseable {

    /**
     * Returns the number of the current connection, which grows with each new one; 0 while there is none. After a new session has begun,
     * the backend's configuration counts as unknown.
     */
    long session();

    /** Why there is no connection, for the operator; empty while there is one, and while nothing is known yet. */
    String problem();

    /** Returns the fingerprint of the host key or certificate that the backend has shown in this session; empty for none. */
    default String identity() throws BackendUnavailableException {
        return "";
    }

    /**
     * Makes one atomic change; returns when the backend has confirmed all of it.
     *
     * @throws BackendRefusedException when the backend will not have it; nothing was changed, unless the refusal is partial
     * @throws BackendUnavailableException when the backend did not answer or cannot now; it may or may not have changed
     */
    void set(BackendChange change) throws BackendRefusedException, BackendUnavailableException;

    /** The leaves of the connection that the backend has turned out to need, and that are in use without being stored. Does not block. */
    default Map<String, String> learnedSettings() {
        return Map.of();
    }

    /** The rights that a test login has proved, from the least to the most. */
    enum Access {
        /** The server cannot open a connection by itself. */
        NOT_TRIED,
        WRITE_DENIED,
        /** Nothing is known about the right to write. */
        LOGIN,
        WRITE
    }

    /**
     * Logs in to a device over a new connection, and closes that again. The present session stays. Any thread may call it.
     *
     * @param term for a probe of the right to write, which changes nothing and takes no lock; 0 for no probe
     * @throws BackendUnavailableException if the login fails
     */
    default Access logIn(long term) throws BackendUnavailableException {
        return Access.NOT_TRIED;
    }

    /** Has the device save its running configuration for its next start. */
    default void save(long term) throws BackendRefusedException, BackendUnavailableException {
        throw new BackendRefusedException("the server knows no way to save there");
    }

    /** How a change survives the device's restart. */
    enum Saving {
        /** The device needs a {@link #save}. */
        BY_SERVER,
        BY_DEVICE,
        /** The device needs a save, and the settings turn that off. */
        OFF,
        UNKNOWN
    }

    /** Says how the backend saves, as far as this session shows. Does not block. */
    default Saving saving() {
        return Saving.BY_DEVICE;
    }

    /** How a device's startup configuration compares with its running one. */
    enum Startup {
        SAME,
        DIFFERS,
        UNKNOWN
    }

    /** Reads both configurations, if the device shows them. Has no side effects; may be asked from any thread. */
    default Startup compareStartup() {
        return Startup.UNKNOWN;
    }

    /** Whether the device may take a confirmed commit back while it has no session. It may still turn out to have no timer. */
    default boolean mayRollBack() {
        return false;
    }

    /** Why the device gets no timer in this session, although that might be expected. Does not block. */
    default Optional<String> whyNoRollbackTimer() {
        return Optional.empty();
    }

    /** Whether a confirmed commit gets the device's timer: a {@link #rollbackTimer}, or else one of the {@link #namedCommits}. */
    default boolean usesTimer() throws BackendUnavailableException {
        return rollbackTimer().isPresent();
    }

    /** Why no setting can give this device a timer; empty if a trial is safe. Does not block. */
    default Optional<String> obstacleToTimer() {
        return Optional.of("it has none");
    }

    /** As {@link #rollbackTimer}, whatever the settings say. It is for a trial, where there is no {@link #obstacleToTimer}. */
    default Optional<RollbackTimer> trialTimer() throws BackendUnavailableException {
        return rollbackTimer();
    }

    /** Present if the protocol has such commits. The device may lack them. Does not block. */
    default Optional<NamedCommits> namedCommits(long term) {
        return Optional.empty();
    }

    /** Present if the backend undoes a change by itself when its time is over or this session ends. */
    default Optional<RollbackTimer> rollbackTimer() throws BackendUnavailableException {
        return Optional.empty();
    }

    /**
     * How the form of a device's requests affects their size.
     *
     * @param bytesPerPath added to each path
     * @param lacksRoot whether a value at the root is sent as one operation for each node in it, with module names
     * @param wrapsValues whether each value repeats the name of its node
     */
    record Encoding(int bytesPerPath, boolean lacksRoot, boolean wrapsValues) {
        public boolean lacks(Path path) {
            return lacksRoot && path.isRoot();
        }
    }

    default Encoding encoding() {
        return new Encoding(0, false, false);
    }

    /** Whether the backend checks the term of a change. False if its profile, or its answer in this session, says otherwise. */
    default boolean arbitrates() {
        return true;
    }

    /**
     * Something that a backend has in its configuration: a leaf, or a container or list entry as JSON.
     *
     * @param unreadable the nodes in it whose values could not be decoded, each with the reason. The value lacks them
     */
    record Reading(Path path, Value value, Map<Path, String> unreadable) {
        public Reading(Path path, Value value) {
            this(path, value, Map.of());
        }
    }

    /**
     * The backend's configuration at and below {@code at}; empty if nothing is there.
     *
     * @throws BackendRefusedException when the backend does not tell
     * @throws BackendUnavailableException when the backend did not answer or cannot now
     */
    List<Reading> read(Path at) throws BackendRefusedException, BackendUnavailableException;

    /** As {@link #read(Path)} for several places, in one exchange where the device allows it. The answer may have more. */
    default List<Reading> read(List<Path> places) throws BackendRefusedException, BackendUnavailableException {
        List<Reading> readings = new ArrayList<>();
        for (Path place : places) {
            readings.addAll(read(place));
        }
        return readings;
    }

    /** Names the account with which the device is read in this session; empty if there is none. */
    default String login() throws BackendUnavailableException {
        return "";
    }

    /**
     * A device's configuration in its own words. It has secrets.
     *
     * @param source names the request that has given it
     * @param refusal why the vendor's request has failed, so that this is the XML instead; otherwise empty
     */
    record OwnText(String source, String text, String refusal) {
        @Override
        public String toString() {
            return source;
        }
    }

    /** Reads the device's own text; empty if no request for it is known. */
    default Optional<OwnText> ownText() throws BackendRefusedException, BackendUnavailableException {
        return Optional.empty();
    }

    /**
     * The quirks in how a device shows and deletes its configuration, from its profile.
     *
     * @param removesUnseen whether a delete removes a node that the device has but does not show
     * @param hashes whether the device stores the value of a leaf in another form, although the model does not say so
     * @param lag how long after a change a read may still show what was there before
     * @param marksFromAbove whether only a read of the top node shows that a node in it is deactivated
     * @param getsDefault the leaves whose default the server sends if they are not set, so that their values are always the server's
     */
    record Habits(
            Predicate<SchemaNode> removesUnseen,
            Predicate<SchemaNode> hashes,
            Duration lag,
            boolean marksFromAbove,
            Predicate<SchemaNode> getsDefault) {
        public static final Habits STANDARD = new Habits(_ -> true, _ -> false, Duration.ZERO);

        public Habits(Predicate<SchemaNode> removesUnseen, Predicate<SchemaNode> hashes, Duration lag) {
            this(removesUnseen, hashes, lag, false);
        }

        public Habits(
                Predicate<SchemaNode> removesUnseen,
                Predicate<SchemaNode> hashes,
                Duration lag,
                boolean marksFromAbove) {
            this(removesUnseen, hashes, lag, marksFromAbove, _ -> false);
        }
    }

    /** The habits in this session. Does not block. */
    default Habits habits() {
        return Habits.STANDARD;
    }

    /** Whether {@link #read} gives one value, in which each entry and each container with presence is configured, even an empty one. */
    default boolean readsExactly() {
        return false;
    }

    /** Whether the backend has recently refused a call because of its rate limit. */
    default boolean limitsCalls() {
        return false;
    }

    /** As {@link #read}, of the state. Empty for a backend that {@link #polls}. */
    default List<Reading> readState(Path at) throws BackendRefusedException, BackendUnavailableException {
        return List.of();
    }

    /** As {@link #read}, of both the configuration and the state of a device at a node, in all entries above it. */
    default List<Reading> readAll(SchemaNode node) throws BackendRefusedException, BackendUnavailableException {
        return List.of();
    }

    /**
     * Tells an adapter that the target was removed. It does nothing if it has seen a greater term.
     *
     * @param deletes whether it deletes the target's objects first
     * @param isUndo whether an undo has removed the target, so that adopted objects stay
     */
    default void release(long term, boolean deletes, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {}

    /**
     * The options that an adapter announces.
     *
     * @param hasEffects whether it names destructive effects
     * @param defersEffects whether it applies an unconfirmed change without them
     * @param reportsDeliveries whether it accepts a change before its systems have it, and says when they do
     * @param decidesTakeOvers whether it has rules of its own for the objects of others, so that nobody needs a right to take them over
     */
    record Features(
            boolean wantsEachTransaction,
            boolean hasPreview,
            boolean hasEffects,
            boolean defersEffects,
            boolean reportsDeliveries,
            boolean decidesTakeOvers) {
        public boolean areOfAdapter() {
            return hasEffects || wantsEachTransaction;
        }

        public static final Features NONE = new Features(false, false);

        /** Whether an unconfirmed change with these effects has to be kept from the adapter. */
        public boolean needsConfirmation(List<SystemEffect> effects) {
            return effects.stream()
                    // Any first install through Fleet may take over objects, and has to run before somebody can confirm
                    // it.
                    .filter(effect -> effect.kind() != DestructiveEffect.Kind.TAKE_OVER && !effect.isOpenTakeOver())
                    .anyMatch(effect -> !defersEffects || !effect.kind().isDeferrable());
        }

        /** Creates the features of an adapter that destroys nothing. */
        public Features(boolean wantsEachTransaction, boolean hasPreview) {
            this(wantsEachTransaction, hasPreview, false, false);
        }

        /** Creates the features of an adapter that answers a change when its systems have it. */
        public Features(boolean wantsEachTransaction, boolean hasPreview, boolean hasEffects, boolean defersEffects) {
            this(wantsEachTransaction, hasPreview, hasEffects, defersEffects, false, false);
        }
    }

    /** Whether it is an adapter for entries in another process, whose engine runs in the server. Known after {@link #modules}. */
    default boolean hasEngine() {
        return false;
    }

    /** The features that came with the last {@link #modules}. Does not block. */
    default Features features() {
        return Features.NONE;
    }

    /**
     * The preview of a change at one system behind an adapter.
     *
     * @param isRefusal whether the text says why the system cannot take the change
     */
    record SystemPreview(String system, String text, boolean isRefusal) {}

    /** Previews a change on top of the one that the backend confirmed last. Has no side effects; may be asked from any thread. */
    default List<SystemPreview> preview(BackendChange change)
            throws BackendRefusedException, BackendUnavailableException {
        return List.of();
    }

    /** Why the server itself would not send a change to this device; empty if it would. May read the device, and has no side effects. */
    default Optional<String> objection(BackendChange change)
            throws BackendRefusedException, BackendUnavailableException {
        return Optional.empty();
    }

    /**
     * A destructive effect at one system behind an adapter.
     *
     * @param objects what it harms, by the adapter's names
     */
    record SystemEffect(String system, DestructiveEffect.Kind kind, Path path, String text, List<String> objects) {
        /** Creates an effect that is known only by its system and its path. */
        public SystemEffect(String system, DestructiveEffect.Kind kind, Path path, String text) {
            this(system, kind, path, text, List.of());
        }

        /** Whether it only says that its objects may exist already. */
        boolean isOpenTakeOver() {
            return kind == DestructiveEffect.Kind.UNKNOWN && !objects.isEmpty();
        }

        public DestructiveEffect at(BackendId id) {
            return new DestructiveEffect(
                    id.target(),
                    id.name(),
                    system,
                    kind,
                    path,
                    text,
                    objects.isEmpty() ? List.of(system + " " + path) : objects,
                    false);
        }
    }

    /** What an adapter's systems may hold beside the configuration before a change. */
    enum Scope {
        /** Nothing. */
        CHANGE,
        /** Whatever the adapter has made, since it is going to get the whole configuration. */
        CORRECTION,
        /** The objects of a configuration of another model. */
        MIGRATION
    }

    /**
     * The destructive effects of a change. Has no side effects, does not wait for a change that is being made, and may be asked from any
     * thread.
     *
     * @param base the name that a configuration had in its {@link BackendChange.Marks}; empty for an empty configuration
     * @param toBefore leads from the base to the configuration before the change
     * @return empty if the adapter does not remember the base
     */
    default Optional<List<SystemEffect>> effects(
            String base, BackendChange toBefore, BackendChange change, boolean isUndo, Scope scope)
            throws BackendRefusedException, BackendUnavailableException {
        return Optional.of(List.of());
    }

    /** The values of a change that would have no effect, and the adapter's warnings. */
    record Forecast(List<Remark> remarks, List<String> warnings) {
        public static final Forecast NONE = new Forecast(List.of(), List.of());
    }

    /** Whether the backend has announced itself as an adapter, which may have a {@link #forecast}. */
    default boolean mayForecast() {
        return false;
    }

    /** The forecast of a change; otherwise as {@link #effects}. */
    default Optional<Forecast> forecast(String base, BackendChange toBefore, BackendChange change, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        return Optional.of(Forecast.NONE);
    }

    /** Present for an adapter that compares its systems. Like the {@link #features}, this is known after {@code modules}. */
    default Optional<Systems> systems() {
        return Optional.empty();
    }

    /** Present for an adapter that reads its systems in the terms of the model. Like the {@link #features}, this is known after {@code modules}. */
    default Optional<Inspection> inspection() {
        return Optional.empty();
    }

    /** The schema paths of the YANG actions that an adapter implements; empty until the backend has been asked for its {@link #modules}. */
    default Optional<Set<Path>> actions() {
        return Optional.of(Set.of());
    }

    /** As {@link #actions()}, but the result may be limited to the wanted action, since a device has all the actions of its model. */
    default Optional<Set<Path>> actions(SchemaAction wanted) {
        return actions();
    }

    /**
     * Carries out one of its {@link #actions}, and gives the output as JSON. May be asked from any thread.
     *
     * @throws dev.trimtab.engine.failure.FailureException when the adapter refuses, fails or is away
     */
    default String call(Path action, ActionCall call) {
        throw new IllegalStateException("the backend has no action " + action);
    }

    /** The operations of gNOI's System service. Any thread may call them, and they fail with a {@code FailureException}. */
    interface Gnoi {
        /**
         * Tells the device to reboot. After a failure of the kind {@code ActionFailed}, it may reboot all the same.
         *
         * @param force whether the device skips its own checks
         */
        void reboot(String reason, boolean force);

        /** Takes the input of the action {@code ping} in the model {@code system}, and returns its output. */
        JsonNode ping(JsonNode input);
    }

    /** Present for a gNMI connection. The device may still lack the service. */
    default Optional<Gnoi> gnoi() {
        return Optional.empty();
    }

    /** A YANG module that a backend has; the version is what it says, or a revision, or empty. */
    record Module(String name, String version) {
        /** Some devices put a module's namespace before its name. */
        public Module {
            name = name.substring(name.lastIndexOf(':') + 1);
        }
    }

    /**
     * The modules that the backend says it has. Costs nothing once it has answered in this session.
     *
     * @throws BackendRefusedException when the backend does not tell
     * @throws BackendUnavailableException when the backend did not answer
     */
    List<Module> modules() throws BackendRefusedException, BackendUnavailableException;

    /** Whether {@link #modules} may answer otherwise within a session. */
    default boolean mayChangeModules() {
        return true;
    }

    /**
     * Subscribes {@code follower} to an adapter's state at and below {@code path}, at most until this session ends. Does not block, and never
     * delays {@link #set}.
     */
    void follow(Path path, ReportListener follower);

    /** The purpose of a device's subscription. A wide one may bring more than the server can consume, and must not delay {@link #set}. */
    enum Topic {
        HEALTH,
        WIDE_STATE,
        CHANGES,
        WIDE_CHANGES
    }

    /**
     * As {@link #follow}, for some places of a device.
     *
     * @return ends the subscription; the follower may then still be told that it has ended
     */
    default Runnable subscribe(List<Path> places, Topic topic, ReportListener follower) {
        follower.failed(true, "the device has no subscriptions");
        return () -> {};
    }

    /** Whether it serves a subscription by reading the device at an interval. All places of one then have the same top node. */
    default boolean polls() {
        return false;
    }

    /** Reads the state at some places of a device once, with few calls. Returns where that has failed. */
    default List<FetchedState.Gap> fetchState(List<Path> places, ReportListener reader) {
        return List.of();
    }

    /** Whether a commit that the device announces now may be one of this server. */
    default boolean hasJustWritten() {
        return false;
    }

    /**
     * Has the events about a device's configuration sent to a listener, in each session. It is called at most once, before any read.
     *
     * @return false if the protocol has no such events, so that only the values of {@link #subscribe} can tell of a change
     */
    default boolean watchChanges(ChangeListener listener) {
        return false;
    }

    /** Returns the setting that would turn the device's events on, if only that is missing. Does not block. */
    default Optional<Setting> settingForEvents() {
        return Optional.empty();
    }

    /**
     * Polls at once the subscriptions that have some of these paths. May be called from any thread, and waits for {@code patience} at most.
     */
    default List<FetchedState.Gap> pollNow(List<Path> places, Duration patience) {
        return List.of();
    }

    @Override
    void close();
}
