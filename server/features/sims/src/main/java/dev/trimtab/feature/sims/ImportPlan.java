package dev.trimtab.feature.sims;

import com.google.common.collect.Sets;
import dev.trimtab.api.table.Faults;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.feature.sims.file.Card;
import dev.trimtab.feature.sims.file.Field;
import dev.trimtab.feature.sims.file.SimFile;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a file makes of the cards of a site. Whatever the file does not say stays as it is. Not thread-safe. */
final class ImportPlan {

    /** What becomes of a card. */
    enum Outcome {
        NEW,
        CHANGED,
        UNCHANGED,

        /** It has secrets that the principal may not compare; nothing else differs. */
        HIDDEN,

        /** It stays as it is, so that an old file does not bring erased keys back. */
        RETIRED
    }

    /**
     * One row of the file.
     *
     * @param card with its identifier, as it is written
     * @param changes the fields of an existing card that get another value
     */
    record Entry(Card card, String id, Outcome outcome, List<Field> changes) {}

    private static final Map<Field, String> DEFAULTS = Map.of(Field.ENABLE, "true", Field.STATUS, "active");

    private final SiteCards site;
    private final ImportOptions options;
    private final UnaryOperator<String> names;
    private final Faults faults;
    private final Set<String> notes;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** The identifiers of the site's cards, and the lines of the file, by IMSI and ICCID. */
    private final Map<String, String> known = new HashMap<>();

    private final Map<String, Integer> lines = new HashMap<>();

    /**
     * Adds to the file's faults and notes.
     *
     * @param names gives the name of a new card that the file does not name, from a text that identifies the card
     */
    ImportPlan(SimFile file, SiteCards site, ImportOptions options, UnaryOperator<String> names) {
        this.names = names;
        this.site = site;
        this.options = options;
        this.faults = file.faults();
        this.notes = file.notes();
        site.cards().forEach((id, card) -> identities(card).forEach(identity -> known.put(identity, id)));
        file.cards().forEach(card -> id(card).ifPresent(id -> add(id, card)));
    }

    /** In the order of the file. */
    Collection<Entry> entries() {
        return entries.values();
    }

    Optional<Entry> entry(String id) {
        return Optional.ofNullable(entries.get(id));
    }

    /** The suspended and disabled cards to which the file gives their service back. */
    List<Entry> resumed() {
        return entries.values().stream()
                .filter(entry -> {
                    Card present = site.cards().get(entry.id());
                    return present != null
                            && entry.outcome() == Outcome.CHANGED
                            && !SiteCards.IN_STOCK.equals(present.get(Field.STATUS))
                            && !hasService(present, present)
                            && hasService(entry.card(), present);
                })
                .toList();
    }

    private static boolean hasService(Card written, Card present) {
        return DEFAULTS.entrySet().stream().allMatch(usual -> {
            String value = (written.has(usual.getKey()) ? written : present).get(usual.getKey());
            return value == null || value.equals(usual.getValue());
        });
    }

    /** The cards that get keys, and have keys that the principal may not compare. */
    List<Entry> withHiddenKeys() {
        return entries.values().stream()
                .filter(entry -> {
                    Card present = site.cards().get(entry.id());
                    return present != null
                            && entry.outcome() != Outcome.RETIRED
                            && entry.card().has(Field.K)
                            && Mask.TEXT.equals(present.get(Field.K));
                })
                .toList();
    }

