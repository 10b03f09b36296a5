package dev.trimtab.adapter.kit;

import dev.trimtab.adapter.kit.Acceptances.Accepted;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SetRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an adapter inside the server keeps of its targets: only that it has had them. The server has their configurations, and sends them
 * with each new connection.
 */
final class AcceptedMarks implements Acceptances {
    private final Storage storage;

    AcceptedMarks(Storage storage) {
        this.storage = storage;
    }

    @Override
    public List<TargetId> targets() {
        return List.of();
    }

    @Override
    public OfTarget of(TargetId target) {
        return new Mark("target/" + target + "/");
    }

    private final class Mark implements OfTarget {
        private final String key;
        private boolean isWritten;

        Mark(String key) {
            this.key = key;
        }

        @Override
        public Accepted read() throws IOException {
            isWritten = !storage.read(key).isEmpty();
            return new Accepted(Term.NONE, "", List.of(), isWritten);
        }

        @Override
        public void write(Term term, SetRequest request, Supplier<String> json) {
            if (!isWritten && !request.equals(SetRequest.getDefaultInstance())) {
                store("");
                isWritten = true;
            }
        }

        @Override
        public void delete() {
            store(null);
        }

        private void store(@Nullable String value) {
            try {
                storage.write(Collections.singletonMap(key, value));
            } catch (IOException e) {
                throw new UncheckedIOException("the adapter's storage cannot be written", e);
            }
        }
    }
}
