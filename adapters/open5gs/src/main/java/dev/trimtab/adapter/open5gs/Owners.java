package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whose a subscriber is, also where one database has several addresses. Thread-safe. */
final class Owners {
    private final ClientContext context;

    /** {@link Database#identity} by address. */
    private final Notes identities;

    Owners(ClientContext context, Storage storage) throws IOException {
        this.context = context;
        this.identities = new Notes(storage, "identity");
    }

    /** Asks a database which one it is. That also shows that it answers, and takes the login. */
    void identify(Database database) throws BackendException {
        Optional<String> identity = database.identity();
        if (identity.isPresent()) {
            identities.putAll(Map.of(database.address().toString(), identity.get()));
        }
    }

    boolean has(TargetId target, URI database, String imsi) {
        return context.owner(Subscriber.key(database, imsi))
                .filter(target::equals)
                .isPresent();
    }

    /** Whether another target has this subscriber. */
    boolean isOfOthers(TargetId target, URI database, String imsi) {
        return Stream.concat(Stream.of(database), aliases(database))
                .flatMap(address -> context.owner(Subscriber.key(address, imsi)).stream())
                .anyMatch(owner -> !owner.equals(target));
    }

    /** Whether a site of another target has this database, with or without subscribers. */
    boolean isUsedByOthers(TargetId target, URI database) {
        return Stream.concat(Stream.of(database), aliases(database))
                .flatMap(address -> context.accepted(Core.CONNECTION, address).keySet().stream()
                        .map(name -> new ObjectKey(Core.CONNECTION, address, name)))
                .flatMap(connection -> context.owner(connection).stream())
                .anyMatch(owner -> !owner.equals(target));
    }

    /** How a target has got this subscriber under another address of the same database; empty if none has it there. */
    Optional<Provenance> atAlias(URI database, String imsi) {
        return aliases(database)
                .flatMap(address -> context.ownership(Subscriber.key(address, imsi)).stream())
                .map(Ownership::provenance)
                .findAny();
    }

    /** The other databases in which a target has one of these subscribers. */
    List<URI> otherDatabases(TargetId target, URI database, Collection<String> imsis) {
        return identities.all().keySet().stream()
                .map(URI::create)
                .filter(address ->
                        !address.equals(database) && imsis.stream().anyMatch(imsi -> has(target, address, imsi)))
                .toList();
    }

    /** The same for all addresses of a database. */
    String identity(URI database) {
        return identities.get(database.toString()).orElse(database.toString());
    }

    /** The other addresses of a database. */
    Stream<URI> aliases(URI database) {
        String address = database.toString();
        String identity = identities.get(address).orElse("");
        return identities.all().entrySet().stream()
                .filter(other ->
                        other.getValue().equals(identity) && !other.getKey().equals(address))
                .map(other -> URI.create(other.getKey()));
    }
}
