# Dials for the metrics of SD-Core's user plane:  trimtab apply -f sd-core-dials.yaml
# The user plane names no slice, so a slice shows the throughput of its whole user plane.
# device-throughput needs measure_flow in the user plane's configuration. Its metric is a gauge of the bytes since the
# last scrape, so only one Prometheus may scrape a user plane, at an interval that divides a minute.
target: system
path: /system/telemetry
value:
  scrape:
    - name: upf
      model: aether
      path: /site/upf/config-endpoint
      label:
        - {name: site, from: /site/site-id}
        - {name: upf, from: /site/upf/upf-id}
  dial:
    - name: slice-downlink
      model: aether
      path: /site/slice/measured/downlink
      query: '8 * sum by (enterprise, site, upf) (rate(upf_bytes_count{iface="Access", dir="tx", $labels}[1m]))'
      label:
        - {name: site, from: /site/site-id}
        - {name: upf, from: /site/slice/upf}
      setting: /site/slice/mbr/downlink
    - name: slice-uplink
      model: aether
      path: /site/slice/measured/uplink
      query: '8 * sum by (enterprise, site, upf) (rate(upf_bytes_count{iface="Core", dir="tx", $labels}[1m]))'
      label:
        - {name: site, from: /site/site-id}
        - {name: upf, from: /site/slice/upf}
      setting: /site/slice/mbr/uplink
    - name: upf-up
      model: aether
      path: /site/upf/measured/up
      query: 'min by (enterprise, site, upf) (up{job="upf", $labels})'
      label:
        - {name: site, from: /site/site-id}
        - {name: upf, from: /site/upf/upf-id}
    - name: upf-dropped
      model: aether
      path: /site/upf/measured/dropped
      query: 'sum by (enterprise, site, upf) (rate(upf_dropped_count{$labels}[1m]))'
      label:
        - {name: site, from: /site/site-id}
        - {name: upf, from: /site/upf/upf-id}
    - name: device-throughput
      model: aether
      path: /site/device/measured/throughput
      query: '8 * sum by (enterprise, site, ue_ip) (sum_over_time(upf_session_tx_bytes{$labels}[1m])) / 60'
      label:
        - {name: site, from: /site/site-id}
        - {name: ue_ip, from: /site/device/state/ip-address}
