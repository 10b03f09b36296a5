package dev.trimtab.southbound.proxy;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Whoever gives a proxy to a target must be able to read that proxy. So a tenant who manages its own targets cannot enter another's site. */
public record ProxyRightsCheck(Authorizer authorizer) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        List<Violation> violations = new ArrayList<>();
        for (TargetSettings next : write.changedSettings()) {
            List<String> before = write.targets().settings(next.target()).stream()
                    .flatMap(ProxyRightsCheck::proxies)
                    .toList();
            proxies(next)
                    .filter(proxy -> !before.contains(proxy)
                            && !authorizer
                                    .decide(write.command().principal(), Action.READ, TargetId.SYSTEM)
                                    .allows(ProxyList.path(proxy)))
                    .forEach(proxy -> violations.add(new Violation(
                            TargetCatalog.entry(next.target()),
                            "proxy",
                            null,
                            "using the proxy " + proxy + " needs the right to read " + ProxyList.path(proxy),
                            null)));
        }
        return Verdict.ofSettings(violations);
    }

    private static Stream<String> proxies(TargetSettings target) {
        return target.backends().values().stream()
                .flatMap(connection ->
                        Stream.concat(Stream.ofNullable(connection.proxy()), ProxyList.ofAdapter(connection)))
                .distinct();
    }
}
