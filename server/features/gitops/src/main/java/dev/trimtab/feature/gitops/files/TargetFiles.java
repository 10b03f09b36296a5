package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.Sets;
import dev.trimtab.documents.DocumentException;
import dev.trimtab.documents.DocumentReader;
import dev.trimtab.documents.Node;
import dev.trimtab.documents.edit.InvalidYamlException;
import dev.trimtab.documents.edit.YamlEditor;
import dev.trimtab.documents.edit.YamlText;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of one target in a folder or a commit. They are read when they are asked for. */
public final class TargetFiles {
    private final TargetId target;
    private final SchemaNode root;
    private final TargetFolder folder;
    private final Map<String, FileText> files;
    private final SealingKeys keys;
    private final Map<String, SchemaNode> lists = new HashMap<>();

    /** The lists whose files count as a part of {@value Layout#REST}, by their folders. */
    private final Map<String, SchemaNode> formerLists = new HashMap<>();

    private @Nullable Map<String, FileException.Fault> namesakes;
    private @Nullable ReferenceCounts referenceCounts;

    public TargetFiles(TargetId target, SchemaNode root, TargetFolder folder, SealingKeys keys) {
        this.target = target;
        this.root = root;
        this.folder = folder;
        this.files = folder.files();
        this.keys = keys;
        Layout.lists(root).forEach(list -> lists.put(Layout.folder(list), list));
        Layout.formerLists(root).forEach(list -> formerLists.put(Layout.folder(list), list));
        lists.putAll(formerLists);
    }

    /** What may be configuration and is not read. While there is any, a missing file is no evidence that its entry is gone. */
    public List<FileException.Fault> unread() {
        return Stream.concat(folder.links(lists.keySet()).stream(), folder.misnamed(lists.keySet()).stream())
                .map(this::masked)
                .toList();
    }

    /**
     * The files that say that they come from a partial export. What they lack is no evidence of a deletion.
     *
     * @param base files that were applied, and need not be read again; null for none
     */
    public List<FileException.Fault> partial(@Nullable TargetFiles base) {
        return (base == null ? new TreeSet<>(names()) : differingFrom(base))
                .stream()
                        .filter(this::isPartial)
                        .map(name -> masked(new FileException.Fault(
                                target + "/" + name,
                                1,
                                "it comes from a partial export, so applying it would delete what its author may not"
                                        + " read. Export the target with an account that may read everything")))
                        .toList();
    }

    /** Whether a file has the {@link PartialMark}. False if it is no text, which is a fault of its own. */
    public boolean isPartial(String name) {
        try {
            return PartialMark.isIn(text(files.get(name)));
        } catch (DocumentException _) {
            return false;
        }
    }

    /** For whoever reads: throws a {@link FileException} with what is {@link #unread}. */
    public void requireComplete() {
        requireNone(unread());
    }

    /** For whoever writes: throws a {@link FileException} with the links and submodules that are in the way. */
    public void requireNoLinks() {
        requireNone(folder.links(lists.keySet()).stream().map(this::masked).toList());
    }

    private static void requireNone(List<FileException.Fault> faults) {
        if (!faults.isEmpty()) {
            throw new FileException(faults);
        }
    }

    /** Whether the files are known to configure nothing. */
    public boolean isEmpty() {
        if (!Set.of(Layout.REST).containsAll(names())) {
            return false;
        }
        ParsedFile rest = readIfValid(Layout.REST);
        return rest != null && rest.content().isEmpty();
    }

    public Set<String> names() {
        Set<String> former = former();
        return former.isEmpty()
                ? files.keySet()
                : Sets.union(Sets.difference(files.keySet(), former), Set.of(Layout.REST));
    }

    /** The files that are named after a secret. They are read with {@value Layout#REST}, and whoever writes that deletes them. */
    public Set<String> former() {
        return formerLists.isEmpty()
                ? Set.of()
                : new TreeSet<>(Sets.filter(files.keySet(), name -> formerLists.containsKey(folderOf(name))));
    }

