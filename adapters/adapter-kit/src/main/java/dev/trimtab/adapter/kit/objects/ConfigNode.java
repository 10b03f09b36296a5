package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.UserOrderedList;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.math.BigInteger;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node of a configuration that knows its path, so that whoever finds a fault in it can say where. A list is indexed when it is read
 * first, so that references cost the same in a long one. For one thread.
 *
 * <p>A leaf whose value a translation reads counts as sent. To read a node as something that it is not, such as a leaf-list as a leaf,
 * refuses the configuration.
 */
public final class ConfigNode {
    private final JsonNode json;
    private final Path path;
    private final ListIndexes lists;
    private final @Nullable Reads reads;
    private final @Nullable Usage usage;

    /** @param json the node; a missing node stands for an empty container */
    private ConfigNode(JsonNode json, Path path, ListIndexes lists, @Nullable Reads reads, @Nullable Usage usage) {
        this.json = json;
        this.path = path;
        this.lists = lists;
        this.reads = reads;
        this.usage = usage;
    }

    /** The root of a configuration in RFC 7951 JSON with its defaults filled in. */
    public static ConfigNode root(JsonNode json) {
        return root(json, new ListIndexes());
    }

    static ConfigNode root(JsonNode json, ListIndexes lists) {
        return new ConfigNode(json, Path.ROOT, lists, null, null);
    }

    ConfigNode at(ListIndex.Entry entry) {
        return new ConfigNode(entry.json(), entry.path(), lists, null, usage);
    }

    private List<ConfigNode> at(List<ListIndex.Entry> entries) {
        List<ConfigNode> nodes = new ArrayList<>(entries.size());
        entries.forEach(entry -> nodes.add(at(entry)));
        return Collections.unmodifiableList(nodes);
    }

    /** The same node, with everything that is read of it noted. */
    ConfigNode noting(Reads into) {
        return new ConfigNode(json, path, lists, into, usage);
    }

    /** The same node, with the leaves that are read at and below it noted. */
    ConfigNode using(@Nullable Usage into) {
        return new ConfigNode(json, path, lists, reads, into);
    }

    /** The same node, to look something up: what is read at and below it does not count as sent. */
    public ConfigNode unaccounted() {
        return using(null);
    }

    JsonNode json() {
        return json;
    }

    /** This node with everything below it, as RFC 7951 JSON that must not be changed. All of it counts as sent. */
    public JsonNode subtree() {
        json.fieldNames().forEachRemaining(this::noteSent);
        return whole();
    }

    private JsonNode whole() {
        if (reads != null) {
            reads.noteAll(json);
        }
        return json;
    }

    /** As {@link #subtree()}, of one member; a missing node if it is not configured. */
    public JsonNode subtree(String name) {
        noteSent(name);
        return member(name);
    }

    public Path path() {
        return path;
    }

    /** The container, as if empty when it is not there. At the root, names are qualified by their module. */
    public ConfigNode container(String name) {
        JsonNode container = json.path(name);
        if (!container.isObject() && !container.isMissingNode()) {
            throw misread(name, "is not a container");
        }
        return new ConfigNode(
                container, path.child(plain(name)), lists, reads == null ? null : reads.container(name), usage);
    }

    /**
     * The entries of a list with one key, in the user's order if the list is {@code ordered-by user}, and otherwise sorted by
     * their keys as text. For a list with several keys, use {@link #entries}.
     */
    public List<ConfigNode> list(String name, String key) {
        member(name);
        if (json.path(name) instanceof UserOrderedList) {
            return entries(name, key);
        }
        return at(index(name, List.of(key)).sorted());
    }

    /**
     * The entries of a list in the order of the configuration, which is the user's if the list is {@code ordered-by user}.
     *
     * @param keys all keys of the list
     */
    public List<ConfigNode> entries(String name, String... keys) {
        member(name);
        return at(index(name, List.of(keys)).entries());
    }

    /** The values of a leaf-list in the order of the configuration; none if it is not there. */
    public List<String> texts(String leafList) {
        JsonNode values = member(leafList);
        if (!values.isMissingNode() && (!values.isArray() || values.path(0).isContainerNode())) {
            throw misread(leafList, "is not a leaf-list");
        }
        noteSent(leafList);
        return values.valueStream().map(JsonNode::asText).toList();
    }

    /** The entry that the leaf {@code reference} of {@code from} names. */
    public ConfigNode entry(String name, String key, ConfigNode from, String reference) throws UntranslatableException {
        String wanted = from.text(reference);
        ListIndex.Entry entry = index(name, List.of(key)).get(wanted);
        if (reads != null) {
            reads.noteEntry(name, key, wanted, entry == null ? MissingNode.getInstance() : entry.json());
        }
        if (entry == null) {
            throw new UntranslatableException(from.path.child(reference), wanted, "refers to what does not exist");
        }
        return at(entry);
    }

    /** What an entry is now, for the comparison with what was read of it before. */
    JsonNode present(String name, String key, String value) {
        ListIndex.Entry entry = index(name, List.of(key)).get(value);
        return entry == null ? MissingNode.getInstance() : entry.json();
    }

