package dev.trimtab.feature.sims;

import com.google.common.base.Strings;
import dev.trimtab.contract.sims.MyDeviceDto;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One device, with the little that its owner may know of it.
 *
 * @param configuration the present one, or the one that the undo of an unconfirmed commit would bring back
 */
record OwnedDevice(TargetView view, DataNode configuration, String site, String id) {

    OwnedDevice(TargetView view, String site, String id) {
        this(view, DataNode.root(view, Content.CONFIG), site, id);
    }

    /** The same device in another configuration. */
    OwnedDevice in(DataNode other) {
        return new OwnedDevice(view, other, site, id);
    }

    boolean exists() {
        return device(Content.CONFIG).exists();
    }

    boolean hasService() {
        return status().equals("active");
    }

    /** Its SIM card as the present configuration has it. */
    DataNode presentCard() {
        return DataNode.root(view, Content.CONFIG)
                .entry("site", "site-id", site)
                .entry("sim-card", "sim-id", cardId());
    }

    TargetId target() {
        return view.snapshot().target();
    }

    Path path() {
        return SiteCards.site(site).child(new PathElement("device", Map.of("device-id", id)));
    }

    /** Returns the owner, or an empty text if the device has none or does not exist. */
    String owner() {
        return device(Content.CONFIG).text("owner");
    }

    /** The identifier of its SIM card; empty if it has none. */
    String cardId() {
        return device(Content.CONFIG).text("sim-card");
    }

    /** The status of its card as the API names it. */
    String status() {
        DataNode card = card(Content.CONFIG);
        if (!card.exists()) {
            return "none";
        }
        String status = card.at("status").exists() ? card.text("status") : "active";
        return status.equals("active") && card.text("enable").equals("false") ? "disabled" : status;
    }

    /** Has no texts of the adapter: they name addresses and other objects. */
    MyDeviceDto dto() {
        DataNode config = device(Content.CONFIG);
        DataNode state = device(Content.STATE);
        DataNode readiness = state.at("readiness");
        String connected = state.at("state").text("connected");
        List<String> failed = readiness.entries("check").stream()
                .filter(check -> check.text("result").equals("failed"))
                .map(check -> check.text("name"))
                .sorted()
                .toList();
        String name = config.at("display-name").exists() ? config.text("display-name") : id;
        return new MyDeviceDto(target().value(), site, id, name, status(), failed)
                .withSession(Strings.emptyToNull(card(Content.STATE).text("session")))
                .withConnected(connected.isEmpty() ? null : !connected.equals("No"))
                .withReady(readiness.exists() ? Boolean.valueOf(readiness.text("ready")) : null)
                .withBytesToday(usage(state, "today"))
                .withBytesThisMonth(usage(state, "this-month"))
                .withMissedSeconds(usage(site(Content.STATE), "missed"));
    }

    private static @Nullable Long usage(DataNode state, String leaf) {
        return state.at("usage", leaf).exists() ? state.at("usage").number(leaf) : null;
    }

    private DataNode device(Content content) {
        return site(content).entry("device", "device-id", id);
    }

    DataNode card(Content content) {
        return site(content).entry("sim-card", "sim-id", cardId());
    }

    private DataNode site(Content content) {
        return (content == Content.CONFIG ? configuration : DataNode.root(view, content))
                .entry("site", "site-id", site);
    }
}