    private static String folderOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** Whether a file itself has a marked secret as plain text. False if it cannot be read. */
    public boolean hasPlainSecrets(String name) {
        SchemaNode schema = name.equals(Layout.REST) ? root : lists.get(folderOf(name));
        try {
            return schema != null
                    && (schema.hasMarks() || HeldSecrets.mayBeIn(schema, text(files.get(name))))
                    && parse(name, schema, text(files.get(name))).hasPlainSecrets();
        } catch (DocumentException | FileException _) {
            return false;
        }
    }

    public Path masked(Path path) {
        return SecretKeys.masked(root, path);
    }

    /** The server opens sealed keys for anybody's plan, so no fault repeats one. */
    FileException.Fault masked(FileException.Fault fault) {
        String file = fault.file();
        String reason = SecretKeys.masked(root, fault.reason());
        for (String former : formerLists.keySet()) {
            String name = "(?<=" + Pattern.quote(target + "/" + former) + ")[^ ]+";
            file = file.replaceAll(name, Mask.TEXT);
            reason = reason.replaceAll(name, Mask.TEXT);
        }
        return new FileException.Fault(file, fault.line(), reason);
    }

    /** The names of the files that are not the same in both; all, if one that they may refer to is not. */
    public Set<String> differingFrom(TargetFiles other) {
        Set<String> names = new TreeSet<>(names());
        names.addAll(other.names());
        if (folder.hasSameReferable(other.folder)) {
            names.removeIf(name -> Objects.equals(id(name), other.id(name)));
        }
        return names;
    }

    /** Equal for equal texts; null if there is no such file. */
    public @Nullable String id(String name) {
        FileText file = files.get(name);
        return file == null ? null : file.id();
    }

    /**
     * One file; null if there is none. {@value Layout#REST} is always there.
     *
     * @throws FileException if it cannot be read, has another entry than its name says, or was only renamed to what is ignored
     */
    public @Nullable ParsedFile read(String name) {
        FileText file = files.get(name);
        boolean isRest = name.equals(Layout.REST);
        if (file == null) {
            requireGone(name);
        }
        if (file == null && !isRest) {
            return null;
        }
        SchemaNode schema = isRest ? root : lists.get(folderOf(name));
        if (schema == null) {
            throw new FileException(
                    target + "/" + name,
                    0,
                    "the model has no list for this file; a target has " + Layout.REST + " and the folders "
                            + lists.keySet().stream().sorted().limit(20).toList());
        }
        try {
            ParsedFile parsed = parse(name, schema, text(file));
            if (isRest) {
                addContainers(root, parsed.content());
                return withFormer(parsed);
            } else if (!schema.isSecretList()
                    && !Layout.file(root, parsed.top()).equals(name)) {
                throw new DocumentException(
                        1, "the file of " + parsed.top() + " must be named " + Layout.file(root, parsed.top()));
            }
            return parsed;
        } catch (DocumentException e) {
            throw new FileException(
                    List.of(masked(new FileException.Fault(target + "/" + name, e.line(), e.reason()))));
        } catch (FileException e) {
            throw e.map(this::masked);
        }
    }

    private ParsedFile withFormer(ParsedFile rest) {
        Set<String> former = former();
        for (String name : former) {
            if (!SecretEntries.add(root, Objects.requireNonNull(read(name)), rest)) {
                throw new FileException(
                        target + "/" + name,
                        0,
                        "its entry is there twice, with other values; keep the one in " + Layout.REST);
            }
        }
        return former.isEmpty()
                ? rest
                : new ParsedFile(
                        Path.ROOT, Values.members(root, rest.content()), rest.sealed(), rest.references(), rest.text());
    }

    private ParsedFile parse(String name, SchemaNode schema, String text) {
        return new FileParser(target, keys, new References(target, name, folder)).parse(schema, text);
    }

    private static String text(@Nullable FileText file) {
        return file == null ? "{}" : file.text().get();
    }

