package dev.trimtab.conformance;

import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.fixtures.server.AdapterProcess;
import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A server, an adapter and two cores, each a thing of its own that can be killed, and the ways between them, which can be cut and blocked. */
final class FaultyChain implements AutoCloseable {
    private final Path folder;
    private final List<SimulatedSdCore> cores = List.of(SimulatedSdCore.start(), SimulatedSdCore.start());
    private final List<Relay> waysToCores =
            cores.stream().map(core -> Relay.to(core.port())).toList();
    private final Relay wayToAdapter;
    private int foldersLost;
    private AdapterProcess adapter;
    private ServerProcess server;
    private volatile Clients clients;

    /** What goes wrong, or is mended again. */
    @FunctionalInterface
    interface Step {
        void take(FaultyChain chain, int core);
    }

    @SuppressWarnings("ImmutableEnumChecker") // the steps are functions without anything of their own
    enum Fault {
        CORE_REFUSES((chain, core) -> chain.cores.get(core).failNextWrites(3, 422), FaultyChain::behave),
        CORE_FAILS((chain, core) -> chain.cores.get(core).failNextWrites(1000, 503), FaultyChain::behave),
        CORE_IS_DOWN(
                (chain, core) -> chain.cores.get(core).stop(),
                (chain, core) -> chain.cores.get(core).resume()),
        CORE_FORGETS((chain, core) -> chain.cores.get(core).restartEmpty(), (_, _) -> {}),
        CORE_HANGS(
                (chain, core) -> chain.waysToCores.get(core).block(),
                (chain, core) -> chain.waysToCores.get(core).unblock()),
        CORE_IS_CUT_OFF((chain, core) -> chain.waysToCores.get(core).cut(), (_, _) -> {}),
        ADAPTER_HANGS((chain, _) -> chain.wayToAdapter.block(), (chain, _) -> chain.wayToAdapter.unblock()),
        ADAPTER_IS_CUT_OFF((chain, _) -> chain.wayToAdapter.cut(), (_, _) -> {}),
        ADAPTER_IS_KILLED((chain, _) -> chain.adapter.close(), (chain, _) -> chain.startAdapter()),
        ADAPTER_RESTARTS_EMPTY((chain, _) -> chain.adapter.close(), (chain, _) -> chain.startAdapterEmpty()),
        SERVER_HANGS((chain, _) -> chain.server.freeze(), (chain, _) -> chain.server.thaw()),
        SERVER_IS_KILLED((chain, _) -> chain.server.kill(), (chain, _) -> chain.startServer());

        private final Step breaking;
        private final Step mending;

        Fault(Step breaking, Step mending) {
            this.breaking = breaking;
            this.mending = mending;
        }

        void begin(FaultyChain chain, int core) {
            breaking.take(chain, core);
        }

        void end(FaultyChain chain, int core) {
            mending.take(chain, core);
        }
    }

    FaultyChain(Path folder) {
        this.folder = folder;
        CompletableFuture<ServerProcess> starting = CompletableFuture.supplyAsync(this::server);
        this.adapter = adapter(0);
        this.wayToAdapter = Relay.to(adapter.port());
        this.server = starting.join();
        this.clients = new Clients(server);
    }

    private AdapterProcess adapter(int port) {
        Program jar = Program.jar("adapters/sd-core/target/trimtab-sd-core.jar");
        return AdapterProcess.start(jar.command(), folder.resolve("adapter-" + foldersLost), port);
    }

    private ServerProcess server() {
        return Program.startServer(folder.resolve("server"));
    }

    private void startAdapter() {
        adapter = adapter(adapter.port());
    }

    private void startAdapterEmpty() {
        foldersLost++;
        startAdapter();
    }

    private void startServer() {
        clients.close();
        server = server();
        clients = new Clients(server);
    }

    private void behave(int core) {
        cores.get(core).behave();
    }

    /** The clients of the present server. */
    Clients clients() {
        return clients;
    }

    int adapterPort() {
        return wayToAdapter.port();
    }

    SimulatedSdCore core(int number) {
        return cores.get(number);
    }

    /** How the configuration names a core. */
    String coreEndpoint(int number) {
        return "http://127.0.0.1:" + waysToCores.get(number).port() + "/config";
    }

    @Override
    public void close() {
        clients.close();
        server.close();
        adapter.close();
        wayToAdapter.close();
        waysToCores.forEach(Relay::close);
        cores.forEach(SimulatedSdCore::close);
    }
}
