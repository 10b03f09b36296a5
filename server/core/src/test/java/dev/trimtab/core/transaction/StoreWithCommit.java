package dev.trimtab.core.transaction;

import dev.trimtab.core.store.Append;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.ConfigStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Function;

/** A store with another way to commit. */
final class StoreWithCommit {
    private StoreWithCommit() {}

    @SuppressWarnings("unchecked") // the one parameter of commit
    static ConfigStore of(ConfigStore store, Function<List<Append>, List<CommitOutcome>> commit) {
        return (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        return commit.apply((List<Append>) arguments[0]);
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
