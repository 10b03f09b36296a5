package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.CacheFile;
import dev.trimtab.adapter.kit.DurableFile;
import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * The SD-Core adapter as a process: {@code trimtab-sd-core --listen 127.0.0.1:9400 --data DIR}; {@code --help} tells the rest.
 *
 * <p>Which cores and user planes it speaks to is part of the configuration it is given:
 * {@code site/connectivity-service/core-5g/endpoint}, {@code .../core-4g/endpoint} and {@code site/upf/config-endpoint}.
 */
public final class SdCoreAdapter {
    private SdCoreAdapter() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        if (List.of(args).contains("--help")) {
            System.out.println(Arguments.USAGE);
            return;
        }
        Arguments arguments;
        AdapterServer adapter;
        try {
            arguments = Arguments.parse(args);
            adapter = start(arguments.settings(), arguments.patience(), arguments.cores());
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + System.lineSeparator() + Arguments.USAGE);
            System.exit(2);
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(adapter::close, "shutdown"));
        System.out.println("SD-Core adapter at " + arguments.settings().address() + ":" + adapter.port());
        adapter.awaitTermination();
    }

    /** An adapter that serves; closing it ends everything it began. */
    public static AdapterServer start(AdapterSettings settings, SdCoreSettings patience) throws IOException {
        return start(settings, patience, CoreOptions.NONE);
    }

    /** An adapter that serves; closing it ends everything it began. */
    public static AdapterServer start(AdapterSettings settings, SdCoreSettings patience, CoreOptions cores)
            throws IOException {
        LoadedModel model = AdapterModel.load(new Aether21Plugin().describe());
        ObjectsBackend backend = backend(patience, settings.folder(), cores);
        var format1 = new Format1Ledger(settings.folder());
        format1.handTo(backend);
        AdapterServer adapter = new AdapterServer(settings, model, backend).start();
        format1.retire();
        return adapter;
    }

    /** The cores and user planes behind an adapter; does nothing until it is resumed. */
    public static ObjectsBackend backend(SdCoreSettings patience, Path folder, CoreOptions cores) throws IOException {
        return new ObjectsBackend(
                new SdCoreTranslation(),
                client(patience, new DurableFile(folder.resolve(Subscribers.FILE)), cores, Proxies.NONE),
                patience.objects(),
                folder,
                cores.forgotten());
    }

    static SdCoreClient client(SdCoreSettings patience, CacheFile reports, CoreOptions cores, Proxies proxies)
            throws IOException {
        HttpPatience http = patience.http();
        Authorities authorities = cores.authorities().map(Authorities::of).orElse(Authorities.OF_JAVA);
        Login login = cores.accounts()
                .<Login>map(file -> new CoreAccounts(file, new JsonHttp(http, Login.NONE, authorities, proxies)))
                .orElse(Login.NONE);
        var client = new JsonHttp(http, login, authorities, proxies);
        var listings = new Listings(client, Clock.systemUTC(), patience.checkInterval());
        Subscribers subscribers = Subscribers.open(reports, client, listings, Clock.systemUTC());
        return new SdCoreClient(client, subscribers, listings, patience.timeoutPerSubscriber());
    }
}
