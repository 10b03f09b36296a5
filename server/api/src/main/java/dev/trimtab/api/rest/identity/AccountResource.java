package dev.trimtab.api.rest.identity;

import static dev.trimtab.contract.Dtos.each;

import dev.trimtab.access.identity.AccessToken;
import dev.trimtab.access.identity.Account;
import dev.trimtab.access.identity.People;
import dev.trimtab.access.policy.Bindings;
import dev.trimtab.access.policy.RestoredBindings;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.contract.identity.AccessTokenDto;
import dev.trimtab.contract.identity.AccountChangesDto;
import dev.trimtab.contract.identity.ChosenPasswordDto;
import dev.trimtab.contract.identity.ExpectedAccountDto;
import dev.trimtab.contract.identity.IdentityApi;
import dev.trimtab.contract.identity.NewPasswordDto;
import dev.trimtab.contract.identity.NewServiceAccountDto;
import dev.trimtab.contract.identity.NewTokenDto;
import dev.trimtab.contract.identity.NewUserDto;
import dev.trimtab.contract.identity.ServiceAccountDto;
import dev.trimtab.contract.identity.ServiceAccountListDto;
import dev.trimtab.contract.identity.UserDto;
import dev.trimtab.contract.identity.UserListDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The server's own users and service accounts: {@code /api/v1/users} and {@code /api/v1/service-accounts}. */
public final class AccountResource {
    private static final int TOKEN_DAYS = 90;

    private final People people;
    private final ChangeSets changeSets;
    private final ChangeRequests requests;
    private final Bindings bindings;
    private final RestoredBindings restored;

    public AccountResource(Kernel kernel, People people, ChangeSets changeSets, ChangeRequests requests) {
        this.people = people;
        this.changeSets = changeSets;
        this.requests = requests;
        this.bindings = new Bindings(kernel.transactions(), kernel.reads());
        this.restored = new RestoredBindings(kernel.store(), kernel.targets());
    }

    public UserListDto users(Call<?> call) {
        return new UserListDto(each(people.all(call.principal(), People.Kind.USER), AccountResource::asUser));
    }

    public ServiceAccountListDto serviceAccounts(Call<?> call) {
        return new ServiceAccountListDto(
                each(people.all(call.principal(), People.Kind.SERVICE), AccountResource::asService));
    }

    public UserDto user(Call<?> call) {
        return asUser(people.require(call.principal(), People.Kind.USER, call.param("name")));
    }

    public ServiceAccountDto serviceAccount(Call<?> call) {
        return asService(people.require(call.principal(), People.Kind.SERVICE, call.param("name")));
    }

    public UserDto changeUser(Call<AccountChangesDto> call) {
        change(call, People.Kind.USER);
        return user(call);
    }

    public ServiceAccountDto changeServiceAccount(Call<AccountChangesDto> call) {
        change(call, People.Kind.SERVICE);
        return serviceAccount(call);
    }

    private void change(Call<AccountChangesDto> call, People.Kind kind) {
        AccountChangesDto body = call.body();
        Optional<ExpectedAccountDto> seen = Optional.ofNullable(body.expected());
        var expected = new People.Expected(
                seen.map(ExpectedAccountDto::description),
                seen.map(ExpectedAccountDto::groups).map(Set::copyOf));
        people.change(call.principal(), kind, call.param("name"), changes(call, body), expected);
    }

    public void remove(Call<?> call, People.Kind kind) {
        String name = call.param("name");
        people.remove(
                call.principal(),
                kind,
                name,
                removal -> bindings.commitWithout(
                        name,
                        call.principal(),
                        Stream.concat(removal.stream(), restored.removing(name).stream())
                                .toList()));
        requests.forget(name);
        changeSets.discardAll(name);
    }

