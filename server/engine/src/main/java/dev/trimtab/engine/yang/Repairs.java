package dev.trimtab.engine.yang;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/** The sources of one load, from which faulty statements are taken out step by step. The text of the model stays as it is. */
final class Repairs {
    private static final Pattern PREFIX = Pattern.compile("([\\w.-]++):");

    private final Omissions omissions;
    private final Set<String> lostModules = new HashSet<>();
    private final Map<String, Set<String>> lostPrefixesByFile = new HashMap<>();
    private final Set<String> lostDefinitions = new HashSet<>();
    private Sources sources;

    /** @param unreadable the names of the modules and submodules that are left out already */
    Repairs(Sources sources, Set<String> unreadable, Omissions omissions) {
        this.sources = sources;
        this.omissions = omissions;
        lostModules.addAll(unreadable);
    }

    Sources sources() {
        return sources;
    }

    void continueWith(Sources rewritten) {
        sources = rewritten;
    }

    /**
     * Takes out what the faults name.
     *
     * @return whether there were any; what is left has to be checked again then
     * @throws FaultyYangException with those that cannot be gone past
     */
    boolean leaveOut(List<Fault> faults) {
        Set<Node> gone = new HashSet<>();
        List<Fault> fatal = new ArrayList<>();
        for (Fault fault : faults) {
            Optional<Node> faulty = sources.ofFile(fault.file()).flatMap(source -> source.at(fault));
            Optional<Repair> repair = faulty.flatMap(node -> Repair.of(node, fault.reason(), sources));
            if (repair.isEmpty()) {
                fatal.add(fault);
            } else if (gone.add(repair.get().node())) {
                note(fault, faulty.orElseThrow(), repair.get());
            }
        }
        FaultyYangException.throwIfAny(fatal);
        if (!gone.isEmpty()) {
            gone.forEach(this::noteLoss);
            sources = without(gone);
        }
        return !gone.isEmpty();
    }

    private void note(Fault fault, Node faulty, Repair repair) {
        if (isConsequence(faulty)) {
            omissions.addConsequence(fault, repair.outcome());
        } else {
            omissions.add(fault, repair.outcome());
        }
    }

    private boolean isConsequence(Node node) {
        if (node.is("import") || node.is("include")) {
            return lostModules.contains(node.argument());
        }
        if (node.parent() == null) {
            return !node.source().isModule()
                    && lostModules.contains(node.source().moduleName());
        }
        if ((node.is("uses") || node.is("type"))
                && lostDefinitions.contains(node.argument().replaceFirst(".*:", ""))) {
            return true;
        }
        Set<String> lost = lostPrefixesByFile.getOrDefault(node.source().file(), Set.of());
        return PREFIX.matcher(node.keyword() + " " + node.argument())
                .results()
                .anyMatch(prefix -> lost.contains(prefix.group(1)));
    }

    private void noteLoss(Node node) {
        if (node.parent() == null) {
            lostModules.add(node.source().name());
        } else if (node.is("grouping") || node.is("typedef")) {
            lostDefinitions.add(node.argument());
        } else if (node.is("import")) {
            lostPrefixesByFile
                    .computeIfAbsent(node.source().file(), _ -> new HashSet<>())
                    .add(Statements.argument(node.statement(), "prefix"));
        }
    }

    private Sources without(Set<Node> gone) {
        Set<Node> around = new HashSet<>();
        for (Node node : gone) {
            for (Node above = node.parent(); above != null; above = above.parent()) {
                around.add(above);
            }
        }
        return new Sources(sources.all().stream()
                .map(Node::root)
                .filter(root -> !gone.contains(root))
                .map(root -> around.contains(root)
                        ? Source.of(root.source().text(), without(root, gone, around))
                        : root.source())
                .toList());
    }

    private static IRStatement without(Node node, Set<Node> gone, Set<Node> around) {
        var children = ImmutableList.<IRStatement>builder();
        for (IRStatement statement : node.statement().statements()) {
            Node child = node.child(statement);
            if (!gone.contains(child)) {
                children.add(around.contains(child) ? without(child, gone, around) : statement);
            } else if (child.is("type") && Repair.becomesString(child)) {
                children.add(Statements.at(statement, "type", "string"));
            }
        }
        return Statements.with(node.statement(), children.build());
    }
}
