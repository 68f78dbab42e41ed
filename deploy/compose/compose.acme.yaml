# Serves the console, integrations and status page on port 443, with certificates from Let's Encrypt.
services:
  watchfire:
    network_mode: bridge # the image's user cannot bind port 443 on the host
    command: [serve, "--listen=[::]:7411", "--http-listen=127.0.0.1:8411", "--set=public.console=on"]
    environment:
      WATCHFIRED_DOMAIN: ${WATCHFIRED_DOMAIN:?set it to the public hostname}
      WATCHFIRED_PUBLIC_LISTEN: "[::]:8443"
    ports:
      - 443:8443/tcp
      - 7411:7411/tcp
      - 7411:7411/udp
