package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.api.rest.http.Urls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists page by page, sorted and filtered. */
final class ListsTest {
    private static final String CLASSES = "/aether/v2.1.x/acme/traffic-class";
    private static final String THINGS = "/probe/v1.0.x/probe/things/thing";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
        rest.put(CLASSES + "/video", "{'qci': 2, 'arp': 4, 'description': 'Moving pictures'}");
        rest.put(CLASSES + "/voice", "{'qci': 1, 'description': 'Calls'}");
        rest.put(CLASSES + "/bulk", "{'qci': 9}");
        rest.put(CLASSES + "/alarm", "{'qci': 1, 'arp': 1}");
        var many = new StringJoiner(",", "[", "]");
        for (int i = 0; i < 1200; i++) {
            many.add("{'name': 'n%04d', 'big': '%d', 'tag': ['t%d', 'all'], 'part': [{'kind': 'k', 'number': %d}]}"
                    .formatted(i, 1200 - i, i % 7, i % 10));
        }
        rest.put(THINGS, many.toString());
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static List<String> names(Answer answer, String key) {
        List<String> names = new ArrayList<>();
        answer.json().forEach(entry -> names.add(entry.get(key).asText()));
        return names;
    }

    @Test
    void listIsInTheOrderOfItsKeys() {
        Answer all = rest.get(CLASSES);

        assertThat(names(all, "traffic-class-id")).containsExactly("alarm", "bulk", "video", "voice");
        assertThat(all.header("trimtab-count")).isEqualTo("4");
        assertThat(all.header("link")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=500", "limit=500&sort=big", "limit=500&sort=-big", "limit=499&filter=tag%3Dall"})
    void pagesTogetherAreTheList(String query) {
        List<String> names = new ArrayList<>();
        String url = THINGS + "?" + query;
        int pages = 0;
        while (!url.isEmpty()) {
            Answer page = rest.get(url);
            assertThat(page.status()).as(page.text()).isEqualTo(200);
            assertThat(page.header("trimtab-count")).isEqualTo("1200");
            names.addAll(names(page, "name"));
            String link = page.header("link");
            url = link.isEmpty() ? "" : link.substring(1, link.indexOf('>'));
            pages++;
        }

        assertThat(pages).isEqualTo(3);
        assertThat(names).hasSize(1200).doesNotHaveDuplicates();
        assertThat(names.getFirst()).isEqualTo(query.endsWith("sort=big") ? "n1199" : "n0000");
    }

    @Test
    void pageGoesOnWhereTheLastOneEndedWhateverHappenedMeanwhile() {
        Answer first = rest.get(THINGS + "?limit=10");
        String last = names(first, "name").getLast();
        rest.delete(THINGS + "/" + last);
        rest.put(THINGS + "/n0000a", "{}");
        Answer second = rest.get(THINGS + "?limit=10&cursor=" + first.header("trimtab-cursor"));
        Answer again = rest.get(THINGS + "?limit=3");
        rest.delete(THINGS + "/n0000a");
        rest.put(THINGS + "/" + last, "{'big': '1191', 'tag': ['all']}");

        assertThat(last).isEqualTo("n0009");
        assertThat(names(second, "name").getFirst()).isEqualTo("n0010");
        assertThat(names(again, "name")).containsExactly("n0000", "n0000a", "n0001");
        assertThat(names(rest.get(THINGS + "?limit=10"), "name")).isEqualTo(names(first, "name"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "qci = 1                                        | alarm, voice",
                "qci != 1                                       | bulk, video",
                "qci > 1 and qci <= 8                           | video",
                "qci >= 1000                                    | ``",
                "arp                                            | alarm, video",
                "not arp or qci = 2                             | bulk, video, voice",
                "not (arp or description)                       | bulk",
                "description contains 'PICTURES'                | video",
                "description contains \"moving p\"              | video",
                "traffic-class-id prefix v                      | video, voice",
                "traffic-class-id = bulk                        | bulk",
                "traffic-class-id = BULK                        | ``",
                "onf-traffic-class:qci = 9                      | bulk",
            })
    void filterChoosesByTheLeaves(String filter, String names) {
        Answer answer = rest.get(CLASSES + "?filter=" + Urls.encode(filter));

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(String.join(", ", names(answer, "traffic-class-id"))).isEqualTo(names);
        assertThat(answer.header("trimtab-count"))
                .isEqualTo(Integer.toString(answer.json().size()));
    }

    @Test
    void filterLooksIntoInnerListsAndLeafLists() {
        Answer inner = rest.get(THINGS + "?filter=" + Urls.encode("part/number = 3 and tag = t3 and big > 600"));

        assertThat(inner.json()).isNotEmpty().allSatisfy(thing -> {
            assertThat(thing.at("/part/0/number").asInt()).isEqualTo(3);
            assertThat(thing.at("/tag/0").asText()).isEqualTo("t3");
        });
    }

    @Test
    void sortPutsWhatHasNoValueLast() {
        assertThat(names(rest.get(CLASSES + "?sort=arp"), "traffic-class-id"))
                .containsExactly("alarm", "video", "bulk", "voice");
        assertThat(names(rest.get(CLASSES + "?sort=-arp"), "traffic-class-id"))
                .containsExactly("video", "alarm", "bulk", "voice");
    }

    @Test
    void fieldsLeaveOutTheRestButNotTheKeys() {
        JsonNode entry = rest.get(CLASSES + "?limit=1&sort=-qci&fields=qci,description")
                .json()
                .get(0);
        JsonNode thing = rest.get(THINGS + "/n0001?fields=part/number").json();

        assertThat(entry.toString()).isEqualTo("{\"traffic-class-id\":\"bulk\",\"qci\":9}");
        assertThat(thing.toString()).isEqualTo("{\"name\":\"n0001\",\"part\":[{\"kind\":\"k\",\"number\":1}]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limit=0",
                "limit=1001",
                "limit=ten",
                "cursor=nonsense",
                "cursor=AAAA",
                "sort=absent",
                "sort=",
                "filter=",
                "filter=qci%20%3D",
                "filter=qci%20%3D%20%27x",
                "filter=qci%20%3D%20many",
                "filter=absent%20%3D%201",
                "filter=(qci",
                "filter=qci%20arp",
                "filter=qci%20and",
                "fields=absent",
                "fields=",
                "order=qci",
            })
    void wrongParameterIsRefused(String query) {
        assertThat(rest.get(CLASSES + "?" + query).problem()).isEqualTo("malformed");
    }

    @Test
    void boundsOfAFilterAreKept() {
        String deep = "(".repeat(50) + "qci" + ")".repeat(50);
        String long_ = "qci = 1" + " or qci = 1".repeat(150);

        assertThat(rest.get(CLASSES + "?filter=" + Urls.encode(deep)).status()).isEqualTo(400);
        assertThat(rest.get(CLASSES + "?filter=" + Urls.encode(long_)).status()).isEqualTo(400);
    }

    @Test
    void onlyListsHavePages() {
        assertThat(rest.get(CLASSES + "/video?limit=5").problem()).isEqualTo("malformed");
        assertThat(rest.get(CLASSES + "/video/qci?fields=x").problem()).isEqualTo("malformed");
    }

    @Test
    void whatIsHiddenIsNeitherCountedNorMatched() {
        String sites = "/aether/v2.1.x/acme/site";
        rest.put(sites, "[{'site-id': 'berlin', 'display-name': 'B'}, {'site-id': 'rome', 'display-name': 'R'}]");
        Answer all = rest.sendAs(RestFixture.basic("berliner"), "GET", sites + "?limit=1", "");
        Answer others = rest.sendAs(RestFixture.basic("berliner"), "GET", sites + "?filter=display-name%3DR", "");
        Answer sorted = rest.sendAs(RestFixture.basic("berliner"), "GET", sites + "?sort=-display-name", "");
        rest.delete(sites);

        assertThat(names(all, "site-id")).containsExactly("berlin");
        assertThat(all.header("trimtab-count")).isEqualTo("1");
        assertThat(all.header("link")).isEmpty();
        assertThat(others.text()).isEqualTo("[]");
        assertThat(others.header("trimtab-count")).isEqualTo("0");
        assertThat(names(sorted, "site-id")).containsExactly("berlin");
    }

    @Test
    void emptyListHasCountZero() {
        Answer none = rest.get("/aether/v2.1.x/acme/site?limit=5");

        assertThat(none.text()).isEqualTo("[]");
        assertThat(none.header("trimtab-count")).isEqualTo("0");
    }
}
