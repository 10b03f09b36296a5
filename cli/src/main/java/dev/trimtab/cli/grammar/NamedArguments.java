package dev.trimtab.cli.grammar;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Says which arguments and options take a name that the server knows. */
public final class NamedArguments {
    /** A key ends in an option or a label, after as many words of the command as it takes. The most exact one counts. */
    private static final Map<String, List<Names>> KINDS = Map.ofEntries(
            of("TARGET", Names.TARGETS),
            of("MODEL", Names.MODELS),
            of("USER", Names.USERS),
            of("GROUP", Names.GROUPS),
            of("ALARM", Names.ALARMS),
            of("LOOP", Names.LOOPS),
            of("MEMBER", Names.MEMBERS),
            of("ROLLOUT", Names.ROLLOUTS),
            of("DEPLOYMENT", Names.DEPLOYMENTS),
            of("ACCOUNT", Names.SERVICE_ACCOUNTS),
            of("--backend", Names.BACKENDS),
            of("--by", Names.USERS, Names.SERVICE_ACCOUNTS),
            of("--credentials", Names.CREDENTIALS),
            of("--groups", Names.GROUPS),
            of("--workflow", Names.WORKFLOWS),
            of("alarms unshelve ALARM", Names.SHELVED_ALARMS),
            of("approvals REQUEST", Names.APPROVALS),
            of("credentials NAME", Names.CREDENTIALS),
            of("git NAME", Names.REPOSITORIES),
            of("import --model", Names.MODEL_IDS),
            of("loops ID", Names.REQUESTS),
            of("migrate --to", Names.MODEL_VERSIONS),
            of("models VERSION", Names.MODEL_VERSIONS),
            of("models add --name", Names.MODELS),
            of("models add --version"),
            of("pending ID", Names.PENDING_COMMITS),
            of("policy --user", Names.USERS, Names.SERVICE_ACCOUNTS),
            of("requests REQUEST", Names.REQUESTS),
            of("rollback N", Names.TRANSACTIONS),
            of("rollouts VERSION", Names.BUNDLE_VERSIONS),
            of("service-accounts NAME", Names.SERVICE_ACCOUNTS),
            of("service-accounts add NAME"),
            of("service-accounts token NAME"),
            of("service-accounts revoke NAME", Names.TOKENS),
            of("services NAME", Names.SERVICES),
            of("services --enterprise", Names.TARGETS),
            of("services --shared-target", Names.TARGETS),
            of("sims CARD", Names.SIM_CARDS),
            of("sims GROUP", Names.DEVICE_GROUPS),
            of("sims SITE", Names.SITES),
            of("transactions N", Names.TRANSACTIONS),
            of("users NAME", Names.USERS),
            of("users add NAME"),
            of("workflows ID", Names.INSTANCES),
            of("workflows NAME", Names.WORKFLOWS),
            of("workflows show ID", Names.INSTANCES, Names.WORKFLOWS));

    private NamedArguments() {}

    private static Map.Entry<String, List<Names>> of(String key, Names... kinds) {
        return entry(key, List.of(kinds));
    }

    /** What may stand there; empty for free text and for a new name. */
    public static List<Names> of(CommandSpec command, ArgSpec argument) {
        String whole = command.qualifiedName().replaceFirst("^\\S+ ?", "");
        String last = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        return Stream.of(whole + " ", whole.split(" ", -1)[0] + " ", "")
                .flatMap(words -> Stream.of(words + last, words + argument.paramLabel()))
                .map(KINDS::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(List.of());
    }
}
