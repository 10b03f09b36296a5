package dev.trimtab.adapter.provisioning.configrepo;

import dev.trimtab.adapter.git.GitClient;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.provisioning.Options;
import dev.trimtab.model.ModelId;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The adapter {@code config-repo}: keeps the files that set up each site in a Git repository. */
public final class ConfigRepoAdapter implements Adapter {
    private static final String SERIAL = "zone-serial";

    @Override
    public String name() {
        return "config-repo";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.equals(ProvisioningPlugin.ID);
    }

    @Override
    public void checkOptions(Map<String, String> options) {
        Set<String> known = new HashSet<>(GitSettings.OPTIONS);
        known.addAll(List.of(Options.POLL, SERIAL));
        Options.requireKnown("the adapter config-repo has no option", options, known);
        if (!Set.of("hash", "counter").contains(options.getOrDefault(SERIAL, "hash"))) {
            throw new IllegalArgumentException(SERIAL + ": expected hash or counter");
        }
        var _ = Options.polling(options);
        var _ = GitSettings.of(options);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        checkOptions(context.options());
        Options.requireKnown("the adapter config-repo has no setting", context.settings(), Set.of());
        ObjectsSettings settings = Options.polling(context.options());
        String serial = context.options().getOrDefault(SERIAL, "hash");
        var git = new GitClient(
                GitSettings.of(context.options()), context.access(), context.cacheFolder(), new SharedFiles());
        git.listLeftBehind("sites", SharedFiles::isMarked);
        return new ObjectsBackend(new SiteFiles(git, serial.equals("counter")), git, settings, context);
    }
}
