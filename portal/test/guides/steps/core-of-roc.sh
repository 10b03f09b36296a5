#!/usr/bin/env bash
# Leaves the simulated core as ROC does for the file of the guide "Move from Aether's ROC".
set -euo pipefail
post() { curl -sf -o /dev/null --json @- "http://$CORE/$1"; }
post api/subscriber/imsi-208930100000001 <<END
{"key": "465b5ce8b199b49faa5f0a2ee238a6bc", "opc": "e8ed289deba952e4283b54e88e6183ca", "sequenceNumber": "000000000020"}
END
post config/v1/device-group/cameras <<END
{"imsis": ["208930100000001"], "ip-domain-name": "cameras", "site-info": "berlin",
 "ip-domains": [{"dnn": "video", "ue-ip-pool": "172.21.0.0/16", "dns-primary": "192.0.2.53", "mtu": 1460,
   "ue-dnn-qos": {"dnn-mbr-uplink": 20000000, "dnn-mbr-downlink": 2000000, "bitrate-unit": "bps",
     "traffic-class": {"name": "standard", "qci": 9, "arp": 9, "pdb": 300, "pelr": 6}}}]}
END
post config/v1/network-slice/video <<END
{"slice-id": {"sst": "10", "sd": "010203"}, "site-device-group": ["cameras"],
 "site-info": {"site-name": "berlin", "plmn": {"mcc": "208", "mnc": "93"}, "gNodeBs": [{"name": "gnb1", "tac": 1}],
   "upf": {"upf-name": "upf", "upf-port": 8805}},
 "application-filtering-rules": [{"rule-name": "ALLOW-ALL", "priority": 250, "action": "permit", "endpoint": "0.0.0.0/0",
   "traffic-class": {"name": "", "qci": 9, "arp": 6, "pdb": 0, "pelr": 0}}]}
END
