# Required: watchfire_tarball (a release tarball on the control machine), and watchfire_region for each host.

# A replacement for a lost disk needs a new name.
watchfire_node_name: "{{ inventory_hostname_short }}"
# Where the other nodes reach this node, on TCP and UDP.
watchfire_host: "{{ inventory_hostname }}"
watchfire_port: 7411
watchfire_listen: "[::]:{{ watchfire_port }}"
# Further arguments of `watchfired serve`, and configuration keys as {section.key: value}.
watchfire_args: []
watchfire_config: {}
# How many times, two seconds apart, a started node is asked whether it is ready.
watchfire_ready_retries: 150

watchfire_user: watchfire
watchfire_service: watchfired
watchfire_dir: /var/lib/watchfire
watchfire_install_dir: /opt/watchfire
watchfire_bin_dir: /usr/local/bin
watchfire_unit_dir: /etc/systemd/system
