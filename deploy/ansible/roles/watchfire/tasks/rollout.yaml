# The revision is recorded last, so that an interrupted rollout continues on the next run.
- name: Read the deployed revision
  ansible.builtin.slurp: {src: "{{ watchfire_install_dir }}/revision"}
  register: watchfire_deployed
  failed_when: false

- name: Decide whether to restart
  ansible.builtin.set_fact:
    watchfire_outdated: >-
      {{ not watchfire_node.stat.exists or watchfire_deployed.content | default('') | b64decode != watchfire_revision }}

- name: Configure the node
  when: watchfire_outdated
  block:
    - name: Require that the other nodes are ready
      ansible.builtin.uri:
        url: https://{{ watchfire_addresses[item] }}/readyz
        ca_path: "{{ watchfire_dir }}/ca.pem"
        use_proxy: false
      register: watchfire_peer
      until: watchfire_peer.status == 200
      retries: 3
      delay: 2
      loop: "{{ watchfire_others }}"
      when: watchfire_node.stat.exists and hostvars[item].watchfire_node.stat.exists | default(true)
      tags: [quorum_check]

    # The cluster refuses the name of a node that has joined before, so a wiped disk stops the run here.
    - name: Invite the node
      ansible.builtin.command:
        argv: "{{ watchfire_cli + ['cluster', 'invite', '-q', watchfire_node_name ~ '@' ~ watchfire_region ~ '=' ~ watchfire_address] }}"
      delegate_to: "{{ watchfire_first }}"
      register: watchfire_invitation
      changed_when: true
      failed_when: false
      no_log: true
      when: inventory_hostname != watchfire_first and not watchfire_node.stat.exists

    - name: Report a refused invitation
      ansible.builtin.fail: {msg: "{{ watchfire_invitation.stderr or watchfire_invitation.msg }}"}
      when: watchfire_invitation.rc | default(0) != 0

    - name: Store the join token
      ansible.builtin.copy:
        content: "{{ watchfire_invitation.stdout }}"
        dest: "{{ watchfire_install_dir }}/join-token"
        owner: "{{ watchfire_user }}"
        mode: "0400"
      no_log: true
      when: watchfire_invitation is not skipped

    - name: Write the settings
      ansible.builtin.template: {src: environment.j2, dest: "{{ watchfire_install_dir }}/environment", mode: "0600"}
      diff: false

    - name: Create the directory for the unit's overrides
      ansible.builtin.file: {path: "{{ watchfire_unit_dir }}/{{ watchfire_service }}.service.d", state: directory, mode: "0755"}

    # Before the unit, which would create a cluster without it. "00" lets `systemctl edit` override it.
    - name: Point the unit at this release
      ansible.builtin.template:
        src: override.conf.j2
        dest: "{{ watchfire_unit_dir }}/{{ watchfire_service }}.service.d/00-ansible.conf"
        mode: "0644"

    - name: Install the packaged unit
      ansible.builtin.copy:
        src: watchfired.service
        dest: "{{ watchfire_unit_dir }}/{{ watchfire_service }}.service"
        mode: "0644"

    - name: Link the CLI
      ansible.builtin.file: {src: "{{ watchfire_release }}/bin/watchfire", dest: "{{ watchfire_bin_dir }}/watchfire", state: link}

- name: Start or restart the node
  ansible.builtin.systemd:
    name: "{{ watchfire_service }}"
    state: "{{ 'restarted' if watchfire_outdated else 'started' }}"
    enabled: true
    daemon_reload: "{{ watchfire_outdated }}"

- name: Finish the rollout
  when: watchfire_outdated
  block:
    - name: Wait until the node is ready
      ansible.builtin.uri:
        url: https://{{ watchfire_address }}/readyz
        ca_path: "{{ watchfire_dir }}/ca.pem"
        use_proxy: false
      register: watchfire_ready
      until: watchfire_ready.status | default(0) == 200
      retries: "{{ watchfire_ready_retries }}"
      delay: 2
      tags: [quorum_check]

    - name: Record the revision
      ansible.builtin.copy: {content: "{{ watchfire_revision }}", dest: "{{ watchfire_install_dir }}/revision", mode: "0644"}

- name: Say what to save
  ansible.builtin.debug:
    msg: >-
      On {{ inventory_hostname }}, `sudo {{ watchfire_cli | join(' ') }} login` prints a login link.
      Move the backup key, {{ watchfire_dir }}/backup-key.txt, off this machine.
      A restore also needs backups off this machine: see docs/operate/backups.md.
  when: inventory_hostname == watchfire_first and not watchfire_node.stat.exists