    /** A user without a password in the body gets a random one, which the answer has. */
    public UserDto addUser(Call<NewUserDto> call) {
        NewUserDto body = call.body();
        checkNew(call, body.name(), body.inheritBindingsOr(false));
        People.Changes changes =
                changes(call, new AccountChangesDto(body.description(), body.groups(), body.disabled(), null));
        People.SetPassword password =
                people.addUser(call.principal(), body.name(), Optional.ofNullable(body.password()), changes);
        restored.forget(body.name());
        UserDto user = asUser(people.require(call.principal(), People.Kind.USER, body.name()));
        call.ctx().header("Location", IdentityApi.GET_USER.url(body.name()));
        return user.withPassword(body.password() == null ? password.text() : null)
                .withWarning(password.warning().orElse(null));
    }

    public ServiceAccountDto addServiceAccount(Call<NewServiceAccountDto> call) {
        NewServiceAccountDto body = call.body();
        checkNew(call, body.name(), body.inheritBindingsOr(false));
        People.Changes changes =
                changes(call, new AccountChangesDto(body.description(), body.groups(), body.disabled(), null));
        people.addServiceAccount(call.principal(), body.name(), changes);
        restored.forget(body.name());
        call.ctx().header("Location", IdentityApi.GET_SERVICE_ACCOUNT.url(body.name()));
        return asService(people.require(call.principal(), People.Kind.SERVICE, body.name()));
    }

    public ChosenPasswordDto setPassword(Call<NewPasswordDto> call) {
        Optional<String> given = Optional.ofNullable(call.body().password());
        People.SetPassword password = people.setPassword(call.principal(), call.param("name"), given);
        return new ChosenPasswordDto(
                call.param("name"),
                given.isEmpty() ? password.text() : null,
                password.warning().orElse(null));
    }

    public AccessTokenDto createToken(Call<NewTokenDto> call) {
        NewTokenDto body = call.body();
        RequestAudit.note(call.ctx(), body.name());
        var lifetime = Duration.ofDays(body.daysOr(TOKEN_DAYS));
        People.IssuedToken issued = people.addToken(call.principal(), call.param("name"), body.name(), lifetime);
        call.ctx()
                .header(
                        "Location",
                        IdentityApi.REVOKE_TOKEN.url(
                                call.param("name"), issued.token().name()));
        return dto(issued.token()).withToken(issued.text());
    }

    public void revokeToken(Call<?> call) {
        people.revokeToken(call.principal(), call.param("name"), call.param("token"));
    }

    private void checkNew(Call<?> call, String name, boolean inheritsBindings) {
        RequestAudit.note(call.ctx(), name);
        people.requireAdministrator(call.principal());
        if (inheritsBindings) {
            RequestAudit.note(call.ctx(), "inherits restored bindings");
        } else {
            restored.refuseHeir(name);
        }
    }

    /** Accounts have no history, so only the audit log says who was given which groups. */
    private static People.Changes changes(Call<?> call, AccountChangesDto body) {
        Optional<Set<String>> groups = Optional.ofNullable(body.groups()).map(TreeSet::new);
        Optional<Boolean> disabled = Optional.ofNullable(body.disabled());
        disabled.ifPresent(is -> RequestAudit.note(call.ctx(), is ? "disabled" : "enabled"));
        groups.ifPresent(
                all -> RequestAudit.note(call.ctx(), all.isEmpty() ? "no groups" : "groups " + String.join(", ", all)));
        return new People.Changes(Optional.ofNullable(body.description()), groups, disabled);
    }

    private static UserDto asUser(Account account) {
        return new UserDto(account.name(), account.description(), groups(account), account.disabled());
    }

    private static ServiceAccountDto asService(Account account) {
        List<AccessTokenDto> tokens = each(account.tokens(), AccountResource::dto);
        return new ServiceAccountDto(
                account.name(), account.description(), groups(account), account.disabled(), tokens);
    }

    private static List<String> groups(Account account) {
        return account.groups().stream().sorted().toList();
    }

    private static AccessTokenDto dto(AccessToken token) {
        return new AccessTokenDto(token.name(), token.created(), token.expires());
    }
}
