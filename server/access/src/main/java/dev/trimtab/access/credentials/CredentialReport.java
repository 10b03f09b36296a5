package dev.trimtab.access.credentials;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.connections.Credentials;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the {@code state} of stored credentials up to date. For one thread. */
public final class CredentialReport {

    private final Path folders;
    private final Targets targets;
    private final InstantSource clock;
    private Map<String, Reported> reported = Map.of();
    private boolean isFirst = true;

    private record Reported(String text, boolean isHidden) {
        /** Leaves out the files. */
        @Override
        public String toString() {
            return "Reported";
        }
    }

    /** Reports nothing yet; {@code folders} has the folders of credentials. */
    public CredentialReport(Path folders, Targets targets, InstantSource clock) {
        this.folders = folders;
        this.targets = targets;
        this.clock = clock;
    }

    /** Reports what has changed since the last call. */
    public void update() {
        var list = CredentialList.committed(targets);
        Map<String, Reported> now = new HashMap<>();
        List<Edit> edits = new ArrayList<>();
        if (isFirst) { // this node may have led before
            edits.add(new Edit.Delete(CredentialList.CONTAINER, "{}"));
        }
        for (String name : list.names()) {
            var state = new Reported(list.text(name).orElseThrow(), Credentials.hasFolder(folders, name));
            now.put(name, state);
            if (!state.equals(reported.get(name))) {
                edits.addAll(edits(name, state));
            }
        }
        reported.keySet().stream()
                .filter(name -> !now.containsKey(name))
                .forEach(name -> edits.add(new Edit.Delete(CredentialList.path(name), "{}")));
        if (!edits.isEmpty()) {
            targets.report(TargetId.SYSTEM, edits, clock.instant());
        }
        reported = now;
        isFirst = false;
    }

    private static List<Edit> edits(String name, Reported state) {
        var place = CredentialList.path(name).child("state");
        ArrayNode files = JsonNodeFactory.instance.arrayNode();
        Map<String, String> texts = CredentialList.files(state.text());
        texts.keySet().forEach(files::add);
        var hidden = place.child("hidden-by-folder");
        return List.of(
                new Edit.Put(place.child("file"), files.toString(), null),
                lines(place.child("known-hosts"), CredentialList.hostKeys(texts)),
                lines(place.child("known-certificates"), CredentialList.certificatePins(texts)),
                state.isHidden() ? new Edit.Put(hidden, "true", null) : new Edit.Delete(hidden, "true"));
    }

    private static Edit lines(dev.trimtab.model.Path leaf, Stream<String> lines) {
        String text = lines.collect(Collectors.joining("\n"));
        return text.isEmpty()
                ? new Edit.Delete(leaf, "\"\"")
                : new Edit.Put(leaf, JsonNodeFactory.instance.textNode(text).toString(), null);
    }
}
