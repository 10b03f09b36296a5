package dev.trimtab.core.transaction;

import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Function;

/** A store with another way to commit. */
public final class StoreWithCommit {
    private StoreWithCommit() {}

    @SuppressWarnings("unchecked") // the one parameter of commit
    public static ConfigStore of(ConfigStore store, Function<List<Append>, List<CommitOutcome>> commit) {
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
