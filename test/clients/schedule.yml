- hosts: localhost
  gather_facts: false
  vars:
    leaf: /interfaces/interface[name=eth2]/description
    tomorrow: "{{ lookup('pipe', 'date -u -d \"tomorrow 02:00\" +%FT%TZ') }}"
  module_defaults:
    trimtab.control.config: {target: berlin-spine-1}
    trimtab.control.info: {target: berlin-spine-1}
  tasks:
    - name: A scheduled change names its rollout, and check mode starts none
      trimtab.control.config: &later
        operations: [{path: "{{ leaf }}", value: later}]
        start_at: "{{ tomorrow }}"
        start_within: 1200
      check_mode: "{{ item }}"
      loop: [true, false]
      register: scheduled
      failed_when: scheduled is failed or scheduled is not changed or ('rollout' in scheduled) == item
    - ansible.builtin.command: trimtab rollouts show {{ scheduled.results[1].rollout }} --output json
      register: it
      failed_when: (it.stdout | from_json).schedule.latestStart[11:16] != '02:20'
    - name: A second run is refused while the change waits
      trimtab.control.config: *later
      register: it
      failed_when: it is not failed or it is changed or scheduled.results[1].rollout not in it.msg
    - ansible.builtin.command: trimtab rollouts abort {{ scheduled.results[1].rollout }} -m tested

    - name: A task can wait for the verdict, and changes nothing when it runs again
      trimtab.control.config:
        operations: [{path: "{{ leaf }}", value: soon}]
        start_at: "{{ lookup('pipe', 'date -u +%FT%TZ') }}"
        wait_for_verdict: true
      loop: [true, false]
      register: it
      failed_when: it is failed or it.changed != item or ('transaction' in it) != item
    - trimtab.control.info: {path: "{{ leaf }}"}
      register: it
      failed_when: it.value != 'soon'

    - name: A start time goes with nothing that acts now
      trimtab.control.config: {<<: *later, drift: correct}
      register: it
      failed_when: it is not failed or 'cannot be used with start_at' not in it.msg
