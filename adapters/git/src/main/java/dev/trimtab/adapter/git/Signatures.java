package dev.trimtab.adapter.git;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPDetachedSignatureProcessor;
import org.bouncycastle.openpgp.api.OpenPGPSignature;
import org.bouncycastle.openpgp.api.bc.BcOpenPGPApi;
import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.lib.GpgConfig;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.SignatureVerifier;
import org.eclipse.jgit.lib.SignatureVerifiers;
import org.eclipse.jgit.revwalk.RevCommit;

/** Verifies the signatures of commits against given keys, and no others. */
final class Signatures {
    private static final String PGP = "-----BEGIN PGP";

    private Signatures() {}

    static Optional<String> problem(Repository repository, RevCommit commit, List<String> keys) throws IOException {
        byte[] signature = commit.getRawGpgSignature();
        if (signature == null) {
            return Optional.of("it is not signed");
        }
        boolean isPgp = new String(signature, StandardCharsets.ISO_8859_1).startsWith(PGP);
        List<String> usable = keys.stream()
                .map(String::strip)
                .filter(key -> key.startsWith(PGP) == isPgp)
                .toList();
        boolean isGood =
                !usable.isEmpty() && (isPgp ? pgp(commit, signature, usable) : ssh(repository, commit, usable));
        return isGood ? Optional.empty() : Optional.of("it has no valid signature of a key in signing-key");
    }

    /** The library caches a file of signers by its name, so each set of keys has its own. */
    private static boolean ssh(Repository repository, RevCommit commit, List<String> keys) throws IOException {
        String signers = keys.stream()
                .map(key -> "* " + key.lines().findFirst().orElse("") + "\n")
                .collect(Collectors.joining());
        Path file = repository
                .getDirectory()
                .toPath()
                .resolve("signers-" + Remote.idOf(signers))
                .toAbsolutePath();
        Files.writeString(file, signers);
        var config = new Config();
        config.setString("gpg", "ssh", "allowedSignersFile", file.toString());
        SignatureVerifier.SignatureVerification result =
                SignatureVerifiers.verify(repository, new GpgConfig(config), commit);
        return result != null
                && result.verified()
                && !result.expired()
                && result.trustLevel() == SignatureVerifier.TrustLevel.FULL;
    }

    private static boolean pgp(RevCommit commit, byte[] signature, List<String> keys) {
        var api = new BcOpenPGPApi();
        try {
            OpenPGPDetachedSignatureProcessor verifier =
                    api.verifyDetachedSignature().addSignatures(new ByteArrayInputStream(signature));
            for (String key : keys) {
                for (OpenPGPCertificate certificate : api.readKeyOrCertificate().parseCertificates(key)) {
                    verifier.addVerificationCertificate(certificate);
                }
            }
            for (OpenPGPSignature.OpenPGPDocumentSignature one :
                    verifier.process(new ByteArrayInputStream(signed(commit)))) {
                if (one.isValid()) {
                    return true;
                }
            }
            return false;
        } catch (IOException | PGPException _) {
            return false; // a key or a signature that cannot be read proves nothing
        }
    }

    /** The commit without the header that has its signature. */
    private static byte[] signed(RevCommit commit) {
        String raw = new String(commit.getRawBuffer(), StandardCharsets.ISO_8859_1);
        int start = raw.indexOf("\ngpgsig ");
        int end = start;
        do {
            end = raw.indexOf('\n', end + 1);
        } while (end >= 0 && raw.startsWith(" ", end + 1));
        return (start < 0 || end < 0 ? raw : raw.substring(0, start) + raw.substring(end))
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
