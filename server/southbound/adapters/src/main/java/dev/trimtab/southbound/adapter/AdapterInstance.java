package dev.trimtab.southbound.adapter;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.EmbeddedAdapter;
import io.grpc.Server;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One started adapter, served on gRPC's in-process transport under a name that nothing else has. */
final class AdapterInstance implements AutoCloseable {
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final String address = InProcessServerBuilder.generateName();
    private final EmbeddedAdapter adapter;
    private final Server server;

    AdapterInstance(Backend backend, AdapterContext context) throws IOException {
        this.adapter = new EmbeddedAdapter(backend, context);
        this.server = InProcessServerBuilder.forName(address)
                .addService(adapter.service())
                .addService(adapter.actions())
                .executor(executor)
                .build()
                .start();
    }

    String address() {
        return address;
    }

    @Override
    public void close() {
        server.shutdownNow();
        try {
            adapter.close();
        } finally {
            executor.shutdownNow();
        }
    }
}
