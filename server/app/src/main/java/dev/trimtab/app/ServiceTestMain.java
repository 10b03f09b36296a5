package dev.trimtab.app;

import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.ModelReport;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.feature.services.testing.ServiceFiles;
import dev.trimtab.feature.services.testing.TestRunner;
import dev.trimtab.feature.services.testing.WrongFileException;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.pluginhost.PluginClient;
import dev.trimtab.plugins.ModelPlugins;
import dev.trimtab.plugins.PluginBounds;
import dev.trimtab.plugins.RefusedFileException;
import dev.trimtab.plugins.YangBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The program behind {@code trimtab services test}. It has the server's models and their plugins. */
public final class ServiceTestMain {
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private ServiceTestMain() {}

    /** Takes {@code compare} or {@code print}, the service's folder, and those of further models and services. */
    public static void main(String[] args) {
        try {
            System.exit(
                    run(Stream.of(args).skip(1).map(Path::of).toList(), args[0].equals("print"), System.out::println));
        } catch (WrongFileException e) {
            System.err.println("trimtab: " + e.getMessage());
            System.exit(USAGE);
        }
    }

    /**
     * Returns the exit code.
     *
     * @throws WrongFileException if no test can run
     */
    public static int run(List<Path> folders, boolean printsOutput, Consumer<String> out) {
        List<ServiceFiles> services = new ArrayList<>();
        Map<ModelId, ServedModel> served = new HashMap<>();
        for (Path folder : folders) {
            var files = new ServiceFiles(folder);
            if (services.isEmpty() || Files.exists(files.template())) {
                services.add(files);
                files.model().ifPresent(model -> load(folder, model, served));
            } else {
                load(folder, bundle(folder), served);
            }
        }
        try (var program = new ModelLoader()) {
            Models included = program.load();
            included.all().forEach(model -> served.putIfAbsent(model.id(), model));
            served.remove(SystemModel.ID);
            var models = new Models(included.system(), List.copyOf(served.values()));
            try (var plugins = new ModelPlugins(models, PluginBounds.DEFAULT, null)) {
                program.plugins(plugins::builtIn);
                plugins.start(new ModelReport(models, new Targets(new ChangeFeed(1)), Clock.systemUTC()));
                return switch (new TestRunner(models, plugins, printsOutput, out).run(services)) {
                    case PASSED -> 0;
                    case FAILED -> FAILED;
                    case WRONG_FILE -> USAGE;
                };
            }
        }
    }

    private static ModelDescription bundle(Path folder) {
        if (!Files.exists(folder)) {
            throw new WrongFileException(folder, "there is no such folder");
        }
        try {
            return new YangBundle(PluginClient.DEFAULT.descriptionBytesMax()).read(folder);
        } catch (RefusedFileException | ProviderNotFoundException e) {
            throw new WrongFileException(folder, e);
        }
    }

    private static void load(Path folder, ModelDescription model, Map<ModelId, ServedModel> served) {
        try {
            if (!served.computeIfAbsent(model.id(), _ -> ServedModel.of(LoadedModel.load(model)))
                    .model()
                    .description()
                    .sources()
                    .equals(model.sources())) {
                throw new WrongFileException(folder, "another folder has a different model " + model.id());
            }
        } catch (ModelLoadException e) {
            throw new WrongFileException(folder, e);
        }
    }
}