    ListIndex index(String name, List<String> keys) {
        if (usage != null) {
            usage.noteList(this, name, keys);
        }
        return lists.of(path, name, keys, json.path(name));
    }

    /** The last element of the path of a list entry. */
    static PathElement element(String list, List<String> keys, JsonNode entry) {
        Map<String, String> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, entry.path(key).asText()));
        return new PathElement(plain(list), values);
    }

    private JsonNode member(String name) {
        JsonNode member = json.path(name);
        if (reads != null) {
            reads.noteMember(name, member);
        }
        return member;
    }

    /** The value of a leaf. That of the type {@code empty} is an array with null. */
    private JsonNode leaf(String name) {
        JsonNode value = member(name);
        if (value.isContainerNode() && !value.path(0).isNull()) {
            throw misread(name, "is not a leaf: read it with texts, entries or container");
        }
        noteSent(name);
        return value;
    }

    private void noteSent(String leaf) {
        if (usage != null) {
            usage.noteLeaf(this, leaf);
        }
    }

    private MisreadException misread(String name, String reason) {
        return new MisreadException(path.child(plain(name)), reason);
    }

    static String plain(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    /** Says that this node asks for something that no system gets. The reason is a sentence as in {@link Remark}. */
    public void notSent(String reason) {
        remark(whole(), new Remark(path, Remark.Status.NOT_SENT, reason));
    }

    /** As {@link #notSent(String)}, of a member of this node, if that is configured. */
    public void notSent(String name, String reason) {
        remark(member(name), new Remark(path.child(plain(name)), Remark.Status.NOT_SENT, reason));
    }

    /** Says that the system enforces something else than this node says. */
    public void differs(String enforced, String reason) {
        remark(whole(), new Remark(path, Remark.Status.DIFFERS, reason, enforced));
    }

    /** As {@link #differs(String, String)}, of a member of this node, if that is configured. */
    public void differs(String name, String enforced, String reason) {
        remark(member(name), new Remark(path.child(plain(name)), Remark.Status.DIFFERS, reason, enforced));
    }

    /** Says that this node asks nothing of a system, for example because it is disabled. */
    public void notNeeded(String reason) {
        remark(whole(), new Remark(path, Remark.Status.NOT_NEEDED, reason));
    }

    /** As {@link #notNeeded(String)}, of a member of this node, if that is configured. */
    public void notNeeded(String name, String reason) {
        remark(member(name), new Remark(path.child(plain(name)), Remark.Status.NOT_NEEDED, reason));
    }

    private void remark(JsonNode node, Remark remark) {
        if (usage != null && !node.isMissingNode()) {
            usage.note(remark);
        }
    }

    /** The value of a key, which every entry of a list has. */
    public String key(String leaf) {
        return leaf(leaf).asText();
    }

    /** Whether a member is configured. To ask does not count as sending it, unless it is a leaf of the type {@code empty}. */
    public boolean has(String leaf) {
        JsonNode value = member(leaf);
        if (value.path(0).isNull()) {
            noteSent(leaf);
        }
        return !value.isMissingNode() && !value.isNull();
    }

    /** The value of a leaf that the system cannot do without. */
    public String text(String leaf) throws UntranslatableException {
        return optionalText(leaf)
                .orElseThrow(() -> new UntranslatableException(path.child(leaf), "is needed by the system"));
    }

    /** The URL of a system, without a slash at its end. */
    public URI address(String leaf) throws UntranslatableException {
        String text = text(leaf);
        try {
            URI address = new URI(text.replaceFirst("/+$", ""));
            if (address.getHost() != null && address.getPort() <= 0xffff) {
                return address;
            }
        } catch (URISyntaxException _) {
            // Told below.
        }
        throw new UntranslatableException(path.child(plain(leaf)), text, "has no valid host and port");
    }

    public Optional<String> optionalText(String leaf) {
        return has(leaf) ? Optional.of(leaf(leaf).asText()) : Optional.empty();
    }

    /** A boolean that the model defaults to true. */
    public boolean isOn(String leaf) {
        return leaf(leaf).asBoolean(true);
    }

    public int number(String leaf) throws UntranslatableException {
        return Integer.parseInt(text(leaf));
    }

    public int number(String leaf, int otherwise) {
        return optionalText(leaf).map(Integer::parseInt).orElse(otherwise);
    }

    public int hexadecimal(String leaf) throws UntranslatableException {
        return Integer.parseInt(text(leaf), 16);
    }

    /**
     * An unsigned 64-bit number, which RFC 7951 writes as a string, exactly.
     *
     * @param most the largest that the system can hold
     */
    public BigInteger unsigned(String leaf, BigInteger most) throws UntranslatableException {
        String value = text(leaf);
        var number = new BigInteger(value);
        if (number.compareTo(most) > 0) {
            throw new UntranslatableException(path.child(leaf), value, "the system holds at most " + most);
        }
        return number;
    }
}