    private void requireGone(String name) {
        if (namesakes == null) {
            namesakes = folder.namesakes();
        }
        FileException.Fault namesake = namesakes.get(name);
        if (namesake != null) {
            throw new FileException(List.of(namesake));
        }
    }

    /** The same, but null for a file that cannot be read. */
    public @Nullable ParsedFile readIfValid(String name) {
        try {
            return read(name);
        } catch (FileException _) {
            return null;
        }
    }

    /**
     * For whoever replaces a file that cannot be read: null for such a file.
     *
     * @throws FileException if one of its references is wrong
     */
    public @Nullable ParsedFile readToRepair(String name) {
        try {
            return read(name);
        } catch (FileException e) {
            if (e.isAboutReference()) {
                throw e;
            }
            return null;
        }
    }

    /** What the files have at a path; null if nothing. */
    public @Nullable JsonNode value(Path path) {
        ParsedFile file = root.descendant(path).isEmpty() ? null : read(Layout.file(root, path));
        return file == null ? null : Values.at(root, file.top(), file.content(), path);
    }

    /** The file of an entry implies the presence containers above it. */
    private void addContainers(SchemaNode schema, ObjectNode content) {
        for (SchemaNode child : schema.children()) {
            if (child.kind() == Kind.CONTAINER && Layout.lists(child).findAny().isPresent()) {
                String below = Layout.folder(child);
                ObjectNode inner =
                        content.get(Values.name(child)) instanceof ObjectNode given ? given : Values.object();
                addContainers(child, inner);
                if (!inner.isEmpty()
                        || (child.presence() && names().stream().anyMatch(name -> name.startsWith(below)))) {
                    content.set(Values.name(child), inner);
                }
            }
        }
    }

    /** Why the files are refused, each reason with the file and the line of its node. */
    public List<FileException.Fault> faults(Failure failure, Path otherwise) {
        return switch (failure) {
            case Failure.Invalid invalid ->
                invalid.violations().stream()
                        .map(one -> fault(one.path(), one.toString()))
                        .toList();
            case Failure.Malformed(Path path, String message) when !path.isRoot() -> List.of(fault(path, message));
            default -> List.of(fault(otherwise, failure.message()));
        };
    }

    private FileException.Fault fault(Path path, String reason) {
        String name = Layout.file(root, path);
        ParsedFile file = files.containsKey(name) ? readIfValid(name) : null;
        int line = 0;
        if (file != null) {
            Node node = DocumentReader.DEFAULT.one(file.text());
            for (PathElement element : path.elements()
                    .subList(file.top().elements().size(), path.elements().size())) {
                Node next = below(node, element);
                if (next == null) {
                    break;
                }
                node = next;
            }
            line = node.line();
        }
        return masked(new FileException.Fault(target + "/" + name, line, reason));
    }

    private static @Nullable Node below(Node node, PathElement element) {
        Node member = node instanceof Node.Mapping mapping ? mapping.members().get(element.name()) : null;
        if (element.keys().isEmpty() || !(member instanceof Node.Sequence list)) {
            return member;
        }
        return list.items().stream()
                .filter(item -> element.keys().entrySet().stream()
                        .allMatch(key -> below(item, new PathElement(key.getKey())) instanceof Node.Scalar value
                                && value.text().equals(key.getValue())))
                .findFirst()
                .orElse(member);
    }

    /**
     * The texts for a file's new content, by name: its own, and those of the files that it refers to and that change. A file that another
     * leaf may refer to stays as it is, and the changed value takes the place of the reference.
     */
    public Map<String, String> texts(Path top, ObjectNode content, @Nullable ParsedFile old) {
        Map<String, String> texts = new TreeMap<>();
        Map<Path, String> kept = new HashMap<>();
        if (old != null && !old.references().isEmpty()) {
            ObjectNode normal = Values.members(root.descendant(top).orElseThrow(), content);
            old.references().forEach((leaf, name) -> {
                JsonNode value = Values.at(root, top, normal, leaf);
                if (Values.same(value, Values.at(root, top, old.content(), leaf))) {
                    kept.put(leaf, name);
                } else if (value != null && mayWrite(name, value.asText())) {
                    kept.put(leaf, name);
                    texts.put(name, value.asText());
                }
            });
        }
        texts.put(Layout.file(root, top), text(top, content, old, kept));
        return texts;
    }

