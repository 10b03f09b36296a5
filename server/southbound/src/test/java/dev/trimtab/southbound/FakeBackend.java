package dev.trimtab.southbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.ReportListener;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;
import org.opendaylight.yangtools.yang.model.api.Module;

/** A backend in memory: makes the changes it is sent on a tree of its own, unless it was told to answer otherwise. */
public final class FakeBackend implements Backend {
    private final DataTree tree;
    private final LoadedModel model;
    private final ConnectionSettings settings;
    private final Runnable onSession;
    private final Semaphore answers = new Semaphore(Integer.MAX_VALUE);
    private final Queue<Exception> failures = new ArrayDeque<>();
    private final List<BackendChange> changes = new ArrayList<>();
    private volatile List<Module> modules = List.of();
    final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    final List<List<Path>> fetches = new CopyOnWriteArrayList<>();
    volatile Function<ReportListener, List<FetchedState.Gap>> stateAnswer = _ -> List.of();

    private final Map<Path, ReportListener> followers = new ConcurrentHashMap<>();
    private final Map<String, String> own = new ConcurrentHashMap<>();
    private long session;
    private boolean closed;
    /** Whether a read ends with an error that no caller expects. */
    volatile boolean overflows;
    /** Runs once, when the next read has its data and has not answered yet. */
    final AtomicReference<Runnable> duringNextRead = new AtomicReference<>(() -> {});

    volatile Features features = Features.NONE;

    volatile boolean mayForecast;

    /** Runs after each change, as what a device does by itself. */
    volatile Consumer<FakeBackend> habit = _ -> {};

    /** What reads leave out. */
    final Set<String> hidden = ConcurrentHashMap.newKeySet();

    /** What reads leave out and name. */
    final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    final AtomicInteger exchanges = new AtomicInteger();
    volatile Habits habits = Habits.STANDARD;
    volatile boolean readsTimeOut;

    /** So many of the next reads are refused. */
    final AtomicInteger refusedReads = new AtomicInteger();

    volatile String identity = "";

    /** The JSON of its state, by the name of the top node. */
    final Map<String, String> state = new ConcurrentHashMap<>();

    final AtomicInteger stateReads = new AtomicInteger();

    /** An update with this text ends the session. */
    public volatile @Nullable String fatalText;

    private volatile boolean concealed;
    private volatile boolean denies;
    private volatile boolean starting;
    private volatile boolean acceptsCredentials = true;
    private volatile boolean delaysNext;
    private volatile @Nullable BackendChange delayed;
    private volatile @Nullable String refusedText;
    private final List<Reading> ofVendor = new CopyOnWriteArrayList<>();

    public FakeBackend(LoadedModel model, ConnectionSettings settings, Runnable onSession) {
        this(model, model.newTree(), settings, onSession);
    }

    private FakeBackend(LoadedModel model, DataTree tree, ConnectionSettings settings, Runnable onSession) {
        this.model = model;
        this.tree = tree;
        this.settings = settings;
        this.onSession = onSession;
    }

    /** Another connection to the same backend. */
    public FakeBackend again(ConnectionSettings other, Runnable listener) {
        var next = new FakeBackend(model, tree, other, listener);
        next.habit = habit;
        next.identity = identity;
        next.state.putAll(state);
        next.hidden.addAll(hidden);
        return next;
    }

    ConnectionSettings settings() {
        return settings;
    }

    /** A connection comes about; 0 ends it. */
    public void connect(long number) {
        synchronized (this) {
            session = number;
        }
        onSession.run();
    }

    synchronized void failNext(Exception... answers) {
        failures.addAll(List.of(answers));
    }

    /** Makes the next change, and its answer is lost. */
    synchronized void loseNextAnswer() {
        failures.add(new TimeoutException());
    }

    /** The next change gets no answer, and is made just after the one that follows it. */
    void delayNextPastTheFollowing() {
        delaysNext = true;
    }

    void acceptCredentials(boolean accepts) {
        acceptsCredentials = accepts;
    }

    /** Refuses every change that writes this text. */
    public void refuseWhatHas(String text) {
        refusedText = text;
    }

    /** With every answer it reports a leaf that the model does not have. */
    void reportAlso(String path, String text) {
        ofVendor.add(new Reading(
                Path.parse(path), new Value.Json(('"' + text + '"').getBytes(StandardCharsets.UTF_8), true)));
    }

