package dev.trimtab.core.log;

import dev.trimtab.model.Revision;
import java.util.UUID;

/**
 * The state of one target that an append was built on.
 *
 * <p>The revision alone does not name it. Two appends may both want to make revision 7: one of them is refused, and what was built on
 * the refused one must not be committed on top of the other.
 *
 * @param madeBy {@link Append#id} of the append that made the revision; {@link #UNKNOWN} for revision 0, and for entries of the log
 *     that were written before appends had an id
 */
public record Base(Revision revision, UUID madeBy) {
    public static final UUID UNKNOWN = new UUID(0, 0);
    /** Of a target that was never changed. */
    public static final Base NONE = new Base(Revision.NONE, UNKNOWN);
}
