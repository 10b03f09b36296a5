package dev.trimtab.access.audit;

import dev.trimtab.core.port.audit.AuditQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One search in all that can be had: this node's log, its copies of other logs, and the logs of the members that answer. Not thread-safe. */
final class AllLogsSearch {
    /** A page tells of the newest so many. */
    private static final int GAPS_MAX = 100;

    private final Path audit;
    private final String node;
    private final AuditQuery query;
    private final List<AuditGap> gaps = new ArrayList<>();
    private final Set<String> answering = new HashSet<>();
    private final Map<String, NodeLog.Reach> reaches = new HashMap<>();

    /** @param node the name of this one */
    AllLogsSearch(Path audit, String node, AuditQuery query) {
        this.audit = audit;
        this.node = node;
        this.query = query;
    }

    /**
     * The page, with what is missing of the time that the query asks for.
     *
     * @param peers null for a single node
     * @param leaders null if it is not known who has led
     * @param oldest events before this time are deleted for their age, and not missing
     */
    AuditLog.Page page(@Nullable AuditPeers peers, @Nullable Leaders leaders, Instant oldest, Instant now)
            throws IOException {
        NodeLog own = NodeLog.own(audit);
        List<NodeLog> copies = NodeLog.copies(audit);
        AuditLog.Page page = peers == null && copies.isEmpty()
                ? new AuditSearch(query, gapsOf(node)).page(own.files())
                : merged(peers, copies);
        if (leaders != null) {
            gaps.addAll(leaders.gaps(own.id(), answering, reaches, now));
        }
        List<AuditGap> missing = gaps.stream()
                .filter(gap -> gap.concerns(query) && gap.until().isAfter(oldest))
                .distinct()
                .sorted(Comparator.comparing(AuditGap::until).reversed())
                .limit(GAPS_MAX)
                .toList();
        return new AuditLog.Page(page.events(), page.next(), page.unreachable(), missing);
    }

    private AuditLog.Page merged(@Nullable AuditPeers peers, List<NodeLog> copies) throws IOException {
        AuditFilter filter = AuditFilter.of(query);
        List<AuditMerge.Part> parts = new ArrayList<>();
        parts.add(filter.search(audit, gapsOf(node)).of(node));
        if (peers != null) {
            parts.addAll(peers.search(filter));
        }
        parts.stream().filter(AuditMerge.Part::hasAnswered).forEach(part -> answering.add(part.node()));
        answering.remove(node); // single nodes have the same name, and this one's log is known by its id
        for (NodeLog copy : copies) {
            NodeLog.Reach reach = copy.reach();
            reaches.put(copy.id(), reach);
            boolean wasWhole = reach.millis() > 0;
            parts.add(filter.search(copy.folder(), wasWhole ? gapsOf(reach.node()) : (_, _) -> {})
                    .of(reach.node()));
        }
        return AuditMerge.of(query.limit(), parts);
    }

    private BiConsumer<Instant, Instant> gapsOf(String writer) {
        return (since, until) -> gaps.add(new AuditGap(writer, since, until));
    }
}
