watchfire_first: "{{ groups.watchfire | first }}"
watchfire_others: "{{ groups.watchfire | reject('eq', inventory_hostname) | list }}"
# HOST:PORT by inventory name. Role defaults are not in hostvars, so they are repeated here.
watchfire_addresses: >-
  {%- set found = {} -%}
  {%- for host in groups.watchfire -%}
  {%- set own = hostvars[host] -%}
  {%- set _ = found.update({host: own.watchfire_host | default(host) ~ ':' ~ own.watchfire_port | default(7411)}) -%}
  {%- endfor -%}
  {{ found }}
watchfire_address: "{{ watchfire_host }}:{{ watchfire_port }}"
watchfire_release: "{{ watchfire_install_dir }}/{{ watchfire_archive.stat.checksum[:12] }}"
# The CLI on the first host.
watchfire_cli:
  - "{{ hostvars[watchfire_first].watchfire_bin_dir | default('/usr/local/bin') }}/watchfire"
  - "--config={{ hostvars[watchfire_first].watchfire_dir | default('/var/lib/watchfire') }}/admin/config.yaml"
# Changes whenever the node needs a restart.
watchfire_revision: >-
  {{ (lookup('file', 'watchfired.service') ~ lookup('template', 'override.conf.j2', 'environment.j2')) | hash('sha256') }}
