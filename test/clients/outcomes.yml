- hosts: localhost
  gather_facts: false
  tasks:
    - name: A wait that ends fails, also the second time
      trimtab.control.config:
        wait: 1
        operations:
          - target: system
            path: /system/targets/target[name=dead]
            value: {model: switch, version: 1.0.0, connection: {address: 127.0.0.1, port: "{{ closed }}", tls: false}}
          - {target: dead, path: /system/hostname, value: dead}
      loop: [true, false]
      register: it
      failed_when: it is not failed or it.changed != item or 'not applied within 1 s' not in it.msg

    - name: A change that may not overwrite fails where that is not known
      trimtab.control.config: {target: dead, no_overwrite: true, operations: [{path: /system/hostname, value: other}]}
      register: it
      failed_when: it is not failed or it is changed or 'forbids overwriting' not in it.msg

    - name: Check mode foresees a refusal
      trimtab.control.config: &refused
        target: acme
        undo_if_refused: true
        wait: 300
        operations: [{path: "/site[site-id=berlin]/device-group[device-group-id=cameras]/mbr/uplink", value: 1500000001}]
      check_mode: true
      register: it
      failed_when: it is not failed or 'would not be applied' not in it.msg
    - name: A refused change fails
      trimtab.control.config: *refused
      register: it
      failed_when: it is not failed or 'has undone it' not in it.msg or it is not changed

    - name: Only the first run of a refused change has changed something
      trimtab.control.config: {<<: *refused, undo_if_refused: false}
      loop: [true, false]
      register: it
      failed_when: it is not failed or it.changed != item
    - ansible.builtin.command: trimtab undo {{ it.results[0].transaction }}

    - name: An empty variable does not widen a change
      trimtab.control.config: {selector: role=leaf, operations: ["{{ item[0] }}"]}
      loop:
        - [{operation: delete, path: ""}, variable empty]
        - [{operation: delete, path: /interfaces/}, variable empty]
        - [{path: "/interfaces/interface[name=]/mtu", value: 1400}, variable empty]
        - [{operation: delete, path: /}, whole configuration]
        - [{operation: delete, path: /system, target: null}, target is null]
        - [{path: /system/hostname}, "operation 1: 'value' is missing"]
      register: it
      failed_when: it is changed or item[1] not in it.msg

    - name: A service's instance changes other targets too
      trimtab.control.config:
        target: acme-camera-network
        wait: 300
        operations: [{path: "/camera-network[name=yard]", value: {site: berlin, upf: upf-yard, camera: [gate]}}]
        allow_effects: [interrupt, take-over, unknown]
    - name: A destructive effect must be allowed
      trimtab.control.config:
        target: acme-camera-network
        wait: 0
        operations: [{operation: delete, path: "/camera-network[name=yard]"}]
        allow_effects: "{{ item }}"
      loop: [[], [uninstall, interrupt, unknown]]
      register: it
      failed_when: it.effects == [] or it.failed != (item == []) or it.changed == it.failed

    - name: One task adds an entry with an allocated value, and removes it
      trimtab.control.config:
        target: sites
        state: "{{ item[0] }}"
        operations:
          - {operation: allocate, path: "/site[name=berlin]/vlan[name=LAB]/id", value: {pool: 950..959}}
          - {path: "/site[name=berlin]/vlan[name=LAB]", value: {name: LAB}}
      loop: [[present, true, ["950"]], [present, false, ["950"]], [absent, true, []]]
      register: it
      failed_when: it is failed or it.changed != item[1] or it.allocated | map(attribute='value') | list != item[2]
    - name: Absent deletes no more than the task sets
      trimtab.control.config:
        selector: role=leaf
        state: absent
        operations: [{path: /interfaces, value: {interface: [{name: eth4}]}}]
      register: it
      failed_when: it is changed or 'would delete more' not in it.msg

    - name: A proposal commits nothing
      trimtab.control.config:
        target: acme
        propose: true
        operations: [{path: "/template[template-id=proposed]", value: {default-behavior: DENY-ALL}}]
      register: it
      failed_when: it is failed or it.request not in it.review
    - trimtab.control.info: {target: acme, path: "/template[template-id=proposed]"}
      register: it
      failed_when: it.found

    - name: What is misspelt is not absent
      trimtab.control.info: {target: "{{ item[0] }}", path: "{{ item[1] }}"}
      loop: [[acne, /site], [acme, /sight], [acme, "/site[site-id=berlin]/"], [acme, "/site[site-id=]"]]
      register: it
      failed_when: it is not failed

    - trimtab.control.config:
        target: acme
        wait: 0
        operations: [{path: "/site[site-id=berlin]/sim-card[sim-id=field-phone]/status", value: retired}]
        allow_effects: [delete]
    - name: An action returns its output
      trimtab.control.call: {target: acme, path: "/site[site-id=berlin]/erase-sim-keys"}
      register: it
      failed_when: it.output.erased is not false

    - ansible.builtin.shell: |
        set -e
        trimtab users add second --groups administrator -o json | python -c 'import json, sys; print(json.load(sys.stdin)["password"])' |
          TRIMTAB_SESSION=$TRIMTAB_SESSION.second trimtab login --server $TRIMTAB_SERVER --user second
        trimtab set -t system '/system/approvals/rule[name=templates]' '{"target": ["acme"], "path": ["/template"], "approver-group": ["administrator"]}'
    - name: A change that waits for approval says so
      trimtab.control.config: &guarded
        target: acme
        wait: 300
        operations: [{path: "/template[template-id=guarded]", value: {default-behavior: DENY-ALL}}]
      register: it
      failed_when: it is not failed or it is changed or it.request not in it.review
    - ansible.builtin.shell: |
        trimtab requests approve {{ it.request }} && TRIMTAB_SESSION=$TRIMTAB_SESSION.second trimtab requests approve {{ it.request }}
    - name: The next run commits it
      trimtab.control.config: *guarded
      register: it
      failed_when: it is failed or it is not changed

    - ansible.builtin.add_host: {name: "{{ item }}", groups: writers, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
      loop: [a, b, c, d, e]

- hosts: writers
  connection: local
  gather_facts: false
  tasks:
    - name: Parallel changes of one target all succeed
      trimtab.control.config:
        target: acme
        wait: 0
        operations: [{path: "/traffic-class[traffic-class-id={{ inventory_hostname }}]/qci", value: 9}]
