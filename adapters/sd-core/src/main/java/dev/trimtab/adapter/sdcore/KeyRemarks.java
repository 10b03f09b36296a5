package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which devices cannot attach for want of the right keys, by what the adapter saw last. Calls no core. */
final class KeyRemarks {

    static final String OTHER_KEYS =
            "The core has other keys for this IMSI, which Trimtab did not put there and does not change."
                    + " Delete the subscriber at the core, or remove the keys here.";
    static final String NO_KEYS =
            "Neither its SIM card nor the core has keys, so it cannot attach. Add the keys to the card.";

    private final KeysAtCores known;
    private final Listings listings;

    KeyRemarks(KeysAtCores known, Listings listings) {
        this.known = known;
        this.listings = listings;
    }

    /** The members of groups whose keys are not among the objects. */
    static Set<String> withoutKeys(List<WantedObject> objects) {
        Set<String> members = new HashSet<>();
        ofKind(objects, Kinds.DEVICE_GROUP).forEach(group -> members.addAll(Bodies.imsis(group.body())));
        ofKind(objects, Kinds.SIM_KEYS)
                .forEach(keys -> members.remove(keys.key().name()));
        return members;
    }

    private static Stream<WantedObject> ofKind(List<WantedObject> objects, ObjectKind kind) {
        return objects.stream().filter(object -> object.key().kind().equals(kind));
    }

    private List<WantedObject> differing(URI core, List<WantedObject> objects) {
        return ofKind(objects, Kinds.SIM_KEYS)
                .filter(keys -> differs(core, keys.key().name(), keys.body()))
                .toList();
    }

    boolean differs(URI core, String imsi, JsonNode body) {
        return known.fingerprint(core, imsi)
                .filter(held -> !held.equals(body.path(SimKeys.MEMBER).asText()))
                .isPresent();
    }

    /** Why the core is not in sync although it has all that the adapter may write. */
    Optional<String> notReady(URI core, List<WantedObject> wanted) {
        List<WantedObject> differing = differing(core, wanted);
        return differing.stream()
                .findFirst()
                .map(first -> "the core has other keys, which Trimtab did not put there, for " + first.origin()
                        + (differing.size() > 1 ? " and " + (differing.size() - 1) + " more" : "")
                        + ". Delete the subscriber at the core, or remove the keys from the card");
    }

    List<Remark> remarks(URI core, List<WantedObject> accepted, ConfigNode configuration) {
        List<Remark> remarks = new ArrayList<>();
        differing(core, accepted)
                .forEach(keys -> remarks.add(new Remark(
                        keys.origin().child("keys"), Remark.Status.DIFFERS, OTHER_KEYS, "the keys at the core")));
        Set<String> keyless = withoutKeys(accepted);
        keyless.removeAll(listings.last(core).map(Listings.Listing::all).orElse(Set.copyOf(keyless)));
        if (keyless.isEmpty()) {
            return remarks;
        }
        Set<Path> sites = ofKind(accepted, Kinds.DEVICE_GROUP)
                .map(group -> group.origin().parent())
                .collect(Collectors.toSet());
        for (ConfigNode site : configuration.list("onf-site:site", "site-id")) {
            if (sites.contains(site.path())) {
                Map<String, String> imsis = Origins.imsis(site);
                site.list("device", "device-id").stream()
                        .filter(device -> keyless.contains(imsis.getOrDefault(device.key("device-id"), "")))
                        .forEach(device -> remarks.add(new Remark(device.path(), Remark.Status.NOT_SENT, NO_KEYS)));
            }
        }
        return remarks;
    }
}
