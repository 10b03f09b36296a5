package com.example.hosts;

import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.entries.EntriesContract;
import dev.trimtab.adapter.kit.entries.EntrySystem;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsAdapterTest {
    @Test
    void theFunctionsKeepTheContract(@TempDir Path folder) throws Exception {
        var context = context(folder);
        try (var server = new NameServer();
                EntrySystem system = new HostsAdapter().open(context.setting("url", server.url()))) {
            String entry = "{\"name\": \"www\", \"address\": \"192.0.2.1\"}";
            String changed = "{\"name\": \"www\", \"address\": \"192.0.2.2\"}";
            String other = "{\"name\": \"mail\", \"address\": \"192.0.2.3\"}";

            new EntriesContract(context.model(), system.lists().getFirst()).check(entry, changed, other);
        }
    }

    private static FakeContext context(Path folder) throws IOException {
        var yang = new YangSource("hosts.yang", Files.readString(Path.of("hosts.yang")), true);
        var model = new ModelDescription(new ModelId("hosts", "1.0.0"), "", List.of(yang));
        return new FakeContext(AdapterModel.load(model), folder);
    }
}
