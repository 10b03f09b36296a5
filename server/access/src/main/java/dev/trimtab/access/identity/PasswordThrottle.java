package dev.trimtab.access.identity;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.authz.Origin;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/**
 * Slows down password guessing without locking the owner of a name out. Thread-safe.
 *
 * <p>Failed attempts count for one name from one address. So that many addresses do not multiply the guesses, only {@value #ADDRESSES_MAX}
 * addresses at a time get a count of their own for a name, and all further ones share one. An address from which the user has signed in
 * always has its own. A new password starts all counts again.
 */
final class PasswordThrottle {
    static final int ADDRESSES_MAX = 10;

    private static final int ENTRIES_MAX = 10_000;
    private static final Duration FAMILIAR_FOR = Duration.ofDays(30);
    private static final String ALL_OTHERS = "*";
    private static final int IPV6_NETWORK_BYTES = 8;

    private final SignInThrottle throttle;

    /** For each name and password, the addresses that have a count of their own. */
    private final Cache<String, Set<String>> failing;

    private final Cache<String, Boolean> familiar;

    /**
     * An attempt that counts as failed until it has {@link #succeeded}.
     *
     * @param account the name, with the stamp of its password
     * @param counter the address, or what stands for all that share a count
     */
    record Attempt(String name, String account, String address, String counter) {}

    PasswordThrottle(InstantSource clock) {
        this.throttle = new SignInThrottle(clock);
        this.failing = cache(clock, SignInThrottle.FORGOTTEN_AFTER);
        this.familiar = cache(clock, FAMILIAR_FOR);
    }

    private static <V> Cache<String, V> cache(InstantSource clock, Duration lifetime) {
        return CacheBuilder.newBuilder()
                .maximumSize(ENTRIES_MAX)
                .expireAfterWrite(lifetime)
                .ticker(new ClockTicker(clock))
                .build();
    }

    /**
     * Counts an attempt, or throws {@code Throttled} when it comes too early.
     *
     * @param stamp of the user's present password; empty if there is no such user
     */
    Attempt begin(String name, String stamp, Origin origin) {
        String account = key(stamp, name);
        String address = network(origin.address());
        boolean hasOwnCount = familiar.getIfPresent(key(address, name)) != null || admit(account, address);
        var attempt = new Attempt(name, account, address, hasOwnCount ? address : ALL_OTHERS);
        throttle.begin(key(attempt.counter(), account));
        return attempt;
    }

    private boolean admit(String account, String address) {
        return failing.asMap()
                .compute(account, (_, before) -> {
                    Set<String> addresses = new HashSet<>(before == null ? Set.of() : before);
                    if (addresses.size() < ADDRESSES_MAX) {
                        addresses.add(address);
                    }
                    return addresses;
                })
                .contains(address);
    }

    void succeeded(Attempt attempt) {
        throttle.succeeded(key(attempt.counter(), attempt.account()));
        familiar.put(key(attempt.address(), attempt.name()), true);
        failing.asMap().computeIfPresent(attempt.account(), (_, before) -> {
            Set<String> addresses = new HashSet<>(before);
            addresses.remove(attempt.address());
            return addresses;
        });
    }

    private static String key(String first, String second) {
        return first.length() + ":" + first + second;
    }

    /** One IPv6 host has a whole /64 to choose its address from. */
    private static String network(String address) {
        try {
            return address.contains(":") && InetAddress.ofLiteral(address) instanceof Inet6Address host
                    ? HexFormat.of().formatHex(host.getAddress(), 0, IPV6_NETWORK_BYTES)
                    : address;
        } catch (IllegalArgumentException _) {
            return address;
        }
    }
}
