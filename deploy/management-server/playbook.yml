# Sets up a site's management server, on Debian or Ubuntu, from a checkout of the Config Repo:
#
#   ansible-playbook -i sites/berlin/ansible/inventory.yml playbook.yml \
#     -e trimtab_url=https://trimtab.example.org -e trimtab_target=sites -e trimtab_token_file=$PWD/token
- name: Set up DHCP, DNS, TFTP, Nginx and the boot gate
  hosts: role_management_server
  become: true
  gather_facts: false
  vars:
    destdir: "" # another root for all files; use it with --skip-tags system
    http_listen: 80
    gate_port: 8069
    ipxe_files: [/boot/ipxe.efi, /usr/lib/ipxe/undionly.kpxe]
    gate: "{{ destdir }}/opt/trimtab-boot-gate"
    generated: "{{ inventory_dir }}/.."
    site_networks: "{{ site.prefixes.values() | map(attribute='cidr') | list }}"
    services: [trimtab-boot-gate, nginx, named, dnsmasq]
  tasks:
    - name: Check the variables
      ansible.builtin.assert:
        that: [trimtab_url is defined, trimtab_target is defined, trimtab_token_file is defined]
        fail_msg: Set trimtab_url, trimtab_target and trimtab_token_file.

    - name: Check that DHCP offers no installer
      vars:
        urls: "{{ lookup('file', generated + '/dhcp/dnsmasq.conf') | regex_findall('https?://.*') }}"
      ansible.builtin.assert:
        that: urls | reject('search', '/trimtab/(ipxe/[$]|onie"$)') | list == []
        fail_msg: This dnsmasq.conf offers the installer at every boot. Pull the files of Trimtab 0.6 or later.

    - name: Check that /etc/dnsmasq.d has no earlier copy of that file
      ansible.builtin.command: grep -Rls "Written by Trimtab" {{ (destdir + '/etc/dnsmasq.d') | quote }}
      register: copies
      check_mode: false
      changed_when: false
      failed_when: copies.stdout != ""

    - name: Install the packages, and start nothing yet
      tags: system
      ansible.builtin.apt:
        name: [bind9, dnsmasq, grub-efi-amd64-bin, ipxe, nginx, python3]
        cache_valid_time: 86400
        policy_rc_d: 101

    - name: Create the folders
      ansible.builtin.file: {path: "{{ item }}", state: directory, mode: "0755"}
      loop: ["{{ gate }}", "{{ destdir }}/srv/tftp", "{{ destdir }}/srv/boot"]

    - name: Copy iPXE, unless the site has its own
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: "{{ destdir }}/srv/tftp/{{ item | basename }}"
        remote_src: true
        force: false
        mode: "0644"
      loop: "{{ ipxe_files }}"

    - name: Copy GRUB's script
      ansible.builtin.copy: {src: disk.cfg, dest: "{{ gate }}/disk.cfg", mode: "0644"}
      register: script

    - name: Build the loader that boots UEFI machines from their disks
      vars:
        loader: "{{ destdir }}/srv/boot/trimtab-disk.efi"
        modules: normal part_gpt part_msdos fat regexp test chain minicmd
      ansible.builtin.shell:
        cmd: >-
          umask 022 && grub-mkstandalone -O x86_64-efi -o {{ loader | quote }} --locales= --fonts= --themes=
          --modules="{{ modules }}" --install-modules="{{ modules }}" boot/grub/grub.cfg={{ gate | quote }}/disk.cfg
        creates: "{{ omit if script is changed else loader }}"

    - name: Copy the machines' files, as one archive
      ansible.builtin.shell:
        chdir: "{{ gate }}"
        stdin: "{{ lookup('pipe', 'tar -czf - -C ' + generated | quote + ' boot | base64') }}"
        cmd: |
          set -e
          rm -rf staged && mkdir -p staged boot
          base64 -d | tar -xzf - --no-same-owner -C staged
          chmod -R u=rwX,go=rX staged/boot
          diff -rq boot staged/boot || { mv boot staged/old && mv staged/boot boot; }
          rm -r staged
      register: differences
      changed_when: differences.stdout != ""

    - name: Copy the gate's token
      ansible.builtin.copy: {src: "{{ trimtab_token_file }}", dest: "{{ gate }}/token", mode: "0600"}
      diff: false
      notify: Restart the services

    - name: Copy the gate, and the files of DHCP and DNS
      ansible.builtin.copy: {src: "{{ item.src }}", dest: "{{ item.dest }}", mode: "0644"}
      loop:
        - {src: disk.ipxe, dest: "{{ destdir }}/srv/boot/trimtab-disk.ipxe"}
        - {src: boot_gate.py, dest: "{{ gate }}/boot_gate.py"}
        - {src: "{{ generated }}/dhcp/dnsmasq.conf", dest: "{{ destdir }}/etc/dnsmasq.conf"}
        - {src: "{{ generated }}/dns/", dest: "{{ destdir }}/var/cache/bind/"}
      notify: Restart the services

    - name: Configure the services
      ansible.builtin.template: {src: "{{ item.src }}", dest: "{{ destdir }}{{ item.dest }}", mode: "0644"}
      loop:
        - {src: named.conf.j2, dest: /etc/bind/named.conf}
        - {src: nginx.conf.j2, dest: /etc/nginx/sites-enabled/default}
        - {src: trimtab-boot-gate.service.j2, dest: /etc/systemd/system/trimtab-boot-gate.service}
      notify: Restart the services

    - name: Start the services
      tags: system
      ansible.builtin.systemd: {name: "{{ item }}", enabled: true, state: started, daemon_reload: true}
      loop: "{{ services }}"

  force_handlers: true
  handlers:
    - name: Restart the services
      when: "'system' not in ansible_skip_tags"
      ansible.builtin.systemd: {name: "{{ item }}", state: restarted, daemon_reload: true}
      loop: "{{ services }}"
