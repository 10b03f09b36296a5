package dev.trimtab.adapter.kit.example;

import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangResources;
import java.io.IOException;
import java.util.Set;

/** Serves the model {@code hosts} 1.0.0 outside the server. */
final class HostsProcess {
    static final ModelDescription MODEL = new ModelDescription(
            new ModelId("hosts", "1.0.0"),
            "Hosts and their addresses",
            new YangResources(HostsProcess.class.getClassLoader())
                    .implemented("yang/hosts", "hosts")
                    .sources());

    private HostsProcess() {}

    static AdapterServer start(AdapterSettings settings, SystemClient client) throws IOException {
        var backend = new ObjectsBackend(
                new HostsTranslation(), client, ObjectsSettings.defaults(), settings.folder(), Set.of());
        return new AdapterServer(settings, AdapterModel.load(MODEL), backend).start();
    }
}
