- hosts: localhost
  gather_facts: false
  vars:
    old: "{{ lookup('env', 'OLD') }}"
    new: "{{ lookup('env', 'NEW') }}"
  module_defaults:
    group/trimtab.control.all: {target: vault}
  tasks:
    - trimtab.control.config:
        operations:
          - {target: system, path: "/system/targets/target[name=vault]", value: {model: safe, version: 1.0.0}}
          - {path: /, value: {user: [{name: a, password: "{{ old }}"}], community: [{name: "{{ old }}"}]}}
    - trimtab.control.config:
        operations: [{path: "/user[name=a]/password", value: "{{ new }}"}]
    - trimtab.control.config:
        operations:
          - {path: "/user[name=a]/password", value: "{{ new[:5] }}"}
          - {path: "/community[name={{ old }}]/level", value: 999}
      register: it
      failed_when: it.violations | length != 2
    - trimtab.control.config:
        operations: [{path: "/user[name=a]/password", vaule: "{{ new }}"}]
      register: it
      failed_when: "'vaule' not in it.msg"
    - trimtab.control.config: {operations: ["{{ malformed[item] }}"]}
      vars:
        malformed:
          text: {path: "/user[name=a]", value: "password={{ new }}"}
          nested: [{path: "/user[name=a]/password", value: "{{ new }}"}]
          no-space: {path: "/user[name=a]", value: "{{ {'password:' ~ new: none} }}"}
      loop: [text, nested, no-space]
      register: it
      failed_when: it is not failed or 'module_stderr' in it
    - trimtab.control.info:
      register: it
      failed_when: it.value.user[0].password != '(secret)'
    - trimtab.control.config:
        operations: [{operation: replace, path: /, value: "{{ it.value }}"}]
      register: back
      failed_when: "'to keep a masked node' not in back.msg"
    - trimtab.control.info: {reveal: true}
      register: it
      failed_when: "'no_log' not in it.msg"
    - trimtab.control.info: {reveal: true}
      no_log: true
      register: it
      failed_when: it.value.user[0].password != new
    - trimtab.control.config:
        operations: [{operation: replace, path: /, value: {}}]
