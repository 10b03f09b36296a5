package dev.trimtab.access.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Accounts as the store has them: JSON without the name, which is in the record's key. */
final class AccountCodec {
    private static final ObjectMapper JSON =
            new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

    private record Content(
            @JsonProperty("description") String description,
            @JsonProperty("groups") List<String> groups,
            @JsonProperty("disabled") boolean disabled,
            @JsonProperty("password") @Nullable String password,
            @JsonProperty("tokens") @Nullable List<Token> tokens,

            @JsonProperty("generation") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            int generation) {}

    private record Token(
            @JsonProperty("name") String name,
            @JsonProperty("sha256") String digest,
            @JsonProperty("created") String created,
            @JsonProperty("expires") String expires) {
        static Token of(AccessToken token) {
            return new Token(
                    token.name(),
                    token.digest(),
                    token.created().toString(),
                    token.expires().toString());
        }

        AccessToken token() {
            return new AccessToken(name, digest, Instant.parse(created), Instant.parse(expires));
        }
    }

    private AccountCodec() {}

    static byte[] encode(Account account) {
        List<String> groups = account.groups().stream().sorted().toList();
        Content content = switch (account.login()) {
            case Account.Password(PasswordHash hash) ->
                new Content(account.description(), groups, account.disabled(), hash.text(), null, account.generation());
            case Account.Tokens(List<AccessToken> tokens) ->
                new Content(
                        account.description(),
                        groups,
                        account.disabled(),
                        null,
                        tokens.stream().map(Token::of).toList(),
                        account.generation());
        };
        try {
            return JSON.writeValueAsBytes(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Account decode(String name, byte[] text) {
        try {
            Content content = JSON.readValue(text, Content.class);
            Account.Login login = content.password() != null
                    ? new Account.Password(PasswordHash.parse(content.password()))
                    : new Account.Tokens(
                            content.tokens() == null
                                    ? List.of()
                                    : content.tokens().stream()
                                            .map(Token::token)
                                            .toList());
            return new Account(
                    name,
                    content.description(),
                    Set.copyOf(content.groups()),
                    content.disabled(),
                    login,
                    content.generation());
        } catch (IOException e) {
            // Without the cause, whose message may quote a hash.
            throw new IllegalStateException("the account '" + name + "' in the store cannot be read");
        }
    }
}
