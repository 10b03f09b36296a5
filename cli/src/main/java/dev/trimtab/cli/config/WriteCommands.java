package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.client.Json;
import dev.trimtab.contract.common.OperationDto;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.contract.transactions.TransactionRequestDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.util.List;

/** {@code set}, {@code delete}, {@code diff} and {@code allocate}. */
public final class WriteCommands {
    private WriteCommands() {}

    public static void set(Declaration set) {
        set.describe(
                "Writes a value.",
                "Example: trimtab set --target acme '/traffic-class[traffic-class-id=gold]' '{\"qci\": 4, \"arp\": 2}'",
                "A VALUE that begins with a hyphen comes after --, and a member that is null is deleted.");
        var target = set.target();
        var value = set.options(new ValueArguments(set.terminal()));
        set.changes(api -> value.request(api, target.get()));
    }

    public static void delete(Declaration delete) {
        delete.describe("Deletes a value and everything below it.");
        var target = delete.target();
        var path = delete.argument("PATH", "such as /site[site-id=a]/slice[slice-id=b]", ConfigPath.class);
        delete.changes(
                _ -> Call.at(TargetsApi.DELETE_DATA, target.get(), path.get().requireNotBlank()));
    }

    public static void diff(Declaration diff) {
        diff.describe(
                "Shows what a set would change, and every rule it would break; nothing is changed.",
                "Of a delete, 'trimtab delete --dry-run' shows the same. NO_COLOR=1 leaves the colours out.");
        var target = diff.target();
        var value = diff.options(new ValueArguments(diff.terminal()));
        diff.prints(api -> value.request(api, target.get()).query("dry-run", true), diff.printer()::wouldChange);
    }

    public static void allocate(Declaration allocate) {
        allocate.describe(
                "Gives leaves the next free address, prefix or VLAN ID.",
                "Example: trimtab allocate --target sites '/site[name=berlin]/prefix[name=lab]/cidr' --length 25",
                "A leaf that has a value from the pool keeps it. Several leaves are one transaction.");
        var target = allocate.target();
        var paths = allocate.arguments(
                "PATH", "1..*", "a leaf, such as /site[name=berlin]/vlan[name=LAB]/id", ConfigPath.class);
        var pool = allocate.optionOf(
                "--pool POOL", "a part of the leaf's pool: a prefix, or a range such as 800..899", String.class);
        var length = allocate.optionOf("--length BITS", "of the prefix that is wanted", Integer.class);
        allocate.changesWithoutAsking(_ -> {
            ObjectNode wanted = Json.object();
            pool.get().ifPresent(part -> wanted.put("pool", part));
            length.get().ifPresent(bits -> wanted.put("length", bits));
            List<OperationDto> operations = paths.get().stream()
                    .map(path -> new OperationDto("allocate", target.get(), path.text(), wanted))
                    .toList();
            return Call.of(TransactionsApi.COMMIT_TRANSACTION).body(new TransactionRequestDto(operations));
        });
    }
}
