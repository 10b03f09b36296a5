package dev.trimtab.plugin.aether.v2_1;

import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses a MongoDB address with a login before the commit. An adapter's refusal would come when the history has the password already. */
final class DatabaseEndpoints {
    static final Path PATH = Path.parse("/site/connectivity-service");

    private static final Pattern WITH_LOGIN = Pattern.compile("(?is)mongodb(\\+srv)?://.*(@|password=).*");
    private static final String MESSAGE =
            "An endpoint must not have a login. Store it as credentials, and name them in connectivity-service/open5gs.";

    private DatabaseEndpoints() {}

    static List<Violation> check(ProposedChange change) {
        List<Violation> violations = new ArrayList<>();
        for (SiteChanges site : SiteChanges.bySite(change, PATH)) {
            for (Path services : site.written()) {
                for (String core : List.of("core-4g", "core-5g")) {
                    if (WITH_LOGIN
                            .matcher(site.after(services)
                                    .path(core)
                                    .path("endpoint")
                                    .asText())
                            .matches()) {
                        violations.add(new Violation(
                                services.child(core).child("endpoint"), "plugin", null, MESSAGE, "login-in-endpoint"));
                    }
                }
            }
        }
        return violations;
    }
}
