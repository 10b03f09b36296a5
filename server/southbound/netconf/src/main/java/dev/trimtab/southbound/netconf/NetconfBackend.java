package dev.trimtab.southbound.netconf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Multimaps;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.read.FetchedState.Gap;
import dev.trimtab.core.target.NetconfSettings;
import dev.trimtab.core.target.Setting;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.ChangeListener;
import dev.trimtab.southbound.backend.ReportListener;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.netconf.data.DataNode;
import dev.trimtab.southbound.netconf.data.JsonData;
import dev.trimtab.southbound.netconf.data.SubtreeFilter;
import dev.trimtab.southbound.netconf.data.UnwritableException;
import dev.trimtab.southbound.netconf.data.XmlData;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlLines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The NETCONF client of one device. */
final class NetconfBackend implements Backend {
    private final NetconfConnection connection;
    private final Supplier<XmlData> codec;
    private final NetconfSettings settings;
    private final Set<StatePoller> pollers = ConcurrentHashMap.newKeySet();

    NetconfBackend(NetconfConnection connection, Supplier<XmlData> codec, NetconfSettings settings) {
        this.connection = connection;
        this.codec = codec;
        this.settings = settings;
    }

    @Override
    public long session() {
        return connection.live().map(NetconfConnection.Live::number).orElse(0L);
    }

    @Override
    public String problem() {
        return connection.problem();
    }

    @Override
    public String identity() throws BackendUnavailableException {
        return connection.require().session().identity();
    }

