package dev.trimtab.connections.proxy;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A proxy, and the client for it. Calls block.
 *
 * @param url {@code socks5://HOST:PORT}, or {@code http://HOST:PORT} for HTTP CONNECT
 * @param username empty for no login
 */
public record ProxyServer(String name, URI url, String username, String password) {
    private static final int LOGIN_BYTES_MAX = 255;
    private static final Pattern HOST = Pattern.compile("[\\w.:%-]{1,255}");

    public ProxyServer {
        if (!String.valueOf(url.getScheme()).matches("socks5|http")
                || url.getHost() == null
                || url.getPort() < 1
                || url.getPort() > 0xffff
                || url.getUserInfo() != null) {
            throw new IllegalArgumentException("a proxy's URL is socks5://HOST:PORT or http://HOST:PORT");
        }
        if (Math.max(bytes(username).length, bytes(password).length) > LOGIN_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a proxy's username and password have at most " + LOGIN_BYTES_MAX + " bytes each");
        }
    }

    /** Checks that the proxy answers and takes the login. It connects to nothing behind it. */
    public void check(Duration timeout) throws ProxyException {
        open(timeout, socket -> {
            if (!isSocks()) {
                request(socket, "OPTIONS * HTTP/1.0", List.of());
            }
            socket.close();
        });
    }

    Socket connect(HostPort destination, Duration timeout) throws ProxyException {
        if (!HOST.matcher(destination.host()).matches()) {
            throw new ProxyException(name, "is asked for an invalid host name");
        }
        return open(timeout, socket -> {
            if (isSocks()) {
                connectSocks(socket, destination);
            } else {
                connectHttp(socket, destination);
            }
            socket.setSoTimeout(0);
        });
    }

    private interface Dialogue {
        void hold(Socket socket) throws IOException;
    }

    private Socket open(Duration timeout, Dialogue dialogue) throws ProxyException {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            int millis = Math.toIntExact(timeout.toMillis());
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setSoTimeout(millis);
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), millis);
            if (isSocks() && !socks(socket).logIn(username, password)) {
                throw refusedLogin();
            }
            dialogue.hold(socket);
            return socket;
        } catch (IOException e) {
            Relay.closeQuietly(socket);
            throw switch (e) {
                case ProxyException told -> told;
                case UnknownHostException _ -> lost("has a host name that is not known");
                case SocketTimeoutException _ -> lost("does not answer within " + timeout.toSeconds() + " s");
                default ->
                    lost(
                            socket.isConnected()
                                    ? "does not answer in " + (isSocks() ? "SOCKS5" : "HTTP")
                                    : "takes no connections");
            };
        }
    }

    private void connectSocks(Socket socket, HostPort destination) throws ProxyException {
        int code;
        try {
            code = socks(socket).connect(destination);
        } catch (SocketTimeoutException _) {
            throw unreachable(destination, "there is no answer");
        } catch (IOException _) { // OpenSSH sends no reply code
            throw unreachable(
                    destination, "nothing listens there, the name is not known, or the site does not permit it");
        }
        if (code != Socks5.SUCCEEDED) {
            throw unreachable(
                    destination,
                    code == Socks5.NOT_ALLOWED ? "its rules do not permit it" : "the SOCKS reply is " + code);
        }
    }

    private void connectHttp(Socket socket, HostPort destination) throws IOException {
        int status;
        try {
            status = request(socket, "CONNECT " + destination + " HTTP/1.1", List.of("Host: " + destination));
        } catch (SocketTimeoutException _) {
            throw lost("does not answer the request for " + destination);
        }
        if (status / 100 != 2) {
            throw unreachable(
                    destination, status == 403 ? "its rules do not permit CONNECT there" : "the status is " + status);
        }
    }

    private int request(Socket socket, String startLine, List<String> headers) throws IOException {
        List<String> all = new ArrayList<>(headers);
        if (!username.isEmpty()) {
            all.add("Proxy-Authorization: Basic "
                    + Base64.getEncoder().encodeToString(bytes(username + ":" + password)));
        }
        new HttpHead(startLine, all).write(socket.getOutputStream());
        HttpHead answer = HttpHead.read(new DataInputStream(socket.getInputStream()));
        if (!answer.startLine().matches("HTTP/1\\.\\d \\d{3}( .*)?")) {
            throw new ProtocolException("this is not HTTP");
        }
        int status = Integer.parseInt(answer.word(1));
        if (status == 407 || status == 401) { // Tinyproxy answers a wrong password with 401
            throw refusedLogin();
        }
        return status;
    }

    private boolean isSocks() {
        return url.getScheme().equals("socks5");
    }

    private static Socks5 socks(Socket socket) throws IOException {
        return new Socks5(new DataInputStream(socket.getInputStream()), socket.getOutputStream());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private ProxyException refusedLogin() {
        return lost(username.isEmpty() ? "wants a login" : "refuses the login");
    }

    private ProxyException lost(String problem) {
        return new ProxyException(name, "at " + url + " " + problem);
    }

    private ProxyException unreachable(HostPort destination, String why) {
        return new ProxyException(name, "answers, but cannot reach " + destination + ": " + why);
    }

    /** Leaves out the login. */
    @Override
    public String toString() {
        return name + " at " + url;
    }
}
