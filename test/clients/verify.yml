# The demo's switches have a compliance rule for their MTU.
- hosts: localhost
  gather_facts: false
  module_defaults:
    trimtab.control.config: {target: berlin-spine-2, verify: {settle: 1}}
  tasks:
    - name: A change that breaks nothing stays
      trimtab.control.config: {operations: [{path: "/interfaces/interface[name=eth1]/description", value: checked}]}
      loop: [true, false]
      register: it
      failed_when: it is failed or it.changed != item or (item and it.verification.outcome != 'passed')
    - name: A change that breaks a rule is undone
      trimtab.control.config: {operations: [{path: "/interfaces/interface[name=eth1]/mtu", value: 1500}]}
      register: it
      failed_when: it is changed or 'undone (recovered)' not in it.msg or 'jumbo-frames' not in it.msg
    - name: A task that does not wait for the verdict names the rollout
      trimtab.control.config:
        operations: [{path: "/interfaces/interface[name=eth1]/description", value: unwatched}]
        verify: {settle: 3600}
        wait_for_verdict: false
      register: it
      failed_when: it is failed or it is not changed or 'verification' in it
    - ansible.builtin.command: trimtab rollouts abort {{ it.rollout }} -m tested
