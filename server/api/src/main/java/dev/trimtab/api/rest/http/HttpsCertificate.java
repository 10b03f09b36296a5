package dev.trimtab.api.rest.http;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Tls;
import dev.trimtab.store.tls.TlsFiles;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http2.HTTP2Cipher;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Has Jetty use a certificate and its key from files, and looks every minute whether these have changed. */
public final class HttpsCertificate implements AutoCloseable {
    private static final long LOOK_MINUTES = 1;

    private final TlsFiles files;
    private final SslContextFactory.Server jetty = new SslContextFactory.Server();
    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("trimtab-https").factory());

    /** @throws dev.trimtab.core.runtime.StartException when the files cannot be used */
    public HttpsCertificate(TlsSettings files) {
        this.files = new TlsFiles("REST", files.certificate(), files.key());
        jetty.setSslContext(Tls.DEFAULT.showing(this.files.read()).context());
        jetty.setCipherComparator(HTTP2Cipher.COMPARATOR);
    }

    public SslContextFactory.Server jetty() {
        return jetty;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // looks end with the executor
    public void start() {
        looks.scheduleWithFixedDelay(this::look, LOOK_MINUTES, LOOK_MINUTES, TimeUnit.MINUTES);
    }

    /** New connections get the new certificate. */
    public void look() {
        files.look(this::use);
    }

    private void use(CertifiedKey renewed) throws Exception {
        SSLContext context = Tls.DEFAULT.showing(renewed).context();
        jetty.reload(same -> same.setSslContext(context));
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
