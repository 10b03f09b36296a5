package dev.trimtab.claims;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The claims on one revision of a target. Immutable; a change shares what it does not touch, and costs O(log n). */
public final class Claims {
    public static final Claims NONE = new Claims(
            TreePSet.<Claim>empty(),
            TreePSet.<Claim>empty(),
            TreePMap.<RenderInput, Integer>empty(),
            TreePSet.<NodeKey>empty(),
            TreePSet.<NodeKey>empty(),
            TreePSet.<NodeKey>empty());

    private static final RenderInput FIRST = new RenderInput("", TargetId.SYSTEM, "");

    private final TreePSet<Claim> claims;

    /** The claims that own lists. They want no node to exist, so only the methods on lists give them. */
    private final TreePSet<Claim> lists;

    private final TreePMap<RenderInput, Integer> counts;
    private final TreePSet<NodeKey> userOwned;
    private final TreePSet<NodeKey> overridden;
    private final TreePSet<NodeKey> outdated;

    private Claims(
            TreePSet<Claim> claims,
            TreePSet<Claim> lists,
            TreePMap<RenderInput, Integer> counts,
            TreePSet<NodeKey> userOwned,
            TreePSet<NodeKey> overridden,
            TreePSet<NodeKey> outdated) {
        this.claims = claims;
        this.lists = lists;
        this.counts = counts;
        this.userOwned = userOwned;
        this.overridden = overridden;
        this.outdated = outdated;
    }

    public boolean isEmpty() {
        return counts.isEmpty();
    }

    public Set<Claim> all() {
        return claims;
    }

    public boolean has(Claim claim) {
        return (claim.ownsList() ? lists : claims).contains(claim);
    }

    /** The claims that own lists and leaf-lists. */
    public Set<Claim> lists() {
        return lists;
    }

    /** The claims that own one list or leaf-list. */
    public Stream<Claim> owners(NodeKey list) {
        return listsFrom(list).takeWhile(claim -> claim.node().equals(list));
    }

    public boolean ownsList(NodeKey list) {
        return owners(list).findAny().isPresent();
    }

    /** The owned lists at, above and below a canonical path. */
    public Stream<NodeKey> listsAround(Path path) {
        if (lists.isEmpty()) {
            return Stream.empty();
        }
        String text = NodeKey.of(path).toString();
        Stream<NodeKey> above = Stream.iterate(path, at -> !at.isRoot(), Path::parent)
                .map(at -> NodeKey.of(at).list())
                .filter(this::ownsList);
        Stream<NodeKey> below = listsFrom(new NodeKey(text, ""))
                .map(Claim::node)
                .takeWhile(list -> list.parent().startsWith(text))
                .filter(list -> list.parent().length() == text.length()
                        || "/[".indexOf(list.parent().charAt(text.length())) >= 0);
        return Stream.concat(above, below).distinct();
    }

    private Stream<Claim> listsFrom(NodeKey first) {
        return Stream.iterate(lists.ceiling(probe(first, Integer.MAX_VALUE, "")), Objects::nonNull, lists::higher);
    }

    /** How many claims each instance has. */
    public NavigableMap<RenderInput, Integer> instances() {
        return counts;
    }

    /** The claims on a node. The first one decides, and those with another value are overruled. */
    public Stream<Claim> on(NodeKey node) {
        return Stream.iterate(from(node), claim -> claim != null && claim.node().equals(node), claims::higher);
    }

    /** The claim that decides; null if there is none. */
    public @Nullable Claim winner(NodeKey node) {
        Claim first = from(node);
        return first != null && first.node().equals(node) ? first : null;
    }

    /** A claim that adopts a node, even if it is overruled. Such claims sort first among those of one priority and value. */
    public Optional<Claim> adopter(NodeKey node) {
        return Stream.iterate(from(node), claim -> claim != null && claim.node().equals(node), this::nextValue)
                .filter(claim -> claim.by().adopts())
                .findFirst();
    }

    private @Nullable Claim nextValue(Claim claim) {
        return claims.ceiling(probe(claim.node(), claim.by().priority(), claim.value() + '\0'));
    }

    /** A claim on the same node with the same priority and another value. */
    public Optional<Claim> rival(Claim winner) {
        int priority = winner.by().priority();
        return Optional.ofNullable(nextValue(winner))
                .filter(other ->
                        other.node().equals(winner.node()) && other.by().priority() == priority);
    }