    private boolean mayWrite(String referred, String text) {
        if (referenceCounts == null) {
            referenceCounts = new ReferenceCounts(this, files);
        }
        return !text.isEmpty() && References.fits(text) && !referenceCounts.isShared(referred);
    }

    /** An unchanged secret keeps its ciphertext, and the old text its comments and its layout. */
    private String text(Path top, ObjectNode content, @Nullable ParsedFile old, Map<Path, String> references) {
        SchemaNode schema = root.descendant(top).orElseThrow();
        ObjectNode normal = Values.members(schema, content);
        JsonNode written = written(schema, top, normal, old == null ? Map.of() : old.sealed(), references);
        if (old == null) {
            return YamlText.of(written);
        }
        if (Values.same(old.content(), normal) && !old.hasPlainSecrets() && (!top.isRoot() || former().isEmpty())) {
            return old.text();
        }
        String anew = YamlText.of(written);
        try {
            String edited = YamlEditor.change(old.text(), written, new SchemaShape(schema));
            ParsedFile wanted = parse(Layout.file(root, top), schema, anew);
            ParsedFile got = parse(Layout.file(root, top), schema, edited);
            return Values.same(got.content(), wanted.content())
                            && got.references().equals(wanted.references())
                    ? edited
                    : anew;
        } catch (InvalidYamlException | DocumentException | FileException _) {
            return anew; // JSON can have what YAML cannot, such as tabs
        }
    }

    private JsonNode written(
            SchemaNode schema,
            Path path,
            JsonNode value,
            Map<Path, ParsedFile.Secret> known,
            Map<Path, String> references) {
        String referred = references.isEmpty() ? null : references.get(path);
        if (referred != null) {
            return References.to(referred);
        }
        if (Values.isLeaf(schema)) {
            return schema.isSecret() || schema.isMarked() || HeldSecrets.inLeaf(schema, path, value)
                    ? sealed(SealingKeys.leaf(schema, path), value, known.get(path))
                    : readable(schema, value);
        }
        if (value.isArray()) {
            return Values.array(value.valueStream()
                    .map(entry -> written(schema, Values.entry(schema, path, entry), entry, known, references))
                    .toList());
        }
        ObjectNode members = Values.object();
        value.forEachEntry((name, member) -> {
            SchemaNode child = name.startsWith("@") ? null : schema.child(name);
            members.set(name, child == null ? member : written(child, path.child(name), member, known, references));
        });
        return members;
    }

    private static JsonNode readable(SchemaNode leaf, JsonNode value) {
        if (!Values.isLongNumber(leaf)) {
            return value;
        }
        if (value.isArray()) {
            return Values.array(
                    value.valueStream().map(item -> readable(leaf, item)).toList());
        }
        return value.asText().matches("-?(0|[1-9]\\d*)(\\.\\d+)?")
                ? DecimalNode.valueOf(new BigDecimal(value.asText()))
                : value;
    }

    /** Somebody who sees only the mask leaves the secret as the file has it. */
    private JsonNode sealed(Path path, JsonNode value, ParsedFile.@Nullable Secret known) {
        if (known != null && (Merge.isMask(value) || Values.same(value, known.value()))) {
            return TextNode.valueOf(Objects.requireNonNullElseGet(
                    known.sealed(), () -> keys.sealAtRandom(target, path, known.value())));
        }
        return Merge.isMask(value)
                ? value
                : TextNode.valueOf(
                        known != null && known.sealed() == null
                                ? keys.sealAtRandom(target, path, value)
                                : keys.seal(target, path, value));
    }
}
