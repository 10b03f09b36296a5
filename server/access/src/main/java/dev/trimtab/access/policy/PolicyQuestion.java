package dev.trimtab.access.policy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Writes the policy's input document: what is asked, and of what is configured that which concerns it. */
final class PolicyQuestion {
    /** In ASCII a text has the same bytes in whatever character set the library that evaluates the policy takes. */
    private static final JsonFactory ASCII =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private PolicyQuestion() {}

    /** The question as JSON in ASCII. */
    static String of(AccessRules rules, Principal principal, Action action, TargetId target) {
        var question = new StringWriter(256);
        try (JsonGenerator json = ASCII.createGenerator(question)) {
            write(json, rules, principal, action, target);
        } catch (IOException e) {
            throw new UncheckedIOException("text in memory cannot be written", e);
        }
        return question.toString();
    }

    private static void write(
            JsonGenerator json, AccessRules rules, Principal principal, Action action, TargetId target)
            throws IOException {
        var groups = new TreeSet<>(principal.groups());
        json.writeStartObject();
        json.writeObjectFieldStart("principal");
        json.writeStringField("subject", principal.subject());
        write(json, "groups", groups);
        json.writeEndObject();
        json.writeStringField("action", action.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.writeStringField("target", target.value());
        List<AccessRules.Binding> bindings = rules.bindingsOf(principal);
        if (!bindings.isEmpty()) {
            write(json, bindings, target);
        }
        Map<String, List<AccessRules.Permission>> roles = rules.rolesOf(groups, bindings);
        if (!roles.isEmpty()) {
            write(json, roles, target);
        }
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, List<AccessRules.Binding> bindings, TargetId target)
            throws IOException {
        json.writeArrayFieldStart("bindings");
        for (AccessRules.Binding binding : bindings) {
            json.writeStartObject();
            json.writeStringField("name", binding.name());
            json.writeStringField("role", binding.role());
            writeScope(json, binding.targets(), target);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, Map<String, List<AccessRules.Permission>> roles, TargetId target)
            throws IOException {
        json.writeObjectFieldStart("roles");
        for (Map.Entry<String, List<AccessRules.Permission>> role : roles.entrySet()) {
            json.writeArrayFieldStart(role.getKey());
            for (AccessRules.Permission permission : role.getValue()) {
                write(json, permission, target);
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, AccessRules.Permission permission, TargetId target)
            throws IOException {
        json.writeStartObject();
        write(json, "actions", permission.actions());
        write(json, "allow", permission.allow());
        json.writeArrayFieldStart("deny");
        for (String path : permission.deny()) {
            json.writeStartObject();
            json.writeStringField("path", path);
            json.writeEndObject();
        }
        json.writeEndArray();
        writeScope(json, permission.targets(), target);
        json.writeEndObject();
    }

    /** Of many targets only the one that is asked about matters; for the server's own, all do: their entries are in it. */
    private static void writeScope(JsonGenerator json, Optional<Set<String>> targets, TargetId asked)
            throws IOException {
        if (targets.isPresent()) {
            Set<String> names = targets.get();
            Set<String> one = names.contains(asked.value()) ? Set.of(asked.value()) : Set.of();
            write(json, "targets", asked.equals(TargetId.SYSTEM) ? names : one);
        }
    }

    private static void write(JsonGenerator json, String member, Collection<String> texts) throws IOException {
        json.writeArrayFieldStart(member);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }
}
