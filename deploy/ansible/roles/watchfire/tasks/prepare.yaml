- name: Identify the release by its checksum
  ansible.builtin.stat: {path: "{{ watchfire_tarball }}", checksum_algorithm: sha256, follow: true, get_mime: false}
  delegate_to: localhost
  become: false
  register: watchfire_archive
  failed_when: not watchfire_archive.stat.exists

- name: Look for an existing node
  ansible.builtin.stat: {path: "{{ watchfire_dir }}/watchfired.yaml", get_mime: false}
  register: watchfire_node

- name: Refuse to create a second cluster
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} has no data, but {{ item }} belongs to a cluster.
      See "A lost disk" in docs/start/deploying.md.
  loop: "{{ watchfire_others }}"
  when:
    - inventory_hostname == watchfire_first and not watchfire_node.stat.exists
    - hostvars[item].watchfire_node.stat.exists | default(false)

- name: Create the user
  ansible.builtin.user:
    name: "{{ watchfire_user }}"
    system: true
    home: "{{ watchfire_dir }}"
    create_home: false
    shell: /usr/sbin/nologin
  tags: [user]

- name: Create the node's directory
  ansible.builtin.file: {path: "{{ watchfire_dir }}", state: directory, owner: "{{ watchfire_user }}", mode: "0700"}
  when: not watchfire_node.stat.exists

- name: Create the release's directory
  ansible.builtin.file: {path: "{{ watchfire_release }}", state: directory, mode: "0755"}

- name: Unpack the release
  ansible.builtin.unarchive:
    src: "{{ watchfire_tarball }}"
    dest: "{{ watchfire_release }}"
    extra_opts: [--strip-components=1, --no-same-owner]

- name: Ask for the leader
  ansible.builtin.command: {argv: "{{ watchfire_cli + ['cluster', 'status', '--json'] }}"}
  delegate_to: "{{ watchfire_first }}"
  run_once: true
  register: watchfire_status
  changed_when: false
  failed_when: false # there may be no cluster yet

- name: Put the leader last
  ansible.builtin.group_by: {key: watchfire_leader}
  changed_when: false
  when: (watchfire_status.stdout | default('{}', true) | from_json).leader | default('') == watchfire_node_name
