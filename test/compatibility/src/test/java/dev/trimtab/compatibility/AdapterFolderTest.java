package dev.trimtab.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.Journal;
import dev.trimtab.adapter.sdcore.SdCoreAdapter;
import dev.trimtab.adapter.sdcore.SdCoreSettings;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The SD-Core adapter goes on from the folder of an earlier release: it knows its configuration, and which objects are its own. */
@Tag("integration")
class AdapterFolderTest {
    private static final String RECORDED_CORE = "127.0.0.1:19500";
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]{40,}$");

    @ParameterizedTest
    @EnumSource
    void adapterRepairsAndDeletesWhatAnEarlierReleaseMade(Release release, @TempDir Path temporary) throws IOException {
        Path folder = release.unpackStored(temporary).resolve("adapter");
        try (SimulatedSdCore core = SimulatedSdCore.start()) {
            moveTo(core, release, folder);
            start(folder).close(); // the second start reads what the first one has migrated

            try (AdapterServer adapter = start(folder)) {
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() ->
                                assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("video", "office"));
                assertThat(core.object(Kind.DEVICE_GROUP, "cameras")
                                .orElseThrow()
                                .toString())
                        .contains("\"pdb\":100");

                delete(adapter, "/site[site-id=berlin]/slice[slice-id=office]");

                assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("video");
            }
        }
        if (release == Release.FORMAT_1) {
            assertThat(folder.resolve("format-1/sd-core-ledger.json")).exists();
            assertThat(folder.resolve("format-1/targets/acme.accepted")).exists();
            assertThat(folder.resolve("sd-core-ledger.json")).doesNotExist();
        }
    }

    private static AdapterServer start(Path folder) throws IOException {
        return SdCoreAdapter.start(
                AdapterSettings.of("127.0.0.1", 0, folder),
                SdCoreSettings.defaults().withCheckInterval(Duration.ofMillis(100)));
    }

    private static void delete(AdapterServer adapter, String path) {
        ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", adapter.port())
                .usePlaintext()
                .build();
        try {
            gNMIGrpc.newBlockingStub(channel)
                    .set(SetRequest.newBuilder()
                            .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget("acme"))
                            .addDelete(GnmiPaths.encode(dev.trimtab.model.Path.parse(path)))
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    /** The recorded core had a fixed port. Free ports have five digits too, so the lengths in recorded messages stay right. */
    private static void moveTo(SimulatedSdCore core, Release release, Path folder) throws IOException {
        UnaryOperator<String> move = text -> text.replace(RECORDED_CORE, "127.0.0.1:" + core.port());
        if (release == Release.FORMAT_1) {
            for (Path file : List.of(folder.resolve("sd-core-ledger.json"), folder.resolve("targets/acme.accepted"))) {
                Files.writeString(file, move.apply(Files.readString(file)));
            }
            return;
        }
        for (Path file : List.of(folder.resolve("ledgers/acme.ledger"), folder.resolve("targets/acme.accepted"))) {
            var journal = new Journal(file);
            for (String line : journal.read()) {
                String moved = BASE64.matcher(move.apply(line)).replaceAll(message -> inBase64(message.group(), move));
                journal.write(moved, () -> moved);
            }
        }
    }

    private static String inBase64(String encoded, UnaryOperator<String> change) {
        String bytes = new String(Base64.getDecoder().decode(encoded), ISO_8859_1);
        return Base64.getEncoder().encodeToString(change.apply(bytes).getBytes(ISO_8859_1));
    }
}
