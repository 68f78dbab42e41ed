# The first host creates the cluster and keeps the CA. roles/watchfire/defaults/main.yaml lists all variables.
watchfire:
  hosts:
    fra-1.example.org: {watchfire_region: fra}
    iad-1.example.org: {watchfire_region: iad}
    syd-1.example.org: {watchfire_region: syd}
  vars:
    watchfire_tarball: /path/to/watchfire-0.9.0-linux-amd64.tar.gz
    watchfire_args: [--domain, page.example.org]
    watchfire_config:
      pager.heartbeat_url: https://monitor.example.org/ping/{region}
watchfire_leader: {} # filled in by the playbook