    /** The winner of each claimed node at or below a canonical path. Only its last element may lack keys. */
    public Stream<Claim> within(Path path) {
        return within(NodeKey.of(path));
    }

    public Stream<Claim> within(NodeKey top) {
        String text = top.toString();
        String members = top.name() + "[";
        return Stream.<Supplier<Stream<Claim>>>of(
                        () -> Stream.ofNullable(winner(top)),
                        () -> winners(
                                new NodeKey(top.parent(), members),
                                node -> node.parent().equals(top.parent())
                                        && node.name().startsWith(members)),
                        () -> winners(
                                new NodeKey(text, ""), node -> node.parent().equals(text)),
                        () -> below(text + "/"),
                        () -> below(text + "["))
                .flatMap(Supplier::get);
    }

    private Stream<Claim> below(String prefix) {
        return winners(new NodeKey(prefix, ""), node -> node.parent().startsWith(prefix));
    }

    private Stream<Claim> winners(NodeKey first, Predicate<NodeKey> isInRange) {
        return Stream.iterate(
                from(first),
                claim -> claim != null && isInRange.test(claim.node()),
                claim -> from(new NodeKey(claim.node().parent(), claim.node().name() + '\0')));
    }

    private @Nullable Claim from(NodeKey node) {
        return claims.ceiling(probe(node, Integer.MAX_VALUE, ""));
    }

    /** Sorts before every real claim with this priority and value. */
    private static Claim probe(NodeKey node, int priority, String value) {
        return new Claim(node, value, new Claim.Claimant(FIRST, "", "", priority, true));
    }

    /** The claimed nodes that a person has set too. An adopted node stays among them, so that an undo can give it back. */
    public Set<NodeKey> userOwned() {
        return userOwned;
    }

    /** Whether services own a node and no person does, so that it goes with its last claim. */
    public boolean isRenderedOnly(NodeKey node) {
        return winner(node) != null
                && (!userOwned.contains(node) || adopter(node).isPresent());
    }

    /** The claimed nodes that were changed or deleted by hand, and are not restored yet. */
    public Set<NodeKey> overridden() {
        return overridden;
    }

    /** The claimed nodes that nobody has changed, and that differ because an earlier release rendered them otherwise. */
    public Set<NodeKey> outdated() {
        return outdated;
    }

    /** Whether the target has what the deciding claim wants at a claimed node. */
    public boolean isMet(NodeKey node) {
        return !overridden.contains(node) && !outdated.contains(node);
    }

    public Claims with(Claim claim) {
        return has(claim) ? this : changed(claim, set -> set.plus(claim), 1);
    }

    public Claims without(Claim claim) {
        return has(claim) ? changed(claim, set -> set.minus(claim), -1) : this;
    }

    private Claims changed(Claim claim, UnaryOperator<TreePSet<Claim>> change, int more) {
        return new Claims(
                claim.ownsList() ? claims : change.apply(claims),
                claim.ownsList() ? change.apply(lists) : lists,
                counted(claim, more),
                userOwned,
                overridden,
                outdated);
    }

    private TreePMap<RenderInput, Integer> counted(Claim claim, int more) {
        RenderInput instance = claim.by().instance();
        int count = counts.getOrDefault(instance, 0) + more;
        return count == 0 ? counts.minus(instance) : counts.plus(instance, count);
    }

    public Claims withUserOwned(NodeKey node, boolean isUserOwned) {
        return userOwned.contains(node) == isUserOwned
                ? this
                : new Claims(
                        claims,
                        lists,
                        counts,
                        isUserOwned ? userOwned.plus(node) : userOwned.minus(node),
                        overridden,
                        outdated);
    }

    public Claims withOverridden(NodeKey node, boolean isOverridden) {
        return overridden.contains(node) == isOverridden
                ? this
                : new Claims(
                        claims,
                        lists,
                        counts,
                        userOwned,
                        isOverridden ? overridden.plus(node) : overridden.minus(node),
                        outdated);
    }

    public Claims withOutdated(NodeKey node, boolean isOutdated) {
        return outdated.contains(node) == isOutdated
                ? this
                : new Claims(
                        claims,
                        lists,
                        counts,
                        userOwned,
                        overridden,
                        isOutdated ? outdated.plus(node) : outdated.minus(node));
    }
}
