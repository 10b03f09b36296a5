package dev.trimtab.adapter.open5gs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The sessions and the total rate of a subscriber before the adapter changed them. Each write makes them anew from these, so the same
 * configuration always gives the same document. Source: ADR 139.
 */
final class Baseline {
    /** The first session is the default of a phone that names no DNN, so new ones for voice come last. */
    private static final Set<String> NEVER_DEFAULT = Set.of("ims", "sos");

    private List<SessionEntry> entries;
    private BsonDocument ambr;

    /** A document without a default slice is for 4G only, and stays so. */
    private boolean lacksDefault;
    /** The key of the session that was first. Its slice need not be a default one while it stays first. */
    private String leading;

    /** For each session that was moved, renamed or added, the key of the entry that it is made from; empty for none. */
    private final Map<String, String> origins = new TreeMap<>();

    /** The fixed addresses in the field of older versions that the configuration has had. */
    private final Set<String> imported;

    /** Reads what {@link #stored} has made, or an empty document. */
    Baseline(BsonDocument stored) {
        entries = SessionEntry.of(stored);
        ambr = Fields.document(stored, "ambr");
        lacksDefault = BsonBoolean.TRUE.equals(stored.get("lacks_default"));
        leading = Fields.text(stored, "leading");
        imported = new TreeSet<>(Fields.texts(stored, "imported"));
        Fields.array(stored, "origins")
                .forEach(pair ->
                        origins.put(Fields.text(pair.asDocument(), "of"), Fields.text(pair.asDocument(), "is")));
    }

    BsonDocument stored() {
        var pairs = new BsonArray();
        origins.forEach((key, origin) ->
                pairs.add(new BsonDocument("of", new BsonString(key)).append("is", new BsonString(origin))));
        return new BsonDocument(
                        "slice",
                        new BsonArray(entries.stream().map(SessionEntry::alone).toList()))
                .append("ambr", ambr)
                .append("lacks_default", BsonBoolean.valueOf(lacksDefault))
                .append("leading", new BsonString(leading))
                .append("origins", pairs)
                .append("imported", Fields.texts(List.copyOf(imported)));
    }

    /** Starts again from a document that others have written. The sessions that it lacks keep their places, since they may come back. */
    void take(BsonDocument document) {
        List<SessionEntry> present = SessionEntry.of(document);
        List<SessionEntry> all = new ArrayList<>(present);
        Set<String> absent = new HashSet<>();
        int place = 0;
        for (SessionEntry old : entries) {
            Optional<SessionEntry> successor =
                    first(present, one -> origin(one.key()).key().equals(old.key()));
            if (successor.isPresent()) {
                place = all.indexOf(successor.get()) + 1;
            } else {
                all.add(
                        place++,
                        new SessionEntry(
                                first(present, one -> one.sliceId() == old.sliceId())
                                        .orElse(old)
                                        .slice(),
                                old.session()));
                absent.add(old.key());
            }
        }
        origins.values().retainAll(absent);
        entries = all;
        leading = present.isEmpty() ? "" : present.getFirst().key();
        lacksDefault =
                !present.isEmpty() && present.stream().map(SessionEntry::slice).noneMatch(Baseline::isDefault);
        ambr = Fields.document(document, "ambr");
    }

    void noteImported(String oldAddress) {
        imported.add(oldAddress);
    }

