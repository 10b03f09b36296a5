package dev.trimtab.store.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * A certificate that its own key has signed, for the loopback address; whoever trusts it trusts nothing else.
 *
 * @param certificate PEM file
 * @param key PEM file, PKCS#8
 */
public record TestCertificate(Path certificate, Path key) {
    private static final String PASSWORD = "changeit";

    public static TestCertificate make(Path folder, String name) throws Exception {
        return make(folder, name, "CN=" + name, "+0d");
    }

    /** Valid for two days from {@code start}, which is as keytool writes it. */
    public static TestCertificate make(Path folder, String name, String subject, String start) throws Exception {
        Path store = folder.resolve(name + ".jks");
        keytool(
                store,
                "-genkeypair",
                "-alias",
                name,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-dname",
                subject,
                "-startdate",
                start,
                "-ext",
                "san=ip:127.0.0.1,dns:plugins.example",
                "-validity",
                "2");
        return exported(folder, name, store);
    }

    /** Runs keytool in this JVM, since a process would take a second. With {@code -debug}, a failure is an exception and no exit. */
    private static synchronized void keytool(Path store, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("-debug", "-storetype", "JKS", "-keystore", store.toString()));
        all.addAll(List.of("-storepass", PASSWORD, "-keypass", PASSWORD));
        Class.forName("sun.security.tools.keytool.Main")
                .getMethod("main", String[].class)
                .invoke(null, (Object) all.toArray(String[]::new));
    }

    /** Puts a new certificate for the same key into the file of this one. */
    public void renew(String subject) throws Exception {
        String name = certificate.getFileName().toString().replace(".crt", "");
        Path store = certificate.resolveSibling(name + ".jks");
        keytool(store, "-selfcert", "-alias", name, "-dname", subject, "-validity", "2");
        byte[] renewed = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray())
                .getCertificate(name)
                .getEncoded();
        replace(certificate, pem(certificate.resolveSibling(name + ".new"), "CERTIFICATE", renewed));
    }

    /** Replaces a file as whoever renews it does; its time is another one even where clocks are coarse. */
    public static void replace(Path file, Path by) throws IOException {
        Files.setLastModifiedTime(
                by, FileTime.from(Files.getLastModifiedTime(file).toInstant().plusSeconds(60)));
        Files.move(by, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The subject of the certificate that a server of this machine shows. */
    public static String shownAt(int port) throws Exception {
        var client = new SslContextFactory.Client(true);
        client.start();
        try (SSLSocket socket = client.newSslSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.startHandshake();
            var shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return shown.getSubjectX500Principal().getName();
        } finally {
            client.stop();
        }
    }

    private static TestCertificate exported(Path folder, String name, Path file)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new TestCertificate(
                pem(
                        folder.resolve(name + ".crt"),
                        "CERTIFICATE",
                        store.getCertificate(name).getEncoded()),
                pem(
                        folder.resolve(name + ".key"),
                        "PRIVATE KEY",
                        store.getKey(name, PASSWORD.toCharArray()).getEncoded()));
    }

    private static Path pem(Path file, String kind, byte[] bytes) throws IOException {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(bytes);
        return Files.writeString(file, "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n");
    }
}
