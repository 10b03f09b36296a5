package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a model that ask nothing of a system, each with a sentence as in {@link Remark}. Nodes are named without keys and modules:
 * {@code /site/sim-card/iccid}. Not changed once a translation has handed it out.
 */
public final class Omissions {
    private final Map<String, String> always = new HashMap<>();
    private final Map<String, String> unused = new HashMap<>();
    private final Map<String, Remark> remarks = new ConcurrentHashMap<>();
    private boolean leavesTheRest;

    /** These nodes are never sent. A name without a slash stands for every node of that name. */
    public Omissions always(String reason, String... nodes) {
        List.of(nodes).forEach(node -> always.put(node, reason));
        return this;
    }

    /** These nodes are sent only if something uses them. The reason counts for each one of which the translation read nothing. */
    public Omissions ifUnused(String reason, String... nodes) {
        List.of(nodes).forEach(node -> unused.put(node, reason));
        return this;
    }

    /** The adapter is for one aspect of a model, and other adapters account for the rest: what it does not read gets no remark. */
    public Omissions leavingTheRest() {
        leavesTheRest = true;
        return this;
    }

    boolean leavesTheRest() {
        return leavesTheRest;
    }

    @Nullable String reasonAlways(String node, String name) {
        return always.getOrDefault(node, always.get(name));
    }

    /** One object for all entries of a long list. */
    Remark remarkAlways(String node, String reason) {
        return remarks.computeIfAbsent(node, _ -> new Remark(Path.parse(node), Remark.Status.NOT_NEEDED, reason));
    }

    @Nullable String reasonUnused(String node) {
        return unused.get(node);
    }
}
