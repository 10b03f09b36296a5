package dev.trimtab.app;

import dev.trimtab.core.runtime.StartException;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.pluginhost.InProcessPlugins;
import dev.trimtab.pluginhost.PluginClient;
import dev.trimtab.pluginhost.PluginDescription;
import dev.trimtab.pluginhost.PluginException;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Loads the models that are part of the program, side by side: the server's own, and those of its plugins. See {@link IncludedModels}. */
final class ModelLoader implements AutoCloseable {
    /** The program's models never change, so the servers of one JVM share them. */
    private static final Map<ModelId, CompletableFuture<ServedModel>> LOADED = new ConcurrentHashMap<>();

    private final InProcessPlugins plugins;

    ModelLoader() {
        try {
            plugins = InProcessPlugins.onClassPath();
        } catch (PluginException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** @throws StartException naming the model, the file, the line and the reason, when one cannot be loaded */
    Models load() {
        try {
            CompletableFuture<ServedModel> system = served(SystemModel.ID, () -> ServedModel.of(SystemModel.load()));
            IncludedModels included = IncludedModels.recorded();
            List<CompletableFuture<ServedModel>> others = plugins.channels().stream()
                    .map(channel -> CompletableFuture.supplyAsync(
                                    () -> describe(channel).model())
                            .thenCompose(model -> served(model.id(), () -> included.serve(model))))
                    .toList();
            return new Models(
                    system.join(), others.stream().map(CompletableFuture::join).toList());
        } catch (CompletionException e) {
            if (e.getCause() instanceof ModelLoadException || e.getCause() instanceof PluginException) {
                throw new StartException(String.valueOf(e.getCause().getMessage()), e);
            }
            throw e;
        } catch (IllegalArgumentException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The models that are part of the program, without loading their YANG. */
    static List<ModelId> builtIn() {
        List<ModelId> ids = new ArrayList<>(List.of(SystemModel.ID));
        ServiceLoader.load(ModelPlugin.class)
                .forEach(plugin -> ids.add(plugin.describe().id()));
        return ids;
    }

    /** Shows each plugin of the program and what it says of itself. */
    void plugins(BiConsumer<Channel, PluginDescription> consumer) {
        plugins.channels().forEach(channel -> consumer.accept(channel, describe(channel)));
    }

    private static PluginDescription describe(Channel channel) {
        return PluginClient.DEFAULT.describe(channel);
    }

    private static CompletableFuture<ServedModel> served(ModelId id, Supplier<ServedModel> loader) {
        return LOADED.computeIfAbsent(id, _ -> CompletableFuture.supplyAsync(loader));
    }

    @Override
    public void close() {
        plugins.close();
    }
}
