package dev.trimtab.adapter.open5gs;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.MongoException;
import com.mongodb.MongoExecutionTimeoutException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoServerException;
import com.mongodb.ReadConcern;
import com.mongodb.ServerAddress;
import com.mongodb.WriteConcern;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.WriteModel;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import dev.trimtab.connections.proxy.ProxyBridge;
import dev.trimtab.connections.proxy.ProxyException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/** One target's connection to one database. No failure repeats a message of MongoDB, which can quote a document with its keys. Thread-safe. */
final class Database implements AutoCloseable {
    /** How many subscribers one request reads or writes. */
    static final int PORTION = 2000;

    static final String SUBSCRIBERS = "subscribers";

    private static final String NO_MAJORITY = "gets no confirmation from a majority of its replica set";
    private static final int READ_SECONDS = 60;
    private static final int UNAUTHORIZED = 13;
    private static final int INVALID_DOCUMENT = 121;

    private final URI address;
    private final Account account;
    private final Members members;
    private final AtomicLong events = new AtomicLong();

    /**
     * What a connection is made with. It is made anew when that changes.
     *
     * @param tls null for none
     */
    record Account(
            DbUri uri,
            @Nullable MongoCredential credential,
            @Nullable Tls tls) {
        /** Refuses an address or credentials that the target may not use. */
        static Account of(DbUri uri, Core.Login login, Access access) throws BackendRefusedException {
            for (ServerAddress host : uri.hosts()) {
                Members.requireAllowed(uri, host, access);
            }
            Credentials files = login.credentials().isEmpty()
                    ? Credentials.of("none", Map.of())
                    : access.login(login.credentials());
            try {
                boolean hasTls = Objects.requireNonNullElse(
                        login.tls(), uri.tls().orElse(files.has("ca.crt") || files.has("tls.crt")));
                String source =
                        login.authDatabase().isEmpty() ? uri.authSource().orElse(uri.database()) : login.authDatabase();
                MongoCredential credential = files.has("username") || files.has("password")
                        ? MongoCredential.createCredential(
                                files.require("username").line(),
                                source,
                                files.require("password").line().toCharArray())
                        : null;
                if (credential != null) {
                    credential =
                            uri.authMechanism().map(credential::withMechanism).orElse(credential);
                }
                return new Account(uri, credential, hasTls ? files.tls() : null);
            } catch (CredentialsException e) {
                throw new BackendRefusedException(String.valueOf(e.getMessage()));
            }
        }
    }

    Database(Account account, Supplier<Access> access) throws BackendUnavailableException {
        this.address = account.uri.address();
        this.account = account;
        MongoClientSettings.Builder settings = MongoClientSettings.builder()
                .applicationName("trimtab")
                .writeConcern(WriteConcern.MAJORITY
                        .withJournal(true)
                        .withWTimeout(account.uri.majorityMillis(), TimeUnit.MILLISECONDS))
                .applyToSocketSettings(socket -> socket.connectTimeout(Members.CONNECT_SECONDS, TimeUnit.SECONDS)
                        .readTimeout(READ_SECONDS, TimeUnit.SECONDS));
        Optional.ofNullable(account.credential).ifPresent(settings::credential);
        Optional.ofNullable(account.tls)
                .ifPresent(tls ->
                        settings.applyToSslSettings(ssl -> ssl.enabled(true).context(tls.context())));
        try {
            access.get()
                    .proxies()
                    .bridge(address)
                    .map(ProxyBridge::address)
                    .ifPresent(bridge -> settings.applyToSocketSettings(socket -> socket.applyToProxySettings(
                            proxy -> proxy.host(bridge.getHostString()).port(bridge.getPort()))));
        } catch (ProxyException e) {
            throw unavailable(address, "does not answer: " + e.getMessage());
        }
        this.members = new Members(account.uri, settings.build(), access);
    }

    /** Only then does it have a change stream. */
    boolean isReplicated() throws BackendUnavailableException {
        return members.primary().isReplicated();
    }

    /** The id of the primary's process, as the driver's heartbeat knows it. MongoDB tells it since 4.4. */
    Optional<String> process() throws BackendUnavailableException {
        return members.primary().client().getClusterDescription().getServerDescriptions().stream()
                .flatMap(server -> Optional.ofNullable(server.getTopologyVersion()).stream())
                .map(version -> version.getProcessId().toHexString())
                .findFirst();
    }

    /** How many changes of subscribers this connection may have made. */
    long events() {
        return events.get();
    }

    /** How many cards one step writes. */
    int cardsAtOnce() throws BackendUnavailableException {
        return isReplicated() ? Pace.CARDS : PORTION;
    }

    URI address() {
        return address;
    }

    Account account() {
        return account;
    }

