package dev.trimtab.adapter.git;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.URIish;

/**
 * Where a {@link GitClient} writes. The constructor throws {@link IllegalArgumentException} for what cannot work.
 *
 * @param repository an absolute path, or a URL of HTTP, HTTPS or SSH
 * @param folder in the repository; empty for its root
 * @param credentials the name of a folder of credentials; empty for none
 */
public record GitSettings(String repository, String branch, String folder, String credentials) {
    /** The options that {@link #of} reads. */
    public static final Set<String> OPTIONS = Set.of("repository", "branch", "folder", "credentials");

    /** That of a system's name in the module {@code trimtab-adapter}. */
    private static final int ENDPOINT_CHARACTERS_MAX = 255;

    /** How a repository is reached. */
    enum Protocol {
        LOCAL,
        HTTP,
        HTTPS,
        SSH
    }

    public GitSettings {
        Protocol protocol = protocol(parse(repository));
        if (!Repository.isValidRefName(Constants.R_HEADS + branch)) {
            throw new IllegalArgumentException("branch: '" + branch + "' is not a valid name of a branch");
        }
        if (!folder.isEmpty()) {
            GitPaths.require(folder);
        }
        if (endpoint(repository, branch).toString().length() > ENDPOINT_CHARACTERS_MAX) {
            throw new IllegalArgumentException("repository and branch are too long: together at most 250 characters");
        }
        if (protocol == Protocol.SSH && credentials.isEmpty()) {
            throw new IllegalArgumentException("credentials: SSH needs a folder with ssh-privatekey and known_hosts");
        }
        if ((protocol == Protocol.HTTP || protocol == Protocol.LOCAL) && !credentials.isEmpty()) {
            throw new IllegalArgumentException("credentials are sent only over HTTPS and SSH");
        }
    }

    /** Reads the {@link #OPTIONS} and ignores others. Only {@code repository} is required; the default branch is {@code main}. */
    public static GitSettings of(Map<String, String> options) {
        String repository = options.get("repository");
        if (repository == null) {
            throw new IllegalArgumentException("the option 'repository' is missing");
        }
        return new GitSettings(
                repository,
                options.getOrDefault("branch", "main"),
                options.getOrDefault("folder", ""),
                options.getOrDefault("credentials", ""));
    }

    /** Stands for the branch of the repository, as a system and as the endpoint of its files. */
    public URI endpoint() {
        return endpoint(repository, branch);
    }

    private static URI endpoint(String repository, String branch) {
        try {
            return new URI("git", repository, branch);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("repository: " + e.getReason(), e);
        }
    }

    URIish address() {
        return parse(repository);
    }

    Protocol protocol() {
        return protocol(address());
    }

    /** No message repeats the text: it may have a password. */
    private static URIish parse(String repository) {
        try {
            var address = new URIish(repository);
            if (address.getPass() != null || (address.getUser() != null && protocol(address) != Protocol.SSH)) {
                throw new IllegalArgumentException("repository: put the login into credentials, not into the URL");
            }
            if (List.of(address.getPath().split("/")).contains("..")) {
                throw new IllegalArgumentException("repository: the path must not have '..'");
            }
            return address;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("repository: not a URL or path: " + e.getReason(), e);
        }
    }

    private static Protocol protocol(URIish address) {
        String scheme = Objects.requireNonNullElse(address.getScheme(), address.isRemote() ? "ssh" : "file");
        if (scheme.equals("file") && !address.isRemote() && address.getPath().startsWith("/")) {
            return Protocol.LOCAL;
        }
        if (address.isRemote() && Set.of("http", "https", "ssh").contains(scheme)) {
            return Protocol.valueOf(scheme.toUpperCase(Locale.ROOT));
        }
        throw new IllegalArgumentException("repository: expected an absolute path, or a URL of https, http or ssh");
    }
}
