package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.workflow.Definition;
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
    static final Path LIST = Path.parse("/system/workflows/workflow");

    /** Names one version of a workflow. */
    record Id(String name, String version) {
        static Id of(Instance instance) {
            return new Id(instance.workflow(), instance.version());
        }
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
        return new Principal(subject(name()), groups, "workflow");
    }

    /** What the history calls a workflow. */
    static String subject(String name) {
        return "workflow " + name;
    }

    /** What it takes to see and to steer its instances: the right to read, or to write, this node of {@code system}. */
    Path instances() {
        return LIST.parent()
                .child(new PathElement("workflow", Map.of("name", name(), "version", version())))
                .child("instances");
    }
}
