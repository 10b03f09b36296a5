# Runs with --check. Each task needs what the one before it would create.
- hosts: localhost
  gather_facts: false
  tasks:
    - trimtab.control.config:
        target: system
        operations: [{path: "/system/targets/target[name=planned]", value: {model: safe, version: 1.0.0}}]
    - trimtab.control.config:
        target: planned
        operations: [{path: "/user[name=a]", value: {password: hush-hush}}]
      register: it
      failed_when: it is failed or it is not changed or it.targets | map(attribute='target') | list != ['planned']
    - name: A mistake still fails
      trimtab.control.config: {target: "{{ item[0] }}", operations: [{path: "/user[name=a]/level", value: "{{ item[1] }}"}]}
      loop: [[planned, 999], [plannet, 1]]
      register: it
      failed_when: it is not failed
    - trimtab.control.config: {selector: trimtab/name=planned, operations: [{path: "/user[name=b]/level", value: 1}]}
      register: selected
    - trimtab.control.info: {target: planned}
      register: read
    - ansible.builtin.assert: {that: [selected is skipped, read is skipped]}
