package dev.trimtab.feature.services.template;

import dev.trimtab.core.target.SystemModel;
import dev.trimtab.document.DocumentException;
import dev.trimtab.document.DocumentReader;
import dev.trimtab.document.Node;
import dev.trimtab.model.ModelId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a template says that can be read without its models.
 *
 * @param model of the instances
 * @param targets the model of each target, by the name that the template gives it
 */
public record Header(String title, String description, ModelId model, Map<String, ModelId> targets) {
    private static final DocumentReader READER = new DocumentReader(200_000, 100, 200_000);

    public static Header of(String template) {
        Members document = document(template);
        Map<String, ModelId> targets = new LinkedHashMap<>();
        Members.mapping(document.require("targets"), "'targets'")
                .forEach((name, target) -> targets.put(Members.name(name, target.line()), model(target(target))));
        return new Header(
                document.find("title").map(Members::text).orElse(""),
                document.find("description").map(Members::text).orElse(""),
                model(document),
                Collections.unmodifiableMap(targets));
    }

    /** Whether it has a target of this model, in any version. */
    public boolean uses(ModelId other) {
        return targets.values().stream().anyMatch(own -> own.name().equals(other.name()));
    }

    static Members document(String template) {
        return Members.of(
                READER.one(template),
                "a template",
                "title",
                "description",
                "model",
                "version",
                "instances",
                "allocate",
                "targets",
                "rules");
    }

    static Members target(Node node) {
        return Members.of(node, "a target", "model", "version", "name", "labels");
    }

    public static ModelId model(Members members) {
        try {
            var id = new ModelId(members.text("model"), members.text("version"));
            if (id.name().equals(SystemModel.ID.name())) {
                throw new DocumentException(members.require("model").line(), "a service cannot use the model 'system'");
            }
            return id;
        } catch (IllegalArgumentException e) {
            throw new DocumentException(members.require("model").line(), String.valueOf(e.getMessage()));
        }
    }
}
