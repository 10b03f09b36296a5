package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import java.net.URI;

/** The login to a chart repository as Helm's own files, so that it is in no argument. Texts are empty where there is nothing. */
record ChartLogin(URI address, String username, String password, String authorities) {
    static final String REPOSITORY = "repository";

    /** A password is sent only over TLS. As with Git, {@code ca.crt} is optional (ADR 48). */
    static ChartLogin of(ChartRef chart, Access access) throws BackendRefusedException {
        if (chart.credentials().isEmpty()) {
            return new ChartLogin(chart.address(), "", "", "");
        }
        Credentials credentials = access.login(chart.credentials());
        if (!"https".equals(chart.address().getScheme())) {
            throw new BackendRefusedException("a login to " + chart.repository() + " needs TLS");
        }
        try {

            return new ChartLogin(
                    chart.address(),
                    credentials.text("username"),
                    credentials.text("password"),
                    credentials.text("ca.crt"));
        } catch (CredentialsException e) {
            throw new BackendRefusedException(e.getMessage());
        }
    }

    /** Docker's format. Its entry also keeps Helm from looking for a credential helper. */
    String registryConfig() {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        ObjectNode entry = config.putObject("auths").putObject(address.getAuthority());
        if (!username.isEmpty()) {
            entry.put("auth", Values.base64(username + ":" + password));
        }
        return config.toString();
    }

    /** @param caFile has {@link #authorities}; empty without them */
    String repositoryConfig(String caFile) {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.putArray("repositories")
                .addObject()
                .put("name", REPOSITORY)
                .put("url", address.toString())
                .put("username", username)
                .put("password", password)
                .put("caFile", caFile);
        return config.toString();
    }

    /** Leaves out the login. */
    @Override
    public String toString() {
        return address.toString();
    }
}