    static <T> List<List<T>> portions(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(PORTION)).toList();
    }

    /** The UUID of the collection, which is the same under each address of a database; empty while there is no collection. */
    Optional<String> identity() throws BackendException {
        BsonDocument collection = call(primary -> database(primary)
                .listCollections(BsonDocument.class)
                .filter(Filters.eq("name", SUBSCRIBERS))
                .first());
        return Optional.ofNullable(collection)
                .map(found -> Fields.document(found, "info").toJson());
    }

    /** What the database has under each of these IMSIs, also if that is nothing. */
    Map<String, SubscriberDocument> read(Collection<String> imsis) throws BackendException {
        List<String> names = imsis.stream()
                .flatMap(imsi -> Stream.of(imsi, SubscriberDocument.SUSPENDED + imsi))
                .toList();
        Map<String, List<BsonDocument>> found = findDurable(Filters.in("imsi", names)).stream()
                .collect(Collectors.groupingBy(SubscriberDocument::imsiOf));
        Map<String, SubscriberDocument> documents = new LinkedHashMap<>();
        imsis.forEach(imsi -> documents.put(imsi, SubscriberDocument.of(imsi, found.getOrDefault(imsi, List.of()))));
        return documents;
    }

    /**
     * Answers only what survives an election. A write that no majority has confirmed is visible at the primary, and a retry would take it
     * for done.
     */
    private List<BsonDocument> findDurable(Bson filter) throws BackendException {
        return call(primary -> collection(primary, SUBSCRIBERS)
                .withReadConcern(primary.isReplicated() ? ReadConcern.LINEARIZABLE : ReadConcern.DEFAULT)
                .find(filter)
                .maxTime(primary.isReplicated() ? account.uri.majorityMillis() : 0, TimeUnit.MILLISECONDS)
                .batchSize(PORTION)
                .into(new ArrayList<>()));
    }

    /** The {@code _id} and {@code imsi} of up to {@code limit} documents. */
    List<BsonDocument> list(int limit) throws BackendException {
        return call(primary -> collection(primary, SUBSCRIBERS)
                .find(Filters.nor(Detachments.REQUESTS))
                .projection(Projections.include("imsi"))
                .limit(limit)
                .into(new ArrayList<>()));
    }

    /** The IMSIs of those who have a fixed address. */
    Map<String, Set<String>> holders(Collection<String> addresses) throws BackendException {
        Map<String, Set<String>> holders = new HashMap<>();
        for (BsonDocument document : find(
                SUBSCRIBERS,
                Filters.or(
                        Filters.in("slice.session.ue.ipv4", addresses),
                        Filters.in("slice.session.ue.addr", addresses)))) {
            SubscriberDocument.sessionEntries(document)
                    .map(SubscriberDocument::address)
                    .forEach(fixed -> holders.computeIfAbsent(fixed, _ -> new HashSet<>())
                            .add(SubscriberDocument.imsiOf(document)));
        }
        return holders;
    }

    List<BsonDocument> find(String collection, Bson filter) throws BackendException {
        return call(primary ->
                collection(primary, collection).find(filter).batchSize(PORTION).into(new ArrayList<>()));
    }

    /** The {@code _id}s of as many of the first subscribers as one step writes. */
    List<BsonValue> firstIds(Bson filter, Bson order) throws BackendException {
        return call(primary -> collection(primary, SUBSCRIBERS)
                .find(filter)
                .sort(order)
                .limit(Pace.CARDS)
                .map(document -> document.get("_id"))
                .into(new ArrayList<>()));
    }

    /** Returns when subscribers are written to disk. Each update must find its document. */
    void write(List<WriteModel<BsonDocument>> writes) throws BackendException {
        if (!writes.isEmpty()
                && write(SUBSCRIBERS, writes).getMatchedCount()
                        < writes.stream()
                                .filter(UpdateOneModel.class::isInstance)
                                .count()) {
            throw new BackendUnavailableException("somebody else has just edited a subscriber in " + address);
        }
    }

    BulkWriteResult write(String collection, List<WriteModel<BsonDocument>> writes) throws BackendException {
        int changed = writes.size(); // if the outcome is not known
        try {
            BulkWriteResult result = call(primary ->
                    collection(primary, collection).bulkWrite(writes, new BulkWriteOptions().ordered(false)));
            changed = result.getInsertedCount()
                    + result.getUpserts().size()
                    + result.getModifiedCount()
                    + result.getDeletedCount();
            return result;
        } finally {
            events.addAndGet(collection.equals(SUBSCRIBERS) ? changed : 0);
        }
    }

    private MongoDatabase database(Members.Primary primary) {
        return primary.client().getDatabase(account.uri.database());
    }

    private MongoCollection<BsonDocument> collection(Members.Primary primary, String name) {
        return database(primary).getCollection(name, BsonDocument.class);
    }

    private <T extends @Nullable Object> T call(Function<Members.Primary, T> request) throws BackendException {
        try {
            return request.apply(members.primary());
        } catch (MongoBulkWriteException e) {
            if (e.getWriteErrors().isEmpty()) {
                throw unavailable(address, NO_MAJORITY);
            }
            int code = e.getWriteErrors().getFirst().getCode();
            throw code == INVALID_DOCUMENT
                    ? new BackendRefusedException(
                            "a validator of the collection in " + address + " refuses a subscriber")
                    : new BackendUnavailableException(address + " answers a write with MongoDB's error " + code);
        } catch (MongoException | IllegalStateException e) {
            // Changes wait for each of these, so none is a refusal.
            throw unavailable(address, reason(e));
        }
    }

    static BackendUnavailableException unavailable(URI address, String problem) {
        String reason = address + " " + problem;
        return new BackendUnavailableException(reason, new IOException(reason));
    }

    private String reason(RuntimeException failure) {
        MongoCredential credential = account.credential;
        return switch (failure) {
            case MongoSecurityException _
            when credential != null ->
                "refuses the login of the user '%s' in the database %s; check the password and auth-database"
                        .formatted(credential.getUserName(), credential.getSource());
            case MongoServerException e
            when e.getCode() == UNAUTHORIZED ->
                credential == null
                        ? "wants a login; name credentials in connectivity-service/open5gs"
                        : "refuses the user '%s', who needs the role readWrite".formatted(credential.getUserName());
            case MongoExecutionTimeoutException _ -> NO_MAJORITY;
            case MongoServerException e ->
                "answers with MongoDB's error %d (%s)".formatted(e.getCode(), e.getErrorCodeName());
            default -> members.silence(failure);
        };
    }

    @Override
    public void close() {
        members.close();
    }
}
