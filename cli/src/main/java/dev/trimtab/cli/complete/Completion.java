package dev.trimtab.cli.complete;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.grammar.NamedArguments;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.targets.PickListDto;
import dev.trimtab.contract.targets.PickValueDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds what a command line may go on with. The labels of the command's arguments say what each one is. */
public final class Completion {
    private final ApiClient api;
    private final List<String> arguments = new ArrayList<>();
    private CommandSpec command;
    private String target = "";
    /** The option whose value comes next. */
    private Optional<ArgSpec> open = Optional.empty();

    private Completion(ApiClient api, CommandSpec command) {
        this.api = api;
        this.command = command;
    }

    /**
     * The candidates for the word at the cursor; none where anything may stand.
     *
     * @throws dev.trimtab.client.RefusedException when the server refuses to say
     * @throws dev.trimtab.client.NoAnswerException when it does not answer
     */
    public static List<Candidate> of(ApiClient api, CommandLine all, TypedLine line) {
        var completion = new Completion(api, all.getCommandSpec());
        line.words().stream().skip(1).forEach(completion::read);
        return completion.candidates(line.current());
    }

    private void read(String word) {
        if (open.isPresent()) {
            take(open.get(), word);
            open = Optional.empty();
        } else if (word.startsWith("-") && word.length() > 1) {
            String[] parts = word.split("=", 2);
            OptionSpec option = command.findOption(parts[0]);
            if (option != null && option.arity().max() > 0) {
                open = parts.length == 1 ? Optional.of(option) : Optional.empty();
                if (parts.length > 1) {
                    take(option, parts[1]);
                }
            }
        } else if (arguments.isEmpty() && command.subcommands().containsKey(word)) {
            command = command.subcommands().get(word).getCommandSpec();
        } else {
            argument().ifPresent(spec -> take(spec, word));
            arguments.add(word);
        }
    }

    private void take(ArgSpec spec, String value) {
        if (spec.paramLabel().equals("TARGET")) {
            target = value;
            boolean standsForArgument = spec.isOption()
                    && argument()
                            .filter(next -> next.paramLabel().equals("TARGET"))
                            .isPresent();
            if (standsForArgument) {
                arguments.add(value);
            }
        }
    }

    /** The argument that comes next. */
    private Optional<ArgSpec> argument() {
        return command.positionalParameters().stream()
                .filter(spec -> spec.index().contains(arguments.size()))
                .findFirst()
                .map(spec -> spec);
    }

    private List<Candidate> candidates(String typed) {
        if (open.isPresent()) {
            return values(open.get(), typed);
        }
        if (typed.startsWith("-")) {
            int equals = typed.indexOf('=');
            return equals < 0 ? options(typed) : valuesOf(typed.substring(0, equals), typed.substring(equals + 1));
        }
        Stream<Candidate> commands = arguments.isEmpty() ? commands(typed) : Stream.empty();
        return Stream.concat(
                        commands,
                        argument().map(spec -> values(spec, typed)).stream().flatMap(List::stream))
                .toList();
    }

    private Stream<Candidate> commands(String typed) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(each -> !each.usageMessage().hidden())
                .flatMap(each -> Stream.concat(Stream.of(each.name()), Stream.of(each.aliases()))
                        .filter(name -> name.startsWith(typed))
                        .limit(1))
                .map(Candidate::whole);
    }

    private List<Candidate> options(String typed) {
        return command.options().stream()
                .map(option -> Candidate.whole(option.longestName()))
                .filter(each -> each.word().startsWith(typed))
                .toList();
    }

    private List<Candidate> valuesOf(String name, String typed) {
        OptionSpec option = command.findOption(name);
        return option == null
                ? List.of()
                : values(option, typed).stream()
                        .map(each -> new Candidate(name + "=" + each.word(), each.whole()))
                        .toList();
    }

    private List<Candidate> values(ArgSpec spec, String typed) {
        return switch (spec.paramLabel()) {
            case "PATH" -> target.isEmpty() ? List.of() : new Paths(api, target).startingWith(typed);
            case "VALUE" -> choices(typed);
            default ->
                Stream.concat(names(spec, typed), fixed(spec, typed).stream()).toList();
        };
    }

    private Stream<Candidate> names(ArgSpec spec, String typed) {
        String first = arguments.isEmpty() || arguments.getFirst().equals(target) ? "" : arguments.getFirst();
        return NamedArguments.of(command, spec).stream()
                .flatMap(names -> read(names, first).stream())
                .filter(name -> name.startsWith(typed) && Plain.safe(name).equals(name))
                .distinct()
                .map(Candidate::whole);
    }

    /** What the server does not tell must not hide the other candidates, such as verbs. */
    private List<String> read(Names names, String first) {
        try {
            return names.read(api, target, first);
        } catch (RefusedException | NoAnswerException _) {
            return List.of();
        }
    }

    private List<Candidate> choices(String typed) {
        if (target.isEmpty() || arguments.isEmpty()) {
            return List.of();
        }
        PickListDto list = Call.of(TargetsApi.GET_PICK_LIST, target)
                .query("path", arguments.getFirst())
                .filter("prefix", typed)
                .send(api);
        return list.values().stream()
                .map(PickValueDto::value)
                .filter(each -> each.startsWith(typed))
                .distinct()
                .map(Candidate::whole)
                .toList();
    }

    private static List<Candidate> fixed(ArgSpec spec, String typed) {
        List<Candidate> found = new ArrayList<>();
        if (spec.completionCandidates() != null) { // for an enum, its constants
            spec.completionCandidates().forEach(each -> found.add(Candidate.whole(each)));
        }
        found.removeIf(each -> !each.word().startsWith(typed));
        return found;
    }
}
