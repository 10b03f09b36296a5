title: Baseline
description: Gives all devices of a site their servers for time, names and logs, and no others.
model: baseline
version: 1.0.0
instances: /baseline

targets:
  devices: {models: {openconfig: 1.0.0, ietf: 1.0.0}, labels: {site: "{site}"}}

rules:
  - name: ntp-on
    when: ntp
    target: devices
    model: openconfig
    path: /system/ntp/config/enabled
    value: true

  - name: ntp
    for-each: ntp
    target: devices
    model: openconfig
    path: /system/ntp/servers/server[address={.}]
    owns-list: true
    value: {config: {address: "{.}", iburst: true}}

  - name: dns
    for-each: dns
    target: devices
    model: openconfig
    path: /system/dns/servers/server[address={.}]
    owns-list: true
    value: {config: {address: "{.}"}}

  - name: search
    when: search
    target: devices
    model: openconfig
    path: /system/dns/config/search
    owns-list: true
    value: ["{search}"]

  - name: syslog
    for-each: syslog
    target: devices
    model: openconfig
    path: /system/logging/remote-servers/remote-server[host={.}]
    owns-list: true
    value: {config: {host: "{.}"}}

  - name: ietf-ntp-on
    when: ntp
    target: devices
    model: ietf
    path: /system/ntp

  - name: ietf-ntp
    for-each: ntp
    target: devices
    model: ietf
    path: /system/ntp/server[name={.}]
    owns-list: true
    value: {udp: {address: "{.}"}, iburst: true}

  - name: ietf-dns
    for-each: dns
    target: devices
    model: ietf
    path: /system/dns-resolver/server[name={.}]
    owns-list: true
    value: {udp-and-tcp: {address: "{.}"}}

  - name: ietf-search
    when: search
    target: devices
    model: ietf
    path: /system/dns-resolver/search
    owns-list: true
    value: ["{search}"]
