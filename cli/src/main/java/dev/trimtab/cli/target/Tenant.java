package dev.trimtab.cli.target;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.identity.IdentityApi;
import dev.trimtab.contract.identity.NewUserDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.util.List;

/** A new target with a user who may change only that target. */
record Tenant(ApiClient api, String target, String user) {
    /** Nobody gets an existing tenant's target or account by a slip. */
    void requireNew() {
        if (hasTarget()) {
            throw new WrongInputException(
                    "the target " + target + " exists already; to give it another operator, run 'trimtab users add "
                            + user + " --groups operator@" + target + "'");
        }
        if (Call.of(IdentityApi.LIST_USERS).send(api).users().stream()
                .anyMatch(one -> one.name().equals(user))) {
            throw new WrongInputException("the user " + user
                    + " exists already; leave out --operator, and give that user the group operator@" + target);
        }
    }

    boolean hasTarget() {
        try {
            var _ = Call.of(TargetsApi.GET_TARGET, target).json(api);
            return true;
        } catch (RefusedException e) {
            if (e.problem().status() != 404) {
                throw e;
            }
            return false;
        }
    }

    /** Returns the line with the password. */
    String addOperator() {
        var added = Call.of(IdentityApi.ADD_USER)
                .body(new NewUserDto(user).withGroups(List.of("operator@" + target)))
                .send(api);
        return Plain.line(
                "added the user {}, who may change only {}, with the password {}", user, target, added.password());
    }
}
