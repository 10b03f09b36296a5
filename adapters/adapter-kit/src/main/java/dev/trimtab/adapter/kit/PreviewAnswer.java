package dev.trimtab.adapter.kit;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.v1.PreviewResponse;
import java.util.List;

/** Writes previews as the answer to a Get, within the usual size of a gRPC message. */
final class PreviewAnswer {
    private static final int CHARACTERS_MAX = 1_000_000;
    private static final int SYSTEMS_MAX = 1000;

    private PreviewAnswer() {}

    static GetResponse of(List<Preview> previews) {
        var answer = PreviewResponse.newBuilder();
        int room = CHARACTERS_MAX;
        for (Preview preview : previews.subList(0, Math.min(previews.size(), SYSTEMS_MAX))) {
            String text = preview.text();
            if (text.length() > room) {
                text = text.substring(0, text.lastIndexOf('\n', room) + 1)
                        + "(the rest is left out: the preview is too long)\n";
            }
            room = Math.max(0, room - text.length());
            answer.addSystemsBuilder().setName(preview.system()).setText(text).setRefused(preview.isRefusal());
        }
        if (previews.size() > SYSTEMS_MAX) {
            answer.addSystemsBuilder()
                    .setName("others")
                    .setText((previews.size() - SYSTEMS_MAX) + " more systems would change\n");
        }
        return GetResponse.newBuilder()
                .addExtension(SetExtension.of(answer.build()))
                .build();
    }
}
