package dev.trimtab.engine.xpath;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;

/** Collects, while an expression is compiled, what its value depends on. */
final class Reads {
    private final Set<Place> places = new LinkedHashSet<>();
    private final BiConsumer<Place, Reads> conditions;
    private final Set<XSchema> seen = new HashSet<>();
    private boolean orderMatters;

    /** How many conditions lie between the expression and the part that is being compiled. */
    private int depth;

    /** @param conditions adds what the existence of a node without stored data depends on */
    Reads(BiConsumer<Place, Reads> conditions) {
        this.conditions = conditions;
    }

    /** A text comes, goes and changes with its leaf. */
    void add(Place place) {
        seen.add(place.schema());
        Place up = place.schema().isText() ? place.up() : null;
        if (up != null) {
            add(up);
        } else if (!place.isOwnLine() && places.add(place) && place.schema().canBeImplicit()) {
            depth++;
            conditions.accept(place, this);
            depth--;
        }
    }

    /**
     * Whether reads by key are told from reads of whole lists. Not in the conditions of conditions: each lookup makes places of its own,
     * so a condition that looks up its own list would find new ones without end.
     */
    boolean tracksKeys() {
        return depth < 2;
    }

    void addAll(Collection<Place> some) {
        some.forEach(this::add);
    }

    /** The values of the nodes matter, not only whether they exist: of a container, all that is below. */
    void addValues(Collection<Place> some) {
        some.forEach(place -> place.descendants().forEach(this::add));
    }

    /** Only the first of the nodes matters, in the order of the document. */
    void addFirst(Collection<Place> some) {
        orderMatters |= some.stream().anyMatch(Place::isOfSeveral);
    }

    /** An empty one for a part of the expression. */
    Reads fresh() {
        var part = new Reads(conditions);
        part.depth = depth;
        return part;
    }

    void addAll(Reads part) {
        places.addAll(part.places);
        seen.addAll(part.seen);
        orderMatters |= part.orderMatters;
    }

    /** The nodes that steps and values come by, also the context node and those above it. */
    Set<XSchema> seen() {
        return seen;
    }

    void orderMatters() {
        orderMatters = true;
    }

    XPath.Dependencies toDependencies() {
        return new XPath.Dependencies(Collections.unmodifiableSet(places), orderMatters);
    }
}
