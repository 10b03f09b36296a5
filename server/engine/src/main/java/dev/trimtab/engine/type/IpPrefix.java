package dev.trimtab.engine.type;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 or IPv6 prefix. A single address is a prefix of full length.
 *
 * @param first the lowest address; the constructor clears its host bits
 * @param bits 32 for IPv4, 128 for IPv6
 */
public record IpPrefix(BigInteger first, int length, int bits) {
    public IpPrefix {
        first = first.shiftRight(bits - length).shiftLeft(bits - length);
    }

    /** Parses {@code 10.0.0.0/24} or {@code 10.0.0.1}; null for any other text. Never asks DNS. */
    public static @Nullable IpPrefix parse(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        boolean isV6 = address.contains(":");
        if (address.contains("%")
                || (!isV6 && address.chars().filter(c -> c == '.').count() != 3)) {
            return null;
        }
        try {
            byte[] bytes = InetAddress.ofLiteral(address).getAddress();
            int bits = bytes.length * Byte.SIZE;
            int length = slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1));
            return length < 0 || length > bits ? null : new IpPrefix(new BigInteger(1, bytes), length, bits);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** The number of addresses. */
    public BigInteger size() {
        return BigInteger.ONE.shiftLeft(bits - length);
    }

    public BigInteger last() {
        return first.add(size()).subtract(BigInteger.ONE);
    }

    /** The prefix of another length that starts at, or contains, this one's first address. */
    public IpPrefix withLength(int other) {
        return new IpPrefix(first, other, bits);
    }

    /** The prefix of the same length that follows this one. */
    public IpPrefix next() {
        return new IpPrefix(first.add(size()), length, bits);
    }

    public boolean contains(IpPrefix other) {
        return bits == other.bits && length <= other.length && equals(other.withLength(length));
    }

    /** Whether a host may have the address: it is not this prefix's network address or IPv4 broadcast address (RFC 3021, RFC 6164). */
    public boolean isHost(IpPrefix address) {
        boolean isReserved = address.first.equals(first) || (bits == Integer.SIZE && address.first.equals(last()));
        return contains(address) && (length >= bits - 1 || !isReserved);
    }

    /** The first address, without a length, as RFC 5952 writes it. */
    public String address() {
        byte[] bytes = new byte[bits / Byte.SIZE];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = first.shiftRight(bits - Byte.SIZE * (i + 1)).byteValue();
        }
        try {
            return InetAddresses.toAddrString(InetAddress.getByAddress(bytes));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of " + bits + " bits", e);
        }
    }

    @Override
    public String toString() {
        return address() + "/" + length;
    }
}
