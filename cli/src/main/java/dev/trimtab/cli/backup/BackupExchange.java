package dev.trimtab.cli.backup;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/**
 * Hands backups from one node to another before their servers run. Both show the cluster's certificate. It uses the port of
 * Raft, so an open port for commands means a running server.
 *
 * <p>A request is what is wanted, and whether the content is too. The answer is the names with spaces between them, and then the size and the content of the first.
 */
record BackupExchange(LocalBackups backups, SSLContext tls) {
    /** How far after the port of a node's address it is. */
    private static final int COMMAND_PORT = 2;

    private static final int POLL_MILLIS = 1000;
    private static final int CONNECT_MILLIS = 3000;
    private static final int SILENCE_MILLIS = 30_000;

    /** Whether a node's server listens. */
    static boolean isRunning(URI node) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.getHost(), node.getPort() + COMMAND_PORT), CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Answers requests at {@code listen} until the server of {@code first} runs. */
    void offer(InetSocketAddress listen, URI first, Consumer<String> say) throws IOException {
        try (var server = (SSLServerSocket) tls.getServerSocketFactory().createServerSocket()) {
            server.setReuseAddress(true);
            server.setNeedClientAuth(true);
            server.setSoTimeout(POLL_MILLIS);
            server.bind(listen);
            while (!isRunning(first)) {
                try (Socket socket = server.accept()) {
                    answer(socket);
                } catch (SocketTimeoutException _) {
                    // Nobody has asked.
                } catch (IOException e) {
                    say.accept("a request for a backup failed: " + e.getMessage());
                }
            }
        }
    }

    private void answer(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MILLIS);
        var in = new DataInputStream(socket.getInputStream());
        List<String> names = backups.find(in.readUTF());
        boolean withContent = in.readBoolean();
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeUTF(String.join(" ", names));
        if (withContent && !names.isEmpty()) {
            Path file = backups.folder().resolve(names.getFirst());
            out.writeLong(Files.size(file));
            Files.copy(file, out);
        }
        out.flush();
    }

    /** What {@link LocalBackups#find} gives on another node. */
    List<String> find(URI node, String wanted) throws IOException {
        try (Socket socket = ask(node, wanted, false)) {
            return Stream.of(new DataInputStream(socket.getInputStream())
                            .readUTF()
                            .split(" ", -1))
                    .filter(LocalBackups::isName)
                    .toList();
        }
    }

    /** Copies a backup of another node to this one. */
    void fetch(URI node, String name) throws IOException {
        try (Socket socket = ask(node, name, true)) {
            var in = new DataInputStream(socket.getInputStream());
            if (!in.readUTF().equals(name)) {
                throw new IOException(node.getHost() + " has " + name + " no more");
            }
            backups.add(name, in, in.readLong());
        }
    }

    private Socket ask(URI node, String wanted, boolean withContent) throws IOException {
        var socket = (SSLSocket) tls.getSocketFactory().createSocket();
        try {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(SILENCE_MILLIS);
            socket.connect(new InetSocketAddress(node.getHost(), node.getPort()), CONNECT_MILLIS);
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeUTF(wanted);
            out.writeBoolean(withContent);
            out.flush();
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
