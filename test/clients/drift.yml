# A colleague changes one of the demo's switches.
- hosts: localhost
  gather_facts: false
  vars:
    eth1: /interfaces/interface[name=eth1]
    colleague: python '{{ playbook_dir }}/colleague.py' lyon-spine-1
  module_defaults:
    trimtab.control.config: {target: lyon-spine-1}
    trimtab.control.drift: {target: lyon-spine-1}
  tasks:
    - ansible.builtin.command: >-
        {{ colleague }} {{ eth1 }} '{"mtu": 1400, "description": "theirs"}'

    - name: Drift at the task's places fails it
      trimtab.control.config: &mtu {operations: [{path: "{{ eth1 }}", value: {mtu: 9000}}]}
      check_mode: "{{ item }}"
      loop: [true, false]
      register: it
      failed_when: >-
        it is changed or 'drift: correct' not in it.msg or it.drift[0].edits | map(attribute='before') | list != [1400]
    - name: Drift elsewhere does not
      trimtab.control.config: {operations: [{path: "{{ eth1 }}/enabled", value: true}]}
      register: it
      failed_when: it is failed or it is changed
    - name: A task corrects no more than it sets
      trimtab.control.config: {<<: *mtu, drift: correct}
      check_mode: "{{ item[0] }}"
      loop: [[true, true], [false, true], [false, false]]
      register: it
      failed_when: it is failed or it.changed != item[1]
    - trimtab.control.drift: {}
      register: it
      failed_when: it.drift[0].edits | map(attribute='before') | list != ['theirs']
    - name: A correction has a plan, and is then done
      trimtab.control.config:
        drift: correct
        operations: [{path: "{{ eth1 }}", value: {mtu: 9000, description: to lyon-leaf-1}}]
      check_mode: "{{ item[0] }}"
      loop: [[true, true], [false, true], [false, false]]
      register: it
      failed_when: it is failed or it.changed != item[1]

    - ansible.builtin.command: >-
        {{ colleague }} /interfaces '{"interface": [{"name": "eth1", "description": "kept"}, {"name": "eth9"}]}'
    - name: An adoption has a plan, and is then done
      trimtab.control.drift: {state: adopted}
      check_mode: "{{ item[0] }}"
      loop: [[true, true], [false, true], [false, false]]
      register: it
      failed_when: it is failed or it.changed != item[1]
    - trimtab.control.info: {target: lyon-spine-1, path: "{{ eth1 }}/description"}
      register: it
      failed_when: it.value != 'kept'
    - name: An entry that only the device has is not absent
      trimtab.control.config: {state: absent, operations: [{path: "/interfaces/interface[name=eth9]"}]}
      register: it
      failed_when: it is changed or 'is on the device' not in it.msg
