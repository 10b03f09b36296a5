package dev.trimtab.core.log.encryption;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which key of a key file wraps a {@link Keyring}, and which ones never may again. The order in the file only proposes a key.
 *
 * @param id of the key that wraps; the file has it
 * @param since when it was first used
 * @param replaced ids of the keys that only decrypt, the newest first
 */
record Wrapping(KeyWrapper file, String id, Instant since, List<String> replaced) {
    /** So many fit into a keyring beside its data keys. */
    static final int REPLACED_MAX = 300;

    /** Adds keys to the replaced ones, except the one that wraps. */
    Wrapping replacing(Stream<String> ids) {
        Stream<String> all = Stream.concat(ids.filter(one -> !replaced.contains(one)), replaced.stream());
        return new Wrapping(
                file,
                id,
                since,
                all.filter(one -> !one.equals(id))
                        .distinct()
                        .limit(REPLACED_MAX)
                        .toList());
    }

    /** The same with a file that has the wrapping key. The keys behind that one are older, so they are replaced. */
    Wrapping in(KeyWrapper changed) {
        return new Wrapping(changed, id, since, replaced)
                .replacing(changed.ids().stream().dropWhile(one -> !one.equals(id)));
    }

    /** The first key of the file, unless it is replaced. */
    Optional<String> offered() {
        return Optional.of(file.id()).filter(first -> !replaced.contains(first));
    }

    /** The offered key wraps. */
    Wrapping switched(Instant now) {
        return offered()
                .filter(first -> !first.equals(id))
                .map(first -> new Wrapping(file, first, now, replaced).in(file))
                .orElse(this);
    }

    /** Takes the key of the leader's keyring, unless this node knows that it is replaced. */
    Wrapping following(Wrapping leader) {
        boolean stays = replaced.contains(leader.id) || (id.equals(leader.id) && since.isBefore(leader.since));
        return stays
                ? replacing(leader.replaced.stream())
                : leader.replacing(Stream.concat(Stream.of(id), replaced.stream()));
    }

    KeyWrapper wrapper() {
        return file.wrappingWith(id);
    }
}