    /**
     * The fields {@code ambr} and {@code slice} of a subscriber's document.
     *
     * @param present the sessions that it has now
     */
    BsonDocument render(Subscriber wanted, List<Session> present) {
        findOrigins(wanted.sessions(), present);
        var fields = new BsonDocument("ambr", ambr.clone());
        Limit total = wanted.total()
                .choose(wanted.total(), Limit.highest(Stream.of(Rates.read(fields, "ambr"), wanted.highestRate())));
        Rates.write(fields, "ambr", total);
        List<Session> sessions = wanted.sessions().stream()
                .sorted(Comparator.comparingInt(this::rank))
                .toList();
        List<BsonDocument> slices = new ArrayList<>();
        for (List<Session> ofSlice : Session.arranged(sessions)) {
            var edited = new BsonArray();
            for (Session session : ofSlice) {
                SessionEntry entry = source(session, sessions);
                Limit own = Rates.read(entry.session(), "ambr");
                // Without a configured total, a rate above the document's total is as good as that total.
                Limit rate =
                        wanted.total().choose(session.rate(), session.rate().changed(own.atMost(total), own));
                edited.add(entry.edited(session.with(rate), imported));
            }
            slices.add(slice(ofSlice.getFirst()).append("session", edited));
        }
        // The UDR aborts for a subscriber without a default slice. In 5G, the default DNN is the first of such a slice.
        if (!lacksDefault
                && !slices.isEmpty()
                && (slices.stream().noneMatch(Baseline::isDefault)
                        || !SessionEntry.key(Subscriber.inOrder(sessions).getFirst())
                                .equals(leading))) {
            slices.getFirst().put("default_indicator", BsonBoolean.TRUE);
        }
        return fields.append("slice", new BsonArray(slices));
    }

    /** A new session continues one with its DNN, or else one that leaves in the same change. */
    private void findOrigins(List<Session> wanted, List<Session> present) {
        List<Session> leaving = new ArrayList<>(present);
        leaving.removeIf(one -> one.in(wanted).isPresent()
                || wanted.stream().anyMatch(other -> origin(other).equals(origin(one))));
        for (Session session : unknown(wanted)) {
            Predicate<SessionEntry> hasDnn = entry -> entry.dnn().equals(session.dnn());
            Optional<Session> moved = first(leaving, one -> one.dnn().equals(session.dnn()));
            moved.ifPresent(leaving::remove);
            moved.map(this::origin)
                    .or(() -> first(
                            entries,
                            hasDnn.and(
                                    entry -> wanted.stream().map(this::origin).noneMatch(entry::equals))))
                    .or(() -> first(origins.keySet(), key -> key.endsWith("/" + session.dnn()))
                            .map(this::origin))
                    .or(() -> first(entries, hasDnn))
                    .ifPresent(entry -> origins.put(SessionEntry.key(session), entry.key()));
        }
        for (Session session : unknown(wanted)) {
            Optional<Session> renamed = first(leaving, one -> one.slice() == session.slice())
                    .or(() -> leaving.stream().findFirst());
            renamed.ifPresent(leaving::remove);
            origins.put(
                    SessionEntry.key(session),
                    renamed.map(one -> origin(one).key()).orElse(""));
        }
    }

    private List<Session> unknown(List<Session> sessions) {
        return sessions.stream()
                .filter(one -> !origins.containsKey(SessionEntry.key(one))
                        && origin(one).equals(SessionEntry.EMPTY))
                .toList();
    }

    private SessionEntry origin(Session session) {
        return origin(SessionEntry.key(session));
    }

    private SessionEntry origin(String key) {
        return first(entries, entry -> entry.key().equals(origins.getOrDefault(key, key)))
                .orElse(SessionEntry.EMPTY);
    }

    /** Of several sessions with one origin, all but one get a copy. */
    private SessionEntry source(Session session, List<Session> all) {
        SessionEntry origin = origin(session);
        Optional<Session> heir = first(all, one -> SessionEntry.key(one).equals(origin.key()))
                .or(() -> first(all, one -> origin(one).equals(origin)));
        return heir.equals(Optional.of(session)) ? origin : origin.copy();
    }

    private int rank(Session session) {
        int index = entries.indexOf(origin(session));
        return index >= 0 ? index : entries.size() + (NEVER_DEFAULT.contains(session.dnn()) ? 1 : 0);
    }

    private BsonDocument slice(Session session) {
        return first(entries, entry -> entry.sliceId() == session.slice())
                .orElseGet(() -> origin(session))
                .sliceOf(session);
    }

    static boolean isDefault(BsonDocument slice) {
        return BsonBoolean.TRUE.equals(slice.get("default_indicator"));
    }

    private static <T> Optional<T> first(Collection<T> all, Predicate<T> test) {
        return all.stream().filter(test).findFirst();
    }
}
