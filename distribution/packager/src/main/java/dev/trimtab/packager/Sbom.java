package dev.trimtab.packager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The CycloneDX document of the Java libraries, and what is shipped beside them. */
final class Sbom {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PURL = Pattern.compile("pkg:[a-z]+/(?:.*/)?([^/@]+)@([^?]+).*");
    private static final String MODULES = "node_modules/";

    private final ObjectNode document;
    private final Set<String> added = new HashSet<>();

    /** @param ofMaven what Maven's plugin wrote */
    Sbom(Path ofMaven) throws IOException {
        document = (ObjectNode) JSON.readTree(ofMaven.toFile());
    }

    /** Adds the packages that the portal needs at run time. */
    void addNpm(Path packageLock) throws IOException {
        for (Map.Entry<String, JsonNode> entry :
                JSON.readTree(packageLock.toFile()).path("packages").properties()) {
            JsonNode found = entry.getValue();
            if (entry.getKey().isEmpty()
                    || found.path("dev").asBoolean()
                    || found.path("devOptional").asBoolean()) {
                continue;
            }
            String name = entry.getKey().substring(entry.getKey().lastIndexOf(MODULES) + MODULES.length());
            String version = found.path("version").asText();
            ObjectNode component = add("pkg:npm/" + name.replace("@", "%40") + "@" + version, name, version);
            if (found.path("license").isTextual()) {
                component.putArray("licenses").addObject().set("expression", found.get("license"));
            }
        }
    }

    /** Adds a component by its package URL. */
    void add(String purl) {
        Matcher parts = PURL.matcher(purl);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a package URL with a version: " + purl);
        }
        add(purl, parts.group(1), URLDecoder.decode(parts.group(2), StandardCharsets.UTF_8));
    }

    private ObjectNode add(String purl, String name, String version) {
        ObjectNode component = JSON.createObjectNode()
                .put("type", "library")
                .put("bom-ref", purl)
                .put("name", name)
                .put("version", version)
                .put("purl", purl);
        if (added.add(purl)) {
            document.withArrayProperty("components").add(component);
        }
        return component;
    }

    void writeTo(Path file) throws IOException {
        JSON.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), document);
    }
}
