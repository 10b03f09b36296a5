package dev.trimtab.api.rest.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.catalog.TargetOperations;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these tables, " + " separates the rows. */
final class DeviceTableTest {
    private static final TargetFields FIELDS = new TargetFields(
            SystemModel.load().root().descendant(TargetOperations.list()).orElseThrow());

    private static DeviceTable read(String file) {
        var sheet = new DeviceSheet(new Headings(FIELDS, Map.of()));
        sheet.read(file.replace(" + ", "\n").getBytes(StandardCharsets.UTF_8), "");
        return new DeviceTable(
                sheet,
                new Inventory(List.of(), _ -> List.of()),
                new ImportOptions(Map.of(), Map.of(), true, false, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Name,Management IP + a,127.0.0.1:6030 + b,[::1]:830         | a{address=127.0.0.1, port=6030} + b{address=::1, port=830}
        Name,IPv4 Address,IPv6 Address + a,127.0.0.1/8, + b,,::1/128 | a{address=127.0.0.1} + b{address=::1}
        Name,Address,IP + a,1 Main Street,127.0.0.1                 | a{address=127.0.0.1}
        Name,Address,IP Address + a,Ulm,127.0.0.1 + b,Bonn,127.0.0.2 | a{address=127.0.0.1} + b{address=127.0.0.2}
        Name,Address,Loopback + a,Ulm,127.0.0.1                     | a{address=127.0.0.1}
        Name,Address,IP + a,a.example,127.0.0.1                     | a{address=a.example}
        Name,Address + a,localhost                                  | a{address=localhost}
        Name,Loopback,Gateway + a,127.0.0.1,127.0.0.2               | a{address=127.0.0.1}
        Name,Inband,Outband + a,127.0.0.1,127.0.0.2                 | a{}
        Host,IP + a,127.0.0.1                                       | a{address=127.0.0.1}
        hostname,sysName,ip,port + 127.0.0.1,a,,161                 | a{address=127.0.0.1}
        name,snmpver,port + a,v2c,1161                              | a{}
        name,protocol,port + a,ssh,22                               | a{}
        name,protocol,port + a,NETCONF,22                           | a{port=22, protocol=netconf}
        name,port,serial + a,57400,X1                               | a{port=57400}
        Name,Model,Version,Port + a,C9300,17.9.4,Gi1/0/1            | a{}
        name,origin,credentials,serial + a,China,secret,X1          | a{}
        name,origin,credentials + a,openconfig,lab                  | a{credentials=lab, origin=openconfig}
        Gerät + Köln-Süd + Gießen + Łódź                            | koeln-sued{} + giessen{} + lodz{}
        Name,Site + a,Köln + a,Ulm                                  | koeln-a{label:site=Köln} + ulm-a{label:site=Ulm}
        Name,IP + a,::1 + Name,IP                                   | a{address=::1}
        """)
    void columnsAreReadByHeadingsAndValues(String file, String devices) {
        DeviceTable table = read(file);

        assertThat(table.faults().messages()).isEmpty();
        assertThat(table.devices())
                .map(one -> (one.name() + new TreeMap<>(one.values())).replace("\"", ""))
                .containsExactly(devices.split(" \\+ ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Name,IP + a,127.0.0.300             | line 2: column IP: '127.0.0.300' is not
        Name,IP + a,127.0.1                 | '127.0.1' is not
        Name,IP + a,127.0.0.1O              | '127.0.0.1O' is not
        Name,IP + a,127.0.0.1:70000         | '127.0.0.1:70000' is not
        Name,IP,Port + a,127.0.0.1:830,6030 | contradicts the port 6030
        Name,Site + a,Ulm + a,Ulm           | line 2 has the name a too
        Name,observe-only,Serial + a,yes,X1 | column observe-only
        """)
    void wrongValueIsAFaultOfItsRow(String file, String fault) {
        assertThat(read(file).faults().messages()).singleElement().asString().contains(fault);
    }

    @Test
    void columnOfTownsIsNeverTakenWithoutANote() {
        DeviceTable table = read("Name,Address,IP Address + a,Ulm,127.0.0.1 + b,Bonn,");

        assertThat(table.sheet.notes()).singleElement().asString().contains("'Address' is not read");
        assertThat(table.faults().messages()).singleElement().asString().contains("IP Address: it is empty");
        assertThat(read("Name,Address + a,Ulm").sheet.notes())
                .singleElement()
                .asString()
                .contains("read as host names");
    }
}
