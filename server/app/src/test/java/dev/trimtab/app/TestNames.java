package dev.trimtab.app;

import dev.trimtab.adapter.kit.Configuration;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Host names whose addresses a test changes. All other names are looked up as usual. */
public final class TestNames extends InetAddressResolverProvider {
    private static final Map<String, String> ADDRESSES = new ConcurrentHashMap<>();

    /** A new name. */
    static String of(String address) {
        String name = "node-" + UUID.randomUUID().toString().substring(0, 8) + ".test";
        move(name, address);
        return name;
    }

    static void move(String name, String address) {
        ADDRESSES.put(name, address);
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        Security.setProperty("networkaddress.cache.ttl", "1"); // the start script also sets a short one
        InetAddressResolver usual = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                String address = ADDRESSES.get(host);
                return address == null
                        ? usual.lookupByName(host, policy)
                        : Stream.of(InetAddress.getByAddress(
                                host, InetAddress.ofLiteral(address).getAddress()));
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return usual.lookupByAddress(address);
            }
        };
    }

    @Override
    public String name() {
        return "names of tests";
    }
}
