package dev.trimtab.core.port.action;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.port.plugin.Plugin;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.ActionRequest;
import dev.trimtab.model.Path;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The actions that the plugins of models implement. */
public record PluginActions(Plugins plugins, ReadService reads) implements ActionSource {
    private static final JsonWriter.Options CONFIG = new JsonWriter.Options(false, true, Content.CONFIG, 0);

    @Override
    public Optional<ActionHandler> find(TargetSnapshot target, SchemaAction action) {
        return plugins.find(target.model().id())
                .flatMap(plugin -> action.among(plugin.actions()).map(path -> call -> call(plugin, path, call)));
    }

    private JsonNode call(Plugin plugin, Path action, ActionCall call) {
        VisibleTarget visible = reads.read(call.principal(), Action.READ, call.target());
        String config = visible.find(call.path(), Content.CONFIG, true).stream()
                .findFirst()
                .map(match -> new String(visible.json(match, CONFIG), StandardCharsets.UTF_8))
                .orElse("{}");
        return call.output(plugin.call(new ActionRequest(
                call.target(),
                action,
                call.path(),
                call.input().toString(),
                config,
                call.principal().subject())));
    }
}
