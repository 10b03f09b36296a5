package dev.trimtab.connections.proxy;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;

/**
 * The messages of SOCKS5 (RFC 1928, RFC 1929). The JDK's client takes its login from the whole JVM, and cannot tell a lost proxy from a
 * dead destination.
 */
record Socks5(DataInputStream in, OutputStream out) {
    static final int VERSION = 5;
    static final int SUCCEEDED = 0;
    static final int NOT_ALLOWED = 2;
    static final int HOST_UNREACHABLE = 4;

    private static final int NO_LOGIN = 0;
    private static final int PASSWORD = 2;
    private static final int CONNECT = 1;
    private static final int IPV4 = 1;
    private static final int NAME = 3;
    private static final int IPV6 = 4;

    /** As a client. Returns whether the proxy accepts the login, which may be empty. */
    boolean logIn(String username, String password) throws IOException {
        out.write(username.isEmpty() ? new byte[] {VERSION, 1, NO_LOGIN} : new byte[] {VERSION, 2, NO_LOGIN, PASSWORD});
        expect(VERSION);
        int method = in.readUnsignedByte();
        if (method != PASSWORD) {
            return method == NO_LOGIN;
        }
        var login = new ByteArrayOutputStream();
        login.write(1);
        text(username, login);
        text(password, login);
        login.writeTo(out);
        in.skipNBytes(1);
        return in.readUnsignedByte() == SUCCEEDED;
    }

    /** As a client. The proxy resolves a name. Returns the reply code. */
    int connect(HostPort destination) throws IOException {
        var request = new ByteArrayOutputStream();
        request.write(new byte[] {VERSION, CONNECT, 0});
        try {
            byte[] address = InetAddress.ofLiteral(destination.host()).getAddress();
            request.write(address.length == 4 ? IPV4 : IPV6);
            request.write(address);
        } catch (IllegalArgumentException _) {
            request.write(NAME);
            text(destination.host(), request);
        }
        request.write(destination.port() >> 8);
        request.write(destination.port());
        request.writeTo(out);
        expect(VERSION);
        int code = in.readUnsignedByte();
        if (code == SUCCEEDED) {
            address();
        }
        return code;
    }

    /** As a server. Reads the greeting and the request. */
    HostPort accept() throws IOException {
        expect(VERSION);
        in.skipNBytes(in.readUnsignedByte());
        out.write(new byte[] {VERSION, NO_LOGIN});
        expect(VERSION);
        expect(CONNECT);
        return address();
    }

    void reply(int code) throws IOException {
        out.write(new byte[] {VERSION, (byte) code, 0, IPV4, 0, 0, 0, 0, 0, 0});
    }

    private HostPort address() throws IOException {
        in.skipNBytes(1);
        String host = switch (in.readUnsignedByte()) {
            case IPV4 -> InetAddress.getByAddress(in.readNBytes(4)).getHostAddress();
            case IPV6 -> InetAddress.getByAddress(in.readNBytes(16)).getHostAddress();
            case NAME -> new String(in.readNBytes(in.readUnsignedByte()), StandardCharsets.UTF_8);
            default -> throw new ProtocolException("unknown type of address");
        };
        return new HostPort(host, in.readUnsignedShort());
    }

    private void expect(int value) throws IOException {
        if (in.readUnsignedByte() != value) {
            throw new ProtocolException("this is not SOCKS5");
        }
    }

    private static void text(String text, OutputStream message) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        message.write(bytes.length);
        message.write(bytes);
    }
}
