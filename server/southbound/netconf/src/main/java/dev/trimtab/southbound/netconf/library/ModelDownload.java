package dev.trimtab.southbound.netconf.library;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.target.catalog.ModelBounds;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fetches a device's modules with {@code get-schema} (RFC 6022), as the entry of a model. For one use. */
public final class ModelDownload {
    private static final Duration TIME_MAX = Duration.ofMinutes(15);

    private final NetconfSession session;
    private final ModelBounds bounds;
    private final long begun = System.nanoTime();
    private final Map<String, Source> sources = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();
    private long characters;

    private record Source(DeviceModule module, String text, ModuleLinks links) {
        boolean isImplemented() {
            return module.isImplemented() && !links.isSubmodule();
        }
    }

    public ModelDownload(NetconfSession session, ModelBounds bounds) {
        this.session = session;
        this.bounds = bounds;
    }

    /**
     * Gives {@code model} and {@code warnings}.
     *
     * @param wanted names of modules, in which {@code *} stands for any characters; empty for all. Their imports and deviations come with them
     */
    public ObjectNode fetch(Set<String> wanted) throws IOException, RpcException {
        var queue = new ArrayDeque<>(YangLibrary.modules(session));
        Set<String> names = queue.stream().map(DeviceModule::name).collect(Collectors.toCollection(HashSet::new));
        while (!queue.isEmpty()) {
            download(queue.remove()).stream()
                    .filter(names::add)
                    .forEach(name -> queue.add(new DeviceModule(name, "", false, List.of())));
        }
        leaveOutIncomplete();
        Set<String> needed = withNeeds(chosen(wanted));
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ObjectNode model = answer.putObject("model");
        Map<String, Set<String>> features = new TreeMap<>();
        sources.forEach((file, source) -> {
            String name = source.module().name();
            if (needed.contains(name)) {
                model.withArrayProperty("source")
                        .addObject()
                        .put("file-name", file)
                        .put("text", source.text())
                        .put("implemented", source.isImplemented());
                if (!source.links().isSubmodule()) {
                    features.computeIfAbsent(name, _ -> new TreeSet<>())
                            .addAll(source.module().features());
                }
            }
        });
        features.forEach((name, enabled) -> enabled.forEach(model.withArrayProperty("features")
                .addObject()
                .put("module", name)
                .putArray("enabled")::add));
        warnings.forEach(answer.putArray("warnings")::add);
        return answer;
    }

    /** Gives the names of what the module needs. */
    private Set<String> download(DeviceModule module) throws IOException {
        if (sources.size() + warnings.size() >= bounds.sourcesMax()) {
            throw new IOException("it has more than " + bounds.sourcesMax() + " modules");
        }
        if (System.nanoTime() - begun > TIME_MAX.toNanos()) {
            throw new IOException("it has not given its modules within " + TIME_MAX.toMinutes() + " minutes");
        }
        if (!session.profile().givesSchema(module.name())) {
            return Set.of();
        }
        try {
            String text = session.data(XmlText.element(
                                    "get-schema",
                                    XmlText.attribute("xmlns", XmlText.MONITORING),
                                    XmlText.element("identifier", "", XmlText.escape(module.name()))
                                            + (module.revision().isEmpty()
                                                    ? ""
                                                    : XmlText.element(
                                                            "version", "", XmlText.escape(module.revision())))))
                            .textAt()
                    + "\n";
            characters += text.length();
            if (characters > bounds.charactersMax()) {
                throw new IOException("it has more than " + bounds.charactersMax() + " characters of YANG");
            }
            var source = new Source(module, text, ModuleLinks.of(text));
            sources.merge(module.fileName(), source, (first, second) -> first.isImplemented() ? first : second);
            return source.links().needs();
        } catch (RpcException e) {
            warnings.add("the device does not give its module " + module.name() + ": " + e.getMessage());
            return Set.of();
        }
    }

    /** One missing import would keep the whole model from loading. The server has the modules of RFC 6991 itself. */
    private void leaveOutIncomplete() {
        Set<String> present = new HashSet<>(Set.of("ietf-inet-types", "ietf-yang-types"));
        sources.values().forEach(source -> present.add(source.module().name()));
        List<Source> incomplete = sources.values().stream()
                .filter(source -> !present.containsAll(source.links().needs()))
                .toList();
        if (!incomplete.isEmpty()) {
            warnings.add("left out for lack of "
                    + incomplete.stream()
                            .flatMap(source -> source.links().needs().stream())
                            .filter(name -> !present.contains(name))
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + ": "
                    + incomplete.stream().map(source -> source.module().name()).collect(Collectors.joining(", ")));
            sources.values().removeAll(incomplete);
            leaveOutIncomplete();
        }
    }

    private Set<String> chosen(Set<String> wanted) throws IOException {
        List<Source> offered =
                sources.values().stream().filter(Source::isImplemented).toList();
        if (offered.isEmpty()) {
            throw new IOException(warnings.isEmpty() ? "it names no YANG modules" : warnings.getFirst());
        }
        Set<String> chosen = new HashSet<>();
        for (String pattern : wanted.isEmpty() ? Set.of("*") : wanted) {
            String expression =
                    Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
            List<String> meant = offered.stream()
                    .map(source -> source.module().name())
                    .filter(name -> name.matches(expression))
                    .toList();
            if (meant.isEmpty()) {
                throw new IOException("it implements no module " + pattern);
            }
            chosen.addAll(meant);
        }

        return chosen;
    }

    private Set<String> withNeeds(Set<String> names) {
        Set<String> all = new HashSet<>(names);
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = all.addAll(sources.values().stream()
                    .filter(source -> all.contains(source.module().name()))
                    .flatMap(source -> source.links().needs().stream())
                    .toList());
            List<String> implemented = sources.values().stream()
                    .filter(Source::isImplemented)
                    .map(source -> source.module().name())
                    .filter(all::contains)
                    .toList();
            hasGrown |= all.addAll(sources.values().stream()
                    .filter(source -> source.isImplemented()
                            && !Collections.disjoint(source.links().deviated(), implemented))
                    .map(source -> source.module().name())
                    .toList());
        }
        return all;
    }
}
