package dev.trimtab.claims;

import java.util.Comparator;

/**
 * An input of the renderer wants a node to exist. Of the claims on one node, the one that decides sorts first.
 *
 * @param value of a leaf, in canonical text, and perhaps secret; the sort key of a member of an ordered list; otherwise empty
 * @param rank of a member of an ordered list that a loop over an ordered list makes: it sorts the members of one claimant. Claims with other
 *     ranks still agree. Otherwise empty, or see {@link #ofList}
 */
public record Claim(NodeKey node, String value, String rank, Claimant by) implements Comparable<Claim> {
    private static final Comparator<Claim> ON_ONE_NODE = Comparator.comparingLong(
                    (Claim claim) -> -(long) claim.by.priority)
            .thenComparing(Claim::value)
            .thenComparing(claim -> !claim.by.adopts)
            .thenComparing(claim -> claim.by.instance)
            .thenComparing(claim -> claim.by.rule)
            .thenComparing(claim -> claim.by.item)
            .thenComparing(Claim::rank);

    private static final String WHOLE_LIST = "*";
    private static final String LEFTOVER = " (of an earlier release)";

    /** Wants a list or leaf-list to have no members but those that the same instance claims. */
    public static Claim ofList(NodeKey list, Claimant by) {
        return new Claim(list, "", WHOLE_LIST, by);
    }

    public boolean ownsList() {
        return rank.equals(WHOLE_LIST);
    }

    /** The same claim on a node that only an earlier release rendered. It keeps the node its instance's until a redeploy. */
    public Claim asLeftover() {
        return new Claim(
                node, value, rank, new Claimant(by.instance, by.rule + LEFTOVER, by.item, by.priority, by.adopts));
    }

    public boolean isLeftover() {
        return by.rule.endsWith(LEFTOVER);
    }

    public Claim(NodeKey node, String value, Claimant by) {
        this(node, value, "", by);
    }

    /**
     * One run of a template's rule.
     *
     * @param item the entry of the instance that the rule ran for, as a relative path; empty for the instance itself
     * @param adopts whether it takes over an equal value that a person has set
     */
    public record Claimant(RenderInput instance, String rule, String item, int priority, boolean adopts) {}

    @Override
    public int compareTo(Claim other) {
        int order = node.compareTo(other.node);
        return order != 0 ? order : ON_ONE_NODE.compare(this, other);
    }

    @Override
    public String toString() {
        return node + " by " + by;
    }
}