    /** With every answer it reports this JSON too. */
    void reportJson(String path, String json) {
        ofVendor.add(new Reading(
                Path.parse(path), new Value.Json(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), true)));
    }

    private void checkCredentials() throws BackendUnavailableException {
        if (!acceptsCredentials) {
            throw new BackendUnavailableException("wrong password");
        }
    }

    /** Takes changes, and answers none until {@link #answer}. */
    void hold() {
        answers.drainPermits();
    }

    void answer() {
        answers.release(Integer.MAX_VALUE - answers.availablePermits());
    }

    /** What it was sent, refused or not. */
    public synchronized List<BackendChange> changes() {
        return List.copyOf(changes);
    }

    /** What it was sent, in words: {@code -} and a path, or {@code +} (replace) or {@code ~} (update), a path and JSON. */
    List<String> told() {
        List<String> told = new ArrayList<>();
        for (BackendChange change : changes()) {
            change.deletes().forEach(path -> told.add("-" + path));
            change.replacements()
                    .forEach(one -> told.add("+" + one.path() + " " + new String(one.json(), StandardCharsets.UTF_8)));
            change.updates()
                    .forEach(one -> told.add("~" + one.path() + " " + new String(one.json(), StandardCharsets.UTF_8)));
        }
        return told;
    }

    /** Somebody else configures the backend, past this server. */
    public void configure(String path, String json) {
        change(m -> merge(m, Path.parse(path), json.getBytes(StandardCharsets.UTF_8)));
    }

    /** It keeps to a value of its own, whatever it is sent. */
    void insist(String path, String json) {
        configure(path, json);
        own.put(path, json);
    }

    /** Somebody else deletes something. */
    void remove(String path) {
        change(m -> TreeEdits.delete(m, PathResolver.resolve(model, Path.parse(path))));
    }

    /** As from the factory. */
    void reset() {
        change(m -> TreeEdits.delete(m, Instance.root(model)));
    }

    /** All that the backend has, as RFC 7951 JSON. */
    String configuration() {
        return JsonWriter.text(model.root(), root().orElseThrow());
    }

    /** From now on it does not tell what it has. */
    void conceal() {
        concealed = true;
    }

    void reveal() {
        concealed = false;
    }

    /** What it says in Capabilities, from the next session on. */
    void has(Module... some) {
        modules = List.of(some);
    }

    /** It does not answer the next question for its modules. */
    void startSlowly() {
        starting = true;
    }

    /** Who follows what it reports at {@code path}; null while nobody does. */
    @Nullable ReportListener follower(String path) {
        return subscriptions.reversed().stream()
                .filter(one -> one.places().contains(Path.parse(path)) && one.topic() == Topic.WIDE_STATE)
                .map(Subscription::follower)
                .findFirst()
                .orElseGet(() -> followers.get(Path.parse(path)));
    }

    /** From now on it says that it has nothing. */
    void denyEverything() {
        denies = true;
    }

    Optional<NormalizedNode> root() {
        return tree.takeSnapshot().readNode(YangInstanceIdentifier.of());
    }

    synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized long session() {
        return session;
    }

    @Override
    public String problem() {
        return session() == 0 ? "nobody listens there" : "";
    }

    @Override
    public void set(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        @Nullable Exception failure;
        synchronized (this) {
            changes.add(change);
            failure = failures.poll();
        }
        answers.acquireUninterruptibly();
        answers.release();
        checkCredentials();
        String text = refusedText;
        if (text != null
                && Stream.concat(
                                change.updates().stream().map(BackendChange.Update::json),
                                change.replacements().stream().map(BackendChange.Replacement::json))
                        .anyMatch(json -> new String(json, StandardCharsets.UTF_8).contains(text))) {
            throw new BackendRefusedException("not " + text);
        }
        String fatal = fatalText;
        if (fatal != null
                && change.updates().stream()
                        .anyMatch(one -> new String(one.json(), StandardCharsets.UTF_8).contains(fatal))) {
            connect(session() + 1);
            throw new BackendUnavailableException("the device has closed the connection");
        }
        if (delaysNext) {
            delaysNext = false;
            delayed = change;
            throw new BackendUnavailableException("no answer", true);
        }
        switch (failure) {
            case BackendRefusedException refused -> throw refused;
            case BackendUnavailableException unavailable -> throw unavailable;
            case RuntimeException defect -> throw defect;
            case TimeoutException _ -> {
                make(change);
                throw new BackendUnavailableException("no answer", true);
            }
            case null -> make(change);
            default -> throw new IllegalArgumentException("not an answer of a backend", failure);
        }
        BackendChange late = delayed;
        if (late != null) {
            delayed = null;
            make(late);
        }
    }

    private void make(BackendChange change) {
        change(m -> {
            change.deletes().forEach(path -> TreeEdits.delete(m, PathResolver.resolve(model, path)));
            List<Edit> puts = new ArrayList<>();
            change.replacements()
                    .forEach(one ->
                            puts.add(new Edit.Put(one.path(), new String(one.json(), StandardCharsets.UTF_8), null)));
            TreeEdits.write(m, model, puts);
            change.updates().forEach(one -> {
                requireNoDuplicates(m, one);
                merge(m, one.path(), one.json());
            });
            own.forEach((path, json) -> merge(m, Path.parse(path), json.getBytes(StandardCharsets.UTF_8)));
        });
        habit.accept(this);
    }

    /** Devices that are built on ygot append the entries of an ordered list inside an update, and refuse those that they have. */
    private void requireNoDuplicates(TreeDraft m, BackendChange.Update update) {
        var sent = new TreeDraft(model.newOperationalTree().takeSnapshot().newModification());
        merge(sent, update.path(), update.json());
        Deque<Path> open = new ArrayDeque<>(List.of(update.path()));
        while (!open.isEmpty()) {
            for (Match child : PathResolver.expand(model, open.pop().child(PathElement.ANY), sent)) {
                Instance at = child.instance();
                if (at.isEntry() && at.schema().orderedByUser()) {
                    assertThat(m.read(at.id()))
                            .as("duplicate key %s", at.path())
                            .isEmpty();
                }
                if (child.node() instanceof DataContainerNode) {
                    open.push(at.path());
                }
            }
        }
    }

    private void merge(TreeDraft m, Path path, byte[] json) {
        Instance at = PathResolver.resolve(model, path);
        Decoded decoded = JsonReader.read(model, at, json, true);
        assertThat(decoded.violations()).isEmpty();
        TreeEdits.merge(m, model, at, requireNonNull(decoded.node()));
    }

    private void change(Consumer<TreeDraft> edit) {
        try {
            var draft = new TreeDraft(tree.takeSnapshot().newModification());
            edit.accept(draft);
            DataTreeModification modification = draft.finish();
            tree.validate(modification);
            tree.commit(tree.prepare(modification));
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("the change does not apply", e);
        }
    }

    /** The JSON of a node; empty if it is not there. */
    public String at(String path) {
        Instance node = PathResolver.resolve(model, Path.parse(path));
        return tree.takeSnapshot()
                .readNode(node.id())
                .map(found -> JsonWriter.text(node.schema(), found))
                .orElse("");
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public Habits habits() {
        return habits;
    }

    @Override
    public List<Reading> read(List<Path> places) throws BackendRefusedException, BackendUnavailableException {
        exchanges.addAndGet(1 - places.size());
        return Backend.super.read(places);
    }

    @Override
    public List<Reading> read(Path at) throws BackendRefusedException, BackendUnavailableException {
        exchanges.incrementAndGet();
        checkCredentials();
        if (readsTimeOut) {
            throw new BackendUnavailableException("no answer", true);
        }
        if (overflows) {
            throw new StackOverflowError();
        }
        if (concealed || refusedReads.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new BackendRefusedException("it has no Get");
        }
        Instance node = PathResolver.resolve(model, at);
        var shown = new TreeDraft(tree.takeSnapshot().newModification());
        Sets.union(hidden, unreadable).forEach(path -> TreeEdits.delete(shown, model, Path.parse(path)));
        Stream<Reading> present = TreeEdits.after(shown.finish()).readNode(node.id()).filter(_ -> !denies).stream()
                .map(found -> new Reading(
                        node.path(),
                        new Value.Json(JsonWriter.text(node.schema(), found).getBytes(StandardCharsets.UTF_8), true),
                        unreadable.stream().collect(Collectors.toMap(Path::parse, _ -> "it has a control character"))));
        List<Reading> readings = Stream.concat(
                        present, ofVendor.stream().filter(one -> !habits.marksFromAbove() || at.contains(one.path())))
                .toList();
        duringNextRead.getAndSet(() -> {}).run();
        return readings;
    }

    @Override
    public List<Reading> readAll(SchemaNode node) throws BackendRefusedException {
        stateReads.incrementAndGet();
        String json = state.get(node.name());
        if (json == null) {
            throw new BackendRefusedException("it has no such state");
        }
        return List.of(new Reading(node.path(), new Value.Json(json.getBytes(StandardCharsets.UTF_8), true)));
    }

    @Override
    public List<Module> modules() throws BackendUnavailableException {
        checkCredentials();
        if (starting) {
            starting = false;
            throw new BackendUnavailableException("it is starting");
        }
        return modules;
    }

    @Override
    public void follow(Path path, ReportListener follower) {
        followers.put(path, follower);
    }

    @Override
    public Runnable subscribe(List<Path> places, Topic topic, ReportListener follower) {
        var subscription = new Subscription(places, topic, follower);
        subscriptions.add(subscription);
        return () -> subscriptions.remove(subscription);
    }

    @Override
    public List<FetchedState.Gap> fetchState(List<Path> places, ReportListener reader) {
        fetches.add(places);
        return stateAnswer.apply(reader);
    }

    /** One that has not been ended by the server. */
    record Subscription(List<Path> places, Topic topic, ReportListener follower) {}

    @Override
    public synchronized void close() {
        closed = true;
    }

    @Override
    public Features features() {
        return features;
    }

    @Override
    public boolean mayForecast() {
        return mayForecast;
    }

    /** Each deletion is destructive. */
    @Override
    public Optional<List<SystemEffect>> effects(
            String base, BackendChange toBefore, BackendChange change, boolean isUndo, Scope scope) {
        return Optional.of(change.deletes().stream()
                .map(path -> new SystemEffect("till", DestructiveEffect.Kind.DELETE, path, "deletes " + path))
                .toList());
    }

    @Override
    public List<SystemPreview> preview(BackendChange change) {
        return List.of(new SystemPreview(
                "till", change.replacements().getFirst().path().toString(), false));
    }
}