    /** An IMSI has at most 15 digits, and an ICCID at least 19. */
    private static List<String> identities(Card card) {
        return Stream.of(card.get(Field.IMSI), unfilled(card.get(Field.ICCID)))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable String unfilled(@Nullable String iccid) {
        return iccid != null && iccid.length() == 20 && iccid.endsWith("F") ? iccid.substring(0, 19) : iccid;
    }

    /** That of the site's card with the same IMSI or ICCID, or a new one. Empty after a fault. */
    private Optional<String> id(Card card) {
        List<String> identities = identities(card);
        for (String identity : identities) {
            Integer earlier = lines.putIfAbsent(identity, card.line());
            if (earlier != null) {
                return fault(
                        card,
                        "line " + earlier + " has the same "
                                + (identity.equals(card.get(Field.IMSI)) ? "IMSI" : "ICCID"));
            }
        }
        Set<String> ids = identities.stream()
                .map(known::get)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
        String named = card.get(Field.ID);
        if (named != null && !Set.of(named).containsAll(ids)) {
            return fault(
                    card,
                    "its IMSI or ICCID belongs to another card, "
                            + String.join(" and ", Sets.difference(ids, Set.of(named))));
        }
        if (ids.size() > 1) {
            return fault(card, "its IMSI and its ICCID belong to different cards, " + String.join(" and ", ids));
        }
        if (named != null || !ids.isEmpty()) {
            return Optional.of(named != null ? named : ids.iterator().next());
        }
        if (identities.isEmpty()) {
            return fault(card, "it has neither an IMSI nor an ICCID");
        }
        return Stream.iterate(0, attempt -> attempt + 1)
                .map(attempt -> names.apply(identities + " " + attempt))
                .filter(id -> !site.cards().containsKey(id) && !entries.containsKey(id))
                .findFirst();
    }

    private Optional<String> fault(Card card, String cause) {
        faults.add(card.line(), cause);
        return Optional.empty();
    }

    private void add(String id, Card written) {
        Card present = site.cards().get(id);
        Entry entry;
        if (present != null && SiteCards.RETIRED.equals(present.get(Field.STATUS))) {
            entry = new Entry(written, id, Outcome.RETIRED, List.of());
        } else {
            Card card = completed(id, written, present);
            entry = present == null ? new Entry(card, id, Outcome.NEW, List.of()) : compared(id, card, present);
        }
        Entry earlier = entries.putIfAbsent(id, entry);
        if (earlier != null) {
            faults.add(written.line(), "line " + earlier.card().line() + " is about the same card");
        }
    }

    private Card completed(String id, Card written, @Nullable Card present) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        values.putAll(written.values());
        values.put(Field.ID, id);
        String status = present == null ? SiteCards.IN_STOCK : present.get(Field.STATUS);
        if (options.status() != null
                && (SiteCards.IN_STOCK.equals(status) || options.status().equals(status))) {
            values.putIfAbsent(Field.STATUS, options.status());
        }
        boolean hasCode = written.has(Field.OPC) || written.has(Field.OP);
        if (written.has(Field.K) && !hasCode && options.op() != null) {
            values.put(Field.OP, options.op());
        } else if (hasCode && options.op() != null) {
            notes.add("The given OP is not used for cards that have an OP or OPc in the file.");
        } else if (written.has(Field.K) != hasCode) {
            faults.add(
                    written.line(),
                    hasCode
                            ? "it has an OP or OPc, and no K"
                            : "the SIM card has a key K, but neither OPc nor OP. Give the OP of the batch");
        }
        if (present != null) {
            keepSpelling(values, present, written);
        }
        return new Card(written.line(), values);
    }

    /** Another letter case is no change, nor is a default that is spelled out. Another IMSI or ICCID is another card, unless the file names the card. */
    private void keepSpelling(Map<Field, String> values, Card present, Card written) {
        DEFAULTS.forEach((field, value) -> {
            if (!present.has(field)) {
                values.remove(field, value);
            }
        });
        present.values()
                .forEach((field, old) -> values.computeIfPresent(field, (_, now) -> {
                    boolean isText = field == Field.NAME || field == Field.DESCRIPTION;
                    if (!isText && now.equalsIgnoreCase(field == Field.ICCID ? unfilled(old) : old)) {
                        return old;
                    }
                    if ((field == Field.IMSI || field == Field.ICCID) && !written.has(Field.ID)) {
                        faults.add(
                                written.line(),
                                "card " + present.get(Field.ID) + " has another " + field.title()
                                        + "; change or delete that card first");
                    }
                    return now;
                }));
    }

    private static Entry compared(String id, Card card, Card present) {
        List<Field> differing = card.values().keySet().stream()
                .filter(field -> !Objects.equals(card.get(field), present.get(field)))
                .toList();
        List<Field> changes = differing.stream()
                .filter(field -> !Mask.TEXT.equals(present.get(field)))
                .toList();
        Outcome unseen = differing.isEmpty() ? Outcome.UNCHANGED : Outcome.HIDDEN;
        return new Entry(card, id, changes.isEmpty() ? unseen : Outcome.CHANGED, changes);
    }
}
