# Whether each cell is connected to SD-Core's AMF:  trimtab apply -f sd-core-cell-dials.yaml
# The AMF knows a cell by the name that it sends in its NG Setup; that has to be the cell's address here.
# The AMF has its metrics at plain HTTP; if amf-endpoint is https, scrape it in Prometheus' own configuration.
# Older AMFs leave the series at 1 when a cell goes away. Unplug a cell once to see that yours does not.
target: system
path: /system/telemetry
value:
  scrape:
    - name: amf
      model: aether
      path: /site/connectivity-service/core-5g/amf-endpoint
      port: 9089
      label:
        - {name: site, from: /site/site-id}
  dial:
    - name: cell-up
      model: aether
      path: /site/small-cell/measured/up
      query: 'max by (enterprise, site, id) (gnb_session_profile{state="Connected", $labels})'
      label:
        - {name: site, from: /site/site-id}
        - {name: id, from: /site/small-cell/address}
