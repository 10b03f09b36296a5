package dev.trimtab.core.log.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * One key, of a {@link Keyring} or of a key file. Thread-safe.
 *
 * <p>Each piece begins with a nonce of 192 bits: the key's id, and 128 random bits. So one key is good for any number of pieces; AES-GCM by itself
 * has 96 bits, which a busy log would use up in weeks. Before format 6 all of the nonce was random. Source: XAES-256-GCM, c2sp.org/XAES-256-GCM.
 */
public final class DataKey {
    public static final int BYTES = 32;
    static final int NONCE_BYTES = 24;
    private static final int ID_BYTES = 8;
    private static final int BLOCK_BYTES = 16;
    private static final int TAG_BYTES = 16;
    /** The size overhead of encryption. */
    public static final int OVERHEAD_BYTES = NONCE_BYTES + TAG_BYTES;

    private static final int IDLE_MAX = 16;

    private final SecretKeySpec key;
    private final byte[] subkey;
    private final byte[] id;
    private final SecureRandom random = new SecureRandom();
    /** To make the ciphers takes several times as long as to encrypt a transaction, so they are used again. */
    private final Queue<Ciphers> idle = new ArrayBlockingQueue<>(IDLE_MAX);

    /**
     * The ciphers of one thread.
     *
     * @param blocks AES on each block by itself, which is safe for what is no message
     */
    private record Ciphers(Cipher blocks, Cipher message) {}

    /** @param key of {@value #BYTES} bytes */
    public DataKey(byte[] key) {
        if (key.length != BYTES) {
            throw new IllegalArgumentException("a key has " + BYTES + " bytes, not " + key.length);
        }
        this.key = new SecretKeySpec(key, "AES");
        try {
            this.subkey = doubled(newCiphers(this.key).blocks().doFinal(new byte[BLOCK_BYTES]));
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(this.key);
            this.id = Arrays.copyOf(mac.doFinal("id".getBytes(UTF_8)), ID_BYTES);
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    public static DataKey random() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return new DataKey(bytes);
    }

    /** Identifies the key without revealing anything about it. */
    public String id() {
        return HexFormat.of().formatHex(id);
    }

    /** The key itself. */
    public byte[] bytes() {
        return key.getEncoded();
    }

    /** Whether a piece has this key's id. */
    public boolean isNamedBy(byte[] encrypted) {
        return encrypted.length >= ID_BYTES && Arrays.equals(encrypted, 0, ID_BYTES, id, 0, ID_BYTES);
    }

    /**
     * Encrypts a piece.
     *
     * @param purpose has to be the same when it is decrypted: nothing can be put in the place of something else
     */
    public byte[] encrypt(String purpose, byte[] plain) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        System.arraycopy(id, 0, nonce, 0, ID_BYTES);
        return encrypt(purpose, plain, nonce);
    }

    byte[] encrypt(String purpose, byte[] plain, byte[] nonce) {
        try {
            byte[] encrypted = Arrays.copyOf(nonce, plain.length + OVERHEAD_BYTES);
            Ciphers ciphers = ciphers(Cipher.ENCRYPT_MODE, purpose, nonce);
            ciphers.message().doFinal(plain, 0, plain.length, encrypted, NONCE_BYTES);
            idle.offer(ciphers);
            return encrypted;
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /**
     * Decrypts a piece.
     *
     * @throws IOException if it is not what {@link #encrypt} gave for the same purpose
     */
    public byte[] decrypt(String purpose, byte[] encrypted) throws IOException {
        if (encrypted.length < OVERHEAD_BYTES) {
            throw new IOException("it is too short to be encrypted");
        }
        try {
            Ciphers ciphers = ciphers(Cipher.DECRYPT_MODE, purpose, Arrays.copyOf(encrypted, NONCE_BYTES));
            byte[] plain = ciphers.message().doFinal(encrypted, NONCE_BYTES, encrypted.length - NONCE_BYTES);
            idle.offer(ciphers);
            return plain;
        } catch (AEADBadTagException e) {
            throw new IOException("it is damaged, or was encrypted with another key", e);
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /** Encrypts what is too large for the memory. */
    public EncryptedOutput encrypting(String purpose, OutputStream to) throws IOException {
        return new EncryptedOutput(this, purpose, to);
    }

    private Ciphers ciphers(int mode, String purpose, byte[] nonce) throws GeneralSecurityException {
        Ciphers used = idle.poll();
        Ciphers ciphers = used == null ? newCiphers(key) : used;
        Cipher cipher = ciphers.message();
        var own = new SecretKeySpec(ownKey(ciphers.blocks(), nonce), "AES");
        cipher.init(mode, own, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, NONCE_BYTES / 2, NONCE_BYTES / 2));
        cipher.updateAAD(purpose.getBytes(UTF_8));
        return ciphers;
    }

    /** The key of one piece, from the first half of its nonce. */
    private byte[] ownKey(Cipher aes, byte[] nonce) throws GeneralSecurityException {
        ByteBuffer two = ByteBuffer.allocate(2 * BLOCK_BYTES);
        for (byte counter = 1; counter <= 2; counter++) {
            two.put(new byte[] {0, counter, 'X', 0}).put(nonce, 0, NONCE_BYTES / 2);
        }
        byte[] blocks = two.array();
        for (int i = 0; i < blocks.length; i++) {
            blocks[i] ^= subkey[i % BLOCK_BYTES];
        }
        return aes.doFinal(blocks);
    }

    private static Ciphers newCiphers(SecretKeySpec key) throws GeneralSecurityException {
        Cipher blocks = Cipher.getInstance("AES/ECB/NoPadding");
        blocks.init(Cipher.ENCRYPT_MODE, key);
        return new Ciphers(blocks, Cipher.getInstance("AES/GCM/NoPadding"));
    }

    /** In the field that CMAC counts in. Source: NIST SP 800-38B section 6.1. */
    private static byte[] doubled(byte[] block) {
        byte[] twice = new byte[BLOCK_BYTES];
        for (int i = 0; i < BLOCK_BYTES; i++) {
            int carry = i + 1 < BLOCK_BYTES ? (block[i + 1] & 0x80) >> 7 : 0;
            twice[i] = (byte) (block[i] << 1 | carry);
        }
        if ((block[0] & 0x80) != 0) {
            twice[BLOCK_BYTES - 1] ^= (byte) 0x87;
        }
        return twice;
    }

    private static IllegalStateException missing(GeneralSecurityException e) {
        return new IllegalStateException("every Java platform has AES and HMAC", e);
    }
}
