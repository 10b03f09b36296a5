package dev.trimtab.core.log.archive;

import dev.trimtab.engine.json.DeviceAttributes;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of a device's whole configuration, with its difference to the version before. {@link DeviceArchive#configuration} reads the values.
 *
 * @param index its place in the archive; a restore may give the same index again
 * @param time when the device was found to have it
 * @param previous the time of the version before; null for a {@link Kind#FIRST} one
 * @param transaction the newest transaction of the server at that time
 * @param revision of the target, which the device had confirmed
 * @param isObserved whether the target was only observed, so that a transaction has imported the same edits
 * @param ownEdits the part of the difference that the server has made
 * @param deviceEdits the rest of the difference
 * @param authors those whom the device has named for {@code deviceEdits}
 * @param isDoubted whether it has lost most of the device, and nobody has accepted it
 * @param login the account that has read the device; empty if that is unknown
 * @param announced when the device announced edits since the version before
 */
public record DeviceVersion(
        long index,
        TargetId target,
        Instant time,
        Kind kind,
        @Nullable Instant previous,
        long transaction,
        ModelId model,
        Revision revision,
        boolean isObserved,
        List<Edit> ownEdits,
        List<Edit> deviceEdits,
        List<Author> authors,
        boolean hasOtherAuthors,
        boolean isDoubted,
        String login,
        List<Instant> announced) {
    public DeviceVersion {
        ownEdits = List.copyOf(ownEdits);
        deviceEdits = List.copyOf(deviceEdits);
        authors = List.copyOf(authors);
        announced = List.copyOf(announced);
    }

    public enum Kind {
        /** The first one of its target, or the first with another model. It has no edits. */
        FIRST,
        CHANGED
    }

    /** A user of the device, as untrusted text. The source address is empty if the device names none. */
    public record Author(String user, String source) {}

    /** A node of the device whose value a version does not have. The rule is the code of the reason. */
    public record Skipped(Path path, String rule) {
        /** The version has the form in which the device stores the value. That form cannot be written back. */
        public static final String HASHED = "hashed";

        public static final String WRITE_ONLY = "write-only";

        /** The node does not fit the model that the version is read with. */
        public static final String OTHER_MODEL = "other-model";

        /** The value changes by itself. The version has it, but it is not compared, and is restored only if a user names it. */
        public static final String RESTLESS = "restless";

        public static final String RESTLESS_REASON = "it changes by itself";

        public boolean isHashed() {
            return rule.equals(HASHED);
        }

        public boolean isRestless() {
            return rule.equals(RESTLESS);
        }

        /** Returns the reason for people. It has no value, since that may be a secret. */
        public String reason() {
            return switch (rule) {
                case HASHED -> "the device shows only a hash";
                case WRITE_ONLY -> "write-only secrets are not archived";
                case OTHER_MODEL -> "it does not fit the target's present model";
                case RESTLESS -> RESTLESS_REASON;
                case "secret-key" -> "its key has a secret, and is not marked; see 'trimtab models secrets'";
                case "masked" -> "the device shows a mask";
                case "unknown-element" -> "the model does not have it";
                case DeviceAttributes.RULE -> "it is deactivated, or has another attribute";
                default -> "its value does not fit the model";
            };
        }

        /** Whether nothing is known at a node. An entry whose key does not fit may be any entry of its list. */
        public boolean covers(SchemaNode root, Path node) {
            Path place = place(root);
            return !isHashed()
                    && Stream.iterate(node, at -> !at.isRoot(), Path::parent)
                            .anyMatch(at -> at.equals(place)
                                    || at.parent()
                                            .child(at.elements().getLast().name())
                                            .equals(place));
        }

        /** The node, or the list if the node is a key. */
        public Path place(SchemaNode root) {
            return root.descendant(path).filter(SchemaNode::isKey).isPresent() ? path.parent() : path;
        }
    }

    /** The values of a version as RFC 7951 JSON, and what was left out of them. */
    public record Configuration(String json, List<Skipped> skipped) {
        public Configuration {
            skipped = List.copyOf(skipped);
        }
    }

    /** What a read of a device has found. The other members mean the same as those of a version. */
    public record Content(
            Configuration configuration,
            @Nullable Instant previous,
            ModelId model,
            Revision revision,
            boolean isObserved,
            List<Edit> ownEdits,
            List<Edit> deviceEdits,
            List<Author> authors,
            boolean hasOtherAuthors,
            boolean isDoubted,
            String login,
            List<Instant> announced) {}

    /** Returns this version with other edits, such as those that a reader may see. */
    public DeviceVersion withEdits(List<Edit> own, List<Edit> atDevice) {
        return new DeviceVersion(
                index,
                target,
                time,
                kind,
                previous,
                transaction,
                model,
                revision,
                isObserved,
                own,
                atDevice,
                atDevice.isEmpty() ? List.of() : authors,
                hasOtherAuthors && !atDevice.isEmpty(),
                isDoubted,
                login,
                announced);
    }
}
