# Dials for the metrics of the usage exporter:  trimtab apply -f usage-dials.yaml
# The exporter knows no enterprises. Its series are matched by labels that only the adapter can set.
target: system
path: /system/telemetry
value:
  dial:
    - name: device-usage-today
      model: aether
      path: /site/device/usage/today
      shared: true
      query: 'sum by (core, imsi) (trimtab_usage_bytes{period="today", $labels})'
      label:
        - {name: core, from: /site/usage/core}
        - {name: imsi, from: /site/device/usage/imsi}
    - name: device-usage-month
      model: aether
      path: /site/device/usage/this-month
      shared: true
      query: 'sum by (core, imsi) (trimtab_usage_bytes{period="this-month", $labels})'
      label:
        - {name: core, from: /site/usage/core}
        - {name: imsi, from: /site/device/usage/imsi}
    - name: group-usage-today
      model: aether
      path: /site/device-group/usage/today
      shared: true
      sum-over: /site/device-group/device/device-id
      query: 'sum by (core, imsi) (trimtab_usage_bytes{period="today", $labels})'
      label:
        - {name: core, from: /site/usage/core}
        - {name: imsi, from: /site/device/usage/imsi}
    - name: group-usage-month
      model: aether
      path: /site/device-group/usage/this-month
      shared: true
      sum-over: /site/device-group/device/device-id
      query: 'sum by (core, imsi) (trimtab_usage_bytes{period="this-month", $labels})'
      label:
        - {name: core, from: /site/usage/core}
        - {name: imsi, from: /site/device/usage/imsi}
    - name: usage-missed
      model: aether
      path: /site/usage/missed
      shared: true
      query: 'max by (core) (trimtab_usage_missed_seconds{period="this-month", $labels})'
      label:
        - {name: core, from: /site/usage/core}
