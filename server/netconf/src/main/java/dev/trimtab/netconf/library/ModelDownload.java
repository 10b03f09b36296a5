package dev.trimtab.netconf.library;

import java.util.TreeMap;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Collectors;
import java.util.Map;
import java.util.Collections;
import dev.trimtab.netconf.session.RpcException;
import java.io.IOException;
import java.util.stream.Stream;
import dev.trimtab.core.catalog.ModelBounds;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.ArrayList;
import java.time.Duration;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.netconf.session.NetconfSession;
import java.util.ArrayDeque;
import dev.trimtab.netconf.xml.XmlText;
import java.util.Set;
import java.util.HashSet;
/** Fetches a device's modules with {@code get-schema} (RFC 6022), as the entry of a model. For one use. */
public final class ModelDownload {
    private static final Duration TIME_MAX = Duration.ofMinutes(15);

    private final NetconfSession session;
    private final ModelBounds bounds;
    private final long begun = System.nanoTime();
    private final Map<String, Source> sources = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();
    private long characters;

    private record Source(DeviceModule module, String text, YangOutline outline) {
        boolean isImplemented() { return module.isImplemented() && !outline.isSubmodule(); }
    }

    public ModelDownload(NetconfSession session, ModelBounds bounds) { this.session = session; this.bounds = bounds; }

    /**
     * Gives {@code model} and {@code warnings}.
     *
     * @param wanted names of modules, in which {@code *} stands for any characters; empty for all. Their deviations come with them
     */
    public ObjectNode fetch(Set<String> wanted) throws IOException, RpcException {
        var queue = new ArrayDeque<>(YangLibrary.modules(session));
        Set<String> names = queue.stream().map(DeviceModule::name).collect(Collectors.toCollection(HashSet::new));
        while (!queue.isEmpty()) {
            download(queue.remove()).stream().filter(names::add).forEach(name -> queue.add(new DeviceModule(name, "", false, List.of())));
        }
        Set<String> implemented = implemented(wanted);
        Set<String> needed = withNeeds(implemented);
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ObjectNode model = answer.putObject("model");
        Map<String, Set<String>> features = new TreeMap<>();
        sources.forEach((file, source) -> {
            String name = source.module().name();
            if (needed.contains(name)) {
                model.withArrayProperty("source").addObject().put("file-name", file).put("text", source.text())
                        .put("implemented", source.isImplemented() && implemented.contains(name));
                if (!source.outline().isSubmodule()) { features.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(source.module().features()); }
            }
        });
        features.forEach((name, enabled) -> enabled.forEach(model.withArrayProperty("features").addObject().put("module", name).putArray("enabled")::add));
        warnings.forEach(answer.putArray("warnings")::add);
        return answer;
    }

    /** Gives the names of what the module needs. */
    private Set<String> download(DeviceModule module) throws IOException {
        if (sources.size() + warnings.size() >= bounds.sourcesMax()) { throw new IOException("it has more than " + bounds.sourcesMax() + " modules"); }
        if (System.nanoTime() - begun > TIME_MAX.toNanos()) { throw new IOException("it has not given its modules within " + TIME_MAX.toMinutes() + " minutes"); }
        try {
            String text = session.data(XmlText.element("get-schema", XmlText.attribute("xmlns", XmlText.MONITORING),
                    XmlText.element("identifier", "", XmlText.escape(module.name()))
                    + (module.revision().isEmpty() ? "" : XmlText.element("version", "", XmlText.escape(module.revision()))))).textAt() + "\n";
            characters += text.length();
            if (characters > bounds.charactersMax()) { throw new IOException("it has more than " + bounds.charactersMax() + " characters of YANG"); }
            var source = new Source(module, text, YangOutline.of(text));
            sources.merge(module.fileName(), source, (first, second) -> first.isImplemented() ? first : second);
            return source.outline().needs();
        } catch (RpcException e) {
            warnings.add("the device does not give its module " + module.name() + ": " + e.getMessage());
            return Set.of();
        }
    }

    private Set<String> implemented(Set<String> wanted) throws IOException {
        List<Source> offered = sources.values().stream().filter(Source::isImplemented).filter(source -> !DeviceModule.isOfProtocol(source.module().name())).toList();
        if (offered.isEmpty()) { throw new IOException(warnings.isEmpty() ? "it names no YANG modules" : warnings.getFirst()); }
        Set<String> chosen = new HashSet<>();
        for (String pattern : wanted.isEmpty() ? Set.of("*") : wanted) {
            String expression = Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
            List<String> meant = offered.stream().map(source -> source.module().name()).filter(name -> name.matches(expression)).toList();
            if (meant.isEmpty()) { throw new IOException("it implements no module " + pattern); }
            chosen.addAll(meant);
        }
        chosen.addAll(offered.stream().filter(source -> source.outline().deviates() && !Collections.disjoint(source.outline().needs(), chosen)).map(source -> source.module().name()).toList());
        return chosen;
    }

    private Set<String> withNeeds(Set<String> names) {
        Set<String> all = new HashSet<>(names);
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = all.addAll(sources.values().stream().filter(source -> all.contains(source.module().name())).flatMap(source -> source.outline().needs().stream()).toList());
        }
        return all;
    }
}
