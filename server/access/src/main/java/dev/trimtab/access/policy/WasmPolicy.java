package dev.trimtab.access.policy;

import com.dylibso.chicory.runtime.ByteArrayMemory;
import com.dylibso.chicory.runtime.HostFunction;
import com.dylibso.chicory.runtime.ImportMemory;
import com.dylibso.chicory.runtime.ImportValues;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Memory;
import com.dylibso.chicory.wasm.Parser;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.FunctionImport;
import com.dylibso.chicory.wasm.types.MemoryLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import opa.trimtab.AuthzMachine;

/**
 * An instance of the policy's WebAssembly module, with the built-in roles as its data. The build has compiled the module's code into
 * {@link AuthzMachine}. Not thread-safe. Source: OPA's Wasm ABI 1.2.
 */
final class WasmPolicy {
    private static final int FIRST_PAGES = 10;
    /** The module has one entry point, {@code trimtab/authz/decision}. */
    private static final int ENTRY_POINT = 0;

    private static final int AS_JSON = 0;

    private final Memory memory = new ByteArrayMemory(new MemoryLimits(FIRST_PAGES));
    private final Instance instance;
    private final int data;
    /** Each evaluation uses the heap from here on. */
    private final int endOfData;

    WasmPolicy() {
        WasmModule module = Parser.parse(resource("/opa/trimtab/Authz.meta"));
        instance = Instance.builder(module)
                .withMachineFactory(AuthzMachine::new)
                .withImportValues(imports(module))
                .build();
        byte[] roles = resource("/policy/data.json");
        data = call("opa_json_parse", write(roles), roles.length);
        endOfData = call("opa_heap_ptr_get");
    }

    /** Returns {@code [{"result": ...}]} for an input in JSON. */
    String evaluate(String input) {
        byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
        instance.export("opa_heap_ptr_set").apply(endOfData);
        int address = write(bytes);
        int heap = call("opa_heap_ptr_get");
        return memory.readCString(call("opa_eval", 0, ENTRY_POINT, data, address, bytes.length, heap, AS_JSON));
    }

    /** The module calls its host only to abort, or for a built-in function of Rego that it lacks. The policy uses none of those. */
    private ImportValues imports(WasmModule module) {
        ImportValues.Builder imports = ImportValues.builder().addMemory(new ImportMemory("env", "memory", memory));
        module.importSection().stream()
                .filter(FunctionImport.class::isInstance)
                .map(FunctionImport.class::cast)
                .forEach(function -> imports.addFunction(new HostFunction(
                        function.module(),
                        function.name(),
                        module.typeSection().getType(function.typeIndex()),
                        (_, arguments) -> {
                            throw new IllegalStateException(
                                    function.name().equals("opa_abort")
                                            ? "the policy has aborted: " + memory.readCString((int) arguments[0])
                                            : "the policy uses a built-in function that OPA does not compile");
                        })));
        return imports.build();
    }

    private int write(byte[] bytes) {
        int address = call("opa_malloc", bytes.length);
        memory.write(address, bytes);
        return address;
    }

    private int call(String function, long... arguments) {
        return (int) instance.export(function).apply(arguments)[0];
    }

    private static byte[] resource(String name) {
        try (InputStream in = WasmPolicy.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the server was built without its policy: no resource " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
