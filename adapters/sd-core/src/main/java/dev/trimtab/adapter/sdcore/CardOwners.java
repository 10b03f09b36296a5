package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a subscriber's keys and its group with one target. Otherwise whoever gives the keys could put a phone into the slice of another
 * enterprise, and whoever has the group could give service to a card that its owner has suspended.
 */
final class CardOwners {

    private CardOwners() {}

    static void settle(Combination all) {
        all.objects(Kinds.SIM_KEYS).forEach((core, keys) -> ofKeys(all, core, keys));
        all.objects(Kinds.DEVICE_GROUP).forEach((core, groups) -> ofMembers(all, core, groups));
    }

    private static void ofKeys(Combination all, URI core, List<WantedObject> keys) {
        Set<String> theirs = all.sentByOtherTargets(Kinds.DEVICE_GROUP, core).stream()
                .flatMap(group -> Bodies.imsis(group).stream())
                .collect(Collectors.toSet());
        keys.stream()
                .filter(card -> theirs.contains(card.key().name()))
                .filter(card -> all.accepted(card.key()).isEmpty())
                .findFirst()
                .ifPresent(card -> refuse(
                        all,
                        card,
                        card.key().name(),
                        "is in a group of another target at the core, so only that target may give its keys"));
    }

    private static void ofMembers(Combination all, URI core, List<WantedObject> groups) {
        for (WantedObject group : groups) {
            JsonNode before = all.accepted(group.key()).orElse(MissingNode.getInstance());
            if (before.path("imsis").equals(group.body().path("imsis"))) {
                continue;
            }
            Set<String> gained = Bodies.imsis(group.body());
            gained.removeAll(Bodies.imsis(before));
            gained.stream()
                    .filter(imsi -> all.isOfOtherTarget(new ObjectKey(Kinds.SIM_KEYS, core, imsi)))
                    .findFirst()
                    .ifPresent(imsi -> refuse(
                            all,
                            group,
                            imsi,
                            "has its keys at the core from another target, so only that target may give it service"));
        }
    }

    private static void refuse(Combination all, WantedObject object, String imsi, String reason) {
        all.refuse(object.system(), new UntranslatableException(object.origin(), "IMSI " + imsi + " " + reason));
    }
}
