package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects what the systems are to hold for a part of a configuration. Not thread-safe. */
public final class Wanted {
    /** Stands for the system of what could not be translated so far that its system is known. */
    static final URI UNKNOWN = URI.create("system:unknown");

    private final Map<URI, SystemPart> systems = new TreeMap<>();
    private final Map<ObjectKey, Path> origins = new HashMap<>();
    private final List<InnerList> lists = new ArrayList<>();

    /**
     * A list whose entries are yet to be translated.
     *
     * @param inputs see {@link #addEachByKey}; null if they are not known
     */
    record InnerList(
            ConfigNode parent,
            Path path,
            List<ListIndex.Entry> entries,
            @Nullable Object inputs,
            Function<ConfigNode, EntryTranslation> how) {}

    /** Adds an object, unless it is there from the same node already. Two nodes cannot give one object: the second is refused. */
    public void add(WantedObject object) {
        SystemPart part = at(object.system());
        part.served().add(object.origin());
        Path first = origins.putIfAbsent(object.key(), object.origin());
        if (first == null) {
            part.objects().put(object.key(), object);
        } else if (!first.equals(object.origin())) {
            String name = object.key().name();
            refuse(
                    object.system(),
                    new UntranslatableException(object.origin(), name, "the same system has this name from " + first));
        }
    }

    /**
     * Says that a system serves a node, also when nothing can be made of it now: until the system has it, what another system holds of that
     * node is not deleted there.
     */
    public void serve(URI system, Path node) {
        at(system).served().add(node);
    }

    /** The system has no words for something. It is told nothing of the change; the others are. */
    public void refuse(URI system, UntranslatableException reason) {
        at(system).violations().addAll(reason.violations());
    }

    /** What is made of these nodes cannot be said, nor where it belongs: what the systems hold of them stays as it is. */
    public void refuse(Collection<Path> nodes, UntranslatableException reason) {
        nodes.forEach(node -> serve(UNKNOWN, node));
        refuse(UNKNOWN, reason);
    }

    /**
     * Has the entries of a long list translated one by one, so that a change of one does not translate the others. Call it in
     * {@link Translation#translate}, once for each such list of the part.
     *
     * @param how gets each entry at each change of the part, so it must be cheap
     */
    public void addEach(ConfigNode parent, String list, String key, Function<ConfigNode, EntryTranslation> how) {
        addList(parent, list, key, null, how);
    }

    /**
     * As {@link #addEach}, where the choice of a translation depends only on an entry's key and on nodes outside the list.
     *
     * @param inputs all that {@code how} reads, as a value that is never changed, such as a list of {@linkplain ConfigNode#subtree subtrees}
     * @param how gets only the keys that are new, as long as the inputs are equal to those before
     */
    public void addEachByKey(
            ConfigNode parent, String list, String key, Object inputs, Function<String, EntryTranslation> how) {
        addList(parent, list, key, inputs, entry -> how.apply(entry.key(key)));
    }

    private void addList(
            ConfigNode parent,
            String list,
            String key,
            @Nullable Object inputs,
            Function<ConfigNode, EntryTranslation> how) {
        var _ = parent.subtree(list); // each entry does its own accounting
        ConfigNode plain = parent.unaccounted();
        lists.add(new InnerList(
                plain,
                parent.path().child(list),
                plain.index(list, List.of(key)).entries(),
                inputs,
                how));
    }

    /** Answers the lists of {@link #addEach}, and forgets them. */
    List<InnerList> takeLists() {
        List<InnerList> taken = List.copyOf(lists);
        lists.clear();
        return taken;
    }

    /** What was collected for each system. */
    Map<URI, SystemPart> systems() {
        return systems;
    }

    /** Adds what was collected for another part. */
    void addAll(Wanted other) {
        other.systems.forEach((system, part) -> {
            part.objects().values().forEach(this::add);
            at(system).served().addAll(part.served());
            at(system).violations().addAll(part.violations());
        });
    }

    private SystemPart at(URI system) {
        return systems.computeIfAbsent(system, _ -> new SystemPart());
    }
}
