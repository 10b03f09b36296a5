# Scrapes Trimtab, and what Trimtab tells it to. trimtab.token has the token of a service account in the group "reader".
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yaml]
alerting:
  alertmanagers:
    - static_configs: [{targets: ['127.0.0.1:9093']}]
scrape_configs:
  # For a cluster, set metrics-port and list that port of every node; it needs no token.
  - job_name: trimtab
    authorization: {type: Bearer, credentials_file: trimtab.token}
    static_configs: [{targets: ['127.0.0.1:8080']}]
  - job_name: discovered
    http_sd_configs:
      - url: http://127.0.0.1:8080/api/v1/service-discovery
        refresh_interval: 15s
        authorization: {type: Bearer, credentials_file: trimtab.token}
