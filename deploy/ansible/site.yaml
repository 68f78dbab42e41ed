# Installs, reconfigures or upgrades a cluster: ansible-playbook -i inventory.yaml site.yaml
- name: Unpack the release beside the running version
  hosts: watchfire
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Prepare the host
      ansible.builtin.import_role: {name: watchfire, tasks_from: prepare.yaml}

- name: Start or restart one node at a time, the leader last
  hosts: watchfire:!watchfire_leader
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  tasks:
    - name: Roll out the node
      ansible.builtin.import_role: {name: watchfire, tasks_from: rollout.yaml}

- name: Restart the leader
  hosts: watchfire_leader
  become: true
  gather_facts: false
  tasks:
    - name: Roll out the node
      ansible.builtin.import_role: {name: watchfire, tasks_from: rollout.yaml}
