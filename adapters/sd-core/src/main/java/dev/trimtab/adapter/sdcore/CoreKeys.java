package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.net.URI;
import java.util.Map;

/** Does all the client's work with SIM keys. Thread-safe; calls block. */
final class CoreKeys {

    private final ClientContext context;
    private final KeysAtCores known;
    private final KeyWriter writer;
    private final KeyRemarks remarks;

    CoreKeys(JsonHttp http, Listings listings, ClientContext context) {
        var api = new SubscriberApi(http);
        var records = new KeyRecords(context.storage());
        this.context = context;
        this.known = new KeysAtCores(api, records, listings);
        this.writer = new KeyWriter(api, records, known, listings, context);
        this.remarks = new KeyRemarks(known, listings);
    }

    KeysAtCores known() {
        return known;
    }

    KeyWriter writer() {
        return writer;
    }

    KeyRemarks remarks() {
        return remarks;
    }

    /** Adds to a core's report which subscribers have configured keys, and whether the core has others for them. */
    void annotate(URI core, ObjectNode report) {
        Map<String, JsonNode> accepted = context.accepted(Kinds.SIM_KEYS, core);
        report.forEachEntry((imsi, subscriber) -> {
            boolean isClaimed =
                    context.owner(new ObjectKey(Kinds.SIM_KEYS, core, imsi)).isPresent();
            if (isClaimed || known.wasRemoved(core, imsi)) {
                ((ObjectNode) subscriber).put(Subscribers.CONFIGURED, isClaimed);
            }
        });
        accepted.forEach((imsi, body) -> {
            if (remarks.differs(core, imsi, body)) {
                Subscribers.entry(report, imsi).put(Subscribers.OTHER_KEYS, true);
            }
        });
    }
}
