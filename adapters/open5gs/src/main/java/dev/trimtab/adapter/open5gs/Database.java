package dev.trimtab.adapter.open5gs;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoServerException;
import com.mongodb.MongoSocketReadException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.WriteConcern;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.WriteModel;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ServerDescription;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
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

    private static final String SUBSCRIBERS = "subscribers";
    private static final int DEFAULT_PORT = 27017;
    private static final int CONNECT_SECONDS = 3;
    private static final int READ_SECONDS = 60;
    private static final int UNAUTHORIZED = 13;
    private static final int INVALID_DOCUMENT = 121;

    private final URI address;
    private final Account account;
    private final MongoClient client;
    private final MongoDatabase database;

    /**
     * What a connection is made with. It is made anew when that changes.
     *
     * @param tls null for none
     */
    record Account(
            @Nullable MongoCredential credential, @Nullable Tls tls) {
        /** Refuses an address or credentials that the target may not use. */
        static Account of(URI address, Core.Login login, Access access) throws BackendRefusedException {
            access.requireHost(
                    address.getPort() < 0
                            ? URI.create("mongodb://" + address.getHost() + ":" + DEFAULT_PORT)
                            : address);
            Credentials files = login.credentials().isEmpty()
                    ? Credentials.of("none", Map.of())
                    : access.login(login.credentials());
            try {
                boolean hasTls = Objects.requireNonNullElse(login.tls(), files.has("ca.crt") || files.has("tls.crt"));
                String source = login.authDatabase().isEmpty() ? name(address) : login.authDatabase();
                MongoCredential credential = files.has("username") || files.has("password")
                        ? MongoCredential.createCredential(
                                files.require("username").line(),
                                source,
                                files.require("password").line().toCharArray())
                        : null;
                return new Account(credential, hasTls ? files.tls() : null);
            } catch (CredentialsException e) {
                throw new BackendRefusedException(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Connects to this host alone, so that a replica set cannot lead to hosts that are not allowed. */
    Database(URI address, Account account) {
        this.address = address;
        this.account = account;
        var host = new ServerAddress(address.getHost(), address.getPort() < 0 ? DEFAULT_PORT : address.getPort());
        MongoClientSettings.Builder settings = MongoClientSettings.builder()
                .applicationName("trimtab")
                .writeConcern(WriteConcern.MAJORITY.withJournal(true))
                .applyToClusterSettings(cluster -> cluster.hosts(List.of(host))
                        .mode(ClusterConnectionMode.SINGLE)
                        .serverSelectionTimeout(CONNECT_SECONDS, TimeUnit.SECONDS))
                .applyToSocketSettings(socket -> socket.connectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                        .readTimeout(READ_SECONDS, TimeUnit.SECONDS));
        Optional.ofNullable(account.credential).ifPresent(settings::credential);
        Optional.ofNullable(account.tls)
                .ifPresent(tls ->
                        settings.applyToSslSettings(ssl -> ssl.enabled(true).context(tls.context())));
        this.client = MongoClients.create(settings.build());
        this.database = client.getDatabase(name(address));
    }

    private static String name(URI address) {
        return address.getPath().substring(1);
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
        BsonDocument collection = call(() -> database.listCollections(BsonDocument.class)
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
        Map<String, List<BsonDocument>> found = find(SUBSCRIBERS, Filters.in("imsi", names)).stream()
                .collect(Collectors.groupingBy(SubscriberDocument::imsiOf));
        Map<String, SubscriberDocument> documents = new LinkedHashMap<>();
        imsis.forEach(imsi -> documents.put(imsi, SubscriberDocument.of(imsi, found.getOrDefault(imsi, List.of()))));
        return documents;
    }

    /** The {@code _id} and {@code imsi} of up to {@code limit} documents. */
    List<BsonDocument> list(int limit) throws BackendException {
        return call(() -> collection(SUBSCRIBERS)
                .find()
                .projection(Projections.include("imsi"))
                .limit(limit)
                .into(new ArrayList<>()));
    }

    /** The IMSIs of those who have a fixed address. */
    Map<String, Set<String>> holders(Collection<String> addresses) throws BackendException {
        Map<String, Set<String>> holders = new HashMap<>();
        for (BsonDocument document : find(SUBSCRIBERS, Filters.or(Filters.in("slice.session.ue.ipv4", addresses), Filters.in("slice.session.ue.addr", addresses)))) {
SubscriberDocument.sessionEntries(document).map(SubscriberDocument::address)
                    .forEach(fixed -> holders.computeIfAbsent(fixed, _ -> new HashSet<>())
                            .add(SubscriberDocument.imsiOf(document)));
        }
        return holders;
    }

    List<BsonDocument> find(String collection, Bson filter) throws BackendException {
        return call(() -> collection(collection).find(filter).batchSize(PORTION).into(new ArrayList<>()));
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
        return call(() -> collection(collection).bulkWrite(writes, new BulkWriteOptions().ordered(false)));
    }

    private MongoCollection<BsonDocument> collection(String name) {
        return database.getCollection(name, BsonDocument.class);
    }

    private <T extends @Nullable Object> T call(Supplier<T> request) throws BackendException {
        try {
            return request.get();
        } catch (MongoBulkWriteException e) {
            int code = e.getWriteErrors().isEmpty()
                    ? e.getCode()
                    : e.getWriteErrors().getFirst().getCode();
            throw code == INVALID_DOCUMENT
                    ? new BackendRefusedException(
                            "a validator of the collection in " + address + " refuses a subscriber")
                    : new BackendUnavailableException(address + " answers a write with MongoDB's error " + code);
        } catch (MongoException | IllegalStateException e) {
            // Changes wait for each of these, so none is a refusal.
            String reason = address + " " + reason(e);
            throw new BackendUnavailableException(reason, new IOException(reason));
        }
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
            case MongoServerException e ->
                "answers with MongoDB's error %d (%s)".formatted(e.getCode(), e.getErrorCodeName());
            default -> "does not answer%s: %s".formatted(account.tls == null ? "" : " over TLS", cause(failure));
        };
    }

    /** A timeout only says that no server was found; the driver's monitor knows why. */
    private String cause(RuntimeException failure) {
        Throwable cause = client.getClusterDescription().getServerDescriptions().stream()
                .map(ServerDescription::getException)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(failure);
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof MongoTimeoutException) {
            return "no connection within " + CONNECT_SECONDS + " s";
        }
        return cause instanceof MongoSocketReadException
                ? "it closes the connection; check the setting tls and the client certificate"
                : String.valueOf(cause.getMessage());
    }

    @Override
    public void close() {
        client.close();
    }
}
