package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says whose each subscriber of a core is. At a core that several enterprises share, an unknown subscriber is the operator's, and no enterprise's. */
final class Enterprises {
    private static final Logger log = LoggerFactory.getLogger(Enterprises.class);

    /** The member of a report that names the last target that has had the subscriber. */
    private static final String LAST = "enterprise";

    /** The member that marks a subscriber whom the core has known while it was shared. It outlasts the other enterprises. */
    private static final String SHARED = "shared";

    private Enterprises() {}

    /** Carries what is known of a subscriber over to the next report. */
    static void keep(JsonNode before, ObjectNode now) {
        Stream.of(LAST, SHARED).filter(before::has).forEach(member -> now.set(member, before.path(member)));
    }

    static void annotate(ClientContext context, URI core, ObjectNode report) {
        Set<TargetId> targets = new HashSet<>();
        Map<String, TargetId> owners = new HashMap<>();
        for (ObjectKind kind : List.of(Kinds.NETWORK_SLICE, Kinds.DEVICE_GROUP, Kinds.SIM_KEYS)) {
            context.accepted(kind, core)
                    .forEach((name, body) -> context.owner(new ObjectKey(kind, core, name))
                            .ifPresent(target -> {
                                targets.add(target);
                                body.path("imsis").forEach(imsi -> owners.put(imsi.asText(), target));
                                if (kind.equals(Kinds.SIM_KEYS)) {
                                    owners.put(name, target);
                                }
                            }));
        }
        report.forEachEntry((imsi, member) -> {
            var subscriber = (ObjectNode) member;
            TargetId owner = owners.get(imsi);
            if (owner != null) {
                subscriber.put(LAST, owner.value());
            }
            if (targets.size() > 1 && Subscribers.isImsi(imsi) && !subscriber.has(SHARED)) {
                subscriber.put(SHARED, true);
                if (!subscriber.has(LAST)) {
                    log.atInfo()
                            .addKeyValue("core", core)
                            .addKeyValue("imsi", imsi)
                            .log("a shared core has a subscriber of no enterprise");
                }
            }
        });
    }

    /** Whether a subscriber without a device may be listed at an enterprise. */
    static boolean mayBeListed(JsonNode subscriber, TargetId target) {
        return !subscriber.has(SHARED) && (!subscriber.has(LAST) || wasOf(subscriber, target));
    }

    static boolean wasOf(JsonNode subscriber, TargetId target) {
        return subscriber.path(LAST).asText().equals(target.value());
    }
}
