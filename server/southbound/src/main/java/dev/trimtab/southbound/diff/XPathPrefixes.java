package dev.trimtab.southbound.diff;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.Module;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;

/**
 * Finds the modules that a stored XPath string means, such as a NACM path. It has no namespace declarations, so a prefix stands for the module
 * of that name, or else the only module that has the node, or else the module that gives itself the prefix.
 */
public record XPathPrefixes(LoadedModel model) {
    private static final Set<String> TYPEDEFS = Set.of("xpath1.0", "node-instance-identifier");
    private static final String WORD = "[a-zA-Z_][\\w.-]*+";
    private static final Pattern TOKEN = Pattern.compile("(?<quote>['\"]?)(?:(?<prefix>" + WORD + "):)?(?<local>" + WORD
            + "|\\*)\\k<quote>(?<call>\\s*+(?:\\(|::))?|'[^']*+'|\"[^\"]*+\"|//|\\S");

    /**
     * The name of a node, or of an identity in a literal.
     *
     * @param start where it begins in the text
     * @param prefix empty if it inherits its module, as in RFC 7951
     * @param module empty if the text does not tell
     */
    public record Name(int start, String prefix, String module) {}

    public static boolean isXPath(LeafType type) {
        for (TypeDefinition<?> each = type.resolved().definition(); each != null; each = each.getBaseType()) {
            if (TYPEDEFS.contains(each.getQName().getLocalName())) {
                return true;
            }
        }
        return type.resolved().members().stream().anyMatch(XPathPrefixes::isXPath);
    }

    /** The names that have or inherit a prefix. The schema is followed as long as the text is a plain path. */
    public List<Name> names(String text) {
        List<Name> names = new ArrayList<>();
        SchemaNode node = model.root();
        String inherited = "";
        String previous = "";
        for (Matcher token = TOKEN.matcher(text); token.find(); previous = token.group()) {
            String prefix = Objects.requireNonNullElse(token.group("prefix"), "");
            String local = token.group("local");
            if (local == null) {
                node = "/[]=".contains(token.group()) || token.group().matches("(?s)['\"\\d].*") ? node : null;
            } else if (!token.group("quote").isEmpty()) {
                List<String> owners = prefix.isEmpty() ? List.of() : withIdentity(local);
                if (!owners.isEmpty()) {
                    names.add(new Name(token.start() + 1, prefix, module(prefix, owners)));
                }
            } else {
                boolean isStep = token.group("call") == null && (previous.equals("/") || previous.equals("["));
                String module = prefix.isEmpty() ? inherited : module(prefix, withChild(isStep ? node : null, local));
                if (!prefix.isEmpty() || (isStep && !module.isEmpty() && !local.equals("*"))) {
                    names.add(new Name(token.start(), prefix, module));
                }
                if (!isStep || previous.equals("/")) {
                    node = isStep && node != null ? node.child(module + ":" + local) : null;
                    inherited = prefix.isEmpty() || prefix.equals(module) ? module : "";
                }
            }
        }
        return names;
    }

    private List<String> withIdentity(String name) {
        return modules(module -> module.getIdentities().stream()
                .anyMatch(one -> one.getQName().getLocalName().equals(name)));
    }

    private static List<String> withChild(@Nullable SchemaNode parent, String name) {
        return parent == null
                ? List.of()
                : parent.children().stream()
                        .filter(child -> child.name().equals(name))
                        .map(SchemaNode::module)
                        .toList();
    }

    private String module(String prefix, List<String> owners) {
        if (!model.schema().findModules(prefix).isEmpty()) {
            return prefix;
        }
        List<String> found = owners.size() == 1
                ? owners
                : modules(
                        one -> one.getPrefix().equals(prefix) && (owners.isEmpty() || owners.contains(one.getName())));
        return found.size() == 1 ? found.getFirst() : "";
    }

    private List<String> modules(Predicate<Module> test) {
        return model.schema().getModules().stream()
                .filter(test)
                .map(Module::getName)
                .distinct()
                .toList();
    }

    /** The text with other prefixes at its {@link #names}. */
    public static String spelled(String text, List<Name> names, Function<Name, String> prefixes) {
        var out = new StringBuilder();
        int end = 0;
        for (Name name : names) {
            String prefix = prefixes.apply(name);
            out.append(text, end, name.start()).append(prefix.isEmpty() ? "" : prefix + ":");
            end = name.start() + (name.prefix().isEmpty() ? 0 : name.prefix().length() + 1);
        }
        return out.append(text, end, text.length()).toString();
    }

    /** Whether only their prefixes differ. Earlier releases stored a device's own prefixes, so one of ours that tells no module matches any. */
    public boolean isSame(String ours, String theirs) {
        List<Name> left = names(ours);
        List<Name> right = names(theirs);
        return left.size() == right.size()
                && spelled(ours, left, _ -> "_").equals(spelled(theirs, right, _ -> "_"))
                && IntStream.range(0, left.size()).allMatch(i -> isSame(left.get(i), right.get(i)));
    }

    private static boolean isSame(Name ours, Name theirs) {
        return theirs.module().isEmpty()
                ? ours.prefix().equals(theirs.prefix())
                : ours.module().isEmpty() || ours.module().equals(theirs.module());
    }
}
