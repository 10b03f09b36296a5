package dev.trimtab.instruments.metrics;

import dev.trimtab.cluster.status.CertificateEnd;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** When the certificates of this process end. */
public record CertificateMetrics(Supplier<List<CertificateEnd>> certificates) implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        Samples.Family ends = samples.gauge(
                "certificate_expiry_timestamp_seconds", "When the first certificate of a file ends", "use", "subject");
        certificates.get().forEach(one -> ends.add(one.end().getEpochSecond(), one.use(), one.subject()));
    }
}
