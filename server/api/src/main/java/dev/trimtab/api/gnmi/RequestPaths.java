package dev.trimtab.api.gnmi;

import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The paths of one request, in the forms that clients write: with the origin {@code rfc7951}, with the module of the first element as the
 * origin (pygnmi, Telegraf), and with the target in each path (onos-config). Not thread-safe.
 */
final class RequestPaths {
    /** Origins that stand for the whole tree of a target. */
    private static final Set<String> OF_TREE = Set.of("", GnmiPrefix.NATIVE_ORIGIN, "rfc7951");

    private static final String IDENTIFIER = "[A-Za-z_][A-Za-z0-9_.-]*";
    private static final Pattern NAME = Pattern.compile("(" + IDENTIFIER + ":)?@?" + IDENTIFIER + "|@|\\*|\\.\\.\\.");

    private final dev.trimtab.proto.gnmi.Path prefix;
    private final Path above;
    private final Predicate<String> isModule;
    private final Set<String> modules = new HashSet<>();

    /** @param isModule whether any model has a module of that name */
    RequestPaths(dev.trimtab.proto.gnmi.Path prefix, Predicate<String> isModule) {
        this.prefix = prefix;
        this.isModule = isModule;
        this.above = elements(prefix);
        checkOrigin(prefix.getOrigin());
    }

    /** The target that the request names for a path; empty if it names none. */
    String target(dev.trimtab.proto.gnmi.Path path) {
        String own = path.getTarget();
        if (!own.isEmpty() && !prefix.getTarget().isEmpty() && !own.equals(prefix.getTarget())) {
            throw Extensions.malformed(
                    "the prefix has the target '" + prefix.getTarget() + "', and a path has '" + own + "'");
        }
        return own.isEmpty() ? prefix.getTarget() : own;
    }

    /** The absolute path that {@code path} stands for. */
    Path resolve(dev.trimtab.proto.gnmi.Path path) {
        if (!path.getOrigin().isEmpty() && !prefix.getOrigin().isEmpty()) {
            throw Extensions.malformed("an origin is both in the prefix, '" + prefix.getOrigin() + "', and in a path, '"
                    + path.getOrigin() + "'");
        }
        checkOrigin(path.getOrigin());
        if (!above.isRoot() && !OF_TREE.contains(path.getOrigin())) {
            throw Extensions.malformed("the origin '" + path.getOrigin()
                    + "' of a path is ambiguous below a prefix with elements; put it into the prefix");
        }
        Path absolute = above.isRoot() ? elements(path) : above.append(elements(path));
        String origin = prefix.getOrigin() + path.getOrigin();
        return OF_TREE.contains(origin) ? absolute : inModule(absolute, origin);
    }

    /** Prefix of an answer with absolute paths: the target that the request names, and the origin that its prefix has. */
    dev.trimtab.proto.gnmi.Path answer(String target) {
        return dev.trimtab.proto.gnmi.Path.newBuilder()
                .setTarget(target)
                .setOrigin(prefix.getOrigin())
                .build();
    }

    private void checkOrigin(String origin) {
        if (!OF_TREE.contains(origin) && modules.add(origin) && !isModule.test(origin)) {
            throw Extensions.malformed(
                    "origin '" + origin
                            + "' is not known; leave it out, or give 'openconfig', 'rfc7951' or the module of the first element");
        }
    }

    /** The root and wildcards reach beyond a module, so a delete of them would take other modules' nodes. */
    private static Path inModule(Path path, String module) {
        List<PathElement> elements = new ArrayList<>(path.elements());
        String name = path.isRoot() ? PathElement.ANY : elements.getFirst().name();
        if (name.equals(PathElement.ANY) || name.equals(PathElement.ANY_DEPTH)) {
            throw Extensions.malformed("the origin '" + module + "' is a module, so the path must begin with one of its"
                    + " nodes; leave the origin out for the whole target");
        }
        if (name.indexOf(':') >= 0 && !name.startsWith(module + ":")) {
            throw Extensions.malformed("the origin '" + module + "' is not the module of '" + name + "'");
        }
        if (name.indexOf(':') < 0) {
            elements.set(
                    0, new PathElement(module + ":" + name, elements.getFirst().keys()));
        }
        return new Path(elements);
    }

    /** A delete of a node that the model lacks does nothing. A path that a client failed to split must not pass for one. */
    private static Path elements(dev.trimtab.proto.gnmi.Path path) {
        boolean isPlain = path.getOrigin().isEmpty();
        Path decoded = GnmiPrefix.decode(
                        isPlain ? path : path.toBuilder().clearOrigin().build())
                .path();
        for (PathElement element : decoded.elements()) {
            if (!NAME.matcher(element.name()).matches()) {
                throw Extensions.malformed(
                        "the path element '" + element.name()
                                + "' is not the name of a node; keys go into its field 'key', and each name into an element of its own");
            }
        }
        return decoded;
    }
}
