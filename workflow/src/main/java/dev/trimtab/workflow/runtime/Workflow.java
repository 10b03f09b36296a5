package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.admission.StopValue;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.authz.Source;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.workflow.Definition;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A workflow as it is configured.
 *
 * @param enabled whether it can be started
 * @param groups that it acts with
 * @param settings by their names
 */
public record Workflow(Definition definition, boolean enabled, Set<String> groups, JsonNode settings) {
    public static final StopValue DISABLED =
            new StopValue(RulePattern.parse("/system/workflows/workflow/enabled"), "false");

    static final Path LIST = Path.parse("/system/workflows/workflow");

    /** How a workflow is authenticated as a principal. */
    static final String METHOD = "workflow";

    /** Names one version of a workflow. */
    record Id(String name, String version) {
        static Id of(Instance instance) {
            return new Id(instance.workflow(), instance.version());
        }
    }

    /** @param entry of {@code /system/workflows/workflow} */
    static Workflow of(Definition definition, JsonNode entry) {
        Set<String> groups = new HashSet<>();
        entry.path("group").forEach(group -> groups.add(group.asText()));
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        entry.path("setting").forEach(one -> settings.set(one.path("name").asText(), one.path("value")));
        return new Workflow(definition, entry.path("enabled").asBoolean(true), Set.copyOf(groups), settings);
    }

    Id id() {
        return new Id(name(), version());
    }

    public String name() {
        return definition.name();
    }

    public String version() {
        return definition.version();
    }

    /** Who makes its changes. */
    Principal principal() {
        return new Principal(subject(name()), groups, METHOD).as(Source.WORKFLOW);
    }

    /** What the history calls a workflow. */
    static String subject(String name) {
        return "workflow " + name;
    }

    /** What it takes to see and to steer its instances: the right to read, or to write, this node of {@code system}. */
    Path instances() {
        return entry(name(), version()).child("instances");
    }

    static Path entry(String name, String version) {
        return LIST.parent().child(new PathElement("workflow", Map.of("name", name, "version", version)));
    }
}
