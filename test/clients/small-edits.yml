# A colleague has a VLAN, two rules and an account at one of the demo's switches.
- hosts: localhost
  gather_facts: false
  vars:
    eth1: /interfaces/interface[name=eth1]
    colleague: python '{{ playbook_dir }}/colleague.py' lyon-spine-2
    rounds: [[true, true], [false, true], [false, false]]
  module_defaults:
    trimtab.control.config: {target: lyon-spine-2}
    trimtab.control.info: {target: lyon-spine-2}
  tasks:
    - ansible.builtin.command: "{{ colleague }} {{ item[0] }} '{{ item[1] | to_json }}'"
      loop:
        - ["{{ eth1 }}", {"trimtab-switching:vlans": [10]}]
        - [/acl, {rule: [{name: ssh, action: permit}, {name: deny-all, action: deny}]}]
        - [/users, {user: [{name: contractor, role: admin}]}]

    - name: A value and a rule are added once
      trimtab.control.config: &both
        operations:
          - {operation: add, path: "{{ eth1 }}/vlans", value: [30]}
          - {path: "/acl/rule[name=dns]", value: {action: permit}, insert: before, point: deny-all}
      check_mode: "{{ item[0] }}"
      loop: "{{ rounds }}"
      register: it
      failed_when: it is failed or it.changed != item[1]
    - trimtab.control.info: {path: /acl}
      register: it
      failed_when: it.value.rule | map(attribute='name') | list != ['ssh', 'dns', 'deny-all']
    - name: The same task takes both away
      trimtab.control.config: {<<: *both, state: absent}
    - name: The colleague's VLAN was never touched
      trimtab.control.config: {operations: [{operation: remove, path: "{{ eth1 }}/vlans", value: [10]}]}
      loop: [true, false]
      register: it
      failed_when: it is failed or it.changed != item

    - name: An account of somebody else is imported and deleted
      trimtab.control.config:
        state: absent
        operations: [{path: "/users/user[name=contractor]", import: true}]
        allow_effects: [delete]
      check_mode: "{{ item[0] }}"
      loop: "{{ rounds }}"
      register: it
      failed_when: it is failed or it.changed != item[1]
