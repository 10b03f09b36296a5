package dev.trimtab.app.keys;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a thief of a node's disk knows, and the server cannot change by itself. It names no value. */
record ExposedSecrets(Targets targets, ServerCredentials credentials, boolean isCluster) {
    private static final int TARGETS_NAMED = 5;

    private record Leaf(String model, String path) {}

    /** One line for each set of credentials, for each secret of {@code system}, and for each secret leaf of the other models. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (isCluster) {
            lines.add(
                    "the node file or cluster certificate, which administers the cluster while any node trusts its CA. "
                            + "If you have not changed the CA since the theft: run 'trimtab cluster new-ca FILE' and "
                            + "'trimtab cluster issue NODES --ca FILE --new-key --into FOLDER', stop all nodes, "
                            + "start them with the new files, and run 'trimtab keys after-theft' again");
        }
        try {
            credentials.names().forEach(name -> lines.add("credentials " + name));
        } catch (IOException e) {
            lines.add("the credentials in folders, which cannot be listed: " + e.getMessage());
        }
        targets.requireLoaded(_ -> true);
        Map<Leaf, Multiset<String>> leaves =
                new TreeMap<>(Comparator.comparing(Leaf::model).thenComparing(Leaf::path));
        for (TargetView view : targets.all()) {
            TargetId target = view.snapshot().target();
            for (Match secret :
                    SecretLeaves.in(Instance.root(view.model()), view.snapshot().root())) {
                Path path = secret.instance().path();
                if (!target.equals(TargetId.SYSTEM)) {
                    String plain = path.elements().stream()
                            .map(element -> "/" + element.name())
                            .collect(Collectors.joining());
                    leaves.computeIfAbsent(new Leaf(view.model().id().name(), plain), _ -> TreeMultiset.create())
                            .add(target.value());
                } else if (!path.elements().get(1).name().equals("credentials")) {
                    lines.add(path + " of system");
                }
            }
        }
        leaves.forEach((leaf, values) -> lines.add(leaf.path() + ": " + values.size()
                + (values.size() == 1 ? " value in " : " values in ") + named(values.elementSet())));
        return lines;
    }

    private static String named(Set<String> targets) {
        return targets.stream().limit(TARGETS_NAMED).collect(Collectors.joining(", "))
                + (targets.size() > TARGETS_NAMED ? " and " + (targets.size() - TARGETS_NAMED) + " more targets" : "");
    }
}
