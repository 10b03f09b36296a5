package dev.trimtab.adapter.netbox;

import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectChange.Deleted;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what a change deletes in NetBox, and what an undo cannot bring back of it. */
final class Deletions {
    private Deletions() {}

    static List<Deleted> of(List<ObjectChange> changes) {
        return changes.stream()
                .filter(Deleted.class::isInstance)
                .map(Deleted.class::cast)
                .filter(one -> !isOfOthers(Kind.of(one.before().key()), one.ownership()))
                .toList();
    }

    /** A device stands for its ports. */
    static List<DestructiveEffect> effects(List<ObjectChange> changes) {
        List<Deleted> deleted = of(changes);
        Set<ObjectKey> keys = deleted.stream().map(one -> one.before().key()).collect(Collectors.toSet());
        return deleted.stream()
                .filter(one -> !isPortOf(keys, one.before().key()))
                .map(Deletions::effect)
                .toList();
    }

    /** Whether it is a manufacturer, role or VRF that was found without the tag. No import hands those over, and they are never deleted. */
    static boolean isOfOthers(Kind kind, Ownership ownership) {
        return kind.isVocabulary()
                && ownership
                        .original()
                        .filter(found -> !found.path(Fields.TAGGED).asBoolean())
                        .isPresent();
    }

    /** Whether an adopted object is known to have had the tag before. */
    static boolean hadTag(Ownership ownership) {
        return ownership
                .original()
                .filter(found -> found.path(Fields.TAGGED).asBoolean())
                .isPresent();
    }

    private static boolean isPortOf(Set<ObjectKey> devices, ObjectKey key) {
        return Kind.CABLED.contains(Kind.of(key))
                && devices.contains(Kind.DEVICE.key(
                        key.endpoint(), key.name().substring(0, key.name().lastIndexOf(Kind.SEPARATOR))));
    }

    private static DestructiveEffect effect(Deleted deleted) {
        WantedObject object = deleted.before();
        Kind kind = Kind.of(object.key());
        boolean isAdopted = deleted.ownership().provenance() == Provenance.ADOPTED;
        String condition = kind.isShared()
                ? ", unless others use it"
                : kind.mayBeForeign() && isAdopted ? ", if it has the tag" : "";
        String lost = isAdopted
                ? "what the model does not describe, such as " + undescribed(kind)
                : "its ID, its journal, or what people have added to it there";
        return new DestructiveEffect(
                object.system().toString(),
                DestructiveEffect.Kind.DELETE,
                object.origin(),
                "delete " + (isAdopted ? "adopted " : "") + NetBoxBatch.name(object.key())
                        + (kind == Kind.DEVICE ? " with its ports" : "") + " in NetBox" + condition
                        + "; an undo cannot bring back " + lost);
    }

    private static String undescribed(Kind kind) {
        String own = switch (kind) {
            case ADDRESS -> "its DNS name, its use as a primary address, its tenant, ";
            case DEVICE, MACHINE -> "its primary address, platform, tenant, ";
            case PREFIX, BLOCK, VLAN, RACK -> "its role, tenant, ";
            default -> "its ";
        };
        return own + "custom fields, comments, other tags and journal";
    }
}
