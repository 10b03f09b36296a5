package dev.trimtab.core.log;

class InMemoryConfigStoreTest implements ConfigStoreContract {
    private final ConfigStore store = ConfigStore.inMemory();

    @Override
    public ConfigStore store() {
        return store;
    }
}
