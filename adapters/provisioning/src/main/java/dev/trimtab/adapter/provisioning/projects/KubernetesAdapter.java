package dev.trimtab.adapter.provisioning.projects;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.provisioning.Options;
import dev.trimtab.model.ModelId;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The adapter {@code kubernetes}: keeps the projects of each cluster on its API server, and reports the cluster's state. */
public final class KubernetesAdapter implements Adapter {
    private static final String FORGET = "forget";

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.equals(ProvisioningPlugin.ID);
    }

    @Override
    public void checkOptions(Map<String, String> options) {
        Options.requireKnown("the adapter kubernetes has no option", options, Set.of(Options.POLL));
        var _ = Options.polling(options);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        checkOptions(context.options());
        Options.requireKnown("the adapter kubernetes has no setting", context.settings(), Set.of(FORGET));
        Set<URI> forgotten = Stream.of(
                        context.settings().getOrDefault(FORGET, "").split(","))
                .filter(system -> !system.isBlank())
                .map(system -> URI.create(system.strip()))
                .collect(Collectors.toSet());
        var clusters = new Clusters(context);
        return new ProjectsBackend(
                clusters,
                new ObjectsBackend(
                        new ProjectObjects(),
                        new ProjectsClient(clusters),
                        Options.polling(context.options()),
                        context,
                        forgotten));
    }
}
