package dev.trimtab.feature.services.catalog;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Keeps a new version of a template in the container {@code next} of its service. */
public record NextTemplates(CatalogReader catalogs, Targets targets) implements TemplateVersions {
    @Override
    public Effect.Write give(String service, String template, Collection<String> more) {
        ObjectNode next = JsonNodeFactory.instance.objectNode().put("template", template);
        // An update replaces a leaf-list.
        Set<String> all = new TreeSet<>(more);
        Optional.ofNullable(definition(service).next()).ifPresent(present -> all.addAll(present.targets()));
        all.forEach(next.putArray("target")::add);
        return new Effect.Write("update", TargetId.SYSTEM.value(), path(service, "next"), next);
    }

    @Override
    public List<Effect.Write> adopt(String service, String template) {
        return List.of(
                new Effect.Write("delete", TargetId.SYSTEM.value(), path(service, "next"), null),
                new Effect.Write(
                        "update", TargetId.SYSTEM.value(), path(service, "template"), TextNode.valueOf(template)));
    }

    @Override
    public boolean hasTwo(String service) {
        return definition(service).next() != null;
    }

    private Definition definition(String service) {
        Definition definition = catalogs.in(targets).definitions().get(service);
        if (definition == null) {
            throw new Failure.NotFound("there is no service " + service).asException();
        }
        return definition;
    }

    private static String path(String service, String child) {
        return Definition.entry(service).child(child).toString();
    }
}