    /**
     * Logs in without a probe of the right to write. Access rules are about data (RFC 8341), so an empty edit proves nothing, and some
     * devices take a lock for it.
     */
    @Override
    public Backend.Access logIn(long term) throws BackendUnavailableException {
        if (connection.callsHome()) {
            return Backend.Access.NOT_TRIED;
        }
        try (NetconfSession _ = connection.another()) {
            return Backend.Access.LOGIN;
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public boolean arbitrates() {
        return false;
    }

    @Override
    public void set(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        change(connection.require().datastores(), change, null);
    }

    private void change(Datastores datastores, BackendChange change, @Nullable Duration within)
            throws BackendRefusedException, BackendUnavailableException {
        try {
            datastores.change(codec.get(), change, within);
        } catch (UnwritableException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Saving saving() {
        return connection.live().map(live -> live.datastores().saving()).orElse(Saving.UNKNOWN);
    }

    @Override
    public void save(long term) throws BackendRefusedException, BackendUnavailableException {
        connection.require().datastores().save();
    }

    @Override
    public Startup compareStartup() {
        try {
            return compareStartup(connection.reader());
        } catch (IOException | BackendUnavailableException _) {
            return Startup.UNKNOWN;
        }
    }

    /** A save also stores the modules that the target's model lacks, so the replies are compared as XML. */
    static Startup compareStartup(NetconfSession reader) throws IOException {
        if (!reader.has("startup")) {
            return Startup.UNKNOWN;
        }
        try {
            XmlElement startup = reader.data("<get-config><source><startup/></source></get-config>");
            return startup.hasContentOf(reader.running(Optional.empty())) ? Startup.SAME : Startup.DIFFERS;
        } catch (RpcException _) {
            return Startup.UNKNOWN;
        }
    }

    @Override
    public boolean mayRollBack() {
        return true;
    }

    @Override
    public Optional<String> whyNoRollbackTimer() {
        return connection.live().flatMap(live -> live.datastores().whyNoConfirmedCommit());
    }

    @Override
    public Optional<RollbackTimer> rollbackTimer() throws BackendUnavailableException {
        return Optional.of(connection.require().datastores())
                .filter(datastores -> datastores.whyNoConfirmedCommit().isEmpty())
                .map(SessionTimer::new);
    }

    @Override
    public Optional<String> obstacleToTimer() {
        return connection
                .live()
                .map(live -> live.datastores().obstacleToTimer())
                .orElse(Optional.of("there is no connection"));
    }

    @Override
    public Optional<RollbackTimer> trialTimer() throws BackendUnavailableException {
        return Optional.of(new SessionTimer(connection.require().datastores()));
    }

    /** The timer of a confirmed commit. It is bound to its session, since the device rolls the commit back when that session ends. */
    private final class SessionTimer implements RollbackTimer {
        private final Datastores datastores;

        SessionTimer(Datastores datastores) {
            this.datastores = datastores;
        }

        @Override
        public void set(BackendChange change, Duration within)
                throws BackendRefusedException, BackendUnavailableException {
            change(datastores, change, within);
        }

        @Override
        public void requireNoEarlierCommit() throws BackendRefusedException, BackendUnavailableException {
            datastores.requireUnlocked();
        }

        @Override
        public void extend(Duration within) throws BackendUnavailableException {
            datastores.followUp(within);
        }

        @Override
        public void confirm() throws BackendUnavailableException {
            datastores.followUp(null);
        }

        @Override
        public boolean cancel() {
            return datastores.cancel();
        }

        @Override
        public void expired() {
            datastores.expired();
        }
    }

    @Override
    public List<Reading> read(Path at) throws BackendRefusedException, BackendUnavailableException {
        return read(List.of(at), at);
    }

    @Override
    public List<Reading> read(List<Path> places) throws BackendRefusedException, BackendUnavailableException {
        return places.isEmpty() ? List.of() : read(places, Path.ROOT);
    }

    private List<Reading> read(List<Path> places, Path at) throws BackendRefusedException, BackendUnavailableException {
        XmlData xml = codec.get();
        try {
            var filter = new SubtreeFilter(xml.root());
            places.forEach(filter::add);
            DataNode tree = xml.read(connection.reader().running(filter.xml(xml)));
            // The value at a path would lack the attributes above it.
            return readings(tree, at.isRoot() || tree.hasAttributes() ? Path.ROOT : at);
        } catch (RpcException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage())).withStatus(e.tag());
        } catch (UnwritableException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<Reading> readAll(SchemaNode node) throws BackendRefusedException, BackendUnavailableException {
        try {
            return readings(codec.get().read(connection.reader().get(SubtreeFilter.ofAll(node))), Path.ROOT);
        } catch (RpcException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String login() throws BackendUnavailableException {
        try {
            return connection.reader().user();
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    /** Older releases lack the request of their vendor's file, so a refusal leads to the XML. */
    @Override
    public Optional<OwnText> ownText() throws BackendRefusedException, BackendUnavailableException {
        try {
            String refusal = "";
            try {
                NetconfSession reader = connection.reader();
                Optional<String> text = reader.profile().text(reader);
                if (text.isPresent()) {
                    return Optional.of(new OwnText("the vendor's text", text.get(), ""));
                }
            } catch (RpcException e) {
                if (e.isBusy()) {
                    throw e;
                }
                refusal = String.valueOf(e.getMessage());
            }
            XmlElement all = connection.reader().running(Optional.empty());
            return Optional.of(new OwnText("the XML of get-config", XmlLines.of(all), refusal));
        } catch (RpcException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage())).withStatus(e.tag());
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public boolean readsExactly() {
        return true;
    }

    @Override
    public Habits habits() {
        return connection.live().map(live -> live.datastores().habits()).orElse(Habits.STANDARD);
    }

    /** If nothing at the path can be read, an empty root carries the names of the unreadable values. */
    static List<Reading> readings(DataNode tree, Path at) {
        Map<Path, String> unreadable = tree.unreadable();
        return JsonData.at(tree, at)
                .map(json -> List.of(new Reading(at, new Value.Json(json, true), unreadable)))
                .orElseGet(() -> unreadable.isEmpty()
                        ? List.of()
                        : List.of(new Reading(Path.ROOT, new Value.Json("{}".getBytes(UTF_8), true), unreadable)));
    }

    @Override
    public Features features() {
        return new Features(
                false,
                connection.live().filter(live -> live.datastores().canTry()).isPresent());
    }

    @Override
    public List<SystemPreview> preview(BackendChange change)
            throws BackendRefusedException, BackendUnavailableException {
        if (Stream.concat(
                        change.replacements().stream().map(BackendChange.Replacement::json),
                        change.updates().stream().map(BackendChange.Update::json))
                .anyMatch(json -> new String(json, UTF_8).contains(Mask.JSON))) {
            throw new BackendRefusedException("the change has secrets that a dry run does not show");
        }
        try {
            Optional<String> refusal = connection.require().datastores().tryOut(codec.get(), change);
            return List.of(new SystemPreview(
                    "", refusal.orElse("this change; the device has validated it"), refusal.isPresent()));
        } catch (UnwritableException e) {
            return List.of(new SystemPreview("", String.valueOf(e.getMessage()), true));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException("the server is stopping");
        }
    }

    @Override
    public Optional<Set<Path>> actions(SchemaAction wanted) {
        return connection
                .live()
                .map(live -> NetconfActions.isOffered(wanted, live.modules()) ? Set.of(wanted.path()) : Set.of());
    }

    @Override
    public String call(Path action, ActionCall call) {
        return new NetconfActions(connection, codec.get()).call(call);
    }

    @Override
    public List<Module> modules() throws BackendUnavailableException {
        return connection.require().modules();
    }

    @Override
    public void follow(Path path, ReportListener follower) {
        follower.ended(true); // no adapter speaks NETCONF
    }

    @Override
    public boolean polls() {
        return true;
    }

    @Override
    public Runnable subscribe(List<Path> places, Topic topic, ReportListener follower) {
        NetconfConnection.Live live = connection.live().orElse(null);
        if (live == null) {
            follower.ended(false);
            return () -> {};
        }
        var poller = new StatePoller(new StateReader(connection, codec.get(), places), live.session(), follower);
        pollers.add(poller);
        Thread.ofVirtual().name("trimtab-netconf-state").start(() -> {
            try {
                poller.run(settings.stateInterval());
            } finally {
                pollers.remove(poller);
            }
        });
        return poller::stop;
    }

    /** Each top node is read by itself, since a device may refuse one of them. */
    @Override
    public List<Gap> fetchState(List<Path> places, ReportListener reader) {
        List<Gap> gaps = new ArrayList<>();
        for (Collection<Path> some : Multimaps.index(
                        places, place -> place.elements().getFirst().name())
                .asMap()
                .values()) {
            StateReader.Answer answer = new StateReader(connection, codec.get(), List.copyOf(some)).read();
            reader.told(List.of(), answer.readings());
            gaps.addAll(answer.gaps());
        }
        return gaps;
    }

    @Override
    public boolean watchChanges(ChangeListener listener) {
        connection.watchChanges(listener);
        return true;
    }

    @Override
    public Optional<Setting> settingForEvents() {
        return connection
                .live()
                .map(NetconfConnection.Live::session)
                .filter(session -> session.has("notification")
                        && !session.profile().interleaves(session)
                        && !settings.hasNotificationSession())
                .map(_ -> new Setting("netconf/notification-session", "true"));
    }

    @Override
    public List<Gap> pollNow(List<Path> places, Duration patience) {
        List<CompletableFuture<List<Gap>>> polls = pollers.stream()
                .filter(poller -> poller.hasAnyOf(places))
                .map(poller -> poller.pollNow(patience))
                .toList();
        return polls.stream().flatMap(poll -> poll.join().stream()).toList();
    }

    @Override
    public void close() {
        connection.close();
    }
}
